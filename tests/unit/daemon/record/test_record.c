/* Tests of recording: acknowledgements, retries and refusals. */
#include "daemon/record/record.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "daemon/common/clock.h"
#include "proto/wire/unpack.h"
#include "tests/unit/standalone.h"

static unsigned answers;
static struct {
	unsigned count, repeated;
	uint64_t index, durable;
	enum fault_code refusal;
} last;

static void on_recorded(void *ctx, const struct recorded *r)
{
	(void)ctx;
	struct txn *t = txn_begin(ledger_store(workshop.ledger), false, &(struct fault){ 0 });
	last.durable = log_size(t, ledger_own_log(workshop.ledger)->number);
	txn_abort(t);
	last.count = r->count;
	last.repeated = r->repeated;
	last.index = r->count ? r->index[0] : UINT64_MAX;
	last.refusal = r->refusal ? r->refusal->code : FAULT_NONE;
	if (r->refusal)
		print_message("refused: %s\n", r->refusal->text);
	answers++;
}

/* Submits the collection of a device. All events have the same id. */
static void submit(char *serial, bool is_dry_run)
{
	uint8_t id[EVENT_ID_SIZE] = { 1 }, given = TRAC__GIVEN__GIVEN_ID;
	Trac__Identifier device = TRAC__IDENTIFIER__INIT, *devices = &device;
	Trac__Collected collected = TRAC__COLLECTED__INIT;
	Trac__Event e = TRAC__EVENT__INIT;
	Trac__AppendRequest a = TRAC__APPEND_REQUEST__INIT;
	struct buffer b = { .max = ENTRY_SIZE_MAX };
	device.has_kind = e.has_id = e.has_time_ms = e.has_recorded_ms = true;
	e.has_zone_minutes = a.has_given = true;
	device.kind = TRAC__IDENTIFIER_KIND__SERIAL;
	device.value = serial;
	e.id = (ProtobufCBinaryData){ sizeof id, id };
	e.recorded_ms = clock_wall_ms();
	e.time_ms = INT64_C(1767225600000);
	e.commune = "82121";
	e.n_device = a.n_event = 1;
	e.device = &devices;
	e.body_case = TRAC__EVENT__BODY_COLLECTED;
	e.collected = &collected;
	collected.origin_commune = "82121";
	collected.has_donor_type = collected.has_count = collected.has_waste_status = true;
	collected.count = 1;
	collected.waste_status = 1;
	collected.donor_type = TRAC__DONOR_TYPE__COMPANY;
	pack(&e, &b);
	a.event = &(ProtobufCBinaryData){ b.used, b.data };
	a.given = (ProtobufCBinaryData){ 1, &given };
	answers = 0;
	if (is_dry_run)
		record_dry_run(workshop.record, &a, on_recorded, &answers);
	else
		record_add(workshop.record, &a, 0, 1, on_recorded, &answers);
	buffer_clear(&b);
}

static void the_answer_follows_the_commit(void **state)
{
	(void)state;
	submit("5CG1234ABC", false);
	assert_int_equal(answers, 0);
	workshop_run_due();
	assert_int_equal(answers, 1);
	assert_true(last.count == 1 && last.index == 0 && last.durable == 1);
}

static void an_id_is_recorded_once(void **state)
{
	(void)state;
	submit("5CG1234ABC", false);
	workshop_run_due();
	workshop_reopen();
	submit("5CG1234ABC", false);
	workshop_run_due();
	assert_true(last.count == 1 && last.repeated == 1 && last.index == 0);
	submit("5CG9999XYZ", false);
	workshop_run_due();
	assert_true(last.count == 0 && last.refusal != FAULT_NONE && last.durable == 1);
}

static void a_dry_run_stores_nothing(void **state)
{
	(void)state;
	submit("5CG1234ABC", true);
	assert_true(answers == 1 && last.count == 1);
	workshop_reopen();
	assert_int_equal(ledger_own_log(workshop.ledger)->size, 0);
}

static void the_event_of_a_client_that_left_is_recorded(void **state)
{
	(void)state;
	submit("5CG1234ABC", false);
	record_cancel(workshop.record, &answers);
	workshop_run_due();
	assert_int_equal(answers, 0);
	assert_int_equal(ledger_own_log(workshop.ledger)->size, 1);
}

static void a_blocked_log_refuses_events(void **state)
{
	(void)state;
	ledger_set_blocked(workshop.ledger, true);
	submit("5CG1234ABC", false);
	workshop_run_due();
	assert_true(answers == 1 && last.count == 0 && last.refusal != FAULT_NONE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		WORKSHOP_TEST(the_answer_follows_the_commit),
		WORKSHOP_TEST(an_id_is_recorded_once),
		WORKSHOP_TEST(a_dry_run_stores_nothing),
		WORKSHOP_TEST(the_event_of_a_client_that_left_is_recorded),
		WORKSHOP_TEST(a_blocked_log_refuses_events),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
