/* Tests of the transactions of the private database. */
#include "daemon/privatedb/privatedb.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "tests/unit/standalone.h"

static struct fault fault;

static void store_text(const char *text, int result)
{
	struct alias code;
	keys_make_alias(workshop.keys, text, &code);
	assert_non_null(privatedb_store_text(workshop.privatedb, &code, text, &fault));
	assert_int_equal(privatedb_commit(workshop.privatedb, result, &fault), result);
}

static void only_a_committed_text_has_a_code(void **state)
{
	(void)state;
	struct alias code;
	store_text("Lot Dupont", 0);
	store_text("Lot Martin", -1);
	workshop_reopen();
	assert_true(privatedb_find_query_code(workshop.privatedb, "lot dupont", &code));
	assert_false(privatedb_find_query_code(workshop.privatedb, "Lot Martin", &code));
}

static void a_search_finds_a_text_that_was_added_after_it_failed(void **state)
{
	(void)state;
	struct alias code;
	assert_false(privatedb_find_query_code(workshop.privatedb, "Lot Dupont", &code));
	store_text("Lot Dupont", 0);
	assert_true(privatedb_find_query_code(workshop.privatedb, "Lot Dupont", &code));
}

static void a_missing_database_is_reported(void **state)
{
	(void)state;
	assert_int_equal(runtime_alerts(workshop.runtime)->count, 0);
	assert_int_equal(unlink(workshop_path(PRIVATE_PATH)), 0);
	workshop_reopen();
	assert_non_null(strstr(alerts_find_grave(runtime_alerts(workshop.runtime)), "was missing"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		WORKSHOP_TEST(only_a_committed_text_has_a_code),
		WORKSHOP_TEST(a_search_finds_a_text_that_was_added_after_it_failed),
		WORKSHOP_TEST(a_missing_database_is_reported),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
