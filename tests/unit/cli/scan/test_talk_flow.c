/* Tests of the scan dialogue: which step comes next, and what is never said by habit. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#include "cli/scan/talk_event.h"
#include "tests/unit/talk.h"

/* From the van to the customer, each step is proposed; the next device begins at the beginning. */
static void the_next_step_is_proposed(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	lines(&t, "PF0S0001|Lenovo|received|network|laptop|PF0S0001");
	expect_prompt(&t, "next step: identified");
	lines(&t, "identified|||||PF0S0001|audited|reuse||PF0S0001");
	expect_prompt(&t, "next step: data erased");
	lines(&t, "stocked|shop|PF0S0002|Lenovo");
	expect_prompt(&t, "next step: received");
	lines(&t, "received|network|laptop|PF0S0002|identified|||||PF0S0002|"
		  "audited|reuse||PF0S0002");
	expect_prompt(&t, "next step: put in stock");
	line(&t, "transfer_received");          /* nobody is asked for the number of a shipment */
	expect_said(&t, "No shipment of this device");
	expect_prompt(&t, "next step: received");
	stop(&t);
}

/* Who presses Enter by habit does not give a disk away with its data. */
static void data_do_not_leave_by_habit(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	lines(&t, "PF0S0001|Lenovo|received|network|laptop|PF0S0001|"
		  "identified||||S4EUNX0M715|ssd||PF0S0001|made_available");
	expect_said(&t, "CAREFUL: never wiped");
	expect_prompt(&t, "next step: data erased");
	lines(&t, "made_available|<");
	expect_prompt(&t, "next step: audited");
	lines(&t, "data_erased|S4EUNX0M715|overwrite||full|success|PF0S0001|made_available");
	assert_int_equal(t.talk.want, WANT_FIELD);
	stop(&t);
}

/* A computer that came with its wipe report is looked at later. */
static void no_disk_is_wiped_twice(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	lines(&t, "PF0S0001|Lenovo|received|network|laptop|PF0S0001|"
		  "identified||||S4EUNX0M715|ssd|");
	lines(&t, "PF0S0001|data_erased|S4EUNX0M715|overwrite||full|success|"
		  "PF0S0001|audited|reuse||PF0S0001");
	expect_prompt(&t, "next step: tested");
	stop(&t);
}

/* A disk that nobody recorded, or that a household used since, is another matter. */
static void a_wipe_is_proposed_in_doubt(void **state)
{
	static const struct {
		enum data_state data;
		const char *next;
	} cases[] = {
		{ DATA_UNKNOWN, "data_erased" }, { DATA_TO_ERASE, "data_erased" },
		{ DATA_FAILED, "data_erased" }, { DATA_ERASED, "tested" },
		{ DATA_DESTROYED, "tested" }, { DATA_NO_MEDIUM, "tested" },
	};
	struct session t;
	(void)state;
	start(&t);
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		t.talk.form.known.status.type = TRAC__DEVICE_TYPE__LAPTOP;
		t.talk.form.known.status.state = STATE_AUDITED;
		t.talk.form.known.place.last_tag = TRAC__EVENT__BODY_AUDITED;
		t.talk.form.known.status.data = cases[i].data;
		talk_kind_propose(&t.talk);
		assert_string_equal(t.talk.form.kind->name, cases[i].next);
	}
	stop(&t);
}

/* Who presses Enter by habit does not call a device refurbished that is broken or has data. */
static void refurbished_is_not_proposed_in_doubt(void **state)
{
	static const struct {
		struct form_known known;
		const char *next;
	} cases[] = {
		{ { .status.data = DATA_ERASED, .status.is_tested = true },
		  "refurbished_declared" },
		{ { .status.data = DATA_TO_ERASE, .status.is_tested = true }, "data_erased" },
		{ { .status.data = DATA_UNKNOWN, .status.is_tested = true }, "data_erased" },
		{ { .status.data = DATA_ERASED, .status.is_tested = true, .status.broken = 8 },
		  "repaired" },
		{ { .status.data = DATA_TO_ERASE, .status.is_tested = true, .status.broken = 8 },
		  "repaired" },
		{ { .status.data = DATA_ERASED, .status.is_tested = true, .status.holder = "beta" },
		  "transfer_received" },
		{ { .status.data = DATA_ERASED,
		    .status.is_tested = true,
		    .status.holder = "alpha" },
		  "refurbished_declared" },
		{ { .status.data = DATA_ERASED,
		    .status.is_tested = true,
		    .decision = TRAC__AUDIT_DECISION__PARTS },
		  "dismantled" },
	};
	struct session t;
	(void)state;
	start(&t);
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		t.talk.form.known = cases[i].known;
		t.talk.form.known.status.type = TRAC__DEVICE_TYPE__LAPTOP;
		t.talk.form.known.status.state = STATE_IN_WORK;
		t.talk.form.known.place.last_tag = TRAC__EVENT__BODY_TESTED;
		talk_kind_propose(&t.talk);
		assert_string_equal(t.talk.form.kind->name, cases[i].next);
	}
	stop(&t);
}

/* One lost device, or one of another workshop, is no habit. */
static void an_end_is_no_habit(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	lines(&t, "PF0S0001|Lenovo|stocked|shop|PF0S0001|lost|lost|loss");
	lines(&t, "PF0S0002||stocked|shop|PF0S0002");
	expect_prompt(&t, "next step: made available");
	snprintf(t.talk.form.known.status.holder, sizeof t.talk.form.known.status.holder, "beta");
	lines(&t, "transfer_received|laptop");
	expect_field(&t, 3, "origin", "network");
	lines(&t, "PF0S0003||stocked|shop|PF0S0003");
	expect_prompt(&t, "next step: made available");
	stop(&t);
}

/* One of two disks, or a wipe that failed, leaves data behind. */
static void a_device_is_wiped_when_all_of_it_is(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	lines(&t, "PF0S0001|Lenovo|received|network|laptop|PF0S0001|"
		  "identified||||S4EUNX0M715|ssd|");
	lines(&t, "PF0S0001|data_erased|S4EUNX0M715|overwrite||full|failure");
	expect_said(&t, "next step: data erased");
	lines(&t, "PF0S0001|data_erased|S4EUNX0M715|overwrite||full|success");
	expect_said(&t, "next step: tested");
	lines(&t, "PF0S0001|tested|3");
	expect_said(&t, "tested, does not work: keyboard\n  next step: repaired");
	lines(&t, "PF0S0001|refurbished_declared");
	expect_said(&t, "does not meet all the conditions");
	expect_prompt(&t, "next step: repaired");
	stop(&t);
}

/* Events need a place: a workshop without one in its settings says it once. */
static void the_commune_is_asked_for_once(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	t.talk.form.commune[0] = '\0';
	talk_start(&t.talk);
	expect_prompt(&t, "In which commune");
	lines(&t, "Ramonville|31555|PF0S0001|Lenovo|stocked|shop");
	expect_field(&t, 0, "commune", "31555");
	expect_good(&t, 0);
	stop(&t);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_next_step_is_proposed),
		cmocka_unit_test(data_do_not_leave_by_habit),
		cmocka_unit_test(no_disk_is_wiped_twice),
		cmocka_unit_test(a_wipe_is_proposed_in_doubt),
		cmocka_unit_test(refurbished_is_not_proposed_in_doubt),
		cmocka_unit_test(an_end_is_no_habit),
		cmocka_unit_test(a_device_is_wiped_when_all_of_it_is),
		cmocka_unit_test(the_commune_is_asked_for_once),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
