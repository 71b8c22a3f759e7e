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

static uint64_t excess(uint64_t a, uint64_t b)
{
	return a > b ? a - b : 0;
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

/* A total loses only the hand-overs that were withdrawn after it. */
static void add_destination(struct backlog *b, struct backlog_item key,
			    const struct contribution *cell)
{
	const struct backlog_item *month = find(b, &key);
	const uint64_t all = month ? month->counts.withdrawn : 0;
	const uint64_t withdrawn = least(excess(all, cell->amount), cell->number);
	memcpy(key.destination, cell->destination, sizeof key.destination);
	if (withdrawn) {
		struct backlog_counts *to = &find_or_add(b, &key)->counts;
		to->withdrawn = least(to->withdrawn + withdrawn, all);
	}
}

static struct backlog_item key_of_cell(const struct contribution *cell)
{
	struct backlog_item key = { .month = cell->month };
	memcpy(key.department, cell->department, sizeof key.department);
	memcpy(key.structure, cell->structure, sizeof key.structure);
	return key;
}

uint64_t backlog_covered(const struct backlog_item *at)
{
	return at->sum[COVERAGE_RETAINED].number + at->sum[COVERAGE_TOTAL].number
	       + at->sum[COVERAGE_UNCHECKED].number;
}

/* An event of another member can decide whether a hand-over counts in I03, for example by the type
 * of its device. The workshop may not have had that event. */
static void count_foreign_changes(struct backlog_item *at)
{
	struct backlog_counts *c = &at->counts;
	const uint64_t shared = at->sum[COVERAGE_SHARED].number, covered = backlog_covered(at);
	const uint64_t now = at->sum[COVERAGE_COUNTABLE].number;
	const uint64_t then = excess(at->sum[COVERAGE_COUNTED].number, c->withdrawn);
	if (!covered || at->sum[COVERAGE_COMPARED].number != covered)
		return;
	uint64_t lost = excess(then + c->unattributed, now);
	uint64_t gained = excess(now, then + c->unattributed);
	if (!c->withdrawn && !c->unattributed && now == then
	    && at->sum[COVERAGE_COUNTABLE].amount != at->sum[COVERAGE_COUNTED].amount)
		lost = gained = shared;
	c->withdrawn = least(c->withdrawn + least(lost, shared), covered);
	c->unattributed = least(c->unattributed + least(gained, shared), c->kept);
}

static void count_month(struct backlog_item *at)
{
	const uint64_t covered = backlog_covered(at), untyped = at->sum[COVERAGE_UNTYPED].number;
	const uint64_t seen = at->sum[COVERAGE_TOTAL].amount;
	const bool states_changes = at->sum[COVERAGE_TOTAL].number > 0;
	struct backlog_counts *c = &at->counts;
	*c = (struct backlog_counts){
		.kept = at->sum[COVERAGE_KEPT].number + at->sum[COVERAGE_KEPT_PRICE].number,
		.retained = at->sum[COVERAGE_RETAINED].number,
		.summed = covered - at->sum[COVERAGE_RETAINED].number,
		.unplaced = at->sum[COVERAGE_UNPLACED].amount,
		.unlisted = at->sum[COVERAGE_UNPLACED].number,
		.hides_prices = at->sum[COVERAGE_KEPT_PRICE].number > 0,
	};
	c->untyped = least(untyped, c->unplaced);
	c->left_out = excess(c->unlisted, at->sum[COVERAGE_COUNTED].number);
	c->withdrawn = coverage_withdrawn(c->kept, covered,
					  states_changes ? at->sum[COVERAGE_CHANGED].number : seen,
					  seen);
	c->unattributed = c->kept + c->withdrawn - covered;
	count_foreign_changes(at);
	const uint64_t most = covered ? c->unattributed
				      : at->sum[COVERAGE_COUNTABLE].number + untyped;
	c->countable = excess(least(c->unattributed, most), at->sum[COVERAGE_DECLARED].number);
}

void backlog_add_cell(struct backlog *b, const struct contribution *cell)
{
	const struct backlog_item key = key_of_cell(cell);
	if (cell->detail >= COVERAGE_DESTINATION) {
		add_destination(b, key, cell);
		return;
	}
	struct backlog_item *to = find_or_add(b, &key);
	to->sum[cell->detail].number += cell->number;
	to->sum[cell->detail].amount += cell->amount;
	count_month(to);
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
	return c->unattributed || c->withdrawn || c->untyped || c->is_silent;
}

void backlog_drop_reported(struct backlog *b)
{
	unsigned count = 0;
	for (unsigned i = 0; i < b->count; i++) {
		const struct backlog_item *at = &b->item[i];
		if (is_open(&at->counts))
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
	to->summed += c->summed;
	to->retained += c->retained;
	to->unattributed += c->unattributed;
	to->countable += c->countable;
	to->withdrawn += c->withdrawn;
	to->untyped += c->untyped;
	to->unplaced += c->unplaced;
	to->unlisted += c->unlisted;
	to->left_out += c->left_out;
	to->hides_prices |= c->hides_prices;
	to->is_silent |= c->is_silent;
	to->is_forked |= c->is_forked;
}

struct backlog_counts backlog_select(const struct backlog *b, const struct backlog_scope *scope)
{
	struct backlog_counts all = { 0 }, at_destination = { 0 };
	for (unsigned i = 0; i < b->count; i++) {
		const struct backlog_item *at = &b->item[i];
		if (is_selected(at, scope))
			counts_add(*at->destination ? &at_destination : &all, &at->counts);
	}
	const char *place = scope->destination;
	if (place && *place && strcmp(place, AREA_COUNTRY) != 0 && !b->lacks_destinations)
		all.withdrawn = least(all.withdrawn, at_destination.withdrawn);
	return all;
}

/* --- the summary --- */

static void summarize(const struct backlog *b, unsigned last, struct backlog *out)
{
	for (unsigned i = 0; i < b->count; i++) {
		const struct backlog_item *at = &b->item[i];
		struct backlog_item key = { at->month, .counts.is_silent = at->counts.is_silent };
		if ((!is_open(&at->counts) && !at->counts.left_out)
		    || at->month < PUBLIC_FIRST_MONTH || at->month > last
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
		write_u32(out, (uint32_t)least(at->counts.left_out, UINT32_MAX));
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
		at.counts.left_out = read_u32(in);
		ARRAY_MORE(b->item, b->count, b->room);
		b->item[b->count++] = at;
	}
}
