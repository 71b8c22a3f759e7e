/* Tests of the scan dialogue, line by line: questions, pending events and undo. */
#include "cli/scan/talk.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "cli/core/forms/forms.h"
#include "proto/ident/label.h"
#include "proto/wire/unpack.h"
#include "tests/unit/events.h"
#include "tests/unit/talk.h"

static void a_device_is_received(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	line(&t, "5CG7XK2001");
	expect_prompt(&t, "maker");
	line(&t, "HP");
	expect_prompt(&t, "next step: received");
	line(&t, "1");
	expect_prompt(&t, "  1 donor, 2 other workshop\nFrom a donor");
	line(&t, "1");
	expect_prompt(&t, "1 company");
	lines(&t, "hospital|");    /* no donor */
	expect_prompt(&t, "2 laptop");
	line(&t, "fixe");          /* the French word */
	assert_int_equal(t.talk.pending_count, 1);
	expect_said(&t, "Record: 5CG7XK2001, received (donor, hospital, desktop)");
	expect_field(&t, 0, "serial", "5CG7XK2001");
	expect_field(&t, 0, "maker", "HP");
	expect_field(&t, 0, "commune", "31555");
	expect_good(&t, 0);
	expect_prompt(&t, "Enter to record 1 pending event");
	line(&t, "");
	assert_int_equal(t.act, TALK_SEND);
	talk_sent(&t.talk, 1, NULL, &t.out);
	assert_int_equal(t.talk.pending_count, 0);
	assert_int_equal(t.talk.recorded, 1);
	line(&t, "quit");
	assert_int_equal(t.act, TALK_QUIT);
	stop(&t);
}

/* The answer "network" skips the question about the donor. */
static void questions_follow_from_answers(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	lines(&t, "PF0S0001|Lenovo|received|network");
	expect_prompt(&t, "2 laptop");
	lines(&t, "laptop|PF0S0002|=|made_available|made_available|solidarity_sale");
	expect_prompt(&t, "Unit price");
	line(&t, "-1");
	expect_said(&t, "not an amount");
	assert_int_equal(t.talk.want, WANT_FIELD);
	lines(&t, "120,50||1|");
	assert_int_equal(t.talk.pending_count, 2);
	expect_field(&t, 1, "price_cents", "120,50");
	expect_field(&t, 1, "department", "31");
	expect_field(&t, 1, "maker", "Lenovo");
	expect_good(&t, 1);
	stop(&t);
}

static void values_used_last_are_the_defaults(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	lines(&t, "PF0S0001|Lenovo|audited|parts|battery,2|PF0S0002|");
	expect_prompt(&t, "What happened? (type \"=\" to repeat \"audited\")");
	line(&t, "audited");
	expect_prompt(&t, "(Enter: parts)");
	lines(&t, "|");
	expect_field(&t, 1, "defect", "battery,display");
	/* the defaults can be changed */
	lines(&t, "PF0S0003||audited|1|-");
	expect_field(&t, 2, "decision", "reuse");
	assert_null(fields_value(&t.talk.pending[2], "defect"));
	/* '=' repeats all answers at once, also that there was none */
	lines(&t, "PF0S0004||=");
	assert_int_equal(t.talk.pending_count, 4);
	expect_field(&t, 3, "decision", "reuse");
	assert_null(fields_value(&t.talk.pending[3], "defect"));
	expect_good(&t, 3);
	stop(&t);
}

static void refusals_are_told_at_once(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	lines(&t, "PF0S0001|Lenovo|data_erased|2|-|blue");
	expect_said(&t, "\"blue\" is not in the list");
	expect_prompt(&t, "2 SSD");
	lines(&t, "2|9");
	expect_said(&t, "\"9\" is not in the list");
	lines(&t, "overwrite|nwipe");
	/* that a disk is wiped is never proposed, also not after the first */
	lines(&t, "||");
	expect_said(&t, "an answer is needed");
	lines(&t, "full|success");
	assert_int_equal(t.talk.pending_count, 1);
	expect_good(&t, 0);
	lines(&t, "PF0S0002|Lenovo|=|2|-|ssd|overwrite|nwipe");
	expect_prompt(&t, "Was the wipe checked afterwards? ");
	line(&t, "quit");
	/* an unknown kind, and text that is not an identifier */
	lines(&t, "PF0S0009||frobbed");
	expect_said(&t, "not in the list");
	lines(&t, "<|---");
	expect_said(&t, "not an identifier");
	stop(&t);
}

static void answers_are_taken_back(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	lines(&t, "PF0S0001|Lenovo|transfer_sent|transfer_sent|beta");
	expect_prompt(&t, "1 ownership");
	line(&t, "<");
	expect_prompt(&t, "To which workshop?");
	lines(&t, "gamma|possession");
	expect_field(&t, 0, "recipient", "gamma");
	/* undo at the first question returns to the kind, then to the device */
	lines(&t, "PF0S0002||stocked|<");
	assert_int_equal(t.talk.want, WANT_KIND);
	line(&t, "undo");
	assert_int_equal(t.talk.want, WANT_DEVICE);
	/* there it removes the last pending event */
	lines(&t, "PF0S0003||stocked||TRAC-UNDO");
	expect_said(&t, "Undone: PF0S0003");
	assert_int_equal(t.talk.pending_count, 1);
	line(&t, "annuler");
	assert_int_equal(t.talk.pending_count, 0);
	stop(&t);
}

static void what_is_taken_back_is_no_habit(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	lines(&t, "5CG8300AAA|HP|received||school||desktop|<|5CG8300AAA|=");
	expect_said(&t, "There is no previous answer to repeat.");
	lines(&t, "HP|=");
	expect_said(&t, "There is no previous answer to repeat.");
	lines(&t, "received||company||laptop|5CG8300AAB|=|received||school||desktop|<");
	lines(&t, "5CG8300AAB|=|=");                     /* as before the mistake */
	expect_field(&t, 1, "maker", "HP");
	expect_field(&t, 1, "donor_type", "company");
	expect_field(&t, 1, "device_type", "laptop");
	/* what is recorded stays */
	talk_sent(&t.talk, 1, NULL, &t.out);
	lines(&t, "5CG8300AAC|Dell|stocked|shop");
	lines(&t, "5CG8300AAD|=|=");
	expect_field(&t, 2, "maker", "Dell");
	expect_field(&t, 2, "place", "shop");
	lines(&t, "<|<|<|5CG8300AAD|=|=");
	expect_field(&t, 0, "maker", "HP");
	expect_field(&t, 0, "device_type", "laptop");
	stop(&t);
}

/* What failed is not told as done, and yes and no answer what sounds so. */
static void failures_are_told_as_such(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	lines(&t, "PF0S0001|Lenovo|data_erased|2|-|ssd|overwrite|nwipe|oui");
	expect_said(&t, "how was the wipe checked? Type 3 for full, or 2 for sampled");
	lines(&t, "non|non");
	expect_said(&t, "Record: PF0S0001, ERASURE FAILED: data remain on the disk (SSD, ");
	expect_field(&t, 0, "verification", "no_verification");
	expect_field(&t, 0, "result", "failure");
	expect_good(&t, 0);
	lines(&t, "PF0S0001|repaired|keyboard|no|");
	expect_said(&t, "could not be repaired: keyboard");
	stop(&t);
}

static void what_works_is_offered(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	lines(&t, "PF0S0001|Lenovo|tested");
	expect_said(&t, "First answer the next questions");
	expect_prompt(&t, "What is it? ");
	lines(&t, "quit|PF0S0001|Lenovo|received|network|laptop|PF0S0001|tested|3|PF0S0002|");
	expect_prompt(&t, "  next step: received\n");
	expect_prompt(&t, "What happened? (type \"=\" to repeat \"tested\"): ");
	line(&t, "=");
	expect_prompt(&t, "What is it? ");
	lines(&t, "laptop||||");
	assert_int_equal(t.talk.pending_count, 3);
	stop(&t);
}

static void double_scans_are_told(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	lines(&t, "PF0S0001|Lenovo|stocked");
	line(&t, "pf0s-0001");
	expect_said(&t, "already selected");
	stop(&t);
}

static void what_waits_is_known(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	lines(&t, "PF0S0001|Lenovo|identified|laptop||||PF0S0001");
	expect_said(&t, "still waiting to be recorded");
	line(&t, "tested");
	expect_prompt(&t, "4 pointer");
	line(&t, "3,battery");
	assert_int_equal(t.talk.pending_count, 2);
	expect_field(&t, 1, "maker", "Lenovo");
	const char *results = fields_value(&t.talk.pending[1], "results");
	assert_non_null(strstr(results, "keyboard:failure"));
	assert_non_null(strstr(results, "battery:failure"));
	assert_non_null(strstr(results, "power:success"));
	expect_good(&t, 1);
	stop(&t);
}

/* Data known to the node is shown and used as defaults. */
static void a_known_device_is_shown(void **state)
{
	struct session t;
	struct form_known known = { .candidates = 1, .status.type = TRAC__DEVICE_TYPE__TABLET,
		.status.state = STATE_IN_TRANSFER, .summary = "  serial PF0S0001: in transfer\n",
		.place.shipment = "00112233445566778899aabbccddeeff", .storage.disks = 1,
		.storage.disk = calloc(1, sizeof *known.storage.disk) };
	*known.storage.disk = (struct form_disk){ .serial = "WD1",
						  .type = TRAC__MEDIUM_TYPE__EMMC };
	struct fault f;
	(void)state;
	start(&t);
	fields_add(&known.ident, "maker", "LENOVO", &f);
	fields_add(&known.ident, "serial", "PF0S0001", &f);
	assert_int_equal(talk_line(&t.talk, "PF0S0001", &t.now, &t.out), TALK_LOOKUP);
	assert_string_equal(t.talk.form.query, "PF0S0001");
	talk_looked(&t.talk, &known, &t.out);
	expect_said(&t, "in transfer");
	expect_prompt(&t, "next step: transfer received");
	line(&t, "transfer_received"); /* the shipment is known: nobody is asked for its number */
	expect_field(&t, 0, "shipment", "00112233445566778899aabbccddeeff");
	expect_good(&t, 0);
	/* two matching devices: the user must choose another identifier */
	struct form_known two = { .candidates = 2 };
	talk_line(&t.talk, "PF0S0001", &t.now, &t.out);
	talk_looked(&t.talk, &two, &t.out);
	expect_said(&t, "Several devices");
	assert_int_equal(t.talk.want, WANT_DEVICE);
	stop(&t);
}

static void labels_and_checks_are_read(void **state)
{
	struct session t;
	char label[LABEL_SIZE + 1], shown[LABEL_SHOWN_SIZE + 1];
	uint64_t bits = 12345;
	(void)state;
	start(&t);
	while (!label_make(bits, label))
		bits += UINT64_C(0x1234567891);
	label_show(label, shown);
	lines(&t, shown);
	assert_int_equal(t.talk.want, WANT_KIND);
	lines(&t, "stocked|");
	expect_field(&t, 0, "scope", "alpha");
	expect_good(&t, 0);
	char typed[] = "5CG7XK2/?";
	typed[8] = label_check("5CG7XK2");
	lines(&t, typed);
	assert_int_equal(t.talk.want, WANT_OWNER);
	lines(&t, "Dell|stocked|");
	expect_field(&t, 1, "serial", "5CG7XK2");
	typed[2] = 'X';
	line(&t, typed);
	expect_said(&t, "check character");
	shown[1] = shown[1] == 'Z' ? 'Y' : 'Z';
	line(&t, shown);
	expect_said(&t, "check character");
	assert_int_equal(t.talk.want, WANT_DEVICE);
	lines(&t, "imei=352099001761481|graded|");
	expect_field(&t, 2, "imei", "352099001761481");
	lines(&t, "asset_tag=INV-17|mairie-31|stocked|");
	expect_field(&t, 3, "scope", "mairie-31");
	expect_good(&t, 3);
	stop(&t);
}

static void codes_and_fields_are_read(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	lines(&t, "PF0S0001|Lenovo|TRAC-REFURBISHED-DECLARED|"
		  "TRAC-REFURBISHED-DECLARED|warranty_months=900");
	expect_said(&t, "warranty_months");
	lines(&t, "lot=L-7|in_france=oui|TRAC-SKIP");
	expect_field(&t, 0, "lot", "L-7");
	expect_field(&t, 0, "in_france", "oui");
	expect_good(&t, 0);
	lines(&t, "PF0S0002||3");
	expect_prompt(&t, "1 reuse");
	lines(&t, "quit|quit");
	expect_said(&t, "not recorded yet");
	assert_int_equal(t.act, TALK_ASK);
	line(&t, "TRAC-SEND");
	assert_int_equal(t.act, TALK_SEND);
	talk_sent(&t.talk, 0, "disk full", &t.out);
	expect_said(&t, "disk full");
	assert_int_equal(t.talk.pending_count, 1);
	stop(&t);
}

/* Required fields without a question are asked for by name. */
static void what_is_missing_is_asked_for(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	lines(&t, "PF0S0001|Lenovo|repaired|keyboard|success|-|PF0S0002||received|date=2019-01-01");
	lines(&t, "network|laptop");
	assert_int_equal(t.talk.want, WANT_MORE);
	expect_said(&t, "2020");
	line(&t, "what?");
	expect_said(&t, "FIELD=VALUE");
	stop(&t);
}

static void too_many_events_do_not_wait(void **state)
{
	struct session t;
	char serial[20];
	(void)state;
	start(&t);
	for (unsigned i = 0; i < TALK_PENDING_MAX - 1; i++) {
		snprintf(serial, sizeof serial, "PF0S%04u", i);
		line(&t, serial);
		lines(&t, i ? "|=" : "Lenovo|stocked|");
	}
	assert_int_equal(t.talk.pending_count, TALK_PENDING_MAX - 1);
	line(&t, "PF0S9999");
	expect_said(&t, "Too many");
	line(&t, "");
	assert_int_equal(t.act, TALK_SEND);
	stop(&t);
}

static void what_identifies_nothing_is_told(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	line(&t, "inconnu");
	expect_said(&t, "not a usable identifier");
	line(&t, "1,23457E+12");
	expect_said(&t, "not a usable identifier");
	assert_int_equal(t.talk.want, WANT_DEVICE);
	stop(&t);
}

static void bar_codes_name_the_device_that_waits(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	lines(&t, "5CD43521HK|HP|stocked||S5CD43521HK");
	expect_said(&t, "still waiting to be recorded");
	stop(&t);
}

/* Each question has an existing field and a valid default, and each kind ends. */
static void the_table_fits_the_vocabulary(void **state)
{
	const struct kind *k;
	struct form_step step;
	(void)state;
	for (unsigned i = 0; (k = form_kind_at(i)) != NULL; i++) {
		for (unsigned s = 0; form_step_of(k->name, s, &step); s++) {
			struct fields l = { 0 };
			struct fault f;
			fields_add(&l, "kind", k->name, &f);
			if (strcmp(step.field, "failed") && strcmp(step.field, "date")
			    && strcmp(step.field, "asset_tag") && strcmp(step.field, "lot")
			    && strcmp(step.field, "agreement")
			    && strcmp(step.field, ANSWER_OLD_DISK)
			    && !form_answer_field(k, step.field))
				fail_msg("%s has no field %s", k->name, step.field);
			if (step.value && form_check_value(&l, step.field, step.value, &f) < 0)
				fail_msg("%s", f.text);
			fields_clear(&l);
		}
		for (const struct field_rule *r = k->field; r->name; r++) {
			bool asked = !r->required || !strcmp(r->name, "shipment");
			for (unsigned s = 0; form_step_of(k->name, s, &step); s++)
				asked |= !strncmp(step.field, r->name, strlen(r->name))
					 || !strcmp(step.field, "failed");
			if (!asked)
				fail_msg("%s.%s is required and not asked", k->name, r->name);
		}
	}
}

/* At a terminal ? explains them, and programs read them as JSON. */
static void what_waits_is_asked_with_an_explanation(void **state)
{
	static const char *const of[] = { "wipe", "certificate", "file", "row", "list" };
	struct form_step s;
	(void)state;
	for (unsigned i = 0; i < sizeof of / sizeof *of; i++) {
		unsigned count = 0;
		for (; form_step_of(of[i], count, &s); count++)
			assert_true(s.ask && s.help && strlen(s.help) > 20);
		assert_true(count > 1);
	}
}

static void the_question_about_a_date_says_what_happened(void **state)
{
	struct field kind = { .name = (char *)"kind", .value = (char *)"received" };
	const struct fields known = { .count = 1, .at = &kind }, none = { 0 };
	struct form_step s;
	(void)state;
	assert_true(form_step_about("list", "date", &known, &s));
	assert_string_equal(s.ask, "When did they arrive?");
	assert_true(form_step_about("list", "date", &none, &s));
	assert_string_equal(s.ask, "When did the devices arrive, or when were they announced?");
	assert_false(form_step_about("list", "grade", &none, &s));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_device_is_received),
		cmocka_unit_test(questions_follow_from_answers),
		cmocka_unit_test(values_used_last_are_the_defaults),
		cmocka_unit_test(refusals_are_told_at_once),
		cmocka_unit_test(answers_are_taken_back),
		cmocka_unit_test(what_is_taken_back_is_no_habit),
		cmocka_unit_test(failures_are_told_as_such),
		cmocka_unit_test(what_works_is_offered),
		cmocka_unit_test(double_scans_are_told),
		cmocka_unit_test(what_waits_is_known),
		cmocka_unit_test(a_known_device_is_shown),
		cmocka_unit_test(labels_and_checks_are_read),
		cmocka_unit_test(codes_and_fields_are_read),
		cmocka_unit_test(what_is_missing_is_asked_for),
		cmocka_unit_test(too_many_events_do_not_wait),
		cmocka_unit_test(what_identifies_nothing_is_told),
		cmocka_unit_test(bar_codes_name_the_device_that_waits),
		cmocka_unit_test(what_waits_is_asked_with_an_explanation),
		cmocka_unit_test(the_question_about_a_date_says_what_happened),
		cmocka_unit_test(the_table_fits_the_vocabulary),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
