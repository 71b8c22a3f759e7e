/* Tests of words: how texts are taken apart, and the lists of those that name nobody. */
#include "proto/event/words.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "proto/event/personal.h"

static void words_are_taken_apart(void **state)
{
	struct words w;
	(void)state;
	words_split("HP  ÉliteBook-840 jeanDupont\xe2\x80\xaf" "X1 Ωmega", &w);
	assert_string_equal(w.low, "hp  elitebook-840 jeandupont x1 ~mega");
	assert_int_equal(w.count, 8);
	assert_int_equal(w.digits, 4);
	assert_int_equal(w.word[1].size, 5);
}

/* Only the first words of a long text are kept. */
static void many_words_are_cut(void **state)
{
	char text[TEXT_MAX + 1];
	struct words w;
	(void)state;
	for (unsigned i = 0; i < TEXT_MAX; i++)
		text[i] = i % 2 ? ' ' : 'a';
	text[TEXT_MAX] = '\0';
	words_split(text, &w);
	assert_int_equal(w.count, WORDS_MAX);
}

static void lists_are_sorted(void **state)
{
	const struct data_table *const list[] = { &data_products, &data_roles };
	(void)state;
	for (size_t k = 0; k < 2; k++) {
		for (unsigned i = 0; i < list[k]->count; i++) {
			const char *word = data_row(list[k], i).cell[0];
			assert_int_equal(strspn(word, "abcdefghijklmnopqrstuvwxyz"), strlen(word));
			assert_true(data_has_word(list[k], word, strlen(word)));
			if (i > 0)
				assert_true(strcmp(data_row(list[k], i - 1).cell[0], word) < 0);
		}
	}
}

static void numbers_of_people_are_known(void **state)
{
	static const char *const bad[] = {
		"0612345678", "+33612345678", "0033612345678", "+33 (0)6 12 34 56 78", "06 12345678",
		"tel 06/12/34/56/78", "tel0612345678", "contact(0561000000)", "+32 475 12 34 56",
		"185057800608491", "1 85 05 78 006 084 91", "NIR 1-85-05-78-006-084", "185052A00608435",
		"2 99 12 2B 006 084 20", "HP 250 06 12 34 56 78",
	};
	static const char *const good[] = {
		"5612345678", "0012345678", "06123456789", "185057800608492", "356938035643809",
		"1850578006084911", "X185052A00608435", "PF0612345678", "1920x1080",
		"2026-03-02-17",
		"10.0.19045.3803", "202600000417", "1850578006084", "5CG1234567890", "",
	};
	(void)state;
	for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
		if (!personal_has_number(bad[i]))
			fail_msg("%s passes", bad[i]);
	}
	for (size_t i = 0; i < sizeof good / sizeof *good; i++) {
		if (personal_has_number(good[i]))
			fail_msg("%s is taken for the number of a person", good[i]);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(words_are_taken_apart),
		cmocka_unit_test(many_words_are_cut),
		cmocka_unit_test(lists_are_sorted),
		cmocka_unit_test(numbers_of_people_are_known),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
