/* Tests of trays: what lies on them outlives a process, sleeps, and belongs to one person. */
#include "cli/workshop/trays/trays.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/store_help.h"

#define NOW_MS INT64_C(1766399999000)

static const char *home;
/* Two workstations have the same first name. */
static const struct tray_owner lea = { 1, "Léa" }, other_lea = { 2, "Léa" }, zoe = { 3, "Zoé" };

static void open_all(struct trays *t, bool write)
{
	struct fault f;
	if (trays_open(t, home, write, &f) < 0)
		fail_msg("%s", f.text);
}

static void save_all(struct trays *t)
{
	struct fault f;
	if (trays_save(t, &f) < 0)
		fail_msg("%s", f.text);
	trays_close(t);
}

static void test_kept(void **state)
{
	struct trays t;
	struct fault f;
	(void)state;
	open_all(&t, true);
	struct tray *mine = tray_for(&t, lea);
	strcpy(mine->act, "given");
	fields_add(&mine->answers, "person", "École\tJean\nJaurès = ici", &f);
	tray_put(mine, "5CG8123ABC", TRAY_ON, NOW_MS, &f);
	tray_put(mine, "a b=c", TRAY_SURE, NOW_MS + 1, &f);
	tray_put(mine, "5cg8123abc", TRAY_ON, NOW_MS + 2, &f);      /* once more */
	tray_put(mine, "5CG8123ABC", TRAY_DUE, NOW_MS, &f);
	save_all(&t);

	open_all(&t, false);
	mine = tray_of(&t, lea.station);
	assert_non_null(mine);
	assert_string_equal(mine->act, "given");
	assert_string_equal(fields_value(&mine->answers, "person"), "École Jean Jaurès = ici");
	assert_int_equal(tray_load(mine), 2);
	assert_int_equal(tray_count(mine, TRAY_DUE), 1);
	assert_string_equal(tray_find(mine, "A B=C", false)->code, "a b=c");
	assert_null(tray_of(&t, other_lea.station));
	assert_ptr_equal(tray_with(&t, "a b=c", other_lea.station), mine);
	assert_false(tray_sleeps(mine, NOW_MS + TRAY_SLEEPS_MS));
	assert_true(tray_sleeps(mine, NOW_MS + TRAY_SLEEPS_MS + 3));
	trays_close(&t);
}

static void test_aside(void **state)
{
	struct trays t;
	struct fault f;
	(void)state;
	open_all(&t, true);
	tray_put(tray_for(&t, zoe), "AAAA1", TRAY_ON, NOW_MS, &f);
	tray_set_aside(tray_of(&t, zoe.station));
	tray_put(tray_for(&t, zoe), "AAAA2", TRAY_ON, NOW_MS, &f);
	save_all(&t);
	open_all(&t, true);
	assert_int_equal(tray_load(tray_of(&t, zoe.station)), 1);
	assert_null(tray_with(&t, "AAAA1", zoe.station));        /* it is on one of nobody */
	tray_next(tray_of(&t, zoe.station));
	assert_int_equal(tray_load(tray_of(&t, zoe.station)), 1);
	tray_empty(tray_of(&t, zoe.station));
	save_all(&t);
	open_all(&t, false);
	assert_null(tray_of(&t, zoe.station));       /* nothing is kept of an empty one */
	trays_close(&t);
}

static void test_seen(void **state)
{
	struct tray t = { .count = 0 };
	struct fault f;
	char code[20];
	(void)state;
	tray_see(&t, "AAAA1", NOW_MS, &f);
	tray_see(&t, "AAAA2", NOW_MS + TRAY_SLEEPS_MS, &f);
	assert_int_equal(tray_count(&t, TRAY_SEEN), 2);
	assert_false(tray_is_begun(&t));
	tray_see(&t, "AAAA3", NOW_MS + 3 * (int64_t)TRAY_SLEEPS_MS, &f);
	assert_int_equal(tray_count(&t, TRAY_SEEN), 1);
	for (unsigned i = 0; i < LOOKUP_LIST_MAX; i++) {
		snprintf(code, sizeof code, "FULL%u", i);
		assert_int_equal(tray_put(&t, code, TRAY_ON, NOW_MS, &f), 0);
	}
	assert_int_equal(tray_put(&t, "MORE", TRAY_ON, NOW_MS, &f), -1);
	assert_int_equal(tray_put(&t, "FULL7", TRAY_ON, NOW_MS, &f), 0);
	tray_empty(&t);
	free(t.item);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_kept),
		cmocka_unit_test(test_aside),
		cmocka_unit_test(test_seen),
	};
	home = scratch_create();
	const int rc = cmocka_run_group_tests(tests, NULL, NULL);
	scratch_remove(home);
	return rc;
}
