/* The totals of ended years: how much of the truth they publish, and that they never exceed it. */
#include "proto/publication/publication.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/old_months.h"
#include "tests/unit/store_help.h"

#define THRESHOLD 5
#define JANUARY (2026 * 12)
#define PLACES 4
#define EDITIONS 18

static const char *const places[PLACES] = { "31", "82", "09", "35" };
static const char *const territories[] = { "FR", "R76", "R53", "31", "82", "09", "35" };
#define TERRITORIES (sizeof territories / sizeof *territories)

/* The hand-overs that reach the hubs before each monthly count. */
struct year {
	struct household_row arrives[EDITIONS][12][PLACES];
};

static void give(struct household_row *r, unsigned percent)
{
	const bool is_low = dice(100) < percent, is_erased = is_low && dice(10) < 8;
	r->given++;
	r->of[HOUSEHOLD_ALL] += is_low;
	r->of[HOUSEHOLD_ERASED] += is_erased;
	r->of[HOUSEHOLD_SURE] += is_erased && dice(10) < 9;
}

static struct households known_at(const struct year *y, unsigned edition)
{
	struct households now = { .count = 0 };
	for (unsigned i = 0; i < 12 * PLACES; i++) {
		struct household_row sum = { .month = (uint16_t)(JANUARY + i / PLACES) };
		snprintf(sum.place, sizeof sum.place, "%s", places[i % PLACES]);
		for (unsigned e = 0; e <= edition; e++) {
			const struct household_row *r = &y->arrives[e][i / PLACES][i % PLACES];
			sum.given += r->given;
			for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
				sum.of[k] += r->of[k];
		}
		if (sum.given > 0)
			households_add(&now, &sum);
	}
	return now;
}

static void count(struct published_tables *t, const struct households *now, unsigned edition)
{
	struct households year = old_months_by_year(now);
	if (years_are_due(t, JANUARY + edition))
		years_fix(t, &year, JANUARY + edition);
	households_clear(&year);
}

struct totals {
	int64_t of[TERRITORIES][HOUSEHOLD_NUMBERS];
};

static void add_told(void *totals, const struct household_told *t)
{
	struct totals *to = totals;
	for (unsigned i = 0; i < TERRITORIES; i++) {
		const bool is_here = t->months == 12 && !strcmp(territories[i], t->place);
		for (unsigned k = 0; k < HOUSEHOLD_NUMBERS && is_here; k++)
			to->of[i][k] += t->of[k];
	}
}

static struct totals publish(const struct published_tables *tables, const struct households *now)
{
	struct households year = old_months_by_year(now);
	struct totals t = { 0 };
	years_tell(tables, &year, THRESHOLD, add_told, &t);
	households_clear(&year);
	return t;
}

static int64_t true_count(const struct households *now, const char *territory, unsigned number)
{
	int64_t sum = 0;
	for (unsigned i = 0; i < now->count; i++)
		sum += area_contains(territory, now->row[i].place) ? now->row[i].of[number] : 0;
	return sum;
}

/* --- the share of the truth that is published --- */

/* Three départements get 45, 30 and 25 % of the devices. A fifth of their monthly totals arrive
 * two months late. */
static void make_small_region(struct year *y)
{
	bool is_late[12][3];
	memset(y, 0, sizeof *y);
	for (unsigned i = 0; i < 12 * 3; i++)
		is_late[i / 3][i % 3] = dice(5) == 0;
	for (unsigned i = 0; i < 260; i++) {
		const unsigned month = (unsigned)dice(12), lot = (unsigned)dice(100);
		const unsigned place = (lot >= 45) + (lot >= 75);
		give(&y->arrives[month + 2 * is_late[month][place]][month][place], 75);
	}
}

static void a_small_region_publishes_nearly_all_of_its_year(void **state)
{
	static struct year y;
	double truth = 0, share[3] = { 0 };
	(void)state;
	for (unsigned seed = 0; seed < 200; seed++) {
		struct published_tables h = { 0 };
		struct households now = { .count = 0 };
		dice_seed(seed);
		make_small_region(&y);
		for (unsigned edition = 0; edition < 14; edition++) {
			households_clear(&now);
			now = known_at(&y, edition);
			count(&h, &now, edition);
		}
		const struct totals t = publish(&h, &now);
		share[0] += (double)t.of[0][0];
		share[1] += (double)t.of[1][0];
		share[2] += (double)(t.of[3][0] + t.of[4][0] + t.of[5][0]);
		truth += (double)true_count(&now, "FR", HOUSEHOLD_ALL);
		households_clear(&now);
		published_tables_clear(&h);
	}
	printf("network %.1f %%, region %.1f %%, départements %.1f %%\n", 100 * share[0] / truth,
	       100 * share[1] / truth, 100 * share[2] / truth);
	assert_true(share[0] >= 0.95 * truth);
	assert_true(share[1] >= 0.95 * truth);
	assert_true(share[2] >= 0.90 * truth);
}

/* --- laws on random years --- */

/* Late totals of any size and delay, and whole months that are imported after the year. */
static void make_disordered(struct year *y)
{
	const unsigned most = 2 + (unsigned)dice(40), percent = 40 + (unsigned)dice(60);
	memset(y, 0, sizeof *y);
	for (unsigned month = 0; month < 12; month++) {
		const unsigned first = dice(6) == 0 ? 12 + (unsigned)dice(3) : month;
		for (unsigned i = 0; i < (EDITIONS - first) * PLACES; i++) {
			struct household_row *r =
				&y->arrives[first + i / PLACES][month][i % PLACES];
			for (uint64_t n = dice(i < PLACES ? 1 : 8) ? 0 : dice(most); n > 0; n--)
				give(r, percent);
		}
	}
}

static void assert_is_bound(const struct totals *t, const struct households *now)
{
	for (unsigned i = 0; i < TERRITORIES * HOUSEHOLD_NUMBERS; i++) {
		const unsigned at = i / HOUSEHOLD_NUMBERS, k = i % HOUSEHOLD_NUMBERS;
		assert_true(t->of[at][k] <= true_count(now, territories[at], k));
	}
}

struct terms {
	unsigned until;
	struct totals sum;
};

static void add_term(void *terms, const struct year_term *t)
{
	struct terms *to = terms;
	struct household_told told = { .months = 12 };
	memcpy(told.place, t->place, sizeof told.place);
	memcpy(told.of, t->of, sizeof told.of);
	if (t->kept <= to->until)
		add_told(&to->sum, &told);
}

static struct totals sum_terms(const struct published_tables *h, unsigned until)
{
	struct terms t = { .until = until };
	years_visit(h, JANUARY / 12, THRESHOLD, add_term, &t);
	return t.sum;
}

/* The network is upgraded from 1.5.0 or 1.6.0 at a random time. */
static void a_year_is_a_lower_bound_whose_terms_never_change(void **state)
{
	static struct year y;
	(void)state;
	for (unsigned seed = 0; seed < 200; seed++) {
		struct published_tables h = { 0 };
		struct totals before = { 0 };
		dice_seed(seed);
		make_disordered(&y);
		const unsigned upgrade = (unsigned)dice(EDITIONS);
		for (unsigned edition = 0; edition < EDITIONS; edition++) {
			struct households now = known_at(&y, edition);
			if (edition < upgrade)
				old_months_count(&h, &now, JANUARY + edition, THRESHOLD, seed % 2);
			else
				count(&h, &now, edition);
			const struct totals t = publish(&h, &now);
			const struct totals earlier = sum_terms(&h, JANUARY + edition - 1);
			assert_is_bound(&t, &now);
			if (edition != upgrade || edition < 12 || seed % 2)
				assert_memory_equal(&earlier, &before, sizeof before);
			before = sum_terms(&h, JANUARY + edition);
			households_clear(&now);
		}
		published_tables_clear(&h);
	}
}

static void a_year_stays_a_lower_bound_after_corrections(void **state)
{
	static struct year y;
	(void)state;
	for (unsigned seed = 0; seed < 100; seed++) {
		struct published_tables h = { 0 };
		struct households now = { .count = 0 };
		dice_seed(seed);
		make_disordered(&y);
		for (unsigned edition = 0; edition < EDITIONS; edition++) {
			households_clear(&now);
			now = known_at(&y, edition);
			count(&h, &now, edition);
		}
		for (struct household_row *r = now.row; r < now.row + now.count; r++) {
			const uint32_t gone = (uint32_t)dice(r->of[HOUSEHOLD_SURE] / 2 + 1);
			r->given -= dice(2) ? gone : 0; /* The others are edited. */
			for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
				r->of[k] -= gone;
		}
		const struct totals t = publish(&h, &now);
		assert_is_bound(&t, &now);
		households_clear(&now);
		published_tables_clear(&h);
	}
}

/* A server takes only tables that continue its own, so it never publishes another count. */
static void only_a_later_count_is_newer(void **state)
{
	static struct year y;
	(void)state;
	for (unsigned seed = 0; seed < 20; seed++) {
		struct published_tables t[EDITIONS] = { 0 }, other = { 0 };
		dice_seed(seed);
		make_disordered(&y);
		for (unsigned edition = 0; edition < EDITIONS; edition++) {
			struct households now = known_at(&y, edition);
			for (unsigned i = edition; i < EDITIONS; i++) {
				if (edition < seed % 8)
					old_months_count(&t[i], &now, JANUARY + edition, THRESHOLD,
							 true);
				else
					count(&t[i], &now, edition);
			}
			if (edition == EDITIONS - 1)
				count(&other, &now, edition);
			households_clear(&now);
		}
		for (unsigned a = 8; a < EDITIONS; a++) {
			for (unsigned b = 0; b < EDITIONS; b++)
				assert_int_equal(published_tables_are_newer(&t[a], &t[b]),
						 a > b || b < seed % 8);
			assert_true(a < 12 || !published_tables_are_newer(&other, &t[a]));
		}
		for (unsigned i = 0; i < EDITIONS; i++)
			published_tables_clear(&t[i]);
		published_tables_clear(&other);
	}
}

/* --- a reader who knows the rule --- */

/* January has 40 recipients in département 31 and a few elsewhere; `low` have a low income. */
static struct totals publish_with_neighbour(const char *place, unsigned given, unsigned low_there,
					    unsigned low)
{
	struct household_row row[] = {
		{ JANUARY, 0, "31", 40, { low - low_there } },
		{ JANUARY, 0, "", given, { low_there } },
	};
	const struct households now = { .count = 2, .row = row };
	struct published_tables h = { 0 };
	snprintf(row[1].place, sizeof row[1].place, "%s", place);
	count(&h, &now, 11);
	const struct totals t = publish(&h, &now);
	published_tables_clear(&h);
	return t;
}

/* Without the margin, the rounded year of 31 would reveal the neighbour in one case out of five. */
static void a_few_neighbours_leave_no_trace(void **state)
{
	(void)state;
	for (unsigned i = 0; i < 2 * THRESHOLD * 20; i++) {
		const char *place = i % 2 ? "82" : "35";
		const unsigned given = 1 + i / 2 % THRESHOLD, low = 12 + i / 2 / THRESHOLD;
		const struct totals all = publish_with_neighbour(place, given, given, low);
		assert_true(all.of[3][0] > 0);
		for (unsigned there = 0; there < given; there++) {
			const struct totals t = publish_with_neighbour(place, given, there, low);
			assert_memory_equal(&t, &all, sizeof t);
		}
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_small_region_publishes_nearly_all_of_its_year),
		cmocka_unit_test(a_year_is_a_lower_bound_whose_terms_never_change),
		cmocka_unit_test(a_year_stays_a_lower_bound_after_corrections),
		cmocka_unit_test(only_a_later_count_is_newer),
		cmocka_unit_test(a_few_neighbours_leave_no_trace),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
