/* Tests of identifiers as people type them, before they are recorded or searched for. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "proto/ident/ident.h"
#include "proto/ident/junk.h"

#define SERIAL TRAC__IDENTIFIER_KIND__SERIAL

static void typed(Trac__IdentifierKind kind, const char *text, const char *wanted)
{
	char out[TEXT_MAX + 1];
	const char *why = ident_typed(kind, text, out);
	if (why)
		fail_msg("\"%s\" %s", text, why);
	assert_string_equal(out, wanted);
}

static void labels_are_taken_off(void **state)
{
	(void)state;
	static const char *const same[] = {
		"5CG8123ABC", " 5CG8123ABC ", "SN:5CG8123ABC", "S/N 5CG8123ABC", "sn 5CG8123ABC",
		"N° 5CG8123ABC", "n°5CG8123ABC", "Nº 5CG8123ABC", "No. 5CG8123ABC",
		"Numéro de série : 5CG8123ABC", "N° de série\xc2\xa0: 5CG8123ABC",
		"Serial Number: 5CG8123ABC", "NUMÉRO DE SÉRIE 5CG8123ABC",
		"5CG8123ABC (HP)", "N° 5CG8123ABC (HP EliteBook 840)", "5CG8123ABC (Hewlett-Packard)",
	};
	for (size_t i = 0; i < sizeof same / sizeof *same; i++)
		typed(SERIAL, same[i], "5CG8123ABC");
	/* these belong to the serial */
	typed(SERIAL, "SN5CG8123", "SN5CG8123");
	typed(SERIAL, "NO5CG8123", "NO5CG8123");
	typed(SERIAL, "Serial Number", "Serial Number");
	typed(SERIAL, "(01)5CG8123", "(01)5CG8123");
	typed(TRAC__IDENTIFIER_KIND__ASSET_TAG, "N° 417", "N° 417");
	/* a disk's serial may be padded to be read in either byte order */
	typed(TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, "    W -DCW2C1E", "    W -DCW2C1E");
}

static void refuse(const char *text, const char *words)
{
	char out[TEXT_MAX + 1];
	const char *why = ident_typed(SERIAL, text, out);
	if (!why || !strstr(why, words))
		fail_msg("%s: \"%s\" does not say \"%s\"", text, why ? why : "accepted", words);
}

static void spoilt_numbers_are_refused(void **state)
{
	(void)state;
	refuse("1.23457E+12", "spreadsheet");
	refuse("1,23457E+12", "spreadsheet");
	refuse("1E+15", "spreadsheet");
	refuse("5CG8123ABC (second)", "remark in brackets");
	refuse("4E+12", "spreadsheet");
	refuse("12.3E+12", "spreadsheet");
	refuse("356938035643809000", "spreadsheet");
	typed(SERIAL, "1E123456", "1E123456");
	typed(SERIAL, "7E12", "7E12");
	typed(SERIAL, "1234E56", "1234E56");
}

/* A serial such as OCT1220 or 12-10-20 becomes a date in a spreadsheet. */
static void dates_are_no_serials(void **state)
{
	(void)state;
	static const char *const date[] = {
		"12/10/2020", "1/2/2020", "12-oct-20", "12-oct.-2020", "12/oct/2020", "2020-10-12",
		"12-10-2020", "12/10/20", "2020-10-12 00:00:00", "12/10/2020 10:30", "oct-20",
		"10-janv", "12-déc-20", "12-août-20", "01-Aug-19",
	};
	static const char *const good[] = {
		"OCT1220", "12OCT20", "2020-10-123", "12/10/20/4", "12-OCTA", "MARS-2041A",
		"12/2020", "2020-1012", "PF-0ABCDE", "1-2-3", "MXL-20-12",
	};
	for (size_t i = 0; i < sizeof date / sizeof *date; i++)
		refuse(date[i], "spreadsheet");
	for (size_t i = 0; i < sizeof good / sizeof *good; i++)
		typed(SERIAL, good[i], good[i]);
	/* people number their inventories by year and month */
	typed(TRAC__IDENTIFIER_KIND__ASSET_TAG, "2020-10-12", "2020-10-12");
	typed(TRAC__IDENTIFIER_KIND__LABEL, "MAR-20", "MAR-20");
	assert_true(ident_is_spoilt(TRAC__IDENTIFIER_KIND__ASSET_TAG, "12/10/2020"));
	assert_true(ident_is_spoilt(TRAC__IDENTIFIER_KIND__LABEL, "12-oct-20"));
}

static void what_nobody_sees_is_left_out(void **state)
{
	(void)state;
	static const char *const same[] = {
		"5CG8\xc2\xad" "123ABC", "\xe2\x80\xaa" "5CG8123ABC\xe2\x80\xac",
		"5CG8123ABC\xe2\x80\x8b",
		"\xef\xbb\xbf" "5CG8123ABC", "5CG8\xe2\x81\xa0" "123ABC",
	};
	char reading[IDENT_READINGS_MAX][TEXT_MAX + 1];
	for (size_t i = 0; i < sizeof same / sizeof *same; i++) {
		typed(SERIAL, same[i], "5CG8123ABC");
		typed(TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, same[i], "5CG8123ABC");
		assert_true(ident_readings(same[i], reading) > 0);
		assert_string_equal(reading[0], "5CG8123ABC");
	}
	/* older events have it */
	assert_true(ident_readings("5CG8\xc2\xad" "123ABC", reading) > 1);
	assert_string_equal(reading[1], "5CG8\xc2\xad" "123ABC");
}

static void several_serials_are_told(void **state)
{
	(void)state;
	static const char *const several[] = {
		"5CG8123ABC, 5CG8123ABD", "5CG8123ABC,5CG8123ABD", "A1;B2", "5CG8123ABC / 5CG8123ABD",
		"5CG8123ABC 5CG8123ABD", "5CG8123ABC et 5CG8123ABD", ("5CG8123ABC\xc2\xa0" "5CG8123ABD"),
		"N° 5CG8123ABC, 5CG8123ABD (HP)", "5CG8123ABC, 5CG8123ABD (second)",
	};
	static const char *const one[] = {
		"5CG8123ABC", " 5CG8123ABC ", "N° de série : 5CG8123ABC", "5CG8123ABC (HP ProBook450)",
		"5CG 8123 ABC", "PF 12E45678", "PF-0ABCDE", "1,23457E+12", "", "inconnu",
		"https://trac.example/d/5CG8123ABC",
	};
	for (size_t i = 0; i < sizeof several / sizeof *several; i++)
		assert_true(ident_is_several(several[i]));
	for (size_t i = 0; i < sizeof one / sizeof *one; i++)
		assert_false(ident_is_several(one[i]));
}

static void words_for_none_are_junk(void **state)
{
	(void)state;
	static const char *const none[] = {
		"inconnu", "Illisible", "sans", "Néant", "NÉANT", "#N/A", "à compléter",
		"N° inconnu", "Non renseigné", "sans numéro", "sans n°", "unreadable",
	};
	for (size_t i = 0; i < sizeof none / sizeof *none; i++) {
		char clean[TEXT_MAX + 1];
		Trac__Identifier id = TRAC__IDENTIFIER__INIT;
		struct ident out;
		assert_null(ident_typed(SERIAL, none[i], clean));
		id.has_kind = 1;
		id.value = clean;
		for (int k = 0; k < 2; k++) {
			id.kind = k ? TRAC__IDENTIFIER_KIND__ASSET_TAG : SERIAL;
			ident_normalise(&id, &out);
			if (!out.junk)
				fail_msg("%s is %s", none[i], out.value);
		}
	}
}

/* dmidecode writes a point for each byte that is no text. Boards of Dell have such serials. */
static void tags_of_other_bytes_are_junk(void **state)
{
	(void)state;
	assert_true(label_is_junk("INV..T..0042"));
	assert_false(label_is_junk("INV.T.0042"));
	assert_false(serial_is_junk("..CN701638BM00EW."));
}

static void maker(const char *text, const char *wanted)
{
	char out[TEXT_MAX + 1];
	ident_maker_typed(text, out);
	assert_string_equal(out, wanted);
}

static void makers_lose_their_models(void **state)
{
	(void)state;
	maker("HP EliteBook 840", "HP");
	maker("hp probook", "HP");
	maker("H.P.", "HP");
	maker("HPE ProLiant", "HPE");
	maker("IBM ThinkPad T42", "IBM");
	maker("inconnu", "");
	/* known by their start already, so that they keep the form that logs have */
	maker("HP Inc.", "HP Inc.");
	maker("Dell Latitude", "Dell Latitude");
	maker("Hewlett-Packard", "Hewlett-Packard");
	maker("HPX", "HPX");
	maker("Medion", "Medion");
	maker("", "");
}

/* Older events have what was typed. */
static void both_forms_are_searched_for(void **state)
{
	(void)state;
	char reading[IDENT_READINGS_MAX][TEXT_MAX + 1];
	unsigned count = ident_readings("N° 5CG8123ABC", reading);
	assert_int_equal(count, 2);
	assert_string_equal(reading[0], "N°5CG8123ABC");
	assert_string_equal(reading[1], "5CG8123ABC");
}

static bool is(Trac__IdentifierKind kind, const char *value, const char *owner, const char *typed)
{
	Trac__Identifier i = TRAC__IDENTIFIER__INIT;
	struct ident id;
	i.has_kind = 1;
	i.kind = kind;
	i.value = (char *)value;
	i.maker = i.scope = (char *)owner;
	ident_normalise(&i, &id);
	return ident_is(&id, typed);
}

/* The bar code of an HP has an S before the serial; other serials begin with an S of their own. */
static void bar_codes_are_read_by_maker(void **state)
{
	(void)state;
	assert_true(is(SERIAL, "5CD43521HK", "HP", "S5CD43521HK"));
	assert_true(is(SERIAL, "5CD43521HK", "HP", "N° 5cd43521hk"));
	assert_false(is(SERIAL, "5CD43521HK", "Acer", "S5CD43521HK"));
	assert_false(is(SERIAL, "GH327TST1", "HP", "SGH327TST1"));
	assert_true(is(SERIAL, "PF1ABCDE", "Lenovo", "1S20L6S0GD00PF1ABCDE"));
	assert_true(is(TRAC__IDENTIFIER_KIND__ASSET_TAG, "N° 417", "sicoval", "N° 417"));
	assert_false(is(SERIAL, "none", NULL, "none"));
}

static void structures_have_a_check_digit(void **state)
{
	(void)state;
	assert_true(siret_is_valid("213105554"));
	assert_true(siret_is_valid("21310395500018"));
	assert_false(siret_is_valid("213105555"));
	assert_false(siret_is_valid("21310395500012"));
	assert_false(siret_is_valid("2131055540"));
	assert_false(siret_is_valid(""));
	/* La Poste: the head office, and another one whose digits make 30 together */
	assert_true(siret_is_valid("35600000000048"));
	assert_true(siret_is_valid("35600000000097"));
	assert_false(siret_is_valid("35600000000098"));
}

static void malformed_numbers_say_why(void **state)
{
	(void)state;
	assert_null(ident_form_refusal(TRAC__IDENTIFIER_KIND__IMEI, "35 209900 176148 1"));
	assert_non_null(strstr(ident_form_refusal(TRAC__IDENTIFIER_KIND__IMEI, "352099001761482"),
			       "check digit"));
	assert_non_null(strstr(ident_form_refusal(TRAC__IDENTIFIER_KIND__IMEI, "3520"), "15"));
	assert_non_null(strstr(ident_form_refusal(TRAC__IDENTIFIER_KIND__UUID, "3520"), "32"));
	assert_non_null(strstr(ident_form_refusal(TRAC__IDENTIFIER_KIND__MAC, "3520"), "12"));
	assert_null(ident_form_refusal(SERIAL, "3520"));
}

static void disks_are_told_from_computers(void **state)
{
	(void)state;
	assert_true(ident_is_disk_like("WD-WCC4E1234567", ""));
	assert_true(ident_is_disk_like("S4EUNX0M715632", ""));
	assert_true(ident_is_disk_like("9VPABC12", "Western Digital"));
	assert_false(ident_is_disk_like("5CG8123ABC", "HP"));
	assert_false(ident_is_disk_like("PF0ABCDE", "Lenovo"));
	assert_false(ident_is_disk_like("SN123456", ""));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(structures_have_a_check_digit),
		cmocka_unit_test(malformed_numbers_say_why),
		cmocka_unit_test(labels_are_taken_off),
		cmocka_unit_test(spoilt_numbers_are_refused),
		cmocka_unit_test(dates_are_no_serials),
		cmocka_unit_test(what_nobody_sees_is_left_out),
		cmocka_unit_test(several_serials_are_told),
		cmocka_unit_test(disks_are_told_from_computers),
		cmocka_unit_test(words_for_none_are_junk),
		cmocka_unit_test(tags_of_other_bytes_are_junk),
		cmocka_unit_test(makers_lose_their_models),
		cmocka_unit_test(both_forms_are_searched_for),
		cmocka_unit_test(bar_codes_are_read_by_maker),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
