/* Tests of the sentences of other nodes, which are taken apart to be translated. */
#include "daemon/core/heard.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static const char revoked[] = "\"%s\" has been revoked by the authority of %s. Ask the authority for "
			      "the reason";

static const char *in_french(const char *text, const char *said)
{
	(void)said;
	return strcmp(text, revoked) ? text : "%2$s a exclu %1$s";
}

static void a_known_sentence_is_translated(void **state)
{
	char out[FAULT_TEXT_MAX];
	struct fault f;

	(void)state;
	heard_fault(&f, FAULT_REFUSED, "link: \"atelier-b\" has been revoked by the authority of "
		    "essai.example: ask it why");
	assert_int_equal(f.code, FAULT_REFUSED);
	assert_string_equal(f.text, "\"atelier-b\" has been revoked by the authority of "
			    "essai.example. Ask the authority for the reason");
	fault_translate(&f, in_french, ": ", out);
	assert_string_equal(out, "essai.example a exclu atelier-b");
}

static void a_known_sentence_is_sent_as_released_nodes_expect_it(void **state)
{
	char out[FAULT_TEXT_MAX];
	struct fault f;

	(void)state;
	fault_set(&f, FAULT_REFUSED, revoked, "atelier-b", "essai.example");
	heard_text_to_send(&f, out);
	assert_string_equal(out, "link: \"atelier-b\" has been revoked by the authority of "
			    "essai.example: ask it why");
	fault_set(&f, FAULT_REFUSED, "any other reason");
	heard_text_to_send(&f, out);
	assert_string_equal(out, "any other reason");
}

/* Whatever a node sends is told as it is. */
static void any_other_stays(void **state)
{
	static const char *const text[] = {
		"", "link", "100 % of it", "link: \"b\" has been revoked by the authority of x",
		"link: \"b\" has been revoked by the authority of x: ask it why not",
		"there is a member \"", "link: this node has 3 links, at most",
	};
	char out[FAULT_TEXT_MAX];
	struct fault f;

	(void)state;
	for (size_t i = 0; i < sizeof text / sizeof *text; i++) {
		heard_fault(&f, FAULT_REFUSED, text[i]);
		fault_translate(&f, in_french, ": ", out);
		assert_string_equal(out, text[i]);
		assert_string_equal(f.text, text[i]);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_known_sentence_is_translated),
		cmocka_unit_test(a_known_sentence_is_sent_as_released_nodes_expect_it),
		cmocka_unit_test(any_other_stays),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
