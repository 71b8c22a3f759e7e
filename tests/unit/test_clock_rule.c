/* Tests of the checks of the machine's clock. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "daemon/record/clock_rule.h"

#define MINUTE INT64_C(60000)
#define DAY (24 * 60 * MINUTE)
/* a working day after the release */
#define NOW (CLOCK_RELEASED_MS + 100 * DAY)

/* The reason why the clock is refused; "" if it is accepted. */
static const char *judged(struct clock_facts c)
{
	static struct fault f;

	f = (struct fault){ .code = FAULT_NONE };
	if (clock_check(&c, &f) == 0)
		return "";
	assert_int_equal(f.code, FAULT_INPUT);
	assert_non_null(strstr(f.text, "Set the clock"));
	return f.text;
}

#define REFUSED(text, ...) \
	assert_non_null(strstr(judged((struct clock_facts){ __VA_ARGS__ }), text))
#define BELIEVED(...) assert_string_equal(judged((struct clock_facts){ __VA_ARGS__ }), "")

static void alone_the_past_is_known(void **state)
{
	(void)state;
	BELIEVED(.now_ms = NOW);
	REFUSED("2020-01-01T00:00:00+00:00, which must be wrong", .now_ms = INT64_C(1577836800000));
	BELIEVED(.now_ms = NOW, .last_ms = NOW - DAY);
	BELIEVED(.now_ms = NOW, .last_ms = NOW + MINUTE); /* set back a little */
	REFUSED("the last event here was recorded on", .now_ms = NOW, .last_ms = NOW + DAY);
	/* a machine may have been off for any time */
	BELIEVED(.now_ms = NOW + 1000 * DAY, .last_ms = NOW, .hub_ms = NOW);
}

static void hubs_are_heard_of_others(void **state)
{
	(void)state;
	BELIEVED(.now_ms = NOW, .hub_ms = NOW + DAY);
	REFUSED("a hub has already signed", .now_ms = NOW, .hub_ms = NOW + 2 * DAY);
	BELIEVED(.now_ms = NOW + 30 * DAY, .hub_ms = NOW, .linked = true);
	REFUSED("from a hub is months older", .now_ms = NOW + 366 * DAY, .hub_ms = NOW,
		.linked = true);
	BELIEVED(.now_ms = NOW + 366 * DAY, .linked = true); /* hubs have never signed */
}

static void a_comparison_decides(void **state)
{
	(void)state;
	BELIEVED(.now_ms = NOW, .compared = true, .ahead_ms = 20 * MINUTE);
	/* an old event with a wrong year does not make a correct clock suspect */
	BELIEVED(.now_ms = NOW, .compared = true, .last_ms = NOW + 700 * DAY);
	REFUSED("the time at the hubs is", .now_ms = NOW, .compared = true,
		.ahead_ms = 60 * MINUTE);
	REFUSED("the time at the hubs is", .now_ms = NOW, .compared = true,
		.ahead_ms = -60 * MINUTE);
}

static void a_date_is_asked_for_where_it_is_taken(void **state)
{
	(void)state;
	REFUSED("Set the clock, or give the date of each event", .now_ms = NOW, .compared = true,
		.ahead_ms = DAY);
	REFUSED("Set the clock, then record again", .now_ms = NOW, .compared = true,
		.ahead_ms = -DAY);
}

static void a_hub_answers_between_two_moments(void **state)
{
	(void)state;
	assert_int_equal(clock_ahead(NOW, NOW + 5000, NOW + 2000), 0);
	assert_int_equal(clock_ahead(NOW + 500, NOW + 5000, NOW), 0); /* rounded to seconds */
	assert_int_equal(clock_ahead(NOW, NOW + 5000, NOW + DAY), 5000 - DAY);
	assert_int_equal(clock_ahead(NOW, NOW + 5000, NOW - DAY), DAY - 999);
	/* the hub signed at an unknown moment of a month offline, so no error can be inferred */
	assert_int_equal(clock_ahead(NOW, NOW + 30 * DAY, NOW + 20 * DAY), 0);
}

static void a_date_of_its_own_is_told_apart(void **state)
{
	Trac__Event e = TRAC__EVENT__INIT;

	(void)state;
	e.recorded_ms = NOW;
	e.time_ms = NOW - NOW % 1000; /* like an event from trac scan */
	assert_true(clock_dated(&e));
	e.time_ms = NOW - DAY;
	assert_false(clock_dated(&e));
	e.time_ms = NOW + DAY / 2;
	assert_false(clock_dated(&e));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(alone_the_past_is_known),
		cmocka_unit_test(hubs_are_heard_of_others),
		cmocka_unit_test(a_comparison_decides),
		cmocka_unit_test(a_date_is_asked_for_where_it_is_taken),
		cmocka_unit_test(a_hub_answers_between_two_moments),
		cmocka_unit_test(a_date_of_its_own_is_told_apart),
	};
	return cmocka_run_group_tests_name("clock_judge", tests, NULL, NULL);
}
