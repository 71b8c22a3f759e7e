/* Tests the text of recovery codes: every form of a code is accepted, and no typing error. */
/* cost: light */
#include "store/files/recovery.h"

#include <ctype.h>
#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define CODES 20

static struct recovery_code make_code(unsigned seed)
{
	struct recovery_code code = { .key = { (uint8_t)seed } };
	uint8_t bytes[HMAC_SIZE];
	recovery_derive(&code, (struct span){ (const uint8_t *)"test", 4 }, bytes);
	memcpy(code.key, bytes, RECOVERY_BYTES);
	return code;
}

static bool is_accepted(const char *text)
{
	struct recovery_code code;
	return recovery_parse(text, &code, &(struct fault){ 0 }) == 0;
}

static void every_form_gives_the_code(void **state)
{
	(void)state;
	for (unsigned seed = 0; seed < CODES; seed++) {
		const struct recovery_code code = make_code(seed);
		struct recovery_code typed;
		char text[RECOVERY_TEXT_SIZE];
		recovery_format(&code, text);
		for (char *c = text; seed % 2 && *c; c++) {
			static const char digits[] = "01-", look_alikes[] = "Ol ";
			const char *at = strchr(digits, *c);
			*c = (char)(at ? look_alikes[at - digits] : tolower(*c));
		}
		assert_int_equal(recovery_parse(text, &typed, &(struct fault){ 0 }), 0);
		assert_memory_equal(&typed, &code, sizeof code);
	}
}

static void one_typing_error_is_refused(void **state)
{
	(void)state;
	for (unsigned seed = 0; seed < CODES; seed++) {
		const struct recovery_code code = make_code(seed);
		char text[RECOVERY_TEXT_SIZE];
		recovery_format(&code, text);
		for (char *c = text; *c; c++) {
			const char was = *c;
			for (const char *other = "0123456789ABCDEFGHJKMNPQRSTUVWXYZ-"; *other;
			     other++) {
				*c = *other;
				assert_int_equal(is_accepted(text), *other == was);
				assert_true(recovery_resembles(text));
			}
			*c = was;
		}
	}
	assert_false(recovery_resembles("four words for one test"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_form_gives_the_code),
		cmocka_unit_test(one_typing_error_is_refused),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
