/* Tests of the limits of a repair: it may lose entries if that is confirmed, but never all. */
#include "store/upkeep/repair.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <cmocka.h>

#include "tests/unit/check_help.h"
#include "tests/unit/store_help.h"

static void tell(void *ctx, const struct fault *sentence)
{
	(void)ctx;
	(void)sentence;
}

static bool is_there(const char *name)
{
	char path[4200];

	snprintf(path, sizeof path, "%s/%s", it.dir, name);
	return access(path, F_OK) == 0;
}

static bool answer;
static uint64_t asked;

static bool may_shrink(void *ctx, const struct repair *r)
{
	(void)ctx;
	asked = r->held - r->holds;
	return answer;
}

/* Without confirmation the damaged store stays in place. */
static void fewer_entries_take_its_place_when_agreed(void **state)
{
	struct repair r = { .store = it.dir, .confirmed = true, .tell = tell,
			    .may_shrink = may_shrink };
	uint32_t log = it.w.log[1];
	uint64_t held = size_of(log);
	struct fault f;
	(void)state;

	harm_entry(log, 40);
	store_close(it.s);
	answer = false;
	assert_int_equal(store_repair(&r, &f), -1);
	assert_int_equal(f.code, FAULT_REFUSED);
	assert_int_equal(asked, held - 40);
	assert_false(is_there("repair") || is_there("aside/data-1.mdb"));
	it.s = must_open(it.dir, STORE_WRITE);
	assert_int_equal(size_of(log), held);
	store_close(it.s);
	answer = true;
	assert_int_equal(store_repair(&r, &f), 0);
	it.s = must_open(it.dir, STORE_WRITE);
	assert_int_equal(size_of(log), 40);
}

/* A file full of zeros: it is kept, because the owner may recover more of it or have a backup. */
static void an_empty_store_takes_no_place(void **state)
{
	char path[4200];
	struct repair r = { .store = it.dir, .tell = tell };
	struct fault f;
	struct stat st;
	(void)state;

	store_close(it.s);
	snprintf(path, sizeof path, "%s/data.mdb", it.dir);
	assert_int_equal(stat(path, &st), 0);
	assert_int_equal(truncate(path, 0) | truncate(path, st.st_size), 0);
	for (int confirmed = 0; confirmed < 2; confirmed++) {
		r.confirmed = confirmed;
		assert_int_equal(store_repair(&r, &f), -1);
		assert_int_equal(f.code, FAULT_REFUSED);
		assert_non_null(strstr(f.text, "left unchanged"));
		assert_false(is_there("repair") || is_there("aside/data-1.mdb"));
	}
	unlink(path);
	it.s = must_open(it.dir, STORE_WRITE);
}

int main(void)
{
#define TEST(x) cmocka_unit_test_setup_teardown(x, check_set_up, check_tear_down)
	const struct CMUnitTest tests[] = {
		TEST(fewer_entries_take_its_place_when_agreed),
		TEST(an_empty_store_takes_no_place),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
