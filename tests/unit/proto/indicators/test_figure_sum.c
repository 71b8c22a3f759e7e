/* Tests of sums over cells: groups, exact medians, distinct parties, limits. */
/* cost: light short */
#include "proto/indicators/indicators.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "proto/base/limits.h"
#include "tests/short.h"

static struct contribution cell(enum counter counter, const char *structure, const char *party,
				unsigned detail, uint64_t number)
{
	struct contribution c;
	memset(&c, 0, sizeof c);
	c.counter = (uint8_t)counter;
	c.month = 2025 * 12;
	c.detail = (uint16_t)detail;
	strcpy(c.department, "31");
	strcpy(c.structure, structure);
	strcpy(c.party, party);
	c.number = number;
	return c;
}

static void put(struct figure_sum *s, enum counter counter, const char *structure,
		const char *party, unsigned detail, uint64_t number)
{
	struct contribution c = cell(counter, structure, party, detail, number);
	figure_sum_add(s, &c);
}

static const struct figure_group *finish(struct figure_sum *s, unsigned *count)
{
	struct fault f;
	const struct figure_group *g = figure_sum_finish(s, count, &f);
	if (!g)
		fail_msg("%s", f.text);
	return g;
}

static void nothing_is_one_group_of_zeros(void **state)
{
	(void)state;
	unsigned count;
	struct figure_sum *s = figure_sum_create(NULL, 0);
	const struct figure_group *g = finish(s, &count);
	assert_int_equal(count, 1);
	assert_string_equal(g->name, "");
	for (unsigned i = 0; i < MEASURE_COUNT; i++)
		assert_int_equal(g->measure[i], 0);
	figure_sum_destroy(s);
	figure_sum_destroy(NULL);
}

/* One device for each delay of 1, 2, ... days. The median of an even number lies between two. */
static void middles_are_exact(void **state)
{
	(void)state;
	static const struct {
		unsigned days, median, base, p90;
	} cases[] = {
		{ 1, 2, 2, 1 }, { 2, 3, 2, 2 }, { 3, 4, 2, 3 }, { 10, 11, 2, 9 }, { 11, 12, 2, 10 },
		{ 100, 101, 2, 90 }, { 300, 301, 2, 270 },
	};
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		unsigned count;
		struct figure_sum *s = figure_sum_create(NULL, 0);
		for (unsigned day = cases[i].days; day > 0; day--)
			put(s, COUNT_DELAY, day % 2 ? "a" : "b", "", day, 1);
		const struct figure_group *g = finish(s, &count);
		assert_int_equal(g->measure[MEASURE_DELAY_MEDIAN], cases[i].median);
		assert_int_equal(g->measure[MEASURE_DELAY_MEDIAN_BASE], cases[i].base);
		assert_int_equal(g->measure[MEASURE_DELAY_P90], cases[i].p90);
		figure_sum_destroy(s);
	}
}

static void many_of_one_day_weigh(void **state)
{
	(void)state;
	unsigned count;
	struct figure_sum *s = figure_sum_create(NULL, 0);
	put(s, COUNT_DELAY, "a", "", 5, 89);
	put(s, COUNT_DELAY, "b", "", 700, 11);
	const struct figure_group *g = finish(s, &count);
	assert_int_equal(g->measure[MEASURE_DELAY_MEDIAN], 10);
	assert_int_equal(g->measure[MEASURE_DELAY_P90], 700);
	assert_int_equal(g->measure[MEASURE_DELAY_LONGEST], 700);
	figure_sum_destroy(s);
}

/* The median over structures differs from the rate over all devices. */
static void rates_have_a_median(void **state)
{
	(void)state;
	unsigned count;
	struct figure_sum *s = figure_sum_create(NULL, 0);
	put(s, COUNT_DISTRIBUTED, "large", "", 0, 910);
	put(s, COUNT_DISTRIBUTED, "large", "", DIST_SOLIDARITY, 60);
	put(s, COUNT_DISTRIBUTED, "large", "", DIST_SOLIDARITY | DIST_FNE, 30);
	put(s, COUNT_DISTRIBUTED, "small", "", DIST_SOLIDARITY, 2);
	put(s, COUNT_DISTRIBUTED, "small", "", 0, 1);
	put(s, COUNT_DISTRIBUTED, "tiny", "", DIST_SOLIDARITY, 1);
	const struct figure_group *g = finish(s, &count);
	assert_int_equal(g->measure[MEASURE_DISTRIBUTED], 1004);
	assert_int_equal(g->measure[MEASURE_SOLIDARITY], 93);
	assert_int_equal(g->measure[MEASURE_SOLIDARITY_MEDIAN], 6667);
	assert_int_equal(g->measure[MEASURE_SOLIDARITY_BASE], 10000);
	figure_sum_destroy(s);
	s = figure_sum_create(NULL, 0);
	put(s, COUNT_DISTRIBUTED, "small", "", DIST_SOLIDARITY, 2);
	put(s, COUNT_DISTRIBUTED, "small", "", 0, 1);
	put(s, COUNT_DISTRIBUTED, "tiny", "", DIST_SOLIDARITY, 1);
	g = finish(s, &count);
	assert_int_equal(g->measure[MEASURE_SOLIDARITY_MEDIAN], 8334);   /* 8333.5 rounded up */
	figure_sum_destroy(s);
}

static void parties_are_told_apart(void **state)
{
	(void)state;
	unsigned count;
	struct figure_sum *s = figure_sum_create(NULL, 0);
	put(s, COUNT_COLLECTED, "a", "CAF-47", 0, 3);
	put(s, COUNT_COLLECTED, "b", "CAF-47", FATE_WEEE, 3);
	put(s, COUNT_COLLECTED, "b", "MSA-47", 0, 1);
	put(s, COUNT_COLLECTED, "b", "", 0, 1);
	put(s, COUNT_DISTRIBUTED, "b", "CAF-47", 0, 1);
	const struct figure_group *g = finish(s, &count);
	assert_int_equal(g->measure[MEASURE_DONORS], 2);
	assert_int_equal(g->measure[MEASURE_PRESCRIBERS], 1);
	assert_int_equal(g->measure[MEASURE_COLLECTED], 8);
	figure_sum_destroy(s);
}

/* A figure of parties alone keeps only those of one group at a time. */
static void parties_count_in_each_group(void **state)
{
	(void)state;
	static const Trac__GroupBy by[] = {
		TRAC__GROUP_BY__BY_MONTH, TRAC__GROUP_BY__BY_DEPARTMENT,
	};
	struct figure_sum *s = figure_sum_create(by, 2);
	unsigned count;
	figure_sum_ask(s, figure_find("I24d"));
	figure_sum_ask(s, figure_find("I24p"));
	for (unsigned i = 0; i < 48; i++) {
		const enum counter counter = i < 24 ? COUNT_COLLECTED : COUNT_DISTRIBUTED;
		struct contribution c = cell(counter, "w", i % 6 < 4 ? "one" : "other", i % 6, 1);
		c.month = (uint16_t)(c.month + i % 24 / 12);
		memcpy(c.department, i % 12 < 6 ? "31" : "82", 3);
		figure_sum_add(s, &c);
	}
	const struct figure_group *g = finish(s, &count);
	assert_int_equal(count, 4);
	for (unsigned i = 0; i < count; i++) {
		assert_int_equal(g[i].measure[MEASURE_DONORS], 2);
		assert_int_equal(g[i].measure[MEASURE_PRESCRIBERS], 2);
	}
	figure_sum_destroy(s);
}

static void groups_have_names(void **state)
{
	(void)state;
	static const struct {
		Trac__GroupBy by;
		const char *name;
	} cases[] = {
		{ 0, "" }, { TRAC__GROUP_BY__BY_MONTH, "2025-01" },
		{ TRAC__GROUP_BY__BY_DEPARTMENT, "31" }, { TRAC__GROUP_BY__BY_STRUCTURE, "a" },
		{ TRAC__GROUP_BY__BY_TYPE, "laptop" }, { TRAC__GROUP_BY__BY_PARTY, "CAF-47" },
		{ TRAC__GROUP_BY__BY_REGION, "76 Occitanie" },
	};
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		unsigned count;
		struct figure_sum *s = figure_sum_create(&cases[i].by, cases[i].by != 0);
		struct contribution c = cell(COUNT_COLLECTED, "a", "CAF-47", 0, 1);
		c.device_type = TRAC__DEVICE_TYPE__LAPTOP;
		figure_sum_add(s, &c);
		const struct figure_group *g = finish(s, &count);
		assert_int_equal(count, 1);
		assert_string_equal(g->name, cases[i].name);
		figure_sum_destroy(s);
	}
	unsigned count;
	const Trac__GroupBy by = TRAC__GROUP_BY__BY_STRUCTURE;
	struct figure_sum *s = figure_sum_create(&by, 1);
	put(s, COUNT_REFURBISHED, "zoe", "", 0, 1);
	put(s, COUNT_REFURBISHED, "ada", "", 0, 2);
	put(s, COUNT_REFURBISHED, "zoe", "", 0, 4);
	const struct figure_group *g = finish(s, &count);
	assert_int_equal(count, 2);
	assert_string_equal(g[0].name, "ada");
	assert_int_equal(g[0].measure[MEASURE_REFURBISHED], 2);
	assert_int_equal(g[1].measure[MEASURE_REFURBISHED], 5);
	figure_sum_destroy(s);
}

static void groups_have_several_dimensions(void **state)
{
	(void)state;
	static const Trac__GroupBy by[] = {
		TRAC__GROUP_BY__BY_QUARTER, TRAC__GROUP_BY__BY_PUBLIC,
		TRAC__GROUP_BY__BY_DONOR_TYPE,
	};
	unsigned count;
	struct figure_sum *s = figure_sum_create(by, 3);
	struct contribution c = cell(COUNT_DISTRIBUTED, "a", "", 0, 1);
	figure_sum_add(s, &c);
	c.month += 11;
	c.public = TRAC__PUBLIC__LOW_INCOME;
	figure_sum_add(s, &c);
	c.donor_type = TRAC__DONOR_TYPE__COMPANY;
	c.number = 3;
	figure_sum_add(s, &c);
	const struct figure_group *g = finish(s, &count);
	assert_int_equal(count, 3);
	assert_string_equal(g[0].name, "2025-Q1||");
	assert_string_equal(g[1].name, "2025-Q4|low_income|");
	assert_string_equal(g[2].name, "2025-Q4|low_income|company");
	assert_int_equal(g[2].measure[MEASURE_DISTRIBUTED], 3);
	figure_sum_destroy(s);
}

static void too_much_is_refused(void **state)
{
	(void)state;
	char name[32];
	unsigned count;
	struct fault f;
	const Trac__GroupBy by = TRAC__GROUP_BY__BY_STRUCTURE;
	struct figure_sum *s = figure_sum_create(&by, 1);
	for (unsigned i = 0; i <= FIGURE_GROUPS_MAX; i++) {
		snprintf(name, sizeof name, "w%u", i);
		put(s, COUNT_REFURBISHED, name, "", 0, 1);
	}
	assert_null(figure_sum_finish(s, &count, &f));
	assert_int_equal(f.code, FAULT_LIMIT);
	assert_non_null(strstr(f.text, "--from"));
	figure_sum_destroy(s);
	s = figure_sum_create(NULL, 0);
	for (unsigned i = 0; i <= FIGURE_POINTS_MAX; i++) {
		snprintf(name, sizeof name, "d%u", i);
		put(s, COUNT_COLLECTED, "a", name, 0, 1);
	}
	assert_null(figure_sum_finish(s, &count, &f));
	assert_int_equal(f.code, FAULT_LIMIT);
	figure_sum_destroy(s);
}

static void put_cost(struct figure_sum *s, const char *structure, uint64_t cents)
{
	struct contribution c = cell(COUNT_COST, structure, "", TRAC__COST_ITEM__LABOUR, 30);
	c.amount = cents;
	figure_sum_add(s, &c);
}

/* Who records no costs does not make the devices of others cheaper. */
static void costs_are_of_those_who_record_them(void **state)
{
	(void)state;
	unsigned count;
	struct figure_sum *s = figure_sum_create(NULL, 0);
	put_cost(s, "a", 1000);
	put(s, COUNT_REFURBISHED, "a", "", 0, 10);
	put(s, COUNT_REFURBISHED, "b", "", 0, 90);
	put(s, COUNT_DISTRIBUTED, "a", "", 0, 5);
	put(s, COUNT_DISTRIBUTED, "b", "", 0, 50);
	const struct figure_group *g = finish(s, &count);
	assert_int_equal(g->measure[MEASURE_COST_TECHNICAL], 1000);
	assert_int_equal(g->measure[MEASURE_REFURBISHED_COSTED], 10);
	assert_int_equal(g->measure[MEASURE_REFURBISHED_TIMED], 10);
	assert_int_equal(g->measure[MEASURE_DISTRIBUTED_COSTED], 5);
	figure_sum_destroy(s);
}

static void structures_are_local_from_half_on(void **state)
{
	(void)state;
	enum { KNOWN = DIST_SOLIDARITY | DIST_GOAL_KNOWN };
	unsigned count;
	struct figure_sum *s = figure_sum_create(NULL, 0);
	put(s, COUNT_DISTRIBUTED, "half", "", KNOWN | DIST_GIVEN_HERE, 5);
	put(s, COUNT_DISTRIBUTED, "half", "", KNOWN, 5);
	put(s, COUNT_DISTRIBUTED, "far", "", KNOWN | DIST_GIVEN_HERE, 4);
	put(s, COUNT_DISTRIBUTED, "far", "", KNOWN, 5);
	put(s, COUNT_DISTRIBUTED, "unknown", "", DIST_SOLIDARITY, 5);
	const struct figure_group *g = finish(s, &count);
	assert_int_equal(g->measure[MEASURE_STRUCTURES], 2);
	assert_int_equal(g->measure[MEASURE_STRUCTURES_LOCAL], 1);
	assert_int_equal(g->measure[MEASURE_PLACE_UNKNOWN], 24);
	figure_sum_destroy(s);
}

static void donors_are_named_or_of_a_type(void **state)
{
	(void)state;
	unsigned count;
	struct figure_sum *s = figure_sum_create(NULL, 0);
	put(s, COUNT_COLLECTED, "a", "company", 0, 5);
	put(s, COUNT_COLLECTED, "a", "caf-47", 0, 5);
	put(s, COUNT_COLLECTED, "b", "caf-47", 0, 5);
	const struct figure_group *g = finish(s, &count);
	assert_int_equal(g->measure[MEASURE_DONORS], 1);
	assert_int_equal(g->measure[MEASURE_DONOR_TYPES], 1);
	figure_sum_destroy(s);
}

static void stock_has_an_age(void **state)
{
	(void)state;
	unsigned count;
	struct figure_sum *s = figure_sum_create(NULL, 0);
	/* 11 January 2025 */
	const struct figure_frame frame = { .today = 20099, .workshops = 4, .reporting = 3 };
	figure_sum_frame(s, &frame);
	put(s, COUNT_STOCK, "a", "", 1, 1);
	put(s, COUNT_STOCK, "a", "", 10, 2);
	const struct figure_group *g = finish(s, &count);
	assert_int_equal(g->measure[MEASURE_STOCK], 3);
	assert_int_equal(g->measure[MEASURE_STOCK_MEDIAN], 2);
	assert_int_equal(g->measure[MEASURE_STOCK_BASE], 2);
	assert_int_equal(g->measure[MEASURE_WORKSHOPS], 4);
	figure_sum_destroy(s);
}

/* The programme began in 2023; what was given before is no progress. */
static void progress_begins_in_2023(void **state)
{
	(void)state;
	uint64_t m[MEASURE_COUNT] = { 0 };
	struct contribution c = cell(COUNT_DISTRIBUTED, "a", "", DIST_FNE, 7);
	c.device_type = TRAC__DEVICE_TYPE__LAPTOP;
	c.month = 2022 * 12 + 11;
	measure_cell(&c, carbon_factor(c.device_type, c.month, NULL), m);
	assert_int_equal(m[MEASURE_FNE], 7);
	assert_int_equal(m[MEASURE_FNE_PROGRAMME], 0);
	assert_int_equal(m[MEASURE_CARBON], 7 * 54900);
	c.month++;
	measure_cell(&c, carbon_factor(c.device_type, c.month, NULL), m);
	assert_int_equal(m[MEASURE_FNE_PROGRAMME], 7);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(nothing_is_one_group_of_zeros),
		cmocka_unit_test(middles_are_exact),
		cmocka_unit_test(many_of_one_day_weigh),
		cmocka_unit_test(rates_have_a_median),
		cmocka_unit_test(parties_are_told_apart),
		cmocka_unit_test(parties_count_in_each_group),
		cmocka_unit_test(groups_have_names),
		cmocka_unit_test(groups_have_several_dimensions),
		cmocka_unit_test(too_much_is_refused),
		cmocka_unit_test(costs_are_of_those_who_record_them),
		cmocka_unit_test(structures_are_local_from_half_on),
		cmocka_unit_test(donors_are_named_or_of_a_type),
		cmocka_unit_test(stock_has_an_age),
		cmocka_unit_test(progress_begins_in_2023),
	};
	if (is_short_run)
		cmocka_set_skip_filter("too_much_is_refused");
	return cmocka_run_group_tests(tests, NULL, NULL);
}
