/* The tables from which the public counts of low-income households are derived. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/calendar/commune.h"
#include "proto/calendar/month.h"
#include "proto/event/event.h"
#include "proto/input/value.h"
#include "proto/publication/publication.h"

#define TITLE "tracd households v1\n"

void households_clear(struct households *h)
{
	free(h->row);
	*h = (struct households){ .count = 0 };
}

void households_add(struct households *h, const struct household_row *row)
{
	if (row->month < PUBLIC_FIRST_MONTH)
		return;
	ARRAY_MORE(h->row, h->count, h->room);
	h->row[h->count++] = *row;
}

unsigned households_last(int64_t now_ms)
{
	return month_at(now_ms - (HOUSEHOLDS_DAY - 1) * DAY_MS, 0) - 1;
}

void households_omit_unattributed(struct households *now, const struct backlog *b)
{
	for (struct household_row *r = now->row; r < now->row + now->count; r++) {
		const struct backlog_scope year = { .from = r->month - 11u, .to = r->month };
		if (*r->place)
			continue;
		const struct backlog_counts c = backlog_select(b, &year);
		const uint64_t open =
			c.left_out
			+ (c.unattributed > c.withdrawn ? c.unattributed - c.withdrawn : 0);
		r->given = r->given > open ? r->given - (uint32_t)open : 0;
	}
}

void household_region(const char *place, char out[4])
{
	const char *region = *place == 'R' ? place + 1 : department_region(place);
	snprintf(out, 4, "%s%.2s", *region ? "R" : "", region);
}

bool household_is_safe(int64_t given, int64_t households, unsigned threshold)
{
	return households >= threshold && given - households >= threshold;
}

/* --- the three tables --- */

void published_tables_clear(struct published_tables *t)
{
	for (unsigned i = 0; i < PUBLISHED_TABLES; i++)
		households_clear(&t->of[i]);
}

int published_tables_read(const Trac__HorizonReply *r, unsigned last, struct published_tables *out)
{
	const ProtobufCBinaryData text[PUBLISHED_TABLES] = { r->households, r->late, r->years };
	int rc = 0;
	*out = (struct published_tables){ 0 };
	for (unsigned i = 0; rc == 0 && i < PUBLISHED_TABLES; i++) {
		if (text[i].len > 0)
			rc = households_read((struct span){ text[i].data, text[i].len }, last,
					     &out->of[i]);
	}
	return rc;
}

static int compare_numbers(uint64_t a, uint64_t b)
{
	return (a > b) - (a < b);
}

/* Compares the rows that both tables have. */
static int compare_rows(const struct households *a, const struct households *b)
{
	int order = 0;
	for (unsigned i = 0; !order && i < a->count && i < b->count; i++)
		order = memcmp(&a->row[i], &b->row[i], sizeof *a->row);
	return order;
}

static int compare_tables(const struct households *a, const struct households *b)
{
	const int order = compare_numbers(a->count ? a->until : 0, b->count ? b->until : 0);
	if (order)
		return order;
	return a->count != b->count ? compare_numbers(a->count, b->count) : compare_rows(a, b);
}

bool published_tables_are_newer(const struct published_tables *other,
				const struct published_tables *own)
{
	const struct households *years = &other->of[TABLE_OF_YEARS];
	const struct households *own_years = &own->of[TABLE_OF_YEARS];
	int order = compare_tables(&other->of[TABLE_OF_MONTHS], &own->of[TABLE_OF_MONTHS]);
	if (!order)
		order = compare_tables(&other->of[TABLE_OF_LATE], &own->of[TABLE_OF_LATE]);
	if (!own_years->until)
		return years->until || order > 0;
	return !order && years->until > own_years->until && years->count >= own_years->count
	       && !compare_rows(years, own_years);
}

/* --- the file --- */

void households_write(const struct households *h, struct buffer *out)
{
	write_format(out, TITLE "%u\n", h->until);
	for (unsigned i = 0; i < h->count; i++) {
		const struct household_row *r = &h->row[i];
		write_format(out, "%u %u %s %u", r->kept, r->month, *r->place ? r->place : "-", r->given);
		for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
			write_format(out, " %u", r->of[k]);
		write_format(out, "\n");
	}
}

static bool number_take(struct span *text, char end, unsigned most, unsigned *out)
{
	char digits[12];
	uint64_t n;
	if (!span_take_field(text, "", end, digits, sizeof digits) ||
	    !value_digits(digits, &n) || n > most)
		return false;
	*out = (unsigned)n;
	return true;
}

static bool row_take(struct span *text, struct household_row *r)
{
	unsigned kept, month;
	if (!number_take(text, ' ', UINT16_MAX, &kept) || !number_take(text, ' ', kept, &month) ||
	    !span_take_field(text, "", ' ', r->place, sizeof r->place) ||
	    !number_take(text, ' ', UINT32_MAX, &r->given))
		return false;
	for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++) {
		const char end = k + 1 < HOUSEHOLD_NUMBERS ? ' ' : '\n';
		if (!number_take(text, end, UINT32_MAX, &r->of[k]))
			return false;
	}
	r->kept = (uint16_t)kept;
	r->month = (uint16_t)month;
	if (*r->place == '-')
		memset(r->place, 0, sizeof r->place);
	return true;
}

int households_read(struct span text, unsigned last, struct households *h)
{
	unsigned until;
	*h = (struct households){ .count = 0 };
	if (!span_take_word(&text, TITLE) || !number_take(&text, '\n', UINT16_MAX, &until))
		return -1;
	while (text.size > 0) {
		struct household_row r = { .month = 0 };
		if (!row_take(&text, &r)) {
			households_clear(h);
			return -1;
		}
		if (r.kept <= last)
			households_add(h, &r);
	}
	h->until = (uint16_t)(until < last ? until : last);
	return 0;
}
