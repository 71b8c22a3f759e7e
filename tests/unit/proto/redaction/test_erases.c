/* Tests of copies without names: what may differ from the event, and what never. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "proto/event/check.h"
#include "proto/redaction/erases.h"
#include "proto/redaction/recipient.h"
#include "proto/wire/unpack.h"
#include "tests/unit/events.h"
#include "tests/unit/logs.h"

#define WIPE "serial=PF0S0001 maker=LENOVO medium.serial=S4X1 medium.type=ssd level=purge " \
	"technique=ata_secure_erase tool=nwipe verification=full lot=Kowalczyk "

static Trac__Event *made(const char *kind, const char *pairs)
{
	struct buffer b;
	struct fault f;
	buffer_init(&b, ENTRY_SIZE_MAX);
	event_build(&b, kind, pairs, 1);
	Trac__Event *e = event_open(SPAN(b), &f);
	assert_non_null(e);
	buffer_clear(&b);
	return e;
}

static const char *one_alias(void *ctx, const char *text)
{
	static struct alias a;
	(void)text;
	alias_write(ctx, &a);
	return a.text;
}

static unsigned erase(Trac__Event *e, const char *name)
{
	static uint8_t from[6] = { 0x01, 0x23, 0x45, 0x67, 0x89, 0xab };
	return erases_name(e, 7, name, one_alias, from);
}

/* A copy of old, after change() has falsified it. */
static bool is_taken(const char *old_pairs, const char *copy_pairs)
{
	Trac__Event *old = made("data_erased", old_pairs), *copy = made("data_erased", copy_pairs);
	assert_true(erase(copy, "kowalczyk") > 0);
	const bool taken = erases_only_texts(old, copy);
	unpack_free(old);
	unpack_free(copy);
	return taken;
}

static void only_names_differ(void **state)
{
	(void)state;
	assert_true(is_taken(WIPE "result=failure", WIPE "result=failure"));
	assert_false(is_taken(WIPE "result=failure", WIPE "result=success"));
	assert_false(is_taken(WIPE "result=failure", WIPE "result=failure passes=3"));
	assert_false(is_taken(WIPE "result=failure passes=3", WIPE "result=failure"));
	assert_false(is_taken(WIPE "result=failure", WIPE "result=failure commune=59350"));
	assert_false(is_taken(WIPE "result=failure", WIPE "result=failure operator=tech-2"));
	assert_false(is_taken(WIPE "result=failure", WIPE "result=failure imei=356938035643809"));
	assert_false(is_taken(WIPE "result=failure operator=tech-1",
			      WIPE "result=failure operator=tech-2"));
}

static void what_is_no_copy_takes_no_place(void **state)
{
	(void)state;
	Trac__Event *old = made("data_erased", WIPE "result=failure");
	Trac__Event *copy = made("data_erased", WIPE "result=failure");
	assert_false(erases_only_texts(old, copy));
	copy->has_erases = true;
	assert_true(erases_only_texts(old, copy));
	copy->lot = "x-bcdfghjkmnpq";
	assert_true(erases_only_texts(old, copy));
	copy->lot = "x-palette";
	assert_false(erases_only_texts(old, copy));
	copy->lot = NULL;
	assert_false(erases_only_texts(old, copy));
	unpack_free(old);
	unpack_free(copy);
}

/* Names are found however they are written, and members and places are none. */
static void names_are_found(void **state)
{
	(void)state;
	Trac__Event *e = made("transfer_sent", "label=PC-KOWALCZYK-2 recipient=kowalczyk "
			      "nature=possession carrier=Kowalczyk lot=KoWaLcZyK");
	assert_int_equal(erase(e, "Kowalczyk"), 4);
	assert_string_equal(e->device[0]->value, "x-bcdfghjkmnpq");
	assert_string_equal(e->transfer_sent->carrier, "x-bcdfghjkmnpq");
	assert_string_equal(e->lot, "x-bcdfghjkmnpq");
	assert_string_equal(event_recipient(e), "x-bcdfghjkmnpq");
	assert_int_equal(e->erases, 7);
	assert_int_equal(erase(e, "Kowalczyk"), 0);
	unpack_free(e);
}

/* An alias stands where a name could, so each field that takes one has to accept it. */
static void aliases_are_accepted(void **state)
{
	static const char *const field[] = {
		"lot", "operator", "agreement", "donor", "recipient", "carrier", "scope", "value",
		"serial", "maker", "model", "witness_role", "prescriber", "need", "tool",
	};
	struct alias a;
	(void)state;
	for (unsigned i = 0; i < 256; i++) {
		const uint8_t from[6] = { (uint8_t)i, (uint8_t)(i * 7), (uint8_t)(i * 31),
					  (uint8_t)(i * 101), (uint8_t)~i, (uint8_t)(i ^ 85) };

		alias_write(from, &a);
		assert_true(alias_is(a.text));
		for (size_t k = 0; k < sizeof field / sizeof *field; k++)
			assert_null(text_refusal(field[k], a.text));
	}
	assert_false(alias_is("x-bcdfghjkmnpa"));
	assert_false(alias_is("x-bcdfghjkmnp"));
}

/* What is said of a household may go, all of it and nothing else. */
static void a_household_may_go(void **state)
{
	static const char given[] = "serial=PF0S0001 maker=LENOVO mode=solidarity_sale price=40 "
		"recipient_type=final_user public=low_income department=31 prescriber_type=ccas";
	(void)state;
	Trac__Event *old = made("made_available", given), *copy = made("made_available", given);
	copy->has_erases = copy->has_kept = copy->has_moved = true;
	copy->made_available->has_public_ = false;
	assert_false(erases_only_texts(old, copy));
	recipient_hide(copy, STAYS_HOUSEHOLD);
	assert_true(erases_only_texts(old, copy));
	assert_non_null(old->made_available->department);
	copy->made_available->price_cents = 3000;
	assert_false(erases_only_texts(old, copy));
	copy->made_available->price_cents = 4000;
	struct recipient_draft d;
	assert_false(erases_only_texts(old, recipient_hidden(copy, STAYS_PRICE, &d)));
	old->made_available->recipient_type = copy->made_available->recipient_type =
		TRAC__RECIPIENT_TYPE__INTERMEDIARY;
	assert_false(erases_only_texts(old, copy));
	unpack_free(old);
	unpack_free(copy);
}

static void count_renamed(void *ctx, const Trac__Identifier *was, const Trac__Identifier *is)
{
	(void)was;
	(void)is;
	++*(unsigned *)ctx;
}

/* A hub compares the identifiers of both, of which such a copy has none. */
static void a_training_may_lose_its_device(void **state)
{
	Trac__Event *old = made("satisfaction_recorded", "serial=PF0S0001 maker=LENOVO score=4 answers=1 grid=fne-1");
	struct recipient_draft d;
	unsigned renamed = 0;
	(void)state;
	Trac__Event *copy = recipient_hidden(old, STAYS_HOUSEHOLD, &d);
	copy->device = NULL;
	copy->has_erases = copy->has_kept = copy->has_moved = true;
	assert_true(erases_only_texts(old, copy));
	erases_idents(old, copy, count_renamed, &renamed);
	assert_int_equal(renamed, 0);
	unpack_free(old);
}

/* Nobody but tracd records what is erased. */
static void events_of_people_erase_nothing(void **state)
{
	struct buffer b;
	struct fault f;
	(void)state;
	Trac__Event *e = made("data_erased", WIPE "result=failure");
	e->has_erases = true;
	buffer_init(&b, ENTRY_SIZE_MAX);
	pack(e, &b);
	assert_int_equal(event_check(SPAN(b), SAMPLE_NOW_MS, &f), -1);
	assert_non_null(strstr(f.text, "trac privacy erase"));
	buffer_clear(&b);
	unpack_free(e);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_names_differ),
		cmocka_unit_test(what_is_no_copy_takes_no_place),
		cmocka_unit_test(names_are_found),
		cmocka_unit_test(aliases_are_accepted),
		cmocka_unit_test(a_household_may_go),
		cmocka_unit_test(a_training_may_lose_its_device),
		cmocka_unit_test(events_of_people_erase_nothing),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
