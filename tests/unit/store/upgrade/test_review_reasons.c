/* The sentences with which 2.0.0 stored review items must give the same data as today's faults. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#include "store/upgrade/review_reasons.h"

static void assert_derived(const char *what, const struct fault *why, const char *codes,
			   const char *field, unsigned causes)
{
	struct review_row row = {
		.line = 1, .what = what, .why = why->text, .why_parts = why->parts
	};
	struct old_reason room;
	review_reason_derive(&row, &room);
	assert_string_equal(row.codes, codes);
	assert_string_equal(row.field, field);
	assert_int_equal(row.causes, causes);
}

static void refusals_keep_their_codes([[maybe_unused]] void **state)
{
	struct fault why;
	fault_set(&why, FAULT_INPUT, "not recorded without confirm=%s", "already_gone,repeated");
	fault_prefix(&why, "%s", "has already left");
	assert_derived("", &why, "already_gone,repeated", "", 0);
	fault_set(&why, FAULT_INPUT, "%1s is missing", "date");
	assert_derived("", &why, "", "date", 0);
}

static void wipes_keep_their_causes([[maybe_unused]] void **state)
{
	struct fault why;
	fault_set(&why, FAULT_INPUT,
		  "the report states a success, with the remark \"%s\". Decide whether the disk "
		  "counts as erased",
		  "HPA");
	assert_derived("wipe of WD1 (WDC): success with a remark", &why, "", "",
		       CAUSE_OPEN_REMARK | CAUSE_ONLY_REMARK);
	fault_set(&why, FAULT_INPUT, "no device");
	assert_derived("wipe of WD1 (WDC): failure: I/O error", &why, "", "", CAUSE_FAILED_WIPE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(refusals_keep_their_codes),
		cmocka_unit_test(wipes_keep_their_causes),
	};
	return cmocka_run_group_tests_name("review_reasons", tests, nullptr, nullptr);
}
