/* Which path means an open file, and which link may be followed. */
#include "cli/core/output/files.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

static void some_paths_are_open_files(void **state)
{
	(void)state;
	assert_int_equal(file_descriptor("/dev/stdout"), 1);
	assert_int_equal(file_descriptor("/dev/stderr"), 2);
	assert_int_equal(file_descriptor("/dev/fd/63"), 63);
	assert_int_equal(file_descriptor("/proc/self/fd/1"), 1);
	assert_int_equal(file_descriptor("/dev/fd/"), -1);
	assert_int_equal(file_descriptor("/dev/fd/1.csv"), -1);
	assert_int_equal(file_descriptor("/dev/fd/99999999999"), -1);
	assert_int_equal(file_descriptor("/dev/null"), -1);
	assert_int_equal(file_descriptor("stdout"), -1);
}

/* Whether user 1000 follows a link of that owner, in a folder of 1001 with that mode. */
static bool follows(uid_t owner, mode_t mode)
{
	const struct stat link = { .st_uid = owner }, folder = { .st_uid = 1001, .st_mode = mode };
	return file_link_is_safe(&link, &folder, 1000);
}

static void a_link_of_others_may_be_a_trap(void **state)
{
	(void)state;
	assert_true(follows(1002, 0755));
	assert_false(follows(1002, 0775));
	assert_false(follows(1002, 01777));
	for (uid_t owner = 1000; owner <= 1001; owner++)
		assert_true(follows(owner, 01777));
	assert_true(follows(0, 01777));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(some_paths_are_open_files),
		cmocka_unit_test(a_link_of_others_may_be_a_trap),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
