/* Pages reword the messages that name a command, by their templates. */
#include "cli/workshop/web/advice.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/messages.h"
#include "cli/workshop/certificate/certificate.h"

static void assert_shown(const struct fault *f, const char *expected)
{
	char text[FAULT_TEXT_MAX];
	struct fault reworded;
	advice_reword(f, "/run/web", &reworded);
	assert_string_equal(lang_fault(&reworded, text), expected);
}

static void arguments_and_prefixes_are_kept(void **state)
{
	struct fault f;
	(void)state;
	fault_set(&f, FAULT_INPUT, MESSAGE_NOT_ONE_DEVICE, "PF0", "PF0");
	fault_prefix(&f, "line %u", 3);
	assert_shown(&f, "line 3: \"PF0\" matches either no device here or several devices. "
			 "Use the search to find the exact number");
}

static void other_messages_are_not_cut(void **state)
{
	struct fault f;
	(void)state;
	fault_set(&f, FAULT_INPUT, "no backup since %s: run trac backup DIR", "09:41");
	assert_shown(&f, "no backup since 09:41: run trac backup DIR");
}

static void options_and_paths_are_those_of_the_form(void **state)
{
	struct fault f;
	(void)state;
	choice_number("warranty", "999", 1, 120, &(uint64_t){ 0 }, &f);
	fault_prefix(&f, "%s", "/run/web/drop-1/files/year");
	assert_shown(&f, "year: the field \"Warranty in months\" contains \"999\", "
			 "but must contain a number from 1 to 120");
	fault_set(&f, FAULT_INPUT, "\"%s\" is unknown", "--year");
	assert_shown(&f, "\"--year\" is unknown");
}

static void no_wording_names_a_command(void **state)
{
	(void)state;
	assert_true(lang_use(true));
	for (const struct advice *a = advice_table; a->template; a++) {
		assert_null(strstr(lang_text(a->wording), "trac "));
		assert_null(strstr(lang_text(a->wording), "--"));
	}
	lang_english();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(arguments_and_prefixes_are_kept),
		cmocka_unit_test(other_messages_are_not_cut),
		cmocka_unit_test(options_and_paths_are_those_of_the_form),
		cmocka_unit_test(no_wording_names_a_command),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
