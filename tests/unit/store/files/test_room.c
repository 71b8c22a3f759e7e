/* Tests of the warning about low disk space. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/files/room.h"

#define MIB (UINT64_C(1) << 20)
#define GIB (1024 * MIB)

static void it_is_told_before_the_disk_is_full(void **state)
{
	struct room_facts r = { .disk_bytes = 500 * GIB, .left_bytes = 3 * GIB };

	(void)state;
	assert_false(room_is_low(&r));
	r.left_bytes = GIB;
	assert_true(room_is_low(&r));
	/* the limit for a small disk is a share of its size */
	r = (struct room_facts){ .disk_bytes = 8 * GIB, .left_bytes = GIB };
	assert_false(room_is_low(&r));
	r.left_bytes = GIB / 2;
	assert_true(room_is_low(&r));
}

static void a_store_that_grows_fast_is_told_of_earlier(void **state)
{
	/* the store grows by 1 GiB a day */
	struct room_facts r = { .disk_bytes = 500 * GIB, .left_bytes = 100 * GIB,
				.store_bytes = 100 * GIB, .store_days = 100 };

	(void)state;
	assert_int_equal(room_days(&r), 100);
	assert_false(room_is_low(&r));
	r.left_bytes = 20 * GIB;
	assert_int_equal(room_days(&r), 20);
	assert_true(room_is_low(&r));
}

static void a_young_node_has_no_pace(void **state)
{
	struct room_facts r = { .disk_bytes = 500 * GIB, .left_bytes = 100 * GIB,
				.store_bytes = 50 * GIB, .store_days = 1 };

	(void)state;
	assert_int_equal(room_days(&r), -1);
	assert_false(room_is_low(&r));
	r.store_days = 400;
	r.store_bytes = MIB;
	assert_int_equal(room_days(&r), -1);
}

static void it_ends_when_there_is_room_to_spare(void **state)
{
	struct room_facts r = { .disk_bytes = 500 * GIB, .left_bytes = 2 * GIB + 1,
				.was_low = true };

	(void)state;
	assert_true(room_is_low(&r));            /* else the warning would come and go */
	r.left_bytes = 3 * GIB;
	assert_false(room_is_low(&r));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(it_is_told_before_the_disk_is_full),
		cmocka_unit_test(a_store_that_grows_fast_is_told_of_earlier),
		cmocka_unit_test(a_young_node_has_no_pace),
		cmocka_unit_test(it_ends_when_there_is_room_to_spare),
	};
	return cmocka_run_group_tests_name("room", tests, NULL, NULL);
}
