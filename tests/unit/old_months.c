/* Makes the monthly counts of households as release 1.6.0 did. */
#include "tests/unit/old_months.h"

#include <string.h>

#define PLACES_MAX 32

struct sums {
	unsigned count;
	struct sum {
		char place[4];
		int64_t given, of[HOUSEHOLD_NUMBERS];
	} at[PLACES_MAX];
};

/* Adds the rows of a month that were counted up to `until`, by region or by their own place. */
static void add_month(struct sums *to, const struct households *h, unsigned month, unsigned until,
		      bool by_region, int sign)
{
	for (unsigned i = 0; i < h->count; i++) {
		const struct household_row *r = &h->row[i];
		char place[4] = "";
		unsigned at = 0;
		if (r->month != month || r->kept > until)
			continue;
		if (by_region)
			household_region(r->place, place);
		else
			memcpy(place, r->place, sizeof place);
		while (at < to->count && strcmp(to->at[at].place, place) != 0)
			at++;
		to->count += at == to->count;
		memcpy(to->at[at].place, place, sizeof place);
		to->at[at].given += sign * (int64_t)r->given;
		for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
			to->at[at].of[k] += sign * (int64_t)r->of[k];
	}
}

static void add_row(struct households *to, const struct sum *s, unsigned month, unsigned last)
{
	struct household_row r = { (uint16_t)month, (uint16_t)last, .given = (uint32_t)s->given };
	memcpy(r.place, s->place, sizeof r.place);
	for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
		r.of[k] = (uint32_t)(s->of[k] < 0 ? 0 : s->of[k] < s->given ? s->of[k] : s->given);
	households_add(to, &r);
}

static unsigned find_first_count(const struct households *months, unsigned month)
{
	for (unsigned i = 0; i < months->count; i++) {
		if (months->row[i].month == month)
			return months->row[i].kept;
	}
	return 0;
}

static void count_month(struct published_tables *t, const struct households *now, unsigned month,
			unsigned last, unsigned threshold, bool has_late)
{
	struct households *months = &t->of[TABLE_OF_MONTHS], *late = &t->of[TABLE_OF_LATE];
	const unsigned first = find_first_count(months, month);
	struct sums counts = { 0 }, places = { 0 };
	add_month(&counts, now, month, UINT16_MAX, first > 0, 1);
	add_month(&counts, months, month, UINT16_MAX, true, -1);
	for (const struct sum *s = counts.at; s < counts.at + counts.count; s++) {
		if (!first || household_is_safe(s->given, s->of[HOUSEHOLD_ALL], threshold))
			add_row(months, s, month, last);
	}
	if (!first || !has_late)
		return;
	add_month(&places, now, month, UINT16_MAX, false, 1);
	add_month(&places, months, month, first, false, -1);
	add_month(&places, late, month, UINT16_MAX, false, -1);
	for (const struct sum *s = places.at; s < places.at + places.count; s++) {
		if (s->given > 0)
			add_row(late, s, month, last);
	}
}

void old_months_count(struct published_tables *t, const struct households *now, unsigned last,
		      unsigned threshold, bool has_late)
{
	for (unsigned month = now->count ? now->row->month / 12 * 12U : last; month <= last;
	     month++)
		count_month(t, now, month, last, threshold, has_late);
	t->of[TABLE_OF_MONTHS].until = (uint16_t)last;
	if (has_late)
		t->of[TABLE_OF_LATE].until = (uint16_t)last;
}

struct households old_months_by_year(const struct households *now)
{
	const unsigned january = now->count ? now->row->month / 12 * 12U : 0;
	struct households year = { .count = 0 };
	struct sums places = { 0 };
	for (unsigned month = january; month < january + 12; month++)
		add_month(&places, now, month, UINT16_MAX, false, 1);
	for (unsigned i = 0; i < places.count; i++)
		add_row(&year, &places.at[i], january + 11, 0);
	return year;
}
