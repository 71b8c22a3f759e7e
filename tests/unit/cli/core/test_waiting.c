/* Tests of the review list: stored, found again, pruned, changed by two people. */

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "cli/core/output/files.h"
#include "cli/core/review/review.h"
#include "tests/unit/store_help.h"

static const char *home;

static int set_up(void **state)
{
	(void)state;
	home = scratch_create();
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	scratch_remove(home);
	return 0;
}

static void open_list(struct waiting *r)
{
	struct fault f;
	if (waiting_open(r, home, &f) < 0)
		fail_msg("%s", f.text);
}

static struct waiting_item *add(struct waiting *r, uint32_t number, unsigned line)
{
	struct waiting_item like = {
		.line = line, .file = (char *)"/bench/a.log", .format = (char *)"nwipe",
		.what = (char *)"erasure", .why = (char *)"no device", .at_ms = 1772442251000,
	};
	memcpy(like.hash.b, &number, sizeof number);
	return waiting_add(r, &like);
}

static void test_kept(void **state)
{
	struct waiting r;
	struct fault f;
	struct hash h = { { 1 } };
	(void)state;
	open_list(&r);
	assert_int_equal(add(&r, 1, 0)->number, 1);
	assert_int_equal(add(&r, 1, 7)->number, 2);
	assert_int_equal(add(&r, 1, 0)->number, 1);
	assert_int_equal(r.count, 2);
	assert_int_equal(waiting_save(&r, &f), 0);
	waiting_dismiss(&r.item[1], "duplicate");
	assert_int_equal(waiting_save(&r, &f), 0);
	waiting_close(&r);

	open_list(&r);
	assert_int_equal(r.count, 2);
	assert_int_equal(waiting_count(&r), 1);
	assert_string_equal(waiting_find(&r, &h, 7)->reason, "duplicate");
	assert_string_equal(waiting_find(&r, &h, 0)->why, "no device");
	assert_null(waiting_find(&r, &h, 8));
	waiting_close(&r);
}

/* Decided items are not opened again. */
static void test_decided(void **state)
{
	struct waiting r;
	struct hash h = { { 1 } };
	(void)state;
	open_list(&r);
	add(&r, 1, 0);
	waiting_done(&r, &h, 0);
	assert_int_equal(add(&r, 1, 0)->state, ITEM_ACCEPTED);
	assert_int_equal(waiting_count(&r), 0);
	waiting_close(&r);
}

/* Both have read the list before either has saved it. */
static void test_two_people(void **state)
{
	struct waiting a, b;
	struct fault f;
	(void)state;
	open_list(&a);
	add(&a, 1, 0);
	assert_int_equal(waiting_save(&a, &f), 0);
	open_list(&b);
	waiting_dismiss(&a.item[0], "duplicate");
	add(&a, 2, 0);
	add(&b, 1, 0);
	add(&b, 2, 0);
	add(&b, 3, 0);
	assert_int_equal(waiting_save(&a, &f), 0);
	assert_int_equal(waiting_check_unchanged(&b, &b.item[0], &f), -1);
	assert_int_equal(waiting_save(&b, &f), 0);
	waiting_close(&a);
	waiting_close(&b);

	open_list(&a);
	assert_int_equal(a.count, 3);
	assert_int_equal(a.item[0].state, ITEM_DISMISSED);
	assert_int_equal(waiting_count(&a), 2);
	waiting_close(&a);
}

/* Only the newest decided items are kept. Open items have no limit. */
static void test_pruned(void **state)
{
	const unsigned open = WAITING_DECIDED_KEPT + 1;
	struct waiting r;
	struct fault f;
	(void)state;
	open_list(&r);
	for (uint32_t i = 1; i <= open + WAITING_DECIDED_KEPT + 1; i++) {
		struct waiting_item *item = add(&r, i, 0);
		assert_non_null(item);
		if (i > open)
			waiting_became(item, NULL);
	}
	assert_int_equal(waiting_save(&r, &f), 0);
	waiting_close(&r);
	open_list(&r);
	assert_int_equal(waiting_count(&r), open);
	assert_int_equal(r.count, open + WAITING_DECIDED_KEPT);
	assert_null(waiting_number(&r, open + 1));
	waiting_close(&r);
}

/* File names may contain any bytes. */
static void test_any_name(void **state)
{
	struct waiting r;
	struct fault f;
	struct waiting_item like = {
		.file = (char *)"/bench/\xff\x1b[2J.log", .format = (char *)"unknown",
		.what = (char *)"", .why = (char *)"cut \xc3", .at_ms = 1,
	};
	(void)state;
	open_list(&r);
	assert_non_null(waiting_add(&r, &like));
	assert_int_equal(waiting_save(&r, &f), 0);
	waiting_close(&r);
	open_list(&r);
	assert_string_equal(r.item[0].file, "/bench/??[2J.log");
	waiting_close(&r);
}

/* --- names of files --- */

static void is_named(const char *path, const char *other, unsigned steps, const char *name)
{
	char out[FILE_NAME_SHORT];
	assert_string_equal(file_name_end(path, steps, file_steps(path, other, 1), out), name);
}

static void test_told_apart(void **state)
{
	(void)state;
	is_named("/media/a/dons.csv", "/media/a/autre.csv", 1, "dons.csv");
	is_named("/media/a/dons.csv", "/media/a/dons.csv", 1, "dons.csv");
	is_named("/media/a/dons.csv", "/media/b/dons.csv", 1, "…/a/dons.csv");
	is_named("/media/a/dons.csv", "/media/xa/dons.csv", 1, "…/a/dons.csv");
	is_named("/media/a/2026/dons.csv", "/media/b/2026/dons.csv", 1, "…/a/2026/dons.csv");
	is_named("/media/a/inventaires/de/décembre/2026/dons.csv",
		 "/media/b/inventaires/de/décembre/2026/dons.csv", 1, "…/a/…/dons.csv");
	is_named("/media/a/inventaires/de/décembre/2026/dons.csv", "/autre", 3,
		 "…/décembre/2026/dons.csv");
	is_named("/m/salle des ordinateurs portables n° 1/inventaire-dmidecode.txt",
		 "/m/salle des ordinateurs portables n° 2/inventaire-dmidecode.txt", 1,
		 "… portables n° 1/…re-dmidecode.txt");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(test_kept, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_decided, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_two_people, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_pruned, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_any_name, set_up, tear_down),
		cmocka_unit_test(test_told_apart),
	};
	return cmocka_run_group_tests_name("import_review", tests, NULL, NULL);
}
