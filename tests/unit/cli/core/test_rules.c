/* Tests of the rules of recording without a daemon: the history waits in the same batch. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "cli/core/actions/action.h"
#include "cli/core/output/text.h"
#include "cli/core/recording/internal.h"
#include "tests/unit/store_help.h"

#define NOW_MS 1780000000000
#define STEPS_MAX 8

/* A step is a kind with its fields. Unless it has a date, it follows a day after the last one. */
#define ARRIVAL "received origin=external donor_type=company device_type=laptop"
#define WIPE_OF(result) \
	"data_erased medium.type=hdd level=clear technique=overwrite tool=nwipe verification=full" \
	" result=" result
#define WIPE WIPE_OF("success")
#define TEST_OF(result) "tested grid=own grid_version=1 functions_expected=1 results=power:" result
#define TEST TEST_OF("success")
#define FAILED_TEST TEST_OF("failure")
#define READY "refurbished_declared"
#define HAND_OVER(mode) "made_available recipient_type=final_user public=low_income mode=" mode
#define GIFT HAND_OVER("donation")
#define LOAN HAND_OVER("loan")
#define SALE HAND_OVER("solidarity_sale price_cents=5000")
#define RENTAL HAND_OVER("rental price_cents=500")
#define RECYCLING "weee_handed_over recipient=ecologic waste_code=160214"
#define LOSS "lost nature=theft"
#define RETURN(reason) "returned reason=" reason

static const struct rule_case {
	const char *step[STEPS_MAX];
	const char *warned, *refused; /* the codes of the last step */
} rows[] = {
	{ { ARRIVAL }, "", "" },
	{ { ARRIVAL, WIPE, TEST, GIFT }, "", "" },
	{ { ARRIVAL, WIPE, LOAN, SALE }, "", "" },
	{ { ARRIVAL, WIPE, LOAN, LOSS }, "", "" },
	{ { ARRIVAL, WIPE, LOAN, RETURN("loan_ended") }, "", "" },
	{ { ARRIVAL, WIPE, GIFT, ARRIVAL }, "", "" },
	{ { ARRIVAL, LOSS, RETURN("found") }, "", "" },

	{ { GIFT }, "never_received,not_erased", "never_received" },
	{ { WIPE }, "not_arrived", "not_arrived" },
	{ { ARRIVAL, ARRIVAL }, "already_here", "already_here" },
	{ { ARRIVAL, RETURN("after_sales") }, "never_left", "never_left" },
	{ { ARRIVAL, WIPE, SALE, SALE }, "already_gone", "already_gone" },
	{ { ARRIVAL, WIPE, GIFT, WIPE }, "already_gone", "already_gone" },
	{ { ARRIVAL, LOSS, TEST }, "already_gone", "already_gone" },
	{ { ARRIVAL, WIPE, LOAN, ARRIVAL }, "still_away", "still_away" },
	{ { ARRIVAL, WIPE, RENTAL, ARRIVAL }, "still_away", "still_away" },
	{ { ARRIVAL, WIPE, GIFT, RETURN("loan_ended") }, "wrong_reason", "wrong_reason" },
	{ { ARRIVAL, WIPE, FAILED_TEST, READY }, "not_working", "not_working" },
	{ { ARRIVAL, WIPE, GIFT " date=2026-03-20", RECYCLING }, "leaves_again", "leaves_again" },
	{ { ARRIVAL, WIPE " date=2026-03-03", WIPE }, "repeated", "repeated" },

	{ { ARRIVAL, GIFT }, "not_erased", "" },
	{ { ARRIVAL, WIPE, WIPE_OF("failure"), RECYCLING }, "not_erased", "" },
	{ { ARRIVAL, WIPE, LOAN, RETURN("loan_ended"), GIFT }, "not_erased", "" },
	{ { ARRIVAL, WIPE, "locked lock=mdm", GIFT }, "locked", "" },
	{ { ARRIVAL, WIPE, READY }, "not_refurbished", "" },
	{ { ARRIVAL, WIPE, TEST, READY }, "not_refurbished", "" }, /* Only the power was tested. */
	/* A refusal would hide bad news. */
	{ { WIPE_OF("failure") }, "not_arrived", "" },
};

static void read_step(const char *step, unsigned day, struct fields *out)
{
	char text[400], *rest = text;
	struct fault f;
	snprintf(text, sizeof text, "kind=%s serial=5CG1000AAA maker=HP date=2026-03-%02u", step,
		 day);
	for (char *word; (word = strsep(&rest, " "));) {
		const char *name = strsep(&word, "=");
		if (!fields_value(out, name))
			fields_add(out, name, word, &f);
	}
}

static void add_step(struct batch *b, const char *step, uint64_t confirmed)
{
	const unsigned line = b->count + 1;
	struct defaults d = { "31555", NOW_MS + line, .id = { 1, line } };
	struct buffer bytes = { .max = ENTRY_SIZE_MAX };
	struct fields l = {};
	struct fault f;
	read_step(step, line, &l);
	if (fields_event(&l, &d, &bytes, d.id, &f) < 0)
		fail_msg("%s: %s", step, f.text);
	Trac__Event *e = event_open((struct span){ bytes.data, bytes.used }, &f);
	const struct event_context c = { line, .confirmed = confirmed };
	assert_int_equal(batch_add_event(b, e, c, &f), 0);
	buffer_clear(&bytes);
	fields_clear(&l);
}

struct ruled {
	uint64_t warned;
	struct refusal refusal;
};

static struct ruled judge(const struct rule_case *row, enum strictness strictness,
			  uint64_t confirmed)
{
	struct batch *b = malloc(sizeof *b);
	const char *home = scratch_create();
	struct fault f;
	assert_int_equal(batch_open(b, home, &f), -1);
	strcpy(b->member, "shop");
	b->options.strictness = strictness;
	for (const char *const *step = row->step; *step; step++)
		add_step(b, *step, step[1] ? UINT64_MAX : confirmed);
	if (histories_add_waiting(b, b->count, &f) < 0 || rules_apply(b, true, &f) < 0)
		fail_msg("%s", f.text);
	const struct ruled v = { warnings_set(&batch_finding(b, b->count - 1)->warnings),
				 b->queue->refusal.about };
	assert_int_equal(v.refusal.line, v.refusal.codes ? b->count : 0);
	batch_close(b);
	free(b);
	scratch_remove(home);
	return v;
}

static void assert_codes(const struct rule_case *row, uint64_t found, const char *expected)
{
	struct buffer text = { .max = 1000 };
	warnings_write_set(found, &text);
	if (strcmp(text_end(&text), expected) != 0)
		fail_msg("row %td has \"%s\" instead of \"%s\"", row - rows, text_end(&text),
			 expected);
	buffer_clear(&text);
}

static void each_row_gets_its_verdict([[maybe_unused]] void **state)
{
	for (const struct rule_case *row = rows; row < rows + sizeof rows / sizeof *rows; row++) {
		const struct ruled v = judge(row, REFUSES_CONTRADICTIONS, 0);
		assert_codes(row, v.warned, row->warned);
		assert_codes(row, v.refusal.codes, row->refused);
	}
}

static void only_its_own_codes_confirm_a_step([[maybe_unused]] void **state)
{
	for (const struct rule_case *row = rows; row < rows + sizeof rows / sizeof *rows; row++) {
		const uint64_t warned = judge(row, REFUSES_NOTICES, 0).warned;
		assert_codes(row, judge(row, REFUSES_NOTICES, warned).refusal.codes, "");
		assert_codes(row, judge(row, REFUSES_NOTICES, ~warned).refusal.codes, row->warned);
	}
}

/* --- literal statements --- */

static bool is_complete(const struct fields *l)
{
	struct defaults d = { "31555", NOW_MS, .needs_details = true, .id = { 1 } };
	struct buffer bytes = { .max = ENTRY_SIZE_MAX };
	const int rc = fields_event(l, &d, &bytes, d.id, &(struct fault){});
	buffer_clear(&bytes);
	return rc == 0;
}

static void compare_with_strict_check(const char *step, unsigned omitted)
{
	struct fields l = {};
	struct action a = {};
	struct fault f;
	read_step(step, 1, &l);
	if (omitted)
		fields_drop_at(&l, omitted);
	if (action_read_fields(&a, &l, &f) < 0)
		fail_msg("%s: %s", step, f.text);
	if (action_is_literal(&a) != is_complete(&l))
		fail_msg("%s, without field %u: literal is %d", step, omitted,
			 action_is_literal(&a));
	action_clear(&a);
	fields_clear(&l);
}

/* A statement is literal exactly if it is a complete event. */
static void literal_means_complete([[maybe_unused]] void **state)
{
	static const char *const steps[] = {
		ARRIVAL,
		WIPE,
		TEST,
		READY,
		GIFT " department=31",
		SALE " department=31",
		RECYCLING " weight_grams=2000",
		LOSS,
		RETURN("found"),
		"locked lock=mdm",
		"graded grade=a",
		"repaired operation=keyboard result=success",
		"upgraded component=ram part=new before_bytes=4GB after_bytes=8GB",
		"transfer_sent recipient=beta nature=ownership",
	};
	for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
		unsigned omitted = 0;
		for (const char *at = steps[i]; at; at = strchr(at + 1, ' '))
			compare_with_strict_check(steps[i], omitted++);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_row_gets_its_verdict),
		cmocka_unit_test(only_its_own_codes_confirm_a_step),
		cmocka_unit_test(literal_means_complete),
	};
	return cmocka_run_group_tests_name("rules", tests, nullptr, nullptr);
}
