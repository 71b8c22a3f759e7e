/* Tests of the shared transaction, and of the state of this node's log. */
#include "daemon/ledger/ledger.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "daemon/record/record.h"
#include "tests/unit/standalone.h"

static struct fault fault;

static void append(void)
{
	const struct own_log *own = ledger_own_log(workshop.ledger);
	Trac__Event e = TRAC__EVENT__INIT;
	struct buffer b = { .max = ENTRY_SIZE_MAX };
	assert_int_equal(record_pack_own_event(workshop.record, &e, &b, &fault), 0);
	struct txn *t = ledger_write(workshop.ledger, &fault);
	const uint64_t first = log_size(t, own->number);
	log_append(t, own->number, &(struct span){ b.data, b.used }, 1, NULL);
	ledger_note_change(workshop.ledger, &own->id, own->number, first, 1, b.used);
	buffer_clear(&b);
}

static uint64_t durable_size(void)
{
	struct txn *t = txn_begin(ledger_store(workshop.ledger), false, &fault);
	const uint64_t size = log_size(t, ledger_own_log(workshop.ledger)->number);
	txn_abort(t);
	return size;
}

static void on_committed(void *size, uint32_t log)
{
	(void)log;
	*(uint64_t *)size = durable_size();
}

static void observers_see_only_what_is_durable(void **state)
{
	(void)state;
	static const struct ledger_observer observer = { .committed = on_committed };
	static uint64_t seen;
	ledger_observe(workshop.ledger, &observer, &seen);
	append();
	workshop_run_due();
	assert_int_equal(seen, 1);
	assert_int_equal(ledger_own_log(workshop.ledger)->size, 1);
}

static void closing_commits_the_open_transaction(void **state)
{
	(void)state;
	append();
	workshop_reopen();
	assert_int_equal(durable_size(), 1);
}

static void each_state_allows_only_its_own_actions(void **state)
{
	(void)state;
	struct ledger *l = workshop.ledger;
	assert_true(ledger_may_append(l) && ledger_may_sign(l) && ledger_may_sign_offline(l));
	ledger_suspect(l);
	assert_true(ledger_may_append(l));
	assert_false(ledger_is_complete(l) || ledger_may_sign_offline(l));
	ledger_begin_holding(l, 3);
	assert_false(ledger_may_append(l));
	ledger_end_quarantine(l);
	assert_true(ledger_may_append(l) && ledger_is_complete(l));

	ledger_set_blocked(l, true);
	assert_false(ledger_may_append(l) || ledger_may_sign_offline(l));
	ledger_set_blocked(l, false);
	keys_set_rotating(workshop.keys, true);
	assert_true(ledger_may_append(l) && !ledger_may_sign(l));
	keys_set_rotating(workshop.keys, false);
	workshop_write_key("sign.key", 9);
	assert_int_equal(keys_reload(workshop.keys, ledger_own_log(l)->origin, NULL, &fault), 0);
	assert_false(ledger_may_sign(l));
	runtime_stop(workshop.runtime, 0);
	assert_false(ledger_may_append(l));
}

static void append_meanwhile(void *ctx, struct txn *t)
{
	(void)ctx;
	(void)t;
	append();
	ledger_settle(workshop.ledger);
}

static void read_size(void *size, struct ledger *snapshot, struct txn *t)
{
	const struct own_log *own = ledger_own_log(snapshot);
	*(uint64_t *)size = own->size + log_size(t, own->number);
}

static void stop(void *ctx, const struct fault *failure)
{
	(void)ctx;
	runtime_stop(workshop.runtime, failure ? 70 : 0);
}

static void a_read_task_sees_no_later_write(void **state)
{
	(void)state;
	uint64_t size = 9;
	struct read_task task = {
		.prepare = append_meanwhile, .work = read_size, .done = stop, .ctx = &size
	};
	ledger_queue_read(workshop.ledger, &task);
	assert_int_equal(runtime_run(workshop.runtime), 0);
	assert_int_equal(size, 0);
	assert_int_equal(durable_size(), 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		WORKSHOP_TEST(observers_see_only_what_is_durable),
		WORKSHOP_TEST(closing_commits_the_open_transaction),
		WORKSHOP_TEST(each_state_allows_only_its_own_actions),
		WORKSHOP_TEST(a_read_task_sees_no_later_write),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
