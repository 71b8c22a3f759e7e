/* Tests the check of the index on a store that changes while it is checked. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/db/progress.h"
#include "store/index/index.h"
#include "tests/unit/check_help.h"
#include "tests/unit/store_help.h"

#define LOGS 64

/* The first pass reads other keys for entry 0 than the store has later, as after a redaction. */
static void test_replaced_entry_is_no_damage(void **state)
{
	struct check_report report = { 0 };
	uint64_t indexed[LOGS] = { 0 };
	struct span entry;
	struct fault f;
	(void)state;
	struct txn *t = must_begin(it.s, false);
	const uint32_t logs = log_last(t);
	assert_true(logs < LOGS);
	for (uint32_t log = 1; log <= logs; log++)
		indexed[log] = progress_get(t, PROGRESS_INDEXED, log);
	txn_abort(t);
	assert_true(indexed[1] > 1);

	struct index_check *c = index_check_begin(it.s, &report, logs, indexed, &f);
	assert_non_null(c);
	t = must_begin(it.s, false);
	for (uint32_t log = 1; log <= logs; log++) {
		for (uint64_t i = 0; i < indexed[log]; i++) {
			assert_true(log_entry(t, log, log == 1 && i == 0 ? 1 : i, &entry));
			index_check_entry(c, 0, (struct position){ log, i }, entry);
		}
	}
	txn_abort(t);
	assert_int_equal(index_check_finish(c, &f), 0);
	assert_int_equal(report.bad, 0);
	index_check_destroy(c);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(test_replaced_entry_is_no_damage, check_set_up,
						check_tear_down),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
