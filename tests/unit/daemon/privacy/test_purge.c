/* Tests when a large store is rewritten to remove redacted text. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "daemon/privacy/internal.h"

#define HOUR_MS INT64_C(3600000)

/* Returns that hour of local time, counted from midnight on 15 January 2027. */
static int64_t at(int hour, int zone_minutes)
{
	return INT64_C(1799971200000) + hour * HOUR_MS - zone_minutes * INT64_C(60000);
}

static void the_purge_waits_for_one_night_at_most(void **state)
{
	static const int zones[] = { 60, -600, 660 };
	(void)state;
	for (size_t i = 0; i < sizeof zones / sizeof *zones; i++) {
		const int zone = zones[i];
		/* The redaction is at 10:00, so the next night begins 16 hours later. */
		for (int hour = 10; hour < 100; hour++)
			assert_int_equal(purge_is_due(at(10, zone), at(hour, zone), zone),
					 hour >= 26);
		assert_true(purge_is_due(at(4, zone), at(4, zone), zone));
		assert_false(purge_is_due(at(5, zone), at(5, zone), zone));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_purge_waits_for_one_night_at_most),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
