/* Tests the shared codes of serial numbers. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "proto/redaction/serial_code.h"

static bool code_of(Trac__IdentifierKind kind, const char *typed, const char *maker,
		    struct alias *out)
{
	const struct ident id = ident_of(kind, typed, maker);
	return serial_code(typed, &id, out);
}

/* Logs contain this code. It was computed with sha256sum, as doc/spec/privacy.md describes. */
static void all_spellings_have_the_documented_code(void **state)
{
	static const char *const typed[] = { "PFOMEGA1", "pf-omega1", "SPFOMEGA1",
					     "1S20L5000AFRPFOMEGA1" };
	struct serial_readings readings;
	struct alias code;
	(void)state;
	for (size_t i = 0; i < sizeof typed / sizeof *typed; i++) {
		assert_true(code_of(TRAC__IDENTIFIER_KIND__SERIAL, typed[i], "Lenovo", &code));
		assert_string_equal(code.text, "x-sfqkfptsdmcc");
		serial_readings(typed[i], &readings);
		assert_true(serial_readings_have(&readings, code.text));
	}
	serial_readings("PFOMEGA2", &readings);
	assert_false(serial_readings_have(&readings, code.text));
}

static void a_disk_is_found_in_both_byte_orders(void **state)
{
	struct serial_readings readings;
	struct alias code;
	(void)state;
	assert_true(code_of(TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, "DISKOMEGA7", "", &code));
	serial_readings("DISKOMEGA7", &readings);
	assert_true(serial_readings_have(&readings, code.text));
	serial_readings("IDKSMOGE7A", &readings);
	assert_true(serial_readings_have(&readings, code.text));
}

static void other_texts_have_no_shared_code(void **state)
{
	static const char *const typed[] = { "Odile Petit", "odile@example.org", "UNKNOWN",
					     "x-gqmrhmpgnrnf" };
	struct alias code;
	(void)state;
	for (size_t i = 0; i < sizeof typed / sizeof *typed; i++)
		assert_false(code_of(TRAC__IDENTIFIER_KIND__SERIAL, typed[i], "HP", &code));
	assert_false(code_of(TRAC__IDENTIFIER_KIND__LABEL, "PC-CHERIF", "", &code));
	assert_false(code_of(TRAC__IDENTIFIER_KIND__ASSET_TAG, "PC-CHERIF", "", &code));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(all_spellings_have_the_documented_code),
		cmocka_unit_test(a_disk_is_found_in_both_byte_orders),
		cmocka_unit_test(other_texts_have_no_shared_code),
	};
	return cmocka_run_group_tests_name("serial_code", tests, NULL, NULL);
}
