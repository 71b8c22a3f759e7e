/* Tests of the rule for signing without a link: each condition alone forbids it. */
#include "proto/note/apart.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#define NOW_S 1790000000u
#define DAY_S 86400u

static struct checkpoint head(uint64_t size, uint8_t root)
{
	return (struct checkpoint){ .origin = "fne.example/beta", .size = size,
				    .root = { { root } } };
}

/* What a hub said a day ago of 5 entries, when it was asked with number 7. */
static struct seen word(void)
{
	return (struct seen){ .head = head(5, 5), .nonce = 7, .made_s = NOW_S - DAY_S };
}

static struct apart allowed(const struct seen *word, unsigned count)
{
	return (struct apart){ .settled = true, .fence = FENCE_GOOD, .head = head(5, 5),
			       .number = 7, .stick = 7, .now_s = NOW_S, .word = word,
			       .count = count };
}

static void signs_after_the_word_of_a_hub(void **state)
{
	const struct seen w = word();
	const struct apart a = allowed(&w, 1);
	(void)state;
	assert_int_equal(apart_judge(&a), APART_YES);
}

static void signs_first_entries_if_the_hub_knows_none(void **state)
{
	struct seen w = word();
	struct apart a = allowed(&w, 1);
	(void)state;
	a.fence = FENCE_FRESH;
	a.head = head(0, 0);
	assert_int_equal(apart_judge(&a), APART_OTHER);
	w.head = head(0, 3);
	assert_int_equal(apart_judge(&a), APART_YES);
	/* the signature before was interrupted: nobody has it */
	a.fence = FENCE_GOOD;
	assert_int_equal(apart_judge(&a), APART_YES);
}

static void trusts_no_old_copy(void **state)
{
	static const enum fence_word bad[] = { FENCE_MISSING, FENCE_BEHIND, FENCE_FOREIGN,
					       FENCE_CONTRADICTS };
	const struct seen w = word();
	struct apart a = allowed(&w, 1);
	(void)state;
	for (unsigned i = 0; i < sizeof bad / sizeof *bad; i++) {
		a.fence = bad[i];
		assert_int_equal(apart_judge(&a), APART_FENCE);
	}
	a = allowed(&w, 1);
	a.settled = false;
	assert_int_equal(apart_judge(&a), APART_UNSETTLED);
}

static void wants_the_number_on_the_stick(void **state)
{
	struct seen w = word();
	struct apart a = allowed(&w, 1);
	(void)state;
	a.stick = 8;
	assert_int_equal(apart_judge(&a), APART_STICK);
	a.stick = 0;
	assert_int_equal(apart_judge(&a), APART_STICK);
	/* 0 is no number, also if both have it */
	a.number = w.nonce = 0;
	assert_int_equal(apart_judge(&a), APART_STICK);
}

static void wants_an_answer_to_its_number(void **state)
{
	struct seen w[2] = { word(), word() };
	struct apart a = allowed(w, 0);
	(void)state;
	assert_int_equal(apart_judge(&a), APART_UNANSWERED);
	a.count = 1;
	w[0].nonce = 8;
	assert_int_equal(apart_judge(&a), APART_UNANSWERED);
	/* this hub has not heard of the last entries */
	w[0] = word();
	w[0].head = head(4, 4);
	assert_int_equal(apart_judge(&a), APART_UNANSWERED);
	a.count = 2;
	assert_int_equal(apart_judge(&a), APART_YES);
}

static void believes_any_hub_that_knows_more(void **state)
{
	struct seen w[2] = { word(), word() };
	const struct apart a = allowed(w, 2);
	(void)state;
	w[1].nonce = 8;
	w[1].made_s = 0;
	w[1].head = head(6, 6);
	assert_int_equal(apart_judge(&a), APART_OTHER);
	w[1].head = head(5, 6);
	assert_int_equal(apart_judge(&a), APART_OTHER);
	w[1].head = head(4, 6);
	assert_int_equal(apart_judge(&a), APART_YES);
}

static void wants_a_fresh_answer(void **state)
{
	struct seen w[2] = { word(), word() };
	struct apart a = allowed(w, 1);
	(void)state;
	w[0].made_s = NOW_S - APART_DAYS * DAY_S;
	assert_int_equal(apart_judge(&a), APART_YES);
	w[0].made_s--;
	assert_int_equal(apart_judge(&a), APART_OLD);
	a.count = 2;
	assert_int_equal(apart_judge(&a), APART_YES);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(signs_after_the_word_of_a_hub),
		cmocka_unit_test(signs_first_entries_if_the_hub_knows_none),
		cmocka_unit_test(trusts_no_old_copy),
		cmocka_unit_test(wants_the_number_on_the_stick),
		cmocka_unit_test(wants_an_answer_to_its_number),
		cmocka_unit_test(believes_any_hub_that_knows_more),
		cmocka_unit_test(wants_a_fresh_answer),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
