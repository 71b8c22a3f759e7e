/* Names of fields as people type them: conf/data/fields.tsv, proto/input/field.c. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "proto/event/kind.h"
#include "proto/input/value.h"

static void typed(const char *kind, const char *name, const char *expected)
{
	char out[FIELD_NAME_SIZE];
	struct fault f;

	if (field_typed(kind ? kind_by_name(kind) : NULL, name, out, &f) < 0)
		fail_msg("%s: %s: %s", kind, name, f.text);
	assert_string_equal(out, expected);
}

static void names_are_read_in_both_languages(void **state)
{
	(void)state;
	typed("received", "donor_type", "donor_type");
	typed("received", "type de donateur", "donor_type");
	typed("received", "Type-de-Donateur", "donor_type");
	typed("received", "MODÈLE", "model");
	typed("received", "modele", "model");
	typed("received", "fabricant", "maker");
	typed("received", "numéro_de_série", "serial");
	typed("received", "étiquette", "label");
	typed("received", "marque", "maker");
	typed("identified", "marque", "brand");
	typed("received", "serie", "serial");
	typed("received", "type", "device_type");
	typed("training_given", "type", "type");
	typed("made_available", "prix", "price");           /* in euros, as "price" */
	typed("made_available", "price_cents", "price_cents");
	typed("data_erased", "disque.capacité", "medium.capacity");
	typed("data_erased", "medium.numero_de_serie", "medium.serial");
	typed("received", "none of them", "none of them");
	typed(NULL, "fabricant", "maker");
}

/* Each field can be typed by the label that forms show, whatever else the kind has. */
static void every_label_means_its_field(void **state)
{
	(void)state;
	for (unsigned i = 0; i < KIND_COUNT; i++) {
		const struct kind *k = kind_at(i);
		for (const struct field_rule *r = k->field; r->name; r++) {
			char french[FIELD_NAME_SIZE];
			const char *accepted, *own = value_own_name(r->name, false, &accepted);
			field_french(r->name, french);
			typed(k->name, r->name, r->name);
			typed(k->name, french, own ? own : r->name);
		}
	}
}

/* Whatever a refusal may name, people can type back: also the parts of a list. */
static void every_part_has_a_label(void **state)
{
	char path[2 * FIELD_NAME_SIZE], french[FIELD_NAME_SIZE], part[FIELD_NAME_SIZE];

	(void)state;
	for (unsigned i = 0; i < KIND_COUNT; i++) {
		const ProtobufCMessageDescriptor *body = kind_body_type(kind_at(i));
		for (unsigned j = 0; j < body->n_fields; j++) {
			const ProtobufCFieldDescriptor *d = &body->fields[j];
			if (d->type != PROTOBUF_C_TYPE_MESSAGE)
				continue;
			const ProtobufCMessageDescriptor *m = d->descriptor;
			for (unsigned n = 0; n < m->n_fields; n++) {
				const char *accepted, *own, *name = m->fields[n].name;
				own = value_own_name(name, false, &accepted);
				assert_true(vocabulary_name(d->name, french));
				assert_true(vocabulary_name(name, part));
				snprintf(path, sizeof path, "%s.%s", french, part);
				snprintf(french, sizeof french, "%s.%s", d->name, own ? own : name);
				typed(kind_at(i)->name, path, french);
			}
		}
	}
}

/* So are the words that a refusal offers, also without what stands in brackets. */
static void offered_words_are_accepted(void **state)
{
	const ProtobufCEnumDescriptor *e = &trac__erasure_level__descriptor;

	(void)state;
	assert_int_equal(word_value(e, "approfondi"), TRAC__ERASURE_LEVEL__PURGE);
	assert_int_equal(word_value(e, "Simple (clear)"), TRAC__ERASURE_LEVEL__CLEAR);
	assert_int_equal(word_value(e, "simple (purge)"), -1);
	for (unsigned i = 0; i < KIND_COUNT; i++) {
		char name[FIELD_NAME_SIZE];
		assert_true(vocabulary_name(kind_at(i)->name, name));
		assert_ptr_equal(kind_by_name(name), kind_at(i));
	}
}

static void two_meanings_are_refused(void **state)
{
	char out[FIELD_NAME_SIZE];
	struct fault f;

	(void)state;
	/* of any kind: that of a device, or that of a part */
	assert_int_equal(field_typed(NULL, "Type", out, &f), -1);
	assert_non_null(strstr(f.text, "may be"));
}

static void near_names_are_found(void **state)
{
	const struct kind *k = kind_by_name("received");
	char out[FIELD_NAME_SIZE];

	(void)state;
	assert_true(field_near(k, "fabriquant", out));
	assert_string_equal(out, "fabricant");
	assert_true(field_near(k, "type_donateur", out));
	assert_string_equal(out, "type_de_donateur");
	assert_true(field_near(k, "donnor_type", out));
	assert_string_equal(out, "donor_type");
	assert_false(field_near(k, "wheels", out));
	/* no word corrects itself */
	assert_false(field_near(k, "beneficiary", out));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(names_are_read_in_both_languages),
		cmocka_unit_test(every_label_means_its_field),
		cmocka_unit_test(every_part_has_a_label),
		cmocka_unit_test(offered_words_are_accepted),
		cmocka_unit_test(two_meanings_are_refused),
		cmocka_unit_test(near_names_are_found),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
