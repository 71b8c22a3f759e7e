/* Tests of the status of indicators. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "proto/calendar/civil.h"
#include "proto/indicators/internal.h"

#define MARCH (2026 * 12 + 2)

static struct backlog backlog;

static int clear(void **state)
{
	(void)state;
	backlog_clear(&backlog);
	return 0;
}

static void add(const char *workshop, enum coverage what, unsigned number, const char *destination)
{
	struct contribution c = {
		.month = MARCH, .detail = what, .number = number, .department = "31"
	};
	snprintf(c.structure, sizeof c.structure, "%s", workshop);
	snprintf(c.destination, sizeof c.destination, "%s", destination);
	backlog_add_cell(&backlog, &c);
}

static struct qualified in_group(const char *id, uint64_t counted, Trac__GroupBy by,
				 const char *name)
{
	const struct breakdown how = { .by_count = 1, .by = &by };
	const struct group_backlog group = breakdown_select(&how, &backlog, name);
	struct figure_group sums = { .name = "" };
	sums.measure[figure_find(id)->numerator] = counted;
	for (unsigned i = 0; i < TRAIT_COUNT; i++)
		sums.measure[TERM_FIRST_TRAIT + i] = group.counts.kept;
	return figure_qualify(figure_find(id), &sums, &group).value;
}

#define STATUS(id, counted, by, name) in_group(id, counted, TRAC__GROUP_BY__BY_##by, name).status

static void unattributed_hand_overs_affect_only_what_needs_them(void **state)
{
	(void)state;
	add("alpha", COVERAGE_KEPT, 20, "");
	add("alpha", COVERAGE_COUNTABLE, 18, "");
	add("beta", COVERAGE_KEPT, 9, "");
	add("beta", COVERAGE_TOTAL, 9, "");
	assert_int_equal(in_group("I03", 7, TRAC__GROUP_BY__BY_MONTH, "2026-03").at_most, 7 + 18);
	assert_int_equal(STATUS("I03", 7, QUARTER, "2026-Q1"), FIGURE_AT_LEAST);
	assert_int_equal(STATUS("I03", 7, REGION, "76 Occitanie"), FIGURE_AT_LEAST);
	assert_int_equal(STATUS("I03", 7, REGION, "53 Bretagne"), FIGURE_EXACT);
	assert_int_equal(STATUS("I03", 0, QUARTER, "2026-Q2"), FIGURE_EXACT);
	assert_int_equal(STATUS("I03", 7, STRUCTURE, "beta"), FIGURE_EXACT);
	assert_int_equal(STATUS("I03t", 29, YEAR, "2026"), FIGURE_EXACT);
	assert_int_equal(STATUS("I03t", 4, DESTINATION, "56"), FIGURE_AT_LEAST);
	assert_int_equal(STATUS("I03q", 4, YEAR, "2026"), FIGURE_UNKNOWN);
	assert_int_equal(STATUS("I25", 4000, YEAR, "2026"), FIGURE_EXACT);
	add("gamma", COVERAGE_KEPT_PRICE, 1, "");
	assert_int_equal(STATUS("I25", 4000, YEAR, "2026"), FIGURE_UNKNOWN);
}

static void a_return_lowers_the_bound_where_the_device_can_have_gone(void **state)
{
	(void)state;
	add("alpha", COVERAGE_KEPT, 18, "");
	add("alpha", COVERAGE_TOTAL, 20, "");
	add("alpha", COVERAGE_DESTINATION, 20, "82");
	assert_int_equal(in_group("I03t", 20, TRAC__GROUP_BY__BY_DESTINATION, "82").number, 18);
	assert_int_equal(STATUS("I03t", 20, DESTINATION, "82"), FIGURE_AT_LEAST);
	assert_int_equal(STATUS("I03t", 1, DESTINATION, "56"), FIGURE_EXACT);
}

static void silence_begins_with_the_month_of_the_last_event(void **state)
{
	const int64_t last_ms = 20528 * DAY_MS; /* 16 March 2026 */
	(void)state;
	assert_false(workshop_is_silent(last_ms, last_ms + 30 * DAY_MS));
	assert_true(workshop_is_silent(last_ms, last_ms + 31 * DAY_MS));
	backlog_add_silence(&backlog, "beta", "82", last_ms, last_ms + 18 * DAY_MS); /* reported */
	assert_int_equal(STATUS("I01", 5, MONTH, "2026-03"), FIGURE_EXACT);
	assert_int_equal(STATUS("I01", 0, MONTH, "2026-04"), FIGURE_UNKNOWN);
	backlog_add_silence(&backlog, "alpha", "82", last_ms, last_ms + 15 * DAY_MS);
	assert_int_equal(STATUS("I01", 5, MONTH, "2026-02"), FIGURE_EXACT);
	assert_int_equal(STATUS("I01", 5, MONTH, "2026-03"), FIGURE_AT_LEAST);
	assert_int_equal(STATUS("I01", 0, MONTH, "2026-04"), FIGURE_UNKNOWN);
	assert_int_equal(STATUS("I01", 5, DEPARTMENT, "82"), FIGURE_AT_LEAST);
	assert_int_equal(STATUS("I01", 5, DEPARTMENT, "31"), FIGURE_EXACT);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_teardown(unattributed_hand_overs_affect_only_what_needs_them,
					  clear),
		cmocka_unit_test_teardown(a_return_lowers_the_bound_where_the_device_can_have_gone,
					  clear),
		cmocka_unit_test_teardown(silence_begins_with_the_month_of_the_last_event, clear),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
