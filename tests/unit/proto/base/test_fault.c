/* Tests for each rule in proto/base/fault.h. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "proto/base/bytes.h"
#include "proto/base/fault.h"

static void set_fills_code_and_sentence(void **state)
{
	(void)state;
	struct fault f;
	assert_int_equal(fault_set(&f, FAULT_INPUT, "serial %s: scan again", "X1"), -1);
	assert_int_equal(f.code, FAULT_INPUT);
	assert_string_equal(f.text, "serial X1: scan again");
}

static void arguments_may_point_into_the_fault(void **state)
{
	(void)state;
	struct fault f;
	fault_set(&f, FAULT_IO, "disk full");
	fault_set(&f, FAULT_FULL, "%s, free some", f.text);
	assert_string_equal(f.text, "disk full, free some");
}

static void long_sentences_are_cut_between_characters(void **state)
{
	(void)state;
	struct fault f;
	char text[FAULT_TEXT_MAX + 10];
	memset(text, 'a', sizeof text);
	text[sizeof text - 1] = '\0';
	fault_set(&f, FAULT_INPUT, "%s", text);
	assert_int_equal(strlen(f.text), FAULT_TEXT_MAX - 1);

	/* the cut falls between the two bytes of é: both are dropped */
	memcpy(text + FAULT_TEXT_MAX - 2, "\xc3\xa9", 2);
	fault_set(&f, FAULT_INPUT, "%s", text);
	assert_int_equal(strlen(f.text), FAULT_TEXT_MAX - 2);
	assert_true(text_is_clean(f.text, strlen(f.text)));

	fault_copy(&f, FAULT_INPUT, text);
	assert_int_equal(strlen(f.text), FAULT_TEXT_MAX - 2);
}

static void foreign_bytes_are_made_printable(void **state)
{
	(void)state;
	struct fault f;
	fault_set(&f, FAULT_INPUT, "serial '%s'", "\x1b[31m\xff");
	assert_string_equal(f.text, "serial '?[31m?'");
	fault_set(&f, FAULT_INPUT, "commune de Sèvres");
	assert_string_equal(f.text, "commune de Sèvres");
}

static void prefix_goes_in_front(void **state)
{
	(void)state;
	struct fault f;
	fault_set(&f, FAULT_INPUT, "serial is empty");
	assert_int_equal(fault_prefix(&f, "line %d", 3), -1);
	assert_int_equal(fault_prefix(&f, "import"), -1);
	assert_int_equal(f.code, FAULT_INPUT);
	assert_string_equal(f.text, "import: line 3: serial is empty");

	fault_unprefix(&f, "line %d");
	assert_string_equal(f.text, "import: line 3: serial is empty");
	fault_prefix(&f, "line %d", 4);
	fault_unprefix(&f, "line %d");
	assert_string_equal(f.text, "import: line 3: serial is empty");

	for (int i = 0; i < 200; i++)
		fault_prefix(&f, "again and again");
	assert_true(strlen(f.text) <= FAULT_TEXT_MAX - 1);
	assert_memory_equal(f.text, "again and again: again", 22);
}

/* A language with other words in another order. What is marked tells the field before it. */
static const char *translate(const char *template, const char *field)
{
	static char marked[80];
	static const char *const row[][2] = {
		{ "%s is %llu: %s \"%s\" of '%s'", "%2$llu est %1$s, %3$s, \"%4$s\", '%5$s'" },
		{ "is empty", "est vide" },
		{ "line %d", "ligne %d" },
		{ "%s of %zu bytes: at most %llu are taken, %02x %% %c",
		  "au plus %3$llu, %1$s en a %2$zu" },
	};

	if (field) {
		snprintf(marked, sizeof marked, "<%s:%s>", field, template);
		return marked;
	}
	for (size_t i = 0; i < sizeof row / sizeof row[0]; i++) {
		if (!strcmp(row[i][0], template))
			return row[i][1];
	}
	return template;
}

/* The words of the vocabulary are translated, whatever they are; what people type never is. */
static void marked_arguments_are_vocabulary(void **state)
{
	struct fault f;
	char text[FAULT_TEXT_MAX];

	(void)state;
	fault_set(&f, FAULT_INPUT, "%1s is %1llu: %s \"%s\" of '%s'", "origin", 20ull, "is empty",
		  "is empty", "is empty");
	assert_string_equal(f.text, "origin is 20: is empty \"is empty\" of 'is empty'");
	fault_translate(&f, translate, " : ", text);
	assert_string_equal(text, "<origin:20> est <:origin>, est vide, \"is empty\", 'is empty'");
	/* a quote may end the word before */
	fault_set(&f, FAULT_INPUT, "\"%s\"%s", "is empty", "is empty");
	fault_translate(&f, translate, " : ", text);
	assert_string_equal(text, "\"is empty\"est vide");
}

static void a_fault_is_shown_in_another_language(void **state)
{
	struct fault f, far;
	char text[FAULT_TEXT_MAX];

	(void)state;
	fault_set(&f, FAULT_INPUT, "%s of %zu bytes: at most %llu are taken, %02x %% %c", "a.log",
		  (size_t)70000, 65535ull, 10, 'x');
	assert_string_equal(f.text, "a.log of 70000 bytes: at most 65535 are taken, 0a % x");
	fault_prefix(&f, "line %d", 3);
	fault_translate(&f, translate, " : ", text);
	assert_string_equal(text, "ligne 3 : au plus 65535, a.log en a 70000");
	/* as another process gets it */
	fault_take(&far, f.code, f.text, f.parts);
	assert_string_equal(far.text, f.text);
	fault_translate(&far, translate, " : ", text);
	assert_string_equal(text, "ligne 3 : au plus 65535, a.log en a 70000");
	/* one that came without its parts stays as it is, whatever it quotes */
	fault_copy(&far, f.code, "100 %s sure");
	fault_translate(&far, translate, " : ", text);
	assert_string_equal(text, "100 %s sure");
}

static void copy_takes_known_codes_only(void **state)
{
	(void)state;
	struct fault f;
	assert_int_equal(fault_copy(&f, FAULT_LIMIT, "too many"), -1);
	assert_int_equal(f.code, FAULT_LIMIT);
	assert_string_equal(f.text, "too many");
	fault_copy(&f, FAULT_COUNT, "from the future");
	assert_int_equal(f.code, FAULT_BUG);
	fault_copy(&f, 0, "a refusal without a reason");
	assert_int_equal(f.code, FAULT_BUG);
}

static void every_code_has_name_meaning_and_exit(void **state)
{
	(void)state;
	assert_string_equal(fault_name(FAULT_INPUT), "INPUT");
	assert_int_equal(fault_exit(FAULT_NONE), 0);
	assert_int_equal(fault_exit(FAULT_INPUT), 65);
	for (int c = 1; c < FAULT_COUNT; c++) {
		assert_non_null(fault_name((enum fault_code)c));
		assert_true(strlen(fault_meaning((enum fault_code)c)) > 5);
		assert_in_range(fault_exit((enum fault_code)c), 1, 78);
		for (int d = 1; d < c; d++)
			assert_int_not_equal(fault_exit((enum fault_code)c),
					     fault_exit((enum fault_code)d));
	}
	assert_non_null(fault_name((enum fault_code)4711));
	assert_non_null(fault_meaning((enum fault_code)4711));
	assert_int_equal(fault_exit((enum fault_code)4711), 70);
}

static void code_asks_for_the_template_and_its_arguments(void **state)
{
	static const char several[] = "the %1s \"%.10s\" names %u devices";
	struct fault f;
	char out[20];
	(void)state;
	fault_set(&f, FAULT_INPUT, several, "serial", "A1, B2", 2);
	fault_prefix(&f, "line %u", 7);
	assert_true(fault_is(&f, several));
	assert_false(fault_is(&f, "line %u"));
	assert_false(fault_is(&f, "the %1s"));
	assert_string_equal(f.about.field, "serial");
	assert_true(fault_argument(&f, 2, out, sizeof out));
	assert_string_equal(out, "A1, B2");
	assert_false(fault_argument(&f, 4, out, sizeof out));
	assert_false(fault_argument(&f, 2, out, 6));
	/* what somebody typed is no field */
	fault_set(&f, FAULT_INPUT, "\"%s\" is unknown", "serial");
	assert_string_equal(f.about.field, "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(set_fills_code_and_sentence),
		cmocka_unit_test(arguments_may_point_into_the_fault),
		cmocka_unit_test(long_sentences_are_cut_between_characters),
		cmocka_unit_test(foreign_bytes_are_made_printable),
		cmocka_unit_test(prefix_goes_in_front),
		cmocka_unit_test(a_fault_is_shown_in_another_language),
		cmocka_unit_test(marked_arguments_are_vocabulary),
		cmocka_unit_test(code_asks_for_the_template_and_its_arguments),
		cmocka_unit_test(copy_takes_known_codes_only),
		cmocka_unit_test(every_code_has_name_meaning_and_exit),
	};
	return cmocka_run_group_tests_name("fault", tests, NULL, NULL);
}
