/* The reach of an answer: when it is complete, and how each reason is reported. */
#include "cli/core/client/client.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "cli/core/output/text.h"

static const char *const reason[] = { "unreachable", "busy", "too_large" };

static struct reach make_reach(unsigned hubs, bool kept, unsigned shortfall)
{
	char *hub[] = { "lille", "nantes" };
	Trac__Reply reply = TRAC__REPLY__INIT;
	Trac__Asked asked = TRAC__ASKED__INIT;
	asked.hub = hub;
	asked.n_hub = hubs;
	asked.kept = kept;
	asked.shortfall = (Trac__Shortfall)shortfall;
	reply.asked = &asked;
	return reach_of_reply(&reply);
}

static void every_output_agrees_on_completeness(void **state)
{
	(void)state;
	for (unsigned i = 0; i < 3 * 2 * 3; i++) {
		const struct reach r = make_reach(i % 3, i / 3 % 2, i / 6);
		const bool is_complete = r.hub_count == 2 && !r.kept;
		struct buffer text = { .max = 2000 };
		struct fault f = { 0 };
		json_t *json = json_object();

		reach_write(&r, &text);
		reach_complete_json(&r, false, json);
		assert_int_equal(reach_is_complete(&r), is_complete);
		assert_int_equal(text.used == 0, is_complete);
		assert_int_equal(json_is_true(json_object_get(json, "complete")), is_complete);
		assert_int_equal(reach_refuse_unknown(&r, "PF1", &f) == 0, is_complete);
		json_decref(json);
		buffer_clear(&text);
	}
}

static void the_three_reasons_have_three_messages(void **state)
{
	static const char *const word[] = { "no hub", "too busy", "too large" };
	(void)state;
	for (unsigned i = 0; i < 3; i++) {
		const struct reach r = make_reach(0, false, i);
		struct buffer text = { .max = 2000 };
		struct fault f = { 0 };
		json_t *json = json_object();

		reach_write(&r, &text);
		reach_refuse_unknown(&r, "PF1", &f);
		reach_complete_json(&r, false, json);
		for (unsigned k = 0; k < 3; k++) {
			assert_int_equal(strstr(text_end(&text), word[k]) != NULL, k == i);
			assert_int_equal(strstr(f.text, word[k]) != NULL, k == i);
		}
		assert_string_equal(json_string_value(json_object_get(json, "shortfall")),
				    reason[i]);
		json_decref(json);
		buffer_clear(&text);
	}
}

static void a_later_part_does_not_hide_a_failed_one(void **state)
{
	const struct reach complete = make_reach(2, false, 0), busy = make_reach(0, false, 1);
	struct reach all = { .limited = false };
	(void)state;
	reach_add(&all, &complete);
	assert_true(reach_is_complete(&all));
	reach_add(&all, &busy);
	reach_add(&all, &complete);
	assert_true(reach_is_here(&all));
	assert_int_equal(all.shortfall, TRAC__SHORTFALL__SHORTFALL_BUSY);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_output_agrees_on_completeness),
		cmocka_unit_test(the_three_reasons_have_three_messages),
		cmocka_unit_test(a_later_part_does_not_hide_a_failed_one),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
