/* Tests of values as people type them: amounts with units, words, codes of places, structures. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "proto/event/reflect.h"
#include "proto/input/value.h"

static void number(const char *name, const char *text, uint64_t wanted)
{
	struct fault f;
	uint64_t v;
	if (value_number(name, text, &v, &f) < 0)
		fail_msg("%s", f.text);
	if (v != wanted)
		fail_msg("%s=%s is %llu, not %llu", name, text, (unsigned long long)v,
			 (unsigned long long)wanted);
}

static void no_number(const char *name, const char *text, const char *words)
{
	struct fault f;
	uint64_t v;
	if (value_number(name, text, &v, &f) == 0)
		fail_msg("%s=%s was accepted as %llu", name, text, (unsigned long long)v);
	if (!strstr(f.text, words) || !strstr(f.text, name))
		fail_msg("\"%s\" does not say \"%s\"", f.text, words);
}

static void own(const char *field, const char *text, const char *wanted)
{
	struct fault f;
	char out[VALUE_OWN_SIZE];
	if (value_own("typed", field, text, out, &f) < 0)
		fail_msg("%s", f.text);
	assert_string_equal(out, wanted);
}

static void not_own(const char *field, const char *text, const char *words)
{
	struct fault f;
	char out[VALUE_OWN_SIZE];
	if (value_own("typed", field, text, out, &f) == 0)
		fail_msg("%s=%s was accepted as %s", field, text, out);
	if (!strstr(f.text, words) || !strstr(f.text, "typed is"))
		fail_msg("\"%s\" does not say \"%s\"", f.text, words);
}

static void programs_are_understood(void **state)
{
	(void)state;
	number("price_cents", "1500", 1500);
	number("price_cents", "15", 15);
	number("price_cents", "12.34", 1234);
	number("memory_bytes", "8589934592", 8589934592);
	number("memory_bytes", "8GB", 8000000000);
	number("memory_bytes", "8 GiB", 8589934592);
	number("count", "0", 0);
	number("count", "1234567", 1234567);
}

static void units_are_read(void **state)
{
	(void)state;
	number("price_cents", "12,50 €", 1250);
	number("price_cents", "12,5", 1250);
	number("price_cents", "15 €", 1500);
	number("price_cents", "15\xc2\xa0" "EUR", 1500);
	number("price_cents", "1 234,50 €", 123450);
	number("price_cents", "1\xe2\x80\xaf" "234,50", 123450);
	number("price_cents", "1.234,50", 123450);
	number("price_cents", "1,234.50", 123450);
	number("battery_percent", "81 %", 81);
	number("battery_percent", "81%", 81);
	number("capacity_bytes", "1,5 To", 1500000000000);
	number("capacity_bytes", "238.47 GiB", 256055212769);
	number("weight_grams", "1,9 kg", 1900);
	number("distance_metres", "12 km", 12000);
	number("minutes", "2 h", 120);
	number("warranty_months", "1 an", 12);
	number("count", "1 500", 1500);
}

static void two_readings_are_refused(void **state)
{
	(void)state;
	no_number("price_cents", "1 500", "cents or euros");
	no_number("price_cents", "12.345", "amount in euros");
	no_number("price_cents", "15 $", "amount in euros");
	no_number("weight_grams", "1.234 kg", "whole number 1234,");
	no_number("weight_grams", "1.234 kg", "decimal number 1.234,");
	no_number("count", "1,5", "whole number");
	no_number("count", "12 kg", "whole number");
	no_number("count", "1 50", "whole number");
	no_number("battery_percent", "0,81", "whole number");
	no_number("capacity_bytes", "99999999999 TB", "number of bytes");
	no_number("capacity_bytes", "", "number of bytes");
}

static void people_have_their_own_units(void **state)
{
	(void)state;
	assert_string_equal(value_own_field("price"), "price_cents");
	assert_null(value_own_field("price_cents"));
	own("price_cents", "15", "15,00");
	own("price_cents", "15 €", "15,00");
	own("price_cents", "120,5", "120,50");
	own("price_cents", "1 500", "1500,00");
	not_own("price_cents", "-1", "give euros");
	not_own("price_cents", "1,234", "give euros");
	own("capacity_bytes", "256", "256GB");
	own("capacity_bytes", "256 Go", "256GB");
	own("capacity_bytes", "512G", "512GB");
	own("capacity_bytes", "1 To", "1TB");
	own("capacity_bytes", "476,9 Gio", "476.9000GiB");
	not_own("capacity_bytes", "2", "GB or TB");
	not_own("capacity_bytes", "500107", "GB or MB");
	not_own("capacity_bytes", "big", "with its unit");
	/* memory comes in powers of two, whatever its label says */
	own("memory_bytes", "8", "8GiB");
	own("memory_bytes", "8 Go", "8GiB");
	own("memory_bytes", "512 Mo", "512MiB");
	not_own("memory_bytes", "8192", "GB or MB");
	own("weight_grams", "1,9", "1900");
	own("weight_grams", "900 g", "900");
	own("distance_metres", "12", "12000");
	own("battery_percent", "81", "81");
	const char *accepted;
	assert_string_equal(value_own_name("memory_bytes", true, &accepted), "memory");
	assert_string_equal(accepted, "en Go : 8, ou 512 Mo");
	assert_null(value_own_name("count", false, &accepted));
}

static void text(const char *field, const char *typed, const char *wanted)
{
	struct fault f;
	char out[VALUE_TEXT_SIZE];
	int rc = value_text(field, field, typed, out, &f);
	if (rc < 0)
		fail_msg("%s", f.text);
	assert_string_equal(rc == 0 ? out : typed, wanted);
}

static void codes_are_cleaned(void **state)
{
	(void)state;
	text("department", "2a", "2A");
	text("department", "1", "01");
	text("department", "974", "974");
	text("origin_commune", "2a004", "2A004");
	text("origin_commune", "31 555", "31555");
	text("donor", "213 103 956 00011", "21310395600011");
	text("donor", "213 103 956", "213103956");
	text("donor", "06 12 34 56 78", "06 12 34 56 78");
	text("recipient", "sicoval", "sicoval");
	text("retired_on", "12/3/2026", "2026-03-12");
	text("in_service_on", "2019", "2019");
	text("in_service_on", "1er mars 2019", "2019-03-01");
	text("retired_on", "soon", "soon");
	text("model", "EliteBook 840", "EliteBook 840");
}

static void no_commune(const char *code, const char *words)
{
	struct fault f;
	char out[VALUE_TEXT_SIZE];
	assert_int_equal(value_text("commune", "commune", code, out, &f), -1);
	if (!strstr(f.text, words) || !strstr(f.text, code))
		fail_msg("%s: \"%s\" does not say \"%s\"", code, f.text, words);
}

static void postal_codes_are_told(void **state)
{
	(void)state;
	no_commune("31000", "the INSEE code of Toulouse is 31555");
	no_commune("59000", "59350");
	no_commune("75000", "the INSEE code of Paris is 75056");
	no_commune("75011", "75056");
	no_commune("97400", "97411");
	no_commune("31600", "for example 31395 Muret, 31547 Seysses, 31165 Eaunes");
	text("commune", "31555", "31555");
	text("commune", "75056", "75056");
	text("commune", "31120", "31120");       /* both a commune and the postal code of another */
}

static void words_are_written_in_many_ways(void **state)
{
	(void)state;
	const ProtobufCEnumDescriptor *e = &trac__audit_decision__descriptor;
	assert_int_equal(word_value(e, "réemploi"), TRAC__AUDIT_DECISION__REUSE);
	assert_int_equal(word_value(e, "RÉEMPLOI"), TRAC__AUDIT_DECISION__REUSE);
	assert_int_equal(word_value(e, "re\xcc\x81" "emploi"), TRAC__AUDIT_DECISION__REUSE);
	assert_int_equal(word_value(e, "réemplois"), -1);
	assert_int_equal(word_value(&trac__mode__descriptor, "Vente solidaire"),
			 TRAC__MODE__SOLIDARITY_SALE);
	assert_int_equal(word_value(&trac__cost_item__descriptor, "Main-d’œuvre"),
			 TRAC__COST_ITEM__LABOUR);
	assert_ptr_equal(kind_by_name("mise à disposition"), kind_by_name("made_available"));
	assert_ptr_equal(kind_by_name("mis_à_disposition"), kind_by_name("made_available"));
	assert_ptr_equal(kind_by_name("appareil_remis"), kind_by_name("made_available"));
	assert_true(word_is("a_b", "A b"));
	assert_false(word_is("a", "ab"));
	assert_false(word_is("é", ""));
	assert_false(word_is("Ж", "Ш"));
	/* texts from the command line may be malformed */
	assert_false(word_is("r\xc3", "re"));
	assert_false(word_is("re\xcc", "re"));
	assert_false(word_is("\xe2", "_"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(programs_are_understood),
		cmocka_unit_test(units_are_read),
		cmocka_unit_test(two_readings_are_refused),
		cmocka_unit_test(people_have_their_own_units),
		cmocka_unit_test(codes_are_cleaned),
		cmocka_unit_test(postal_codes_are_told),
		cmocka_unit_test(words_are_written_in_many_ways),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
