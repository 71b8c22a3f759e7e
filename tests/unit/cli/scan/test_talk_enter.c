/* Tests of the scan dialogue at a terminal: what a line means, and what Enter never says. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#include "cli/scan/talk_event.h"
#include "tests/unit/talk.h"

/* Enters lines separated by '|', as trac scan does; alike: what a new device looks like. */
static void enter(struct session *t, const char *text, const char *alike)
{
	char copy[1024], *at = copy, *one;
	snprintf(copy, sizeof copy, "%s", text);
	while ((one = strsep(&at, "|")) != NULL) {
		struct form_known found = { .candidates = 0 };
		snprintf(found.alike, sizeof found.alike, "%s", alike);
		buffer_reset(&t->out);
		t->now.ms += 1000;
		t->now.id[0]++;
		t->act = talk_enter(&t->talk, one, false, &t->now, &t->out);
		if (!t->asks)
			agree(t);
		if (t->act != TALK_LOOKUP)
			continue;
		talk_looked(&t->talk, &found, &t->out);
		talk_ask_alike(&t->talk);
		talk_go_on(&t->talk, &t->now, &t->out);
	}
}

static void a_scan_is_no_answer(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	enter(&t, "CZC6TST888|CZC6TST888", "");
	expect_said(&t, "already selected");
	assert_int_equal(t.talk.want, WANT_OWNER);
	/* the next device, at the maker, at the kind, at words and at a brand */
	enter(&t, "CZC6TST889", "");
	expect_said(&t, "Nothing was recorded for CZC6TST888");
	assert_string_equal(t.talk.form.query, "CZC6TST889");
	enter(&t, "HP|PF0S0001", "");
	assert_string_equal(t.talk.form.query, "PF0S0001");
	enter(&t, "|received|PF0S0002", "");
	assert_string_equal(t.talk.form.query, "PF0S0002");
	enter(&t, "|identified|laptop|TRAC:PF0S0003", "");
	assert_string_equal(t.talk.form.query, "PF0S0003");
	assert_int_equal(t.talk.pending_count, 0);
	/* but a model and a disk have such names, too */
	enter(&t, "Lenovo|identified|laptop|Lenovo|20L6S0PX00|S4EUNX0M715|ssd|256", "");
	expect_field(&t, 0, "model", "20L6S0PX00");
	expect_field(&t, 0, "medium.serial", "S4EUNX0M715");
	enter(&t, "CZC6TST888||identified|laptop||PF0S0003", "");
	assert_string_equal(t.talk.form.query, "PF0S0003");
	enter(&t, "identified|laptop|||PF0S0009", "");
	assert_string_equal(t.talk.form.query, "PF0S0009");
	stop(&t);
}

static void the_same_is_no_word(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	enter(&t, "5CG8300AAA|HP|identified|laptop|HP|840||5CG8300AAB|=|identified|=|=|=|", "");
	expect_field(&t, 1, "maker", "HP");
	expect_field(&t, 1, "model", "840");
	enter(&t, "5CG8300AAC|TRAC-SEND", "");
	expect_said(&t, "First answer");
	enter(&t, "|identified|laptop|HP|tested", "");       /* that is no model */
	expect_said(&t, "First answer");
	enter(&t, "840|data erased", "");                    /* nor a disk */
	expect_said(&t, "First answer");
	enter(&t, "quit|5CG8300AAA|tested|2|5CG8300AAB|tested|=", "");
	expect_said(&t, "does not work: display");
	stop(&t);
}

/* Enter is a habit: at a terminal it says nothing that only a person knows of a device. */
static void enter_claims_nothing(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	enter(&t, "5CG8300AAA|HP|received||", "");
	expect_said(&t, "an answer is needed");
	expect_prompt(&t, "What type of donor? ");
	enter(&t, "school|lycee-31||laptop|5CG8300AAA|tested|", "");
	expect_said(&t, "0 if everything works");
	expect_prompt(&t, "(0: everything works): ");
	enter(&t, "0|5CG8300AAB", "");
	expect_prompt(&t, "Its maker (Enter: not known; type = to repeat HP): ");
	enter(&t, "|stocked|shop|5CG8300AAB|received||", "");
	assert_null(fields_value(&t.talk.pending[2], "maker"));
	expect_said(&t, "= to repeat your previous answer (school");
	enter(&t, "=", "");
	expect_prompt(&t, "(Enter: skip; \"=\": repeat lycee-31): ");
	enter(&t, "<|company", "");                          /* which has another name */
	expect_prompt(&t, "(Enter: skip): ");
	enter(&t, "|=|5CG8300AAC|=|=", "");
	assert_int_equal(t.talk.pending_count, 5);
	expect_field(&t, 4, "maker", "HP");
	expect_field(&t, 4, "donor_type", "company");
	assert_null(fields_value(&t.talk.pending[4], "donor"));
	enter(&t, "5CG8300AAA|repaired|3|", "");
	expect_said(&t, "an answer is needed");
	stop(&t);
}

/* At a terminal nothing is recorded but by a yes to the sentence that says it. */
static void only_yes_records(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	t.asks = true;
	enter(&t, "5CG8300AAA|HP|", "");
	expect_said(&t, "There is no default");
	enter(&t, "stocked|shop", "");
	expect_prompt(&t, "Record: 5CG8300AAA, put in stock (shop)? (y/n): ");
	enter(&t, "", "");
	expect_said(&t, "Answer yes or no.");
	enter(&t, "5CG8300AAA", "");
	expect_said(&t, "already selected");
	enter(&t, "<|storeroom", "");
	expect_prompt(&t, "Record: 5CG8300AAA, put in stock (storeroom)? (y/n): ");
	enter(&t, "5CG8300AAB", "");                 /* the next device leaves it */
	expect_said(&t, "Nothing was recorded for 5CG8300AAA.");
	assert_int_equal(t.talk.pending_count, 0);
	enter(&t, "HP|=", "");
	expect_said(&t, "There is no previous answer to repeat.");
	enter(&t, "stocked|shop|n", "");
	expect_said(&t, "Nothing was recorded for 5CG8300AAB.");
	assert_int_equal(t.talk.want, WANT_DEVICE);
	enter(&t, "5CG8300AAB|HP|stocked|shop|y", "");
	assert_int_equal(t.act, TALK_SEND);
	talk_sent(&t.talk, 0, "disk full", &t.out);
	expect_said(&t, "disk full");
	expect_prompt(&t, "Record: 5CG8300AAB, put in stock (shop)? (y/n): ");
	enter(&t, "oui", "");
	assert_int_equal(t.act, TALK_SEND);
	talk_sent(&t.talk, 1, NULL, &t.out);
	expect_said(&t, "next step: made available");
	assert_int_equal(t.talk.want, WANT_DEVICE);
	assert_int_equal(t.talk.pending_count, 0);
	stop(&t);
}

/* "next for it: tested", says the dialogue, and "testé" is what people type then. */
static void what_happened_is_no_device(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	enter(&t, "testé", "");
	expect_said(&t, "First scan a device.");
	enter(&t, "5CG8300AAA|HP|received||school||laptop|identifié", "");
	expect_prompt(&t, "What is it? (Enter: laptop)");
	enter(&t, "||||TRAC-TESTED|0|", "");
	assert_int_equal(t.act, TALK_SEND);
	expect_field(&t, 2, "kind", "tested");
	expect_field(&t, 2, "serial", "5CG8300AAA");
	/* of two devices, which one is not guessed */
	enter(&t, "5CG8300AAB|<|testé", "");
	expect_said(&t, "First scan a device.");
	stop(&t);
}

/* The verdict that trac show gives decides what is proposed, also of what waits. */
static void refurbished_is_what_the_verdict_says(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	enter(&t, "5CG8300AAA|HP|received|network|laptop", "");
	enter(&t, "data_erased|-|ssd||overwrite|nwipe|full", "");
	enter(&t, "success|tested|0", "");
	expect_said(&t, "next step: put in stock");
	enter(&t, "refurbished_declared", "");
	expect_said(&t, "CAREFUL: its donor is not recorded.\nThe device does not meet all");
	expect_prompt(&t, "next step: put in stock");
	enter(&t, "refurbished_declared|", "");
	expect_said(&t, "Record: 5CG8300AAA, declared refurbished");
	enter(&t, "5CG8300AAB||identified|laptop||||data_erased|-|ssd||overwrite|nwipe|full", "");
	enter(&t, "success|tested|0", "");
	expect_said(&t, "next step: received");
	enter(&t, "received|donor|school||", "");
	enter(&t, "refurbished_declared|", "");
	expect_said(&t, "Record: 5CG8300AAB, declared refurbished");
	stop(&t);
}

static void what_is_asked_is_explained(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	enter(&t, "?", "");
	expect_said(&t, "Scan a device, then answer");
	enter(&t, "5CG8300AAA|HP|?", "");
	expect_said(&t, "  9. transfer sent: the device leaves for another workshop\nType 0 for more");
	for (unsigned i = 0; i < TALK_KINDS_SHOWN; i++)
		expect_said(&t, form_kind_at(i)->label);
	enter(&t, "made_available|made_available|donated|?", "");
	expect_said(&t, "This question needs an answer");
	enter(&t, "<|received||school|?", "");
	expect_said(&t, "donor's certificate. Type - to skip");
	stop(&t);
}

/* The same for the next device, but which disk it has, and that it is wiped, a person says. */
static void the_same_wipe_is_of_another_disk(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	enter(&t, "5CG8300AAA|HP|identified|laptop|||S4EU1|ssd|", "");
	enter(&t, "5CG8300AAB||=", "");
	expect_prompt(&t, "Serial number of its disk");
	enter(&t, "S4EU2", "");
	expect_field(&t, 1, "medium.serial", "S4EU2");
	enter(&t, "5CG8300AAA|data_erased|S4EU1|block_erase|nwipe|full|success|5CG8300AAB", "");
	assert_int_equal(t.talk.pending_count, 3);
	expect_prompt(&t, "  next step: data erased\n");
	expect_prompt(&t, "What happened? (type \"=\" to repeat \"data erased\")");
	enter(&t, "=", "");
	expect_prompt(&t, "Serial number of its disk (Enter: skip)");
	enter(&t, "S4EU2", "");
	expect_prompt(&t, "Was the wipe checked");
	enter(&t, "full", "");
	expect_prompt(&t, "Did the wipe succeed");
	enter(&t, "success", "");
	expect_field(&t, 3, "medium.serial", "S4EU2");
	expect_field(&t, 3, "technique", "block_erase");
	/* a new disk is not the one that was in it */
	enter(&t, "5CG8300AAB|upgraded|disk", "");
	expect_prompt(&t, "4. no disk came out\nWhich disk came out? Type");
	enter(&t, "4|256|512|1", "");
	expect_prompt(&t, "(Enter: skip)");
	stop(&t);
}

static void a_field_is_no_device(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	enter(&t, "donor=21310395500018", "");
	expect_said(&t, "First scan a device.");
	enter(&t, "serial=5CG8300AAA", "");
	expect_said(&t, "New here.");
	stop(&t);
}

static void details_can_be_skipped(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	enter(&t, "5CG8300AAA|HP|data_erased|2|-|hdd|-|-|-|success", "");
	expect_field(&t, 0, "result", "success");
	expect_good(&t, 0);
	assert_null(fields_value(&t.talk.pending[0], "technique"));
	assert_null(fields_value(&t.talk.pending[0], "verification"));
	stop(&t);
}

/* An inventory that comes later credits the wipe of a disk without a name to one of that type. */
static void the_wiped_disk_is_said(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	enter(&t, "5CG8300AAB|HP|stocked|shop|5CG8300AAA||data_erased|2|-|", "");
	expect_said(&t, "an answer is needed");
	expect_prompt(&t, "What kind of disk? ");
	enter(&t, "hdd||", "");
	expect_said(&t, "an answer is needed");              /* no technique is assumed */
	enter(&t, "overwrite||full|success", "");
	expect_field(&t, 1, "tool", "unknown");
	expect_said(&t, "next step: identified");          /* what it is, before its test */
	enter(&t, "5CG8300AAB|=", "");
	expect_prompt(&t, "What kind of disk? ");            /* which is not as before */
	enter(&t, "=|unknown type", "");
	expect_prompt(&t, "Was the wipe checked");
	enter(&t, "full|success|5CG8300AAA|medium_destroyed||", "");
	expect_field(&t, 2, "medium.type", "other");
	expect_said(&t, "an answer is needed");
	stop(&t);
}

/* Who types a number believes that there is a list. */
static void a_number_is_no_name(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	enter(&t, "5CG8300AAA|1", "");
	expect_said(&t, "\"1\" is not a maker");
	enter(&t, "oui|X", "");
	expect_said(&t, "\"X\" is not a maker");
	enter(&t, "TRAC-RECEIVED", "");
	expect_said(&t, "First answer");
	assert_int_equal(t.talk.want, WANT_OWNER);
	enter(&t, "maker=3M|identified|laptop|2", "");
	expect_said(&t, "expects a name");
	enter(&t, "HP|8", "");
	expect_said(&t, "model=8");
	enter(&t, "model=8||asset_tag=INV-17|3", "");
	expect_said(&t, "expects a name");
	enter(&t, "mairie-31|os_installed|Debian|12|", "");      /* a version is a number */
	assert_int_equal(t.talk.pending_count, 2);
	expect_field(&t, 0, "maker", "3M");
	expect_field(&t, 0, "model", "8");
	expect_field(&t, 1, "scope", "mairie-31");
	stop(&t);
}

static void a_french_keyboard_types_digits(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	line(&t, "(CG_'\u00e0\u00e0QQ\"");
	expect_said(&t, "5CG8400AA3");
	assert_string_equal(t.talk.form.typed, "5CG8400AA3");
	stop(&t);
}

static void fields_come_before_the_kind(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	enter(&t, "PF0S0001|lot=L-7|Lenovo|date=12/02/2026", "");
	expect_said(&t, "12/02/2026");
	assert_int_equal(t.talk.want, WANT_KIND);
	enter(&t, "date=tomorrow", "");
	expect_said(&t, "tomorrow");
	enter(&t, "stocked|shop", "");
	expect_said(&t, "put in stock (shop), 12/02/2026, lot L-7");
	expect_field(&t, 0, "date", "12/02/2026");
	expect_field(&t, 0, "maker", "Lenovo");
	enter(&t, "lot=L-8", "");
	expect_said(&t, "First scan a device");
	enter(&t, "PF0S0002||stocked|shop", "");
	assert_null(fields_value(&t.talk.pending[1], "lot"));
	stop(&t);
}

static void what_looks_the_same_is_asked_for(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	enter(&t, "5CG83OOAAA", "5CG8300AAA");
	expect_prompt(&t, "Did you mean device 5CG8300AAA?");
	enter(&t, "", "");
	assert_string_equal(t.talk.form.query, "5CG8300AAA");
	enter(&t, "quit|5CG83OOAAA|-", "5CG8300AAA");
	assert_int_equal(t.talk.want, WANT_OWNER);
	enter(&t, "quit|5CG83OOAAA|5CG83OOAAA", "5CG8300AAA");
	assert_int_equal(t.talk.want, WANT_OWNER);
	enter(&t, "quit|5CG83OOAAA|PF0S0002", "5CG8300AAA");
	assert_string_equal(t.talk.form.query, "PF0S0002");
	/* also when the other one waits */
	enter(&t, "-|Lenovo|stocked|shop|PFOS0002", "");
	expect_prompt(&t, "Did you mean device PF0S0002?");
	stop(&t);
}

static void what_is_recorded_is_taken_back(void **state)
{
	struct talk_done done[TALK_DONE_MAX] = {
		{ "00112233445566778899aabbccddeeff", "PF0S0002, lost" },
		{ "alpha/17", "PF0S0001, lost" },
	};
	struct session t;
	(void)state;
	start(&t);
	enter(&t, "annuler", "");
	assert_int_equal(t.act, TALK_RECALL);
	talk_void_found(&t.talk, done, 0, &t.out);
	expect_said(&t, "There is no recent event to undo");
	assert_int_equal(t.talk.want, WANT_DEVICE);
	talk_void_found(&t.talk, done, 2, &t.out);
	expect_said(&t, "  1. PF0S0002, lost\n  2. PF0S0001, lost\n");
	enter(&t, "3", "");
	expect_said(&t, "Type a number from 1 to 2");
	enter(&t, "2", "");
	expect_prompt(&t, "PF0S0001, lost\nWas this a mistake?");
	enter(&t, "", "");                       /* only a clear yes */
	assert_int_equal(t.act, TALK_ASK);
	assert_int_equal(t.talk.want, WANT_DEVICE);
	talk_void_found(&t.talk, done, 2, &t.out);
	enter(&t, "2|yes", "");
	assert_int_equal(t.act, TALK_VOID);
	assert_string_equal(t.talk.wrong->what, "alpha/17");
	snprintf(done[0].text, sizeof done->text, "serial 2UB72EA#ABF (HP), lost");
	talk_void_found(&t.talk, done, 2, &t.out);
	enter(&t, "2UB72EA#ABF", "");            /* as the label of the product has it */
	assert_int_equal(t.act, TALK_RECALL);
	snprintf(done[0].text, sizeof done->text, "PF0S0002, lost");
	enter(&t, "PF0S0003", "");               /* a scan chooses what is about that device */
	assert_int_equal(t.act, TALK_RECALL);
	talk_void_found(&t.talk, done, 0, &t.out);
	expect_said(&t, "PF0S0003: this workshop has no recent event");
	expect_prompt(&t, "Which event was a mistake?");
	enter(&t, "PF0S0002", "");
	talk_void_found(&t.talk, done, 1, &t.out);
	expect_prompt(&t, "PF0S0002, lost\nWas this a mistake?");
	stop(&t);
}

/* A person at a terminal reaches older acts, and one act for all that was scanned. */
static void a_person_goes_further_back(void **state)
{
	struct talk_done done[TALK_DONE_MAX] = { { "alpha/17", "PF0S0001, lost" } };
	struct session t;
	(void)state;
	start(&t);
	enter(&t, "annuler", "");
	talk_void_found(&t.talk, done, TALK_DONE_MAX, &t.out);
	enter(&t, "0", "");
	assert_int_equal(t.act, TALK_RECALL);
	assert_int_equal(t.talk.older, TALK_DONE_MAX);
	talk_void_found(&t.talk, done, 0, &t.out);
	expect_said(&t, "There are no older events");
	enter(&t, "PF0S0001|PF0S0002|+", "");
	assert_int_equal(t.act, TALK_ALL);
	stop(&t);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_scan_is_no_answer),
		cmocka_unit_test(the_same_is_no_word),
		cmocka_unit_test(enter_claims_nothing),
		cmocka_unit_test(only_yes_records),
		cmocka_unit_test(what_happened_is_no_device),
		cmocka_unit_test(refurbished_is_what_the_verdict_says),
		cmocka_unit_test(what_is_asked_is_explained),
		cmocka_unit_test(the_same_wipe_is_of_another_disk),
		cmocka_unit_test(a_field_is_no_device),
		cmocka_unit_test(the_wiped_disk_is_said),
		cmocka_unit_test(a_number_is_no_name),
		cmocka_unit_test(a_french_keyboard_types_digits),
		cmocka_unit_test(fields_come_before_the_kind),
		cmocka_unit_test(what_looks_the_same_is_asked_for),
		cmocka_unit_test(what_is_recorded_is_taken_back),
		cmocka_unit_test(details_can_be_skipped),
		cmocka_unit_test(a_person_goes_further_back),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
