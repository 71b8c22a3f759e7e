/* Tests of matching names, and of removing them from texts. */
#include "proto/redaction/name.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static void a_name_is_found_however_it_is_written(void **state)
{
	char text[] = "PC-CHERIF-2, Ch\xc3\xa9rif; Ch\xe9rif\nrich\xc3\xa9";
	(void)state;
	assert_int_equal(name_cut_text("ch\xc3\xa9rif", text, false), 3);
	assert_non_null(strstr(text, "CHERIF"));
	assert_int_equal(name_cut_text("Cherif", text, true), 3);
	assert_string_equal(text, "PC-xxxxxx-2, xxxxxxx; xxxxxx\nrich\xc3\xa9");
	assert_int_equal(name_cut_text("Cherif", text, true), 0);
	assert_int_equal(name_cut_text("Cherif", NULL, true), 0);
}

static void a_name_is_whole_words(void **state)
{
	char text[] = "Rey: grey, reynaud, PC-REY2";
	(void)state;
	assert_int_equal(name_cut_text("rey", text, true), 2);
	assert_string_equal(text, "xxx: grey, reynaud, PC-xxx2");
	static const struct {
		const char *text, *name;
		bool occurs;
	} cases[] = {
		{ "Mme Martinez", "Martin", false },
		{ "pmartin", "Martin", false },
		{ "PaulMartin2", "Martin", true },
		{ "PaulMartin2", "MARTIN Paul", true },
		{ "Paul et Martin", "Paul Martin", false },
		{ "Martin Anne-Marie", "Marie Anne Martin", true },
		{ "a\\nmartin", "Martin", true },
		{ "aReyQ", "Rey", false },
		{ "p-4821930", "p-482193", false },
		{ "给王伟的", "王伟", true },
	};
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		const uint8_t *bytes = (const uint8_t *)cases[i].text;
		char copy[TEXT_MAX], excerpt[NAME_EXCERPT_SIZE];
		snprintf(copy, sizeof copy, "%s", cases[i].text);
		assert_int_equal(name_occurs(cases[i].text, cases[i].name), cases[i].occurs);
		assert_int_equal(name_cut_text(cases[i].name, copy, true), cases[i].occurs);
		name_excerpt(cases[i].name, bytes, strlen(cases[i].text), excerpt);
		assert_string_equal(excerpt, cases[i].occurs ? cases[i].text : "");
	}
	uint8_t columns[] = "5CG1AAAmartinshelf";
	assert_int_equal(name_cut_raw("Martin", columns, sizeof columns - 1, true), 1);
}

static void utf_16_is_text(void **state)
{
	uint8_t little[] = "\xff\xfe"
			   "a\0 \0C\0h\0\xe9\0r\0i\0f\0.\0";
	uint8_t big[] = "\0a\0 \0C\0h\0\xe9\0r\0i\0f\0.";
	(void)state;
	assert_true(name_may_cut(little, sizeof little - 1));
	assert_int_equal(name_cut("cherif", little, sizeof little - 1, true), 1);
	assert_memory_equal(little,
			    "\xff\xfe"
			    "a\0 \0x\0x\0x\0x\0x\0x\0.\0",
			    sizeof little - 1);
	assert_int_equal(name_cut("cherif", big, sizeof big - 1, true), 1);
	assert_memory_equal(big, "\0a\0 \0x\0x\0x\0x\0x\0x\0.", sizeof big - 1);
}

static void what_is_no_text_is_not_cut(void **state)
{
	(void)state;
	assert_false(name_may_cut((const uint8_t *)"%PDF-1.4 text", 13));
	assert_false(name_may_cut((const uint8_t *)"PK\3\4text\0\0\1", 11));
	assert_true(name_may_cut((const uint8_t *)"text", 4));
	assert_true(name_may_cut((const uint8_t *)"", 0));
}

static void spellings_of_a_name_are_equal(void **state)
{
	static const char *const pair[][2] = {
		{ "Nguyen", "Nguyễn" },
		{ "Nguyễn", "Nguye\u0302\u0303n" },
		{ "Lecoeur", "LECŒUR" },
		{ "Şahin", "SAHIN" },
		{ "Yıldız", "YİLDİZ" },
		{ "Walesa", "Wałęsa" },
		{ "Strauss", "Strauß" },
		{ "Dang", "Đặng" },
		{ "Иванов", "ИВАНОВ" },
		{ "Παπαδόπουλος", "ΠΑΠΑΔΟΠΟΥΛΟΣ" },
		{ "محمد", "مُحَمَّد" },
		{ "N'Diaye", "N’DIAYE" },
		{ "Jean Dupont", "DUPONT,\u00a0Jean" },
		{ "Duflot", "Duﬂot" },
		{ "김민준", "\u1100\u1175\u11b7민준" },
	};
	char a[NAME_FOLDED_SIZE], b[NAME_FOLDED_SIZE], text[TEXT_MAX];
	(void)state;
	for (size_t i = 0; i < 2 * (sizeof pair / sizeof *pair); i++) {
		const char *name = pair[i / 2][i % 2], *other = pair[i / 2][1 - i % 2];

		name_sort_key(name, a);
		name_sort_key(other, b);
		assert_string_equal(a, b);
		snprintf(text, sizeof text, "[%s]", other);
		assert_true(name_contains(text, name));
		assert_true(name_has_words(text, name));
		assert_int_equal(name_cut_text(name, text, true), 1);
		assert_int_equal(strspn(text, "[x,]"), strlen(other) + 2);
	}
}

static void different_names_stay_different(void **state)
{
	static const char *const pair[][2] = {
		{ "Иванов", "Петров" },  { "王伟", "李娜" },     { "محمد", "خالد" },
		{ "करण", "किरण" },       { "かとう", "がとう" }, { "lot 1-12", "12 lot 1" },
		{ "???", "Dupont ???" }, { "", "Dupont" },
	};
	char a[NAME_FOLDED_SIZE], b[NAME_FOLDED_SIZE];
	(void)state;
	for (size_t i = 0; i < sizeof pair / sizeof *pair; i++)
		assert_false(name_contains(pair[i][1], pair[i][0]));
	name_sort_key("???", a);
	name_sort_key("!!!", b);
	assert_string_not_equal(a, b);
	assert_false(name_has_words("Audrey Martinez", "Rey"));
	assert_false(name_has_words("Audrey Martinez", "Martin"));
	assert_false(name_has_words("Audrey Martinez", "-"));
	assert_true(name_has_words("AudreyMartinez2", "martinez audrey"));
	assert_true(name_length("王伟") >= NAME_LENGTH_MIN);
	assert_true(name_length("-Li-") < NAME_LENGTH_MIN);
}

static void files_keep_their_structure(void **state)
{
	char csv[] = "7;\"Jean\";\"LEC\x8cUR\";ok\n";
	char json[] = "{\"by\": \"Nguy\\u1ec5n\"} <by>Nguy&#7877;n, Nguy&#x1EC5;n</by> &#";
	(void)state;
	assert_int_equal(name_cut_text("Lecoeur Jean", csv, true), 1);
	assert_string_equal(csv, "7;\"xxxx\";\"xxxxxx\";ok\n");
	assert_int_equal(name_cut_text("Nguyen", json, true), 3);
	assert_string_equal(json,
			    "{\"by\": \"xxxxxxxxxxx\"} <by>xxxxxxxxxxxx, xxxxxxxxxxxxx</by> &#");
}

static void the_longest_expansion_fits(void **state)
{
	char text[TEXT_MAX + 1] = "", folded[NAME_FOLDED_SIZE];
	(void)state;
	for (size_t i = 0; i + 3 <= TEXT_MAX; i += 3)
		memcpy(text + i, "\ufdfa", 4);
	name_fold(text, folded);
	assert_int_equal(strlen(folded), TEXT_MAX / 3 * 30);
	assert_true(name_contains(text, text));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_name_is_found_however_it_is_written),
		cmocka_unit_test(a_name_is_whole_words),
		cmocka_unit_test(spellings_of_a_name_are_equal),
		cmocka_unit_test(different_names_stay_different),
		cmocka_unit_test(files_keep_their_structure),
		cmocka_unit_test(the_longest_expansion_fits),
		cmocka_unit_test(utf_16_is_text),
		cmocka_unit_test(what_is_no_text_is_not_cut),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
