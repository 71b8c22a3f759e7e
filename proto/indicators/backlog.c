/* Compares the hand-overs in the logs with those that totals cover. */
#include "proto/indicators/indicators.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/calendar/civil.h"
#include "proto/calendar/commune.h"
#include "proto/counting/counting.h"
#include "proto/event/event.h"
#include "proto/indicators/internal.h"

/* A summary shares one message with the rows of the public pages. A longer one omits the
 * destinations, which only makes lower bounds lower. */
#define SUMMARY_ITEMS_MAX 1000

void backlog_clear(struct backlog *b)
{
	free(b->item);
	hashtable_clear(&b->index);
	*b = (struct backlog){ .count = 0 };
}

static uint64_t least(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}

/* --- the calendar of reports --- */

unsigned report_last_due_month(int64_t now_ms)
{
	return month_at(now_ms - (REPORT_DAY - 1) * DAY_MS, 0) - 1;
}

int64_t report_due_ms(unsigned month)
{
	return month_start_ms(month + 1) + (REPORT_DAY - 1) * DAY_MS;
}

/* --- building --- */

static uint64_t hash_item(const struct backlog_item *key)
{
	return hash_number(hash_number(hash_text(key->structure) + key->month)
			   + hash_text(key->department))
	       + hash_text(key->destination);
}

/* Indexes the items that were added since the last call, and returns the one with that key. */
static struct backlog_item *find(struct backlog *b, const struct backlog_item *key)
{
	if (!b->item)
		return NULL;
	while (b->index.count < b->count)
		hashtable_add(&b->index, hash_item(&b->item[b->index.count]));
	for (uint32_t i = hashtable_find(&b->index, hash_item(key)); i != HASHTABLE_END;
	     i = hashtable_next(&b->index, i)) {
		struct backlog_item *at = &b->item[i];
		if (at->month == key->month && !strcmp(at->structure, key->structure)
		    && !strcmp(at->department, key->department)
		    && !strcmp(at->destination, key->destination)
		    && at->counts.is_silent == key->counts.is_silent)
			return at;
	}
	return NULL;
}

static struct backlog_item *find_or_add(struct backlog *b, const struct backlog_item *key)
{
	struct backlog_item *found = find(b, key);
	if (found)
		return found;
	(void)ARRAY_MORE(b->item, b->count, b->room);
	b->item[b->count] = *key;
	return &b->item[b->count++];
}

static void add_destination(struct backlog *b, struct backlog_item key,
			    const struct contribution *cell)
{
	const struct backlog_item *month = find(b, &key);
	const uint64_t withdrawn = month ? least(month->counts.withdrawn, cell->number) : 0;
	memcpy(key.destination, cell->destination, sizeof key.destination);
	if (withdrawn)
		find_or_add(b, &key)->counts.withdrawn += withdrawn;
}

static struct backlog_item key_of_cell(const struct contribution *cell)
{
	struct backlog_item key = { .month = cell->month };
	memcpy(key.department, cell->department, sizeof key.department);
	memcpy(key.structure, cell->structure, sizeof key.structure);
	return key;
}

static void add_to_month(struct backlog_item *to, const struct contribution *cell)
{
	if (cell->detail < COVERAGE_MONTHLY) {
		to->counts.kept += cell->number;
		to->counts.hides_prices |= cell->detail == COVERAGE_KEPT_PRICE;
	} else if (cell->detail == COVERAGE_MONTHLY) {
		to->covered += cell->number;
	} else if (cell->detail == COVERAGE_YEARLY) {
		to->counts.yearly += cell->number;
	} else if (cell->detail == COVERAGE_CHANGED) {
		to->changes += cell->number;
	} else if (cell->detail == COVERAGE_SEEN) {
		to->seen += cell->amount;
	} else if (cell->detail == COVERAGE_CARRIED) {
		to->carried += cell->number;
	} else {
		to->covered += cell->number;
		to->counts.summed += cell->number;
		to->total_month = (uint16_t)MONTH_NUMBER(to->month / 12,
							 1 + cell->detail - COVERAGE_TOTAL);
	}
}

void backlog_add_cell(struct backlog *b, const struct contribution *cell)
{
	const struct backlog_item key = key_of_cell(cell);
	if (cell->detail == COVERAGE_DESTINATION) {
		add_destination(b, key, cell);
		return;
	}
	struct backlog_item *to = find_or_add(b, &key);
	struct backlog_counts *c = &to->counts;
	add_to_month(to, cell);
	/* Only a total states the changes that it includes. */
	c->withdrawn = coverage_withdrawn(c->kept, to->covered,
					  to->total_month ? to->changes : to->seen, to->seen);
	c->unattributed = c->kept + c->withdrawn - to->covered;
}

bool workshop_is_silent(int64_t last_ms, int64_t now_ms)
{
	return last_ms > 0 && last_ms <= now_ms - BACKLOG_SILENT_MS;
}

void backlog_add_silence(struct backlog *b, const char *structure, const char *department,
			 int64_t last_ms, int64_t reported_ms)
{
	struct backlog_item key = { .counts.is_silent = true };
	const unsigned month = month_at(last_ms, 0);
	/* The rest of that month may be missing too, unless the log continues beyond it. */
	key.month = (uint16_t)(month + (month_at(reported_ms, 0) > month));
	memcpy(key.department, department, strnlen(department, sizeof key.department - 1));
	memcpy(key.structure, structure, strnlen(structure, sizeof key.structure - 1));
	find_or_add(b, &key);
}

void backlog_add_fork(struct backlog *b, const char *structure, const char *department)
{
	struct backlog_item key = { PUBLIC_FIRST_MONTH, .counts.is_silent = true };
	snprintf(key.department, sizeof key.department, "%s", department);
	snprintf(key.structure, sizeof key.structure, "%s", structure);
	find_or_add(b, &key)->counts.is_forked = true;
}

static bool is_open(const struct backlog_counts *c)
{
	return c->unattributed || c->withdrawn || c->is_silent;
}

void backlog_drop_reported(struct backlog *b)
{
	unsigned count = 0;
	for (unsigned i = 0; i < b->count; i++) {
		const struct backlog_item *at = &b->item[i];
		if (is_open(&at->counts) || at->carried || at->total_month > at->month)
			b->item[count++] = *at;
	}
	b->count = count;
	hashtable_clear(&b->index);
}

/* --- selecting --- */

static bool is_selected(const struct backlog_item *at, const struct backlog_scope *s)
{
	if ((s->to && at->month > s->to) || (at->month < s->from && !at->counts.is_silent))
		return false;
	if (s->structure && strcmp(s->structure, at->structure) != 0)
		return false;
	/* A silent workshop is assumed to serve its own département. */
	const char *goes_to = at->counts.is_silent ? at->department : at->destination;
	if (s->destination && *goes_to && !at->counts.is_forked
	    && !area_contains(s->destination, goes_to))
		return false;
	return (!s->place || area_contains(s->place, at->department))
	       && (!s->area || area_contains(s->area, at->department));
}

static void counts_add(struct backlog_counts *to, const struct backlog_counts *c)
{
	to->kept += c->kept;
	to->yearly += c->yearly;
	to->summed += c->summed;
	to->unattributed += c->unattributed;
	to->withdrawn += c->withdrawn;
	to->hides_prices |= c->hides_prices;
	to->is_silent |= c->is_silent;
	to->is_forked |= c->is_forked;
}

/* The total of several months counts in the last of them. A selection without that month lacks all
 * their hand-overs, and one with it has too many unless it has those months too. */
struct backlog_counts backlog_select(const struct backlog *b, const struct backlog_scope *scope)
{
	struct backlog_counts all = { 0 }, at_destination = { 0 };
	uint64_t carried = 0, pooled = 0;
	for (unsigned i = 0; i < b->count; i++) {
		const struct backlog_item *at = &b->item[i];
		if (!is_selected(at, scope))
			continue;
		struct backlog_counts counts = at->counts;
		carried += at->carried;
		if (scope->to && at->total_month > scope->to) {
			counts.unattributed = counts.kept;
			counts.withdrawn = 0;
		} else if (at->total_month > at->month) {
			pooled += at->covered;
		}
		counts_add(*at->destination ? &at_destination : &all, &counts);
	}
	const char *place = scope->destination;
	if (place && *place && strcmp(place, AREA_COUNTRY) != 0 && !b->lacks_destinations)
		all.withdrawn = least(all.withdrawn, at_destination.withdrawn);
	all.withdrawn += carried - least(carried, pooled);
	return all;
}

int64_t backlog_due_ms(const struct backlog *b, const struct backlog_scope *scope, int64_t now_ms)
{
	unsigned last = 0;
	for (const struct backlog_item *at = b->item; at && at < b->item + b->count; at++) {
		if ((!at->counts.unattributed && !at->counts.withdrawn) || *at->destination
		    || !is_selected(at, scope))
			continue;
		const bool goes_alone = !at->covered && at->counts.kept >= TOTAL_HAND_OVERS_MIN;
		const unsigned month = goes_alone ? at->month : MONTH_NUMBER(at->month / 12u, 12);
		if (month <= report_last_due_month(now_ms))
			return 0;
		last = month > last ? month : last;
	}
	return last ? report_due_ms(last) : 0;
}

/* --- the summary --- */

static void summarize(const struct backlog *b, unsigned last, struct backlog *out)
{
	for (unsigned i = 0; i < b->count; i++) {
		const struct backlog_item *at = &b->item[i];
		struct backlog_item key = { at->month, .counts.is_silent = at->counts.is_silent };
		if (!is_open(&at->counts) || at->month < PUBLIC_FIRST_MONTH || at->month > last
		    || (*at->destination && out->lacks_destinations))
			continue;
		memcpy(key.destination, at->destination, sizeof key.destination);
		if (at->counts.is_silent && !at->counts.is_forked)
			memcpy(key.department, at->department, sizeof key.department);
		counts_add(&find_or_add(out, &key)->counts, &at->counts);
	}
}

void backlog_write(const struct backlog *b, unsigned last, struct buffer *out)
{
	struct backlog summary = { .lacks_destinations = b->lacks_destinations };
	summarize(b, last, &summary);
	if (summary.count > SUMMARY_ITEMS_MAX) {
		backlog_clear(&summary);
		summary.lacks_destinations = true;
		summarize(b, last, &summary);
	}
	write_u8(out, summary.lacks_destinations);
	write_u32(out, summary.count);
	for (unsigned i = 0; i < summary.count; i++) {
		const struct backlog_item *at = &summary.item[i];
		write_u16(out, at->month);
		write_u8(out, at->counts.is_silent);
		write_text(out, at->counts.is_silent ? at->department : at->destination);
		write_u32(out, (uint32_t)least(at->counts.unattributed, UINT32_MAX));
		write_u32(out, (uint32_t)least(at->counts.withdrawn, UINT32_MAX));
	}
	backlog_clear(&summary);
}

void backlog_read(struct reader *in, struct backlog *b)
{
	*b = (struct backlog){ .lacks_destinations = read_u8(in) != 0 };
	for (uint32_t left = read_u32(in); left > 0 && !in->failed; left--) {
		struct backlog_item at = { .month = read_u16(in) };
		at.counts.is_silent = read_u8(in) != 0;
		read_text(in, at.counts.is_silent ? at.department : at.destination,
			  sizeof at.department);
		at.counts.unattributed = read_u32(in);
		at.counts.withdrawn = read_u32(in);
		ARRAY_MORE(b->item, b->count, b->room);
		b->item[b->count++] = at;
	}
}
