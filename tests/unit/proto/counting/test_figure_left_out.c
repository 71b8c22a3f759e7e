/* Tests of what figures leave out: answers that nobody gave, and declarations that do not hold. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "proto/history/history.h"
#include "proto/indicators/indicators.h"
#include "tests/unit/stories.h"

static void add(void *ctx, const struct contribution *c)
{
	measure_cell(c, 0, ctx);
}

static void measure(struct story *s, uint64_t m[MEASURE_COUNT])
{
	const struct contribution_sink sink = { add, NULL, m };
	memset(m, 0, MEASURE_COUNT * sizeof *m);
	lives_contribute(story_lives(s), &s->parts, &sink);
}

/* Who was not asked is no part of the share. */
static void unknown_districts_are_left_out(void **state)
{
	static const struct {
		const char *said;
		uint64_t priority, known;
	} cases[] = {
		{ " priority_district=yes", 1, 1 }, { " priority_district=no", 0, 1 }, { "", 0, 0 },
	};
	(void)state;
	for (unsigned i = 0; i < sizeof cases / sizeof *cases; i++) {
		uint64_t m[MEASURE_COUNT];
		char pairs[400];
		struct story *s = story_begin();
		story_refurbish(s, "envie", LAPTOP);
		snprintf(pairs, sizeof pairs, LAPTOP DONATED "%s", cases[i].said);
		story_tell(s, "envie", "made_available", pairs);
		measure(s, m);
		assert_int_equal(m[MEASURE_PRIORITY], cases[i].priority);
		assert_int_equal(m[MEASURE_PRIORITY_KNOWN], cases[i].known);
		assert_int_equal(m[MEASURE_PRIORITY_UNKNOWN], !cases[i].known);
		story_end(s);
	}
}

static void data_on_a_disk_undo_a_declaration(void **state)
{
	uint64_t m[MEASURE_COUNT];
	struct story *s = story_begin();
	(void)state;
	story_tell(s, "envie", "received", LAPTOP "origin=external donor_type=state");
	story_tell(s, "envie", "identified", LAPTOP "device_type=laptop medium.serial=S4EU1 "
		   "medium.type=ssd");
	story_tell(s, "envie", "refurbished_declared", LAPTOP);
	measure(s, m);
	assert_int_equal(m[MEASURE_REFURBISHED], 0);
	assert_int_equal(m[MEASURE_LAPSED_DATA], 1);
	story_end(s);
}

static void a_failure_undoes_a_declaration_until_the_next(void **state)
{
	uint64_t m[MEASURE_COUNT];
	struct story *s = story_begin();
	(void)state;
	story_refurbish(s, "envie", LAPTOP);
	story_tell(s, "envie", "audited", LAPTOP "decision=weee");
	measure(s, m);
	assert_int_equal(m[MEASURE_REFURBISHED], 0);
	assert_int_equal(m[MEASURE_LAPSED_FAILED], 1);
	story_tell(s, "envie", "refurbished_declared", LAPTOP);
	measure(s, m);
	assert_int_equal(m[MEASURE_REFURBISHED], 1);
	assert_int_equal(m[MEASURE_LAPSED_FAILED], 0);
	story_end(s);
}

/* Each device that a household in need may have got counts in I03, or is listed with the reason. */
static void what_is_left_out_of_i03_has_a_reason(void **state)
{
	static const struct {
		const char *type, *public;
		bool refurbished;
		enum measure where;
	} cases[] = {
		{ "laptop", "low_income", true, MEASURE_FNE },
		{ "laptop", "low_income", false, MEASURE_OUT_MADE },
		{ "screen", "precarious", true, MEASURE_OUT_TYPE },
		{ "laptop", "not_known", true, MEASURE_OUT_PUBLIC },
		{ "laptop", "everyone", true, MEASURE_DISTRIBUTED },
	};
	static const enum measure all[] = {
		MEASURE_FNE, MEASURE_OUT_MADE, MEASURE_OUT_TYPE, MEASURE_OUT_PUBLIC,
	};
	(void)state;
	for (unsigned i = 0; i < sizeof cases / sizeof *cases; i++) {
		uint64_t m[MEASURE_COUNT];
		char pairs[400];
		struct story *s = story_begin();
		snprintf(pairs, sizeof pairs, LAPTOP "device_type=%s", cases[i].type);
		story_tell(s, "envie", "identified", pairs);
		if (cases[i].refurbished)
			story_tell(s, "envie", "refurbished_declared", LAPTOP);
		snprintf(pairs, sizeof pairs, LAPTOP "mode=donation recipient_type=final_user public=%s "
			 "department=31", cases[i].public);
		story_tell(s, "envie", "made_available", pairs);
		measure(s, m);
		assert_int_equal(m[MEASURE_DISTRIBUTED], 1);
		for (unsigned k = 0; k < sizeof all / sizeof *all; k++)
			assert_int_equal(m[all[k]], all[k] == cases[i].where);
		story_end(s);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(unknown_districts_are_left_out),
		cmocka_unit_test(data_on_a_disk_undo_a_declaration),
		cmocka_unit_test(what_is_left_out_of_i03_has_a_reason),
		cmocka_unit_test(a_failure_undoes_a_declaration_until_the_next),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
