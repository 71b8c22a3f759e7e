/* Tests of the facts about a device, through proto/device/device.h. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

#include "proto/calendar/month.h"
#include "proto/device/device.h"
#include "proto/event/event.h"
#include "tests/unit/stories.h"

#define ACME "73282932000074"
#define TOWN "21310555400017"
#define FROM_ACME LAPTOP "origin=external donor_type=company donor=" ACME
#define FROM_TOWN LAPTOP "origin=external donor_type=local_authority donor=" TOWN
#define LIST_OF_ACME LAPTOP "count=1 donor_type=company donor=" ACME
#define LIST_OF_TOWN LAPTOP "count=1 donor_type=local_authority donor=" TOWN
#define SHIPPED LAPTOP "recipient=beta nature=possession"
#define PASSED LAPTOP "grid=standard grid_version=1 functions_expected=1 results=power:success"

/* Asserts that a line holds the event with that number in the story. */
#define assert_event(line, number) assert_int_equal(number_of(line), number)

static int number_of(const struct life_line *line)
{
	return line ? (int)line->input->index : -1;
}

static unsigned record(struct story *s, const char *kind, const char *fields)
{
	return story_tell(s, "alpha", kind, fields);
}

static struct specs specs_of(struct story *s)
{
	const struct lives *all = story_lives(s);
	return life_specs(all, &s->parts, 0);
}

static int setup(void **state)
{
	*state = story_begin();
	return 0;
}

static int teardown(void **state)
{
	story_end(*state);
	return 0;
}

static void searches_skip_events_that_do_not_count(void **state)
{
	struct story *s = *state;
	record(s, "received", FROM_ACME);
	story_correct(s, "alpha", record(s, "graded", LAPTOP "grade=a"));
	const unsigned first = record(s, "graded", LAPTOP "grade=b");
	const unsigned last = record(s, "graded", LAPTOP "grade=c");
	story_tell(s, "beta", "graded", LAPTOP "grade=d");
	s->input[record(s, "graded", LAPTOP "grade=e")].valid = false;
	const struct life *l = story_life(s);
	assert_event(life_find_first(l, 0, EVENT_KIND(GRADED)), first);
	assert_event(life_find_last(l, ANY_CYCLE, ANY_KIND), last);
	assert_event(life_find_last_by(l, 0, EVENT_KIND(GRADED), "alpha"), last);
	assert_null(life_find_last_by(l, 0, ANY_KIND, "beta"));
	assert_null(life_find_last(l, 1, ANY_KIND));
	assert_null(life_find_last(l, 0, EVENT_KIND(TESTED) | EVENT_KIND(LOST)));
	assert_int_equal(specs_of(s).grade, TRAC__GRADE__GRADE_C);
}

static void only_the_author_retracts_an_event(void **state)
{
	struct story *s = *state;
	record(s, "received", FROM_ACME);
	const unsigned graded = record(s, "graded", LAPTOP "grade=a");
	story_correct(s, "beta", graded);
	const unsigned correction = story_correct(s, "alpha", graded);
	const struct life *l = story_life(s);
	const struct life_line *line = life_find_entry(l, "alpha/1");
	assert_event(line, graded);
	assert_ptr_equal(life_line_of(l, line->input), line);
	assert_null(life_find_entry(l, "beta/1"));
	assert_event(lines_find_correction(l->line, l->line_count, line), correction);

	story_correct(s, "alpha", correction);
	l = story_life(s);
	assert_null(lines_find_correction(l->line, l->line_count, life_find_entry(l, "alpha/1")));
}

static void a_retracted_device_has_no_facts(void **state)
{
	struct story *s = *state;
	story_correct(s, "alpha", record(s, "received", FROM_ACME " lot=L1"));
	const struct life *l = story_life(s);
	const unsigned cycle = l->cycle_count - 1;
	assert_true(life_is_void(l));
	assert_false(life_is_here(l));
	assert_null(life_origin(l, cycle).donor);
	assert_null(life_origin(l, cycle).arrival);
	assert_null(cycle_lot(l, cycle));
	assert_null(life_hand_over(l, cycle));
}

static void the_arrival_overrides_the_announcement(void **state)
{
	struct story *s = *state;
	const unsigned announcement = record(s, "donation_announced", LIST_OF_ACME " lot=L1");
	struct device_origin o = life_origin(story_life(s), 0);
	assert_null(o.arrival);
	assert_string_equal(o.donor, ACME);
	assert_string_equal(o.lot, "L1");

	const unsigned arrival = record(s, "received", FROM_TOWN " lot=L2 agreement=C1");
	record(s, "graded", LAPTOP "grade=a lot=L3");
	const struct life *l = story_life(s);
	o = life_origin(l, 0);
	assert_event(o.announcement, announcement);
	assert_event(o.arrival, arrival);
	assert_event(o.donor_line, arrival);
	assert_string_equal(o.donor, TOWN);
	assert_int_equal(o.donor_type, TRAC__DONOR_TYPE__LOCAL_AUTHORITY);
	assert_string_equal(o.lot, "L2");
	assert_string_equal(cycle_lot(l, 0)->event->lot, "L3");
	assert_string_equal(cycle_agreement(l, 0, "alpha"), "C1");
	assert_null(cycle_agreement(l, 0, "beta"));
}

static void an_announcement_names_the_donor_unless_another_disagrees(void **state)
{
	struct story *s = *state;
	record(s, "donation_announced", LIST_OF_ACME);
	record(s, "received", LAPTOP "origin=external donor_type=company");
	assert_string_equal(life_origin(story_life(s), 0).donor, ACME);
	record(s, "donation_announced", LIST_OF_TOWN);
	const struct device_origin o = life_origin(story_life(s), 0);
	assert_null(o.donor);
	assert_int_equal(o.donor_type, TRAC__DONOR_TYPE__COMPANY);
}

static void each_cycle_has_its_own_origin(void **state)
{
	struct story *s = *state;
	record(s, "received", FROM_ACME " lot=L1");
	record(s, "made_available", LAPTOP DONATED);
	const unsigned announcement = record(s, "donation_announced", LIST_OF_TOWN " lot=L2");
	record(s, "received", LAPTOP "origin=external donor_type=local_authority");
	record(s, "made_available", LAPTOP DONATED);
	const unsigned back = record(s, "returned", LAPTOP "reason=donated_back");
	const struct life *l = story_life(s);
	assert_string_equal(life_origin(l, 0).donor, ACME);
	assert_null(life_origin(l, 0).announcement);
	assert_string_equal(cycle_lot(l, 0)->event->lot, "L1");
	assert_string_equal(life_origin(l, 1).donor, TOWN);
	assert_event(life_origin(l, 1).announcement, announcement);
	assert_string_equal(cycle_lot(l, 1)->event->lot, "L2");
	assert_event(life_origin(l, 2).arrival, back);
	assert_null(life_origin(l, 2).donor);
	assert_null(cycle_lot(l, 2));
}

static void a_list_has_one_cycle_for_its_donor_and_its_sensitivity(void **state)
{
	struct story *s = *state;
	record(s, "received", FROM_ACME);
	record(s, "made_available", LAPTOP LENT);
	const unsigned late = record(s, "donation_announced",
				     LIST_OF_ACME " sensitivity=personal_data");
	record(s, "returned", LAPTOP "reason=loan_ended");
	record(s, "made_available", LAPTOP DONATED);
	const unsigned next = record(s, "donation_announced",
				     LIST_OF_TOWN " sensitivity=classified");
	const struct lives *all = story_lives(s);
	assert_int_equal(device_sensitivity(all, all->life, 0).at->index, late);
	assert_event(life_origin(all->life, 0).announcement, late);
	assert_event(life_origin(all->life, 1).announcement, next);
}

static void the_reception_of_a_shipment_is_no_origin(void **state)
{
	struct story *s = *state;
	const unsigned arrival = record(s, "received", FROM_ACME " lot=L1");
	record(s, "transfer_sent", SHIPPED);
	story_tell(s, "beta", "received",
		   LAPTOP "origin=external donor_type=refurbisher donor=" TOWN " lot=L2");
	const struct device_origin o = life_origin(story_life(s), 0);
	assert_event(o.arrival, arrival);
	assert_string_equal(o.donor, ACME);
	assert_string_equal(o.lot, "L1");
}

static void a_company_includes_its_sites(void **state)
{
	(void)state;
	assert_true(is_same_donor(ACME, "732829320"));
	assert_false(is_same_donor("732829320", ACME));
	assert_false(is_same_donor(TOWN, "732829320"));
	assert_false(is_same_donor(NULL, NULL));
}

static void a_missing_report_is_no_arrival(void **state)
{
	struct story *s = *state;
	record(s, "donation_announced", LIST_OF_ACME);
	record(s, "received", FROM_ACME " discrepancy=missing");
	const struct life *l = story_life(s);
	assert_true(life_is_given_up(l));
	assert_null(life_arrival(l, "alpha"));
	assert_null(life_origin(l, 0).arrival);

	const unsigned work = record(s, "identified", LAPTOP "device_type=laptop");
	l = story_life(s);
	assert_false(life_is_given_up(l));
	assert_int_equal(life_work_before_arrival(l)->index, work);
	const int64_t work_ms = s->input[work].event->time_ms;
	assert_int_equal(life_worked_ms(l, "alpha", work_ms + 1, 0), work_ms);
	assert_int_equal(life_worked_ms(l, "beta", work_ms + 1, 0), 0);

	const unsigned arrival = record(s, "received", FROM_ACME);
	l = story_life(s);
	assert_int_equal(life_arrival(l, "alpha")->index, arrival);
	assert_null(life_work_before_arrival(l));
}

static void a_refused_shipment_is_still_in_transit(void **state)
{
	struct story *s = *state;
	struct watch *watch;
	bool is_refused;
	record(s, "received", FROM_ACME);
	const unsigned shipment = record(s, "transfer_sent", SHIPPED);
	story_arrive(s, "beta", LAPTOP, shipment, "refused=yes");
	const struct life *l = story_life(s);
	assert_null(life_arrival(l, "beta"));
	assert_false(life_is_here(l));
	assert_event(life_limbo(l, &is_refused), shipment);
	assert_true(is_refused);
	assert_event(life_departure(l, 0, "alpha"), shipment);

	/* The device also left without a wipe. */
	assert_int_equal(lives_watch(&s->lives, &s->parts, &watch), 2);
	assert_string_equal(watch_name(watch[0].kind), "limbo");
	assert_int_equal(watch[1].kind, watch_by_name("alarm"));
	free(watch);
}

static void a_repair_keeps_the_hand_over_and_its_warranty(void **state)
{
	struct story *s = *state;
	record(s, "received", FROM_ACME);
	record(s, "refurbished_declared", LAPTOP "warranty_months=6");
	const unsigned loan = record(s, "made_available", LAPTOP LENT);
	const struct life *l = story_life(s);
	assert_int_equal(life_loan(l)->index, loan);
	assert_int_equal(warranty_months(l, 0), 6);

	const unsigned gift = record(s, "made_available", LAPTOP DONATED " warranty_months=12");
	record(s, "returned", LAPTOP "reason=after_sales");
	l = story_life(s);
	assert_true(life_holds_user_files(l));
	assert_event(life_departure(l, 0, "alpha"), gift);

	record(s, "made_available", LAPTOP DONATED " to_owner=yes");
	l = story_life(s);
	assert_null(life_loan(l));
	assert_event(life_hand_over(l, 0), gift);
	assert_int_equal(warranty_months(l, 0), 12);
}

static void a_warranty_ends_within_its_last_month(void **state)
{
	(void)state;
	const struct civil from = { .year = 2023, .month = 8, .day = 31, .hour = 9 };
	const struct civil end = { .year = 2024, .month = 2, .day = 29, .hour = 12 };
	assert_int_equal(month_add_ms(civil_to_ms(&from), 0, 6), civil_to_ms(&end));
}

static void specifications_follow_the_work(void **state)
{
	struct story *s = *state;
	record(s, "received", FROM_ACME);
	record(s, "identified", LAPTOP "device_type=laptop cpu=i5 memory_bytes=4GB");
	record(s, "audited", LAPTOP "decision=reuse battery_percent=40");
	record(s, "upgraded",
	       LAPTOP "component=ram before_bytes=4000000000 after_bytes=8000000000");
	record(s, "repaired", LAPTOP "operation=battery result=failure");
	const struct specs specs = specs_of(s);
	assert_string_equal(specs.processor, "i5");
	assert_int_equal(specs.memory_bytes, 8000000000);
	assert_int_equal(specs.battery_percent, 40);
	record(s, "repaired", LAPTOP "operation=battery result=success");
	assert_int_equal(specs_of(s).battery_percent, 0);
}

static void a_repair_requires_a_new_test(void **state)
{
	struct story *s = *state;
	record(s, "received", FROM_ACME);
	assert_false(life_is_tested(story_life(s)));
	record(s, "tested", PASSED);
	assert_true(life_is_tested(story_life(s)));
	const unsigned repair = record(s, "repaired", LAPTOP "operation=keyboard result=success");
	assert_false(life_is_tested(story_life(s)));
	story_correct(s, "alpha", repair);
	assert_true(life_is_tested(story_life(s)));
}

static void locks_are_released_singly_or_together(void **state)
{
	struct story *s = *state;
	record(s, "received", FROM_ACME);
	record(s, "locked", LAPTOP "lock=autopilot,mdm");
	record(s, "unlocked", LAPTOP "lock=autopilot");
	assert_int_equal(life_locks(story_life(s), 1), 1u << TRAC__LOCK_TYPE__MDM);
	record(s, "unlocked", "serial=PF0S0001 maker=LENOVO");
	assert_int_equal(life_locks(story_life(s), 1), 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(searches_skip_events_that_do_not_count),
		TEST(only_the_author_retracts_an_event),
		TEST(a_retracted_device_has_no_facts),
		TEST(the_arrival_overrides_the_announcement),
		TEST(an_announcement_names_the_donor_unless_another_disagrees),
		TEST(each_cycle_has_its_own_origin),
		TEST(a_list_has_one_cycle_for_its_donor_and_its_sensitivity),
		TEST(the_reception_of_a_shipment_is_no_origin),
		TEST(a_company_includes_its_sites),
		TEST(a_missing_report_is_no_arrival),
		TEST(a_refused_shipment_is_still_in_transit),
		TEST(a_repair_keeps_the_hand_over_and_its_warranty),
		TEST(a_warranty_ends_within_its_last_month),
		TEST(specifications_follow_the_work),
		TEST(a_repair_requires_a_new_test),
		TEST(locks_are_released_singly_or_together),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
