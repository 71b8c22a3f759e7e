/* Tests of the output of show and verify for a bundle, as text in two languages and as JSON. */
#include "cli/core/provenance/provenance.h"

#include <libintl.h>
#include <locale.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "cli/core/fields/body.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/output/zone.h"
#include "cli/core/wording/view_json.h"
#include "cli/render/brief.h"
#include "cli/terminal/verb.h"
#include "proto/indicators/indicators.h"
#include "proto/verdict/verdict.h"
#include "tests/unit/events.h"
#include "tests/unit/logs.h"

/* Two workshops that know one laptop, and a hub whose log is not in the store. */
struct world {
	struct test_network network;
	struct test_member a, b;
	struct buffer bundle;
};

static void record(struct test_member *m, const char *kind, const char *pairs, unsigned number)
{
	struct buffer b;
	buffer_init(&b, ENTRY_SIZE_MAX);
	event_build(&b, kind, pairs, number);
	ram_log_append(&m->log, b.data, b.used);
	m->signed_size = ram_log_size(&m->log);
	buffer_clear(&b);
}

static void world_init(struct world *w)
{
	test_network_init(&w->network, "fne.example", 1);
	test_network_admit(&w->network, &w->a, "envie-strasbourg", TRAC__ROLE__WORKSHOP, 2);
	test_network_admit(&w->network, &w->b, "emmaus-lyon", TRAC__ROLE__WORKSHOP, 3);
	record(&w->a, "received", "serial=PF2ABCDE maker=LENOVO origin=external "
	       "donor_type=company device_type=laptop date=2026-02-01T09:00:00+01:00", 1);
	record(&w->a, "transfer_sent", "serial=PF2ABCDE maker=LENOVO recipient=emmaus-lyon "
	       "nature=ownership date=2026-02-02T09:00:00+01:00", 2);
	record(&w->b, "data_erased", "serial=PF2ABCDE maker=LENOVO medium.serial=WD-12345 "
	       "medium.type=ssd medium.capacity_bytes=256GB level=purge technique=nvme_format "
	       "tool=nwipe verification=full result=success date=2026-02-03T09:00:00+01:00", 3);
	record(&w->b, "stocked", "serial=PF2ABCDE maker=LENOVO place=shop "
	       "date=2026-02-04T09:00:00+01:00", 4);
	w->b.signed_size--;
	buffer_init(&w->bundle, BUNDLE_BYTES_MAX);
}

static void world_clear(struct world *w)
{
	test_member_clear(&w->a);
	test_member_clear(&w->b);
	test_network_clear(&w->network);
	buffer_clear(&w->bundle);
}

static void view_of(struct world *w, struct view *v)
{
	struct test_member *member[] = { &w->a, &w->b };
	struct fault f;
	buffer_reset(&w->bundle);
	test_bundle(&w->network, member, 2, &w->bundle);
	if (view_open(v, SPAN(w->bundle), w->network.authority.member.key.key, NULL, &f) < 0)
		fail_msg("%s", f.text);
}

static char *text_of(const struct view *v, bool detail, bool french)
{
	char *text = NULL;
	size_t size;
	struct fault f;
	FILE *out = open_memstream(&text, &size);
	zone_select("31555");
	assert_int_equal(view_print(v, detail, french, out, &f), 0);
	fclose(out);
	return text;
}

static char *text_of_view(const struct view *v, bool french)
{
	return text_of(v, true, french);
}

static void has(const char *text, const char *words)
{
	if (!strstr(text, words))
		fail_msg("\"%s\" is not in:\n%s", words, text);
}

static bool speak(const char *language)
{
	setenv("LC_ALL", language, 1);
	unsetenv("LANGUAGE");
	return lang_start();
}

static void test_english(void **state)
{
	(void)state;
	struct world w;
	struct view v;
	assert_false(speak("C"));
	world_init(&w);
	view_of(&w, &v);
	assert_int_equal(v.lives.count, 1);
	assert_int_equal(v.proved, 3);
	assert_int_equal(v.pending, 1);
	char *text = text_of_view(&v, false);
	has(text, "device: serial PF2ABCDE (");
	has(text, "type: laptop; state: ");
	has(text, "2026-02-01 09:00");
	has(text, "received: origin: donor, donor type: company");
	has(text, "medium: WD-12345 SSD 256 GB");
	has(text, "envie-strasbourg/1");
	has(text, "may be called refurbished");
	has(text, "undetermined");
	has(text, "disk WD-12345 left without a recorded wipe");
	has(text, "proved (log size 2)");
	has(text, "pending");
	assert_null(strstr(text, "missing"));
	free(text);
	view_clear(&v);
	world_clear(&w);
}

static void test_french(void **state)
{
	(void)state;
	struct world w;
	struct view v;
	assert_true(speak("fr_FR.UTF-8"));
	world_init(&w);
	view_of(&w, &v);
	char *text = text_of_view(&v, true);
	has(text, "Appareil : ");
	has(text, "type : ordinateur portable ; étape : ");
	has(text, "01/02/2026 09:00");
	has(text, "origine : donateur, type de donateur : entreprise");
	has(text, "disque : WD-12345 SSD 256\u00a0Go");
	has(text, "prouvé (sur 2)");
	has(text, "pas encore signé");
	has(text, "peut être dit « reconditionné »");
	has(text, "le disque WD-12345 est parti sans effacement enregistré");
	free(text);
	view_clear(&v);
	world_clear(&w);
}

/* The short answer says first what people ask for, and last what is not proved. */
static void test_short(void **state)
{
	(void)state;
	struct world w;
	struct view v;
	speak("C");
	world_init(&w);
	view_of(&w, &v);
	char *text = text_of(&v, false, false);
	assert_string_equal(text,
		"LAPTOP LENOVO, serial PF2ABCDE\n"
		"In stock at Atelier emmaus-lyon (its arrival from Atelier envie-strasbourg was "
		"not recorded)\n"
		"Disk WD-12345: erased on 2026-02-03\n"
		"May be called \"refurbished\": no (disk WD-12345 left without a recorded wipe)\n"
		"\n"
		"2026-02-04  Atelier emmaus-lyon       put in stock (not signed yet)\n"
		"2026-02-03  Atelier emmaus-lyon       data erased, verified according to the "
		"workshop, no report\n"
		"                                      attached\n"
		"2026-02-02  Atelier envie-strasbourg  sent to Atelier emmaus-lyon\n"
		"2026-02-01  Atelier envie-strasbourg  received from a company\n"
		"\n"
		"All events are signed and verified, EXCEPT: not signed yet (1)\n");
	free(text);
	speak("fr_FR.UTF-8");
	text = text_of(&v, false, true);
	has(text, "PORTABLE LENOVO, n° de série PF2ABCDE\nEn stock chez Atelier emmaus-lyon (");
	free(text);
	view_clear(&v);
	world_clear(&w);
}

static void test_short_revoked(void **state)
{
	(void)state;
	struct world w;
	struct view v;
	speak("C");
	world_init(&w);
	test_network_revoke(&w.network, "envie-strasbourg", 1);
	view_of(&w, &v);
	char *text = text_of(&v, false, false);
	has(text, "sent to Atelier emmaus-lyon (not counted: this event's");
	has(text, "from a revoked member (1)");
	assert_null(strstr(text, "All lines are signed"));
	free(text);
	view_clear(&v);
	world_clear(&w);
}

/* Data that left stand above everything, with what to do now. */
static void test_short_alarm(void **state)
{
	(void)state;
	struct world w;
	struct view v;
	speak("C");
	world_init(&w);
	record(&w.b, "made_available", "serial=PF2ABCDE maker=LENOVO mode=donation "
	       "recipient_type=final_user public=everyone department=69 "
	       "date=2026-02-06T09:00:00+01:00", 5);
	record(&w.b, "identified", "serial=PF2ABCDE maker=LENOVO device_type=laptop "
	       "medium=WD-777:hdd date=2026-02-05T09:00:00+01:00", 6);
	view_of(&w, &v);
	char *text = text_of(&v, false, false);
	const char *first = "ALARM: disk WD-777 left without a valid wipe: given to its user "
		"(Atelier emmaus-lyon, 2026-02-06)\nTo do: ";
	if (strncmp(text, first, strlen(first)))
		fail_msg("not first: %s", text);
	has(text, "Disk WD-777: NO VALID WIPE, to be erased");
	free(text);
	view_clear(&v);
	world_clear(&w);
}

/* Of many disks, those with data are named and the others counted. */
static void test_short_disks(void **state)
{
	(void)state;
	struct world w;
	struct view v;
	speak("C");
	world_init(&w);
	record(&w.b, "identified", "serial=PF2ABCDE maker=LENOVO device_type=server "
	       "medium=WD-77001:hdd medium=WD-77002:hdd medium=WD-77003:hdd "
	       "medium=WD-77004:hdd medium=WD-77005:hdd "
	       "date=2026-02-05T09:00:00+01:00", 5);
	view_of(&w, &v);
	char *text = text_of(&v, false, false);
	has(text, "Disk WD-77003: NO VALID WIPE, to be erased\n"
	    "Disks not listed above: 3, including 2 WITHOUT A VALID WIPE\n");
	free(text);
	view_clear(&v);
	world_clear(&w);
}

static void test_json(void **state)
{
	(void)state;
	struct world w;
	struct view v;
	speak("fr_FR.UTF-8");
	world_init(&w);
	view_of(&w, &v);
	json_t *j = view_json(&v);
	assert_non_null(j);
	json_t *device = json_array_get(json_object_get(j, "devices"), 0);
	json_t *event = json_array_get(json_object_get(device, "events"), 2);
	assert_string_equal(json_string_value(json_object_get(event, "kind")), "data_erased");
	assert_string_equal(json_string_value(json_object_get(event, "reference")),
			    "emmaus-lyon/0");
	assert_string_equal(json_string_value(json_object_get(event, "proof")), "proved");
	assert_string_equal(json_string_value(json_object_get(event, "time")),
			    "2026-02-03T09:00:00+01:00");
	json_t *body = json_object_get(event, "body");
	assert_string_equal(json_string_value(json_object_get(body, "level")), "purge");
	json_t *medium = json_object_get(body, "medium");
	assert_int_equal(json_integer_value(json_object_get(medium, "capacity_bytes")),
			 256000000000);
	assert_string_equal(json_string_value(json_object_get(device, "type")), "laptop");
	json_t *verdict = json_array_get(json_object_get(device, "verdicts"), RULE_DONOR_ERASURE);
	assert_string_equal(json_string_value(json_object_get(verdict, "rule")), "donor_erasure");
	assert_string_equal(json_string_value(json_object_get(verdict, "verdict")), "false");
	json_t *by = json_array_get(json_object_get(verdict, "events"), 0);
	assert_string_equal(json_string_value(by), "envie-strasbourg/1");
	assert_false(json_is_true(json_object_get(j, "ambiguous")));
	assert_int_equal(json_integer_value(json_object_get(j, "pending")), 1);
	json_decref(j);
	view_clear(&v);
	world_clear(&w);
}

static void test_revoked(void **state)
{
	(void)state;
	struct world w;
	struct view v;
	speak("C");
	world_init(&w);
	test_network_revoke(&w.network, "envie-strasbourg", 1);
	view_of(&w, &v);
	assert_int_equal(v.revoked, 1);
	char *text = text_of_view(&v, false);
	has(text, "author revoked");
	has(text, "not valid");
	free(text);
	view_clear(&v);
	world_clear(&w);
}

static void test_wrong_key(void **state)
{
	(void)state;
	struct world w;
	struct view v;
	struct fault f;
	world_init(&w);
	view_of(&w, &v);
	view_clear(&v);
	uint8_t key[KEY_SIZE] = { 1 };
	assert_int_equal(view_open(&v, SPAN(w.bundle), key, NULL, &f), -1);
	assert_int_equal(f.code, FAULT_UNPROVED);
	view_clear(&v);
	assert_int_equal(view_open(&v, (struct span){ w.bundle.data, w.bundle.used / 2 },
				   w.network.authority.member.key.key, NULL, &f), -1);
	view_clear(&v);
	world_clear(&w);
}

/* Devices of different makers with the same serial: both are shown, with a message. */
static void test_ambiguous(void **state)
{
	(void)state;
	struct world w;
	struct view v;
	speak("C");
	world_init(&w);
	record(&w.a, "stocked", "serial=PF2ABCDE maker=DELL place=shop", 9);
	view_of(&w, &v);
	assert_int_equal(v.asked_count, 2);
	char *text = text_of_view(&v, false);
	has(text, "ambiguous: 2 devices");
	free(text);
	text = text_of(&v, false, false);
	has(text, "2 devices have this identifier");
	/* one serial names both, so each is asked for by the reference of an event */
	has(text, "In stock at Atelier envie-strasbourg\n  trac show envie-strasbourg/2\n");
	free(text);
	view_clear(&v);
	world_clear(&w);
}

/* Every field of every body has a label, and all labels and meanings are translated. */
static void test_labels(void **state)
{
	(void)state;
	for (unsigned i = 0; i < KIND_COUNT; i++) {
		for (const struct field_rule *r = kind_at(i)->field; r->name; r++) {
			if (field_label(r->name, true) == r->name)
				fail_msg("field %s has no label", r->name);
		}
	}
	speak("fr_FR.UTF-8");
	assert_string_equal(field_label("price_cents", true), "prix");
	struct fault f;
	char text[FAULT_TEXT_MAX];
	fault_set(&f, FAULT_INPUT, "%s is missing: it is required", "received.donor_type");
	assert_string_equal(lang_fault(&f, text),
			    "type_de_donateur manque\u00a0: ce champ est obligatoire");
	fault_set(&f, FAULT_INPUT, "%s is missing: it is required", "my_list.csv");
	assert_non_null(strstr(lang_fault(&f, text), "my_list.csv manque"));
	fault_set(&f, FAULT_INPUT, "%1s is \"%s\": it must be one of %1s", "origin", "origin",
		  word_choices(&trac__origin__descriptor).text);
	assert_string_equal(lang_fault(&f, text), "origine «\u00a0origin\u00a0»\u00a0: "
			    "choisissez parmi donateur, autre atelier");
	fault_set(&f, FAULT_INPUT, "%1s is %1llu: it must be %1llu to %1llu",
		  "weee_handed_over.weight_grams", 0ull, 1ull, 2500000ull);
	assert_string_equal(f.text, "weee_handed_over.weight_grams is 0: it must be 1 to 2500000");
	assert_string_equal(lang_fault(&f, text), "poids vaut 0\u00a0kg\u00a0: il faut une valeur de "
			    "0,001\u00a0kg à 2\u00a0500\u00a0kg");
	/* the reason of a review item that version 0.3.0 stored, in its wording */
	fault_set(&f, FAULT_INPUT, "the disk %s is in %u devices: say which one", "WD1", 2);
	assert_non_null(strstr(lang_fault(&f, text), "le disque WD1 est dans 2 appareils"));
	for (unsigned i = 0; i < FAULT_COUNT; i++) {
		const char *english = fault_meaning((enum fault_code)i);
		if (_(english) == english)
			fail_msg("\"%s\" is not in fr.po", english);
	}
	const struct verb *verb;
	for (unsigned i = 0; (verb = verbs_all[i]); i++) {
		if (_(verb->summary) == verb->summary)
			fail_msg("\"%s\" is not in fr.po", verb->summary);
	}
}

static void test_numbers(void **state)
{
	(void)state;
	char n[NUMBER_TEXT], t[TIME_TEXT];
	assert_string_equal(number_text(1234567, false, n), "1,234,567");
	assert_string_equal(number_text(1234567, true, n), "1\u00a0" "234\u00a0" "567");
	assert_string_equal(number_text(0, true, n), "0");
	assert_string_equal(percent_text(425, 500, 1, false, n), "85.0%");
	assert_string_equal(percent_text(1, 3, 1, true, n), "33,3\u00a0%");
	assert_string_equal(percent_text(80, 2000000, 4, false, n), "0.0040%");
	assert_string_equal(percent_text(1, 0, 1, false, n), "-");
	assert_string_equal(percent_text(UINT64_MAX, 1, 1, false, n), "-");
	assert_string_equal(euros_text(1509400, true, n), "15\u00a0" "094,00\u00a0€");
	assert_string_equal(size_text(256000000000, false, n), "256 GB");
	assert_string_equal(size_text(8589934592, false, n), "8 GB");
	assert_string_equal(size_text(8589934592, true, n), "8\u00a0Go");
	assert_string_equal(size_text(999, false, n), "999 B");
	assert_string_equal(size_text(1500, false, n), "1.5 kB");
	assert_string_equal(size_text(UINT64_MAX, false, n), "1,844,674.4 TB");
	assert_string_equal(time_text(1772442251000, 60, true, t), "02/03/2026 10:04");
}

static void test_safe(void **state)
{
	(void)state;
	assert_string_equal(safe("é \xe2\x80\xaf ok"), "é \xe2\x80\xaf ok");
	assert_string_equal(safe("a\x1b[2J"), "a\\u{1B}[2J");
	assert_string_equal(safe("\xe2\x80\xae" "x\xc2\x9b"), "\\u{202E}x\\u{9B}");
	assert_string_equal(safe("\xff\xe2\x80"), "\\u{FF}\\u{E2}\\u{80}");
	assert_string_equal(safe(NULL), "");
	char large[2000];
	memset(large, 'x', sizeof large - 1);
	large[sizeof large - 1] = '\0';
	assert_true(strlen(safe(large)) < 256);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_english), cmocka_unit_test(test_french),
		cmocka_unit_test(test_short), cmocka_unit_test(test_short_revoked),
		cmocka_unit_test(test_short_alarm), cmocka_unit_test(test_short_disks),
		cmocka_unit_test(test_json), cmocka_unit_test(test_revoked),
		cmocka_unit_test(test_wrong_key), cmocka_unit_test(test_ambiguous),
		cmocka_unit_test(test_labels), cmocka_unit_test(test_numbers),
		cmocka_unit_test(test_safe),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
