/* What the French help of events names can be typed: kinds, fields and words. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "cli/core/wording/example.h"
#include "proto/input/value.h"

static void each_word_is_read(const ProtobufCEnumDescriptor *e)
{
	char word[FIELD_NAME_SIZE];

	for (unsigned i = 0; i < e->n_values; i++) {
		const int value = e->values[i].value;
		if (!word_of(e, value, false))
			continue;
		word_typed(e, value, word);
		assert_null(strpbrk(word, " '()"));
		assert_int_equal(word_value(e, word), value);
	}
}

/* outer: "disque.", and "medium." in English; "" for a field of the event. */
static void each_field_is_read(const struct kind *k, const ProtobufCMessageDescriptor *type,
			       const char *outer, const char *outer_french)
{
	char french[FIELD_NAME_SIZE], typed[2 * FIELD_NAME_SIZE], read[FIELD_NAME_SIZE];
	char name[2 * FIELD_NAME_SIZE];
	struct fault f;

	for (unsigned i = 0; i < type->n_fields; i++) {
		const ProtobufCFieldDescriptor *d = &type->fields[i];
		const char *accepted, *own = value_own_name(d->name, true, &accepted);
		field_french(d->name, french);
		snprintf(typed, sizeof typed, "%s%s", outer_french, french);
		snprintf(name, sizeof name, "%s%s", outer, own ? own : d->name);
		if (field_typed(k, typed, read, &f) < 0)
			fail_msg("%s: %s: %s", k->name, typed, f.text);
		if (strcmp(read, name))
			fail_msg("%s: %s is read as %s, not %s", k->name, typed, read, name);
		if (d->type == PROTOBUF_C_TYPE_ENUM)
			each_word_is_read(d->descriptor);
		if (d->type != PROTOBUF_C_TYPE_MESSAGE || *outer)
			continue;
		snprintf(name, sizeof name, "%s.", d->name);
		snprintf(typed, sizeof typed, "%s.", french);
		each_field_is_read(k, d->descriptor, name, typed);
	}
}

static void what_the_help_names_can_be_typed(void **state)
{
	(void)state;
	for (unsigned i = 0; i < KIND_COUNT; i++) {
		const struct kind *k = kind_at(i);
		assert_ptr_equal(kind_by_name(kind_typed(k)), k);
		each_field_is_read(k, kind_body_type(k), "", "");
	}
}

static void check_example(const char *kind, const char *english, const char *french)
{
	char out[EXAMPLE_ROOM];

	assert_string_equal(example_french(kind_by_name(kind), english, out), french);
}

static void units_go_with_the_french_names(void **state)
{
	(void)state;
	check_example("weee_handed_over", "serial=5CD1 weight_grams=1900",
		      "numéro_de_série=5CD1 poids=1900g");
	check_example("repaired", "cost_cents=5 minutes=25", "coût=0,05 temps_passé=25");
	check_example("identified", "model=\"EliteBook 840 G5\" memory_bytes=8GiB",
		      "modèle=\"EliteBook 840 G5\" mémoire=8Gio");
	check_example("donation_announced", "types=laptop:2,screen:3 retired_on=2026-02-01",
		      "types=portable:2,écran:3 réformé_le=01/02/2026");
}

static void test_value(void **state)
{
	const struct kind *k = kind_by_name("received");
	char word[FIELD_NAME_SIZE];
	(void)state;
	assert_string_equal(value_french(k, "origin", "external", word), "donateur");
	assert_string_equal(value_french(k, "device_type", "PC portable", word), "portable");
	assert_string_equal(value_french(k, "device_type", "vaisseau", word), "vaisseau");
	assert_string_equal(value_french(k, "model", "external", word), "external");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_the_help_names_can_be_typed),
		cmocka_unit_test(units_go_with_the_french_names),
		cmocka_unit_test(test_value),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
