/* Tests that the order of a log decides between wipes that the node dated by its own clock. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "proto/event/id.h"
#include "tests/unit/stories.h"

#define DISK " medium=S3Z9NB0K:ssd"
#define RUN " level=purge tool=nwipe technique=block_erase verification=full result="
#define GOOD LAPTOP DISK RUN "success"
#define BAD LAPTOP DISK RUN "failure"

static struct story *s;

/* Records an event that the author's clock dates, on that day of January. */
static Trac__Event *tell(const char *author, const char *kind, const char *pairs, int day)
{
	char all[400];
	snprintf(all, sizeof all, "%s date=2024-01-%02dT10:00:00+01:00", pairs, day);
	Trac__Event *e = (Trac__Event *)s->input[story_tell(s, author, kind, all)].event;
	e->recorded_ms = e->time_ms;
	return e;
}

static Trac__Event *wipe(const char *pairs, int day)
{
	return tell("lac", "data_erased", pairs, day);
}

static void arrive(int day)
{
	tell("lac", "received", LAPTOP "origin=external donor_type=state", day);
}

static int begin(void **state)
{
	(void)state;
	s = story_begin();
	return 0;
}

static int end(void **state)
{
	(void)state;
	story_end(s);
	return 0;
}

static void the_last_in_the_log_decides(void **state)
{
	(void)state;
	arrive(2);
	wipe(GOOD, 20);
	wipe(BAD, 3);
	assert_int_equal(story_life(s)->data, DATA_FAILED);
	assert_true(story_life(s)->line[1].notes & NOTE_CLOCK_SUSPECT);
	wipe(BAD, 25);
	wipe(GOOD, 4);
	tell("lac", "made_available", LAPTOP DONATED, 5);
	assert_int_equal(story_life(s)->data, DATA_ERASED);
	assert_int_equal(story_parts(s)->alarm_count, 0);
}

static void an_arrival_under_the_wrong_clock_moves_too(void **state)
{
	(void)state;
	arrive(20);
	wipe(GOOD, 21);
	wipe(GOOD, 3);
	assert_int_equal(story_life(s)->data, DATA_ERASED);
}

static void a_loose_disk_follows_the_rule(void **state)
{
	(void)state;
	arrive(2);
	wipe(GOOD, 20);
	wipe(DISK RUN "failure", 3);
	assert_int_equal(story_life(s)->data, DATA_FAILED);
}

static void a_given_date_stands(void **state)
{
	(void)state;
	arrive(2);
	const int64_t later_ms = wipe(BAD, 20)->time_ms + 1;
	wipe(GOOD, 3)->recorded_ms = later_ms;
	assert_int_equal(story_life(s)->data, DATA_FAILED);
}

static void the_copy_of_an_edit_keeps_its_date(void **state)
{
	const uint8_t original[EVENT_ID_SIZE] = { 1 }, edit[EVENT_ID_SIZE] = { 2 };
	(void)state;
	arrive(2);
	wipe(BAD, 20);
	event_id_of_copy(original, edit, wipe(GOOD, 3)->id.data);
	assert_int_equal(story_life(s)->data, DATA_FAILED);
}

static void another_log_decides_nothing(void **state)
{
	(void)state;
	arrive(2);
	wipe(GOOD, 20);
	tell("pont", "data_erased", BAD, 3);
	story_life(s);
	assert_int_equal(s->input[1].early_ms, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(the_last_in_the_log_decides, begin, end),
		cmocka_unit_test_setup_teardown(an_arrival_under_the_wrong_clock_moves_too, begin,
						end),
		cmocka_unit_test_setup_teardown(a_loose_disk_follows_the_rule, begin, end),
		cmocka_unit_test_setup_teardown(a_given_date_stands, begin, end),
		cmocka_unit_test_setup_teardown(the_copy_of_an_edit_keeps_its_date, begin, end),
		cmocka_unit_test_setup_teardown(another_log_decides_nothing, begin, end),
	};
	return cmocka_run_group_tests_name("wipe order", tests, NULL, NULL);
}
