/* Tests of civil time in proto/event/event.h. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <time.h>

#include <cmocka.h>

#include "proto/event/event.h"
#include "proto/input/input.h"

static int64_t parse(const char *text, int zone)
{
	struct civil c;
	if (civil_parse(text, zone, &c) < 0)
		fail_msg("%s was refused", text);
	return civil_to_ms(&c);
}

static void moments_are_read(void **state)
{
	(void)state;
	assert_int_equal(parse("1970-01-01T00:00:00Z", 0), 0);
	assert_int_equal(parse("2026-03-02T10:04:11+01:00", 0), 1772442251000);
	assert_int_equal(parse("2026-03-02t09:04:11.25z", 0), 1772442251250);
	assert_int_equal(parse("2026-03-02 05:04:11-04:00", 0), 1772442251000);
	assert_int_equal(parse("1969-12-31T23:59:59.999Z", 0), -1);
	assert_int_equal(parse("2000-02-29T00:00:00Z", 0), 951782400000);
	/* a date without time means noon in that zone */
	assert_int_equal(parse("2026-03-02", 60), parse("2026-03-02T12:00:00+01:00", 0));
	assert_int_equal(parse("2026-03-02", -240), parse("2026-03-02T12:00:00-04:00", 0));
}

static void nonsense_is_refused(void **state)
{
	(void)state;
	static const char *const bad[] = {
		"", "2026", "2026-3-2", "02/03/2026", "2026-13-01", "2026-00-01", "2026-02-30",
		"2025-02-29", "1900-02-29", "2026-03-02T", "2026-03-02T10:04",
		"2026-03-02T10:04:11",
		"2026-03-02T24:00:00Z", "2026-03-02T10:60:00Z", "2026-03-02T10:00:61Z",
		"2026-03-02T10:04:11+15:00", "2026-03-02T10:04:11+0100", "2026-03-02T10:04:11.Z",
		"2026-03-02T10:04:11Zx", "2026-03-02x", " 2026-03-02",
	};
	for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
		struct civil c;
		if (civil_parse(bad[i], 0, &c) == 0)
			fail_msg("\"%s\" was accepted", bad[i]);
	}
}

/* Reads a date as people type it, in UTC if it says no zone, and writes it. */
static void typed(const char *text, const char *wanted)
{
	struct civil c;
	struct fault f;
	char out[30];
	if (civil_read("date", text, &c, &f) < 0)
		fail_msg("%s", f.text);
	civil_format(civil_to_ms(&c), c.zone_minutes, out);
	if (strcmp(out, wanted) != 0)
		fail_msg("%s is %s, not %s", text, out, wanted);
}

static void dates_are_read_as_typed(void **state)
{
	(void)state;
	static const char *const same[] = {
		"2026-03-12", "2026-3-12", "2026/03/12", "12/03/2026", "12/3/2026", "12.03.2026",
		"12-03-2026", "12 03 2026", "12/03/26", "12-03-26", "12 mars 2026", "12 mars 26",
		"jeudi 12 mars 2026", "12-mars-2026", "12 Mar 2026", "12 MARCH 2026", " 12/03/2026 ",
		"12\xc2\xa0mars 2026", "2026-03-12 00:00:00", "12/03/2026 00:00",
	};
	for (size_t i = 0; i < sizeof same / sizeof *same; i++)
		typed(same[i], "2026-03-12T12:00:00+00:00");
	typed("1er août 2025", "2025-08-01T12:00:00+00:00");
	typed("3 févr. 2026", "2026-02-03T12:00:00+00:00");
	typed("31 déc. 2025", "2025-12-31T12:00:00+00:00");
	typed("2026-03-12 10:04", "2026-03-12T10:04:00+00:00");
	typed("12/03/2026 à 10h04", "2026-03-12T10:04:00+00:00");
	typed("12/03/2026 10 h", "2026-03-12T10:00:00+00:00");
	typed("2026-03-12T10:04:11", "2026-03-12T10:04:11+00:00");
	typed("2026-03-12 10:04 +01:00", "2026-03-12T10:04:00+01:00");
	typed("2026-03-12T00:00:00Z", "2026-03-12T00:00:00+00:00");
}

static void not_typed(const char *text, const char *words)
{
	struct civil c;
	struct fault f;
	if (civil_read("date", text, &c, &f) >= 0)
		fail_msg("\"%s\" was accepted", text);
	if (!strstr(f.text, words) || !strstr(f.text, "date is"))
		fail_msg("%s: \"%s\" does not say \"%s\"", text, f.text, words);
}

static void doubtful_dates_are_refused(void **state)
{
	(void)state;
	static const char *const bad[] = {
		"", "yesterday", "2026", "03/2026", "03/25/2026", "31/02/2026", "12 jui 2026",
		"12/03/226", "12/03/2026 25:00", "12/03/2026 10", "12/03/2026 10:04 Paris",
		"12/03-2026", "12 foo 2026", "20260312", "12/03/2026, 13/03/2026",
	};
	for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
		not_typed(bad[i], "day/month/year");
	not_typed("24-03-26", "2024 or 2026");
	not_typed("46093", "2026-03-12");
}

static void moments_are_written(void **state)
{
	(void)state;
	char text[30];
	civil_format(1772442251000, 60, text);
	assert_string_equal(text, "2026-03-02T10:04:11+01:00");
	civil_format(1772442251000, -210, text);
	assert_string_equal(text, "2026-03-02T05:34:11-03:30");
	civil_format(-1, 0, text);
	assert_string_equal(text, "1969-12-31T23:59:59+00:00");
	/* values out of range are clamped to what can be written */
	civil_format(INT64_MAX, 840, text);
	assert_string_equal(text, "9999-12-31T23:59:59+14:00");
	civil_format(INT64_MIN, -840, text);
	assert_string_equal(text, "0000-01-01T00:00:00-14:00");
	civil_format(0, 100000, text);
	assert_string_equal(text, "1970-01-01T00:00:00+00:00");
}

/* Compares with the C library over four centuries, in steps that reach every day of the year. */
static void calendar_is_that_of_libc(void **state)
{
	(void)state;
	for (int64_t s = -6000000000; s < 7000000000; s += 86399 * 5) {
		struct civil c;
		struct tm tm;
		time_t t = (time_t)s;
		gmtime_r(&t, &tm);
		civil_from_ms(s * 1000, 0, &c);
		assert_int_equal(c.year, tm.tm_year + 1900);
		assert_int_equal(c.month, tm.tm_mon + 1);
		assert_int_equal(c.day, tm.tm_mday);
		assert_int_equal(c.hour, tm.tm_hour);
		assert_int_equal(c.second, tm.tm_sec);
		assert_int_equal(civil_to_ms(&c), s * 1000);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(moments_are_read),
		cmocka_unit_test(nonsense_is_refused),
		cmocka_unit_test(dates_are_read_as_typed),
		cmocka_unit_test(doubtful_dates_are_refused),
		cmocka_unit_test(moments_are_written),
		cmocka_unit_test(calendar_is_that_of_libc),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
