/* Tests the check of the index on a store that changes while it is checked. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "proto/event/event.h"
#include "proto/wire/unpack.h"
#include "store/db/progress.h"
#include "store/index/index.h"
#include "store/log/emptied.h"
#include "tests/unit/check_help.h"
#include "tests/unit/store_help.h"

#define LOGS 64

static struct check_report report;
static uint64_t indexed[LOGS];
static uint32_t logs;

static struct index_check *begin_check(void)
{
	struct fault f;
	struct txn *t = must_begin(it.s, false);
	logs = log_last(t);
	assert_true(logs < LOGS);
	for (uint32_t log = 1; log <= logs; log++)
		indexed[log] = progress_get(t, PROGRESS_INDEXED, log);
	txn_abort(t);
	assert_true(indexed[1] > 1);

	report = (struct check_report){ 0 };
	struct index_check *c = index_check_begin(it.s, &report, logs, indexed, &f);
	assert_non_null(c);
	return c;
}

/* Passes all entries to the check, but another entry of log 1 in place of its first. */
static void read_entries(struct index_check *c, uint64_t first)
{
	struct span entry;
	struct txn *t = must_begin(it.s, false);
	for (uint32_t log = 1; log <= logs; log++) {
		for (uint64_t i = 0; i < indexed[log]; i++) {
			assert_true(log_entry(t, log, log == 1 && i == 0 ? first : i, &entry));
			index_check_entry(c, 0, (struct position){ log, i }, entry);
		}
	}
	txn_abort(t);
}

static void assert_no_damage(struct index_check *c)
{
	struct fault f;
	assert_int_equal(index_check_finish(c, &f), 0);
	assert_int_equal(report.bad, 0);
	index_check_destroy(c);
}

/* Redacts every indexed event, so that no value stays in use. */
static void redact_all(void)
{
	struct span entry;
	struct fault f;
	struct txn *t = must_begin(it.s, true);
	for (uint32_t log = 1; log <= logs; log++) {
		for (uint64_t i = 0; i < indexed[log]; i++) {
			Trac__Gap gap = TRAC__GAP__INIT;
			gap.has_index = true;
			gap.index = i;
			assert_true(log_entry(t, log, i, &entry));
			Trac__Event *e = event_open(entry, &f);
			if (!e)
				continue;
			index_forget_event(it.s, t, (struct position){ log, i }, e);
			unpack_free(e);
			assert_int_equal(entry_empty(t, log, &gap), 0);
		}
	}
	assert_int_equal(txn_commit(t, &f), 0);
}

/* The first pass reads other keys for entry 0 than the store has later, as after a redaction. */
static void test_replaced_entry_is_no_damage(void **state)
{
	(void)state;
	struct index_check *c = begin_check();
	read_entries(c, 1);
	assert_no_damage(c);
}

static void test_redaction_before_entries_are_read_is_no_damage(void **state)
{
	(void)state;
	struct index_check *c = begin_check();
	redact_all();
	read_entries(c, 0);
	assert_no_damage(c);
}

static void test_redaction_after_entries_are_read_is_no_damage(void **state)
{
	(void)state;
	struct index_check *c = begin_check();
	read_entries(c, 0);
	redact_all();
	assert_no_damage(c);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(test_replaced_entry_is_no_damage, check_set_up,
						check_tear_down),
		cmocka_unit_test_setup_teardown(test_redaction_before_entries_are_read_is_no_damage,
						check_set_up, check_tear_down),
		cmocka_unit_test_setup_teardown(test_redaction_after_entries_are_read_is_no_damage,
						check_set_up, check_tear_down),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
