/* The totals of ended years: how much of the truth they publish, and that they never exceed it. */
#include "proto/publication/publication.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/store_help.h"

#define THRESHOLD 5
#define JANUARY (2026 * 12)
#define PLACES 4
#define EDITIONS 18

static const char *const places[PLACES] = { "31", "82", "09", "35" };
static const char *const territories[] = { "FR", "R76", "R53", "31", "82", "09", "35" };
#define TERRITORIES (sizeof territories / sizeof *territories)

struct hub {
	struct households kept, late;
};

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

static void count(struct hub *h, const struct households *now, unsigned edition)
{
	households_keep(&h->kept, now, JANUARY + edition, THRESHOLD);
	remainders_keep(&h->late, &h->kept, now);
}

static void clear_hub(struct hub *h)
{
	households_clear(&h->kept);
	households_clear(&h->late);
}

struct totals {
	int64_t of[TERRITORIES][HOUSEHOLD_NUMBERS];
};

static void add_told(void *totals, const struct household_told *t)
{
	struct totals *to = totals;
	for (unsigned i = 0; i < TERRITORIES; i++) {
		for (unsigned k = 0; k < HOUSEHOLD_NUMBERS && !strcmp(territories[i], t->place);
		     k++)
			to->of[i][k] += (int64_t)t->of[k] - t->withdrawn;
	}
}

/* The year as the pages and the open data add it up. */
static struct totals publish(const struct hub *h, const struct households *now)
{
	struct totals t = { 0 };
	households_tell(&h->kept, h->kept.until, THRESHOLD, add_told, &t);
	households_tell_late(&h->kept, now, h->kept.until, add_told, &t);
	remainders_tell(&h->kept, &h->late, now, THRESHOLD, add_told, &t);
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

/* doc/spec/indicators.md quotes the shares that this test prints. */
static void a_small_region_publishes_nearly_all_of_its_year(void **state)
{
	static struct year y;
	double truth = 0, share[2][3] = { { 0 } };
	(void)state;
	for (unsigned seed = 0; seed < 200; seed++) {
		struct hub h = { 0 };
		struct households now = { .count = 0 };
		dice_seed(seed);
		make_small_region(&y);
		for (unsigned edition = 0; edition < 14; edition++) {
			households_clear(&now);
			now = known_at(&y, edition);
			count(&h, &now, edition);
		}
		const struct totals t[2] = { publish(&(struct hub){ .kept = h.kept }, &now),
					     publish(&h, &now) };
		for (unsigned i = 0; i < 2; i++) {
			share[i][0] += (double)t[i].of[0][0];
			share[i][1] += (double)t[i].of[1][0];
			share[i][2] += (double)(t[i].of[3][0] + t[i].of[4][0] + t[i].of[5][0]);
		}
		truth += (double)true_count(&now, "FR", HOUSEHOLD_ALL);
		households_clear(&now);
		clear_hub(&h);
	}
	for (unsigned i = 0; i < 2; i++)
		printf("%s remainders: network %.1f %%, region %.1f %%, départements %.1f %%\n",
		       i ? "with" : "without", 100 * share[i][0] / truth, 100 * share[i][1] / truth,
		       100 * share[i][2] / truth);
	assert_true(share[1][0] >= 0.95 * truth);
	assert_true(share[1][1] >= 0.95 * truth);
	assert_true(share[1][2] >= 0.90 * truth);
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
	struct household_told told = { .month = 0 };
	memcpy(told.place, t->place, sizeof told.place);
	memcpy(told.of, t->of, sizeof told.of);
	if (t->kept <= to->until)
		add_told(&to->sum, &told);
}

static struct totals sum_terms(const struct hub *h, unsigned until)
{
	struct terms t = { .until = until };
	remainders_visit(&h->kept, &h->late, JANUARY / 12, THRESHOLD, add_term, &t);
	return t.sum;
}

/* The hub gets its table of late hand-overs at a random time, as after an upgrade. */
static void a_year_is_a_lower_bound_whose_terms_never_change(void **state)
{
	static struct year y;
	(void)state;
	for (unsigned seed = 0; seed < 200; seed++) {
		struct hub h = { 0 };
		struct totals before = { 0 };
		dice_seed(seed);
		make_disordered(&y);
		const unsigned upgrade = (unsigned)dice(EDITIONS);
		for (unsigned edition = 0; edition < EDITIONS; edition++) {
			struct households now = known_at(&y, edition);
			households_keep(&h.kept, &now, JANUARY + edition, THRESHOLD);
			if (edition >= upgrade)
				remainders_keep(&h.late, &h.kept, &now);
			const struct totals t = publish(&h, &now);
			const struct totals earlier = sum_terms(&h, JANUARY + edition - 1);
			assert_is_bound(&t, &now);
			if (edition > upgrade || edition < 12)
				assert_memory_equal(&earlier, &before, sizeof before);
			before = sum_terms(&h, JANUARY + edition);
			households_clear(&now);
		}
		clear_hub(&h);
	}
}

static void withdrawn_hand_overs_are_subtracted(void **state)
{
	static struct year y;
	(void)state;
	for (unsigned seed = 0; seed < 100; seed++) {
		struct hub h = { 0 };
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
			r->given -= gone;
			for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
				r->of[k] -= gone;
		}
		const struct totals t = publish(&h, &now);
		/* The months miss a withdrawal that a late record offsets. */
		const struct totals months = publish(&(struct hub){ .kept = h.kept }, &now);
		for (unsigned i = 0; i < TERRITORIES; i++)
			assert_true(t.of[i][0] <= true_count(&now, territories[i], 0)
				    || t.of[i][0] == months.of[i][0]);
		households_clear(&now);
		clear_hub(&h);
	}
}

/* The second hub is a month ahead with its entries, and sometimes misses a count. */
static void a_hub_that_adopts_publishes_the_same(void **state)
{
	static struct year y;
	(void)state;
	for (unsigned seed = 0; seed < 50; seed++) {
		struct hub a = { 0 }, b = { 0 };
		dice_seed(seed);
		make_disordered(&y);
		for (unsigned edition = 0; edition + 1 < EDITIONS; edition++) {
			struct households now = known_at(&y, edition);
			struct households ahead = known_at(&y, edition + 1);
			count(&a, &now, edition);
			if (dice(3) > 0) {
				households_adopt(&b.kept, &a.kept);
				b.kept.until = a.kept.until;
				assert_true(remainders_adopt(&b.late, &b.kept, &a.late, &a.kept,
							     &ahead));
				const struct totals x = publish(&a, &ahead),
						    z = publish(&b, &ahead);
				assert_memory_equal(&x, &z, sizeof x);
			}
			households_clear(&now);
			households_clear(&ahead);
		}
		clear_hub(&a);
		clear_hub(&b);
	}
}

static void a_table_that_overstates_is_refused(void **state)
{
	struct household_row first = { JANUARY, JANUARY, "31", 8, { 6 } };
	struct household_row found = { JANUARY, 0, "31", 28, { 16 } };
	struct household_row claimed = { JANUARY, JANUARY + 11, "31", 20, { 11 } };
	const struct households kept = { JANUARY + 11, 1, .row = &first };
	const struct households now = { 0, 1, .row = &found };
	const struct households other = { JANUARY + 11, 1, .row = &claimed };
	struct households late = { .count = 0 };
	(void)state;
	assert_false(remainders_adopt(&late, &kept, &other, &kept, &now));
	assert_int_equal(late.count + late.until, 0);
	claimed.of[HOUSEHOLD_ALL] = 10;
	assert_true(remainders_adopt(&late, &kept, &other, &kept, &now));
	assert_int_equal(late.count, 1);
	households_clear(&late);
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
	struct hub h = { 0 };
	snprintf(row[1].place, sizeof row[1].place, "%s", place);
	count(&h, &now, 11);
	const struct totals t = publish(&h, &now);
	clear_hub(&h);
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
		cmocka_unit_test(withdrawn_hand_overs_are_subtracted),
		cmocka_unit_test(a_hub_that_adopts_publishes_the_same),
		cmocka_unit_test(a_table_that_overstates_is_refused),
		cmocka_unit_test(a_few_neighbours_leave_no_trace),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
