/* Tests of the codes on labels: what scanners type of them is the identifier again. */
#include "proto/ident/code.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "proto/ident/ident.h"

#define URL "https://trac.emmaus-aquitaine.example/qwerty_1"

static void reads(const char *typed, const char *wanted)
{
	char value[TEXT_MAX + 1];
	if (!code_read(typed, value))
		fail_msg("%s is no code", typed);
	assert_string_equal(value, wanted);
}

static void every_code_is_read_again(void **state)
{
	static const char *const value[] = { "K7QX3M9TC", "5CG8123ABC", "A/B 12?#%41", "é", "X" };
	char code[CODE_MAX + 1], longest[TEXT_MAX + 1];
	(void)state;
	for (size_t i = 0; i < sizeof value / sizeof *value; i++) {
		code_make(URL, value[i], code);
		reads(code, value[i]);
		code_make("", value[i], code);
		reads(code, value[i]);
	}
	code_make(URL, "K7QX3M9TC", code);
	assert_string_equal(code, URL "/d/K7QX3M9TC");
	memset(longest, '/', TEXT_MAX);
	longest[TEXT_MAX] = '\0';
	code_make(URL, longest, code);
	reads(code, longest);
}

/* What the keys of one keyboard give on a computer that expects the other. */
static void wrong_keyboards_are_read(void **state)
{
	(void)state;
	reads("TRQCMKèAX\"?çTC", "K7QX3M9TC");
	reads("TRQC.K&AX#:(TC", "K7QX3M9TC");
	reads("httpsM!!trqc:e,,qus)qauitqine:exq,ple!azerty°&!d!KèAX\"?çTC\r", "K7QX3M9TC");
	reads("https.>>trqc<e;;qus6qauitqine<exq;ple>azerty8!>d>K&AX#:(TC", "K7QX3M9TC");
	reads("httpsM!!trqc:exq,ple!d!(CG_&é\"QBC", "5CG8123ABC");
	reads("https.>>trqc<exq;ple>d>%CG*!@#QBC", "5CG8123ABC");
	reads("]Q3TRAC:K7QX3M9TC", "K7QX3M9TC");
}

static void serials_are_read(void **state)
{
	static const char *const cases[][2] = {
		{ "(CG_'ààQQ\"", "5CG8400AA3" }, { "PFàSààà&", "PF0S0001" },
		{ "(cg_'ààqq\"", "5cg8400aa3" }, { "(CG_ÀÀQQ\"", "5CG800AA3" },
		{ "L'ATELIER", "L'ATELIER" }, { "écran", "écran" }, { "H&M", "H&M" },
		{ "répété", "répété" }, { "l'été", "l'été" }, { "5CG(HP)", "5CG(HP)" }, { "", "" },
	};
	char room[CODE_MAX + 1], value[TEXT_MAX + 1];
	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		assert_string_equal(code_serial(cases[i][0], room), cases[i][1]);
	ident_query(cases[2][0], value);
	assert_string_equal(value, "5CG8400AA3");
}

static void commands_are_read(void **state)
{
	static const char *const typed[] = { "TRAC-UNDO", "TRQC)UNDO", "TRQC6UNDO" };
	char room[CODE_MAX + 1];
	(void)state;
	for (size_t i = 0; i < sizeof typed / sizeof *typed; i++)
		assert_string_equal(code_keys(typed[i], room), "TRAC-UNDO");
	assert_string_equal(code_keys("TRQC61234", room), "TRQC61234");
}

static void other_texts_are_no_codes(void **state)
{
	static const char *const text[] = {
		"", "TRAC", "TRQCM1234", "TRQC.1234", "5CG8123ABC", "K7QX-3M9T-C", "httpsM!!h:fr!x",
		"https://docs.example/document/d/1AbC/edit", "https://example.org/", "https://h/d/",
		"https://h/d/?x", "httpsM!!h:fr!d!;",
	};
	char value[TEXT_MAX + 1];
	(void)state;
	for (size_t i = 0; i < sizeof text / sizeof *text; i++) {
		if (code_read(text[i], value))
			fail_msg("%s is %s", text[i], value);
	}
}

/* A scanned code may be recorded, too: the event has the identifier alone. */
static void codes_are_taken_off_before_recording(void **state)
{
	char out[TEXT_MAX + 1];
	(void)state;
	assert_null(ident_typed(TRAC__IDENTIFIER_KIND__LABEL, "TRAC:K7QX3M9TC", out));
	assert_string_equal(out, "K7QX3M9TC");
	assert_null(ident_typed(TRAC__IDENTIFIER_KIND__SERIAL, URL "/d/5CG8123ABC", out));
	assert_string_equal(out, "5CG8123ABC");
}

static void addresses_are_checked(void **state)
{
	static const char *const good[] = {
		"https://trac.example", "https://trac.example:8443", "https://h/a/b-c_d.e",
	};
	static const char *const bad[] = {
		"", "http://trac.example", "http://127.0.0.1.example:80", "http://127.0.0.1:80@a.b",
		"https://", "https:///x", "https://trac.example/",
		"https://trac.example/a?b", "https://trac.example:", "https://trac.example:123456",
		"https://.example", "https://me@example.org", "https://trac example",
		"https://trac.example/01234567890123456789012345678901234567890123",
	};
	(void)state;
	for (size_t i = 0; i < sizeof good / sizeof *good; i++)
		assert_true(public_url_is_valid(good[i]));
	for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
		if (public_url_is_valid(bad[i]))
			fail_msg("%s is accepted", bad[i]);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_code_is_read_again),
		cmocka_unit_test(wrong_keyboards_are_read),
		cmocka_unit_test(serials_are_read), cmocka_unit_test(commands_are_read),
		cmocka_unit_test(other_texts_are_no_codes),
		cmocka_unit_test(codes_are_taken_off_before_recording),
		cmocka_unit_test(addresses_are_checked),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
