/* Tests of answers in the scan dialogue: units and words of people. */

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "cli/scan/talk_event.h"
#include "tests/unit/talk.h"

/* Reads an answer about a field of that kind, after the answer "component". */
static int answer(const char *kind, const char *component, const char *field, const char *line,
		  char out[FORM_LINE_MAX + 1], struct fault *f)
{
	struct form s = { .french = true, .kind = kind_by_name(kind) };
	if (component)
		fields_add(&s.event, "component", component, f);
	int rc = form_read(&s, field, line, out, f);
	fields_clear(&s.event);
	return rc;
}

static void reads(const char *kind, const char *component, const char *field, const char *line,
		  const char *wanted)
{
	struct fault f;
	char out[FORM_LINE_MAX + 1];
	if (answer(kind, component, field, line, out, &f) < 0)
		fail_msg("%s", f.text);
	assert_string_equal(out, wanted);
}

static void refuses(const char *kind, const char *field, const char *line, const char *words)
{
	struct fault f;
	char out[FORM_LINE_MAX + 1];
	if (answer(kind, NULL, field, line, out, &f) == 0)
		fail_msg("%s=%s was accepted as %s", field, line, out);
	if (!strstr(f.text, words))
		fail_msg("\"%s\" does not say \"%s\"", f.text, words);
}

/* A bare number is what people say: 15 euros, a disk of 256 GB, 8 GB of memory. */
static void people_answer_in_their_units(void **state)
{
	(void)state;
	reads("made_available", NULL, "price_cents", "15", "15,00");
	reads("made_available", NULL, "price_cents", "120,50", "120,50");
	reads("upgraded", "ram", "before_bytes", "4", "4GiB");
	reads("upgraded", "ram", "after_bytes", "8 Go", "8GiB");
	reads("upgraded", "disk", "after_bytes", "256", "256GB");
	reads("identified", NULL, "medium.capacity_bytes", "1 To", "1TB");
	reads("repaired", NULL, "minutes", "25", "25");
	refuses("made_available", "price_cents", "fifteen", "Enter euros");
	refuses("identified", "medium.capacity_bytes", "2", "with its unit");
	refuses("repaired", "minutes", "a while", "not a whole number");
	refuses("cost_recorded", "tax_included", "perhaps", "neither yes nor no");
}

static void words_are_those_of_the_list(void **state)
{
	(void)state;
	reads("received", NULL, "donor_type", "3", "local_authority");
	reads("received", NULL, "donor_type", "Collectivité", "local_authority");
	reads("audited", NULL, "defect", "2, clavier", "display,keyboard");
	refuses("received", "donor_type", "roi", "1 entreprise, 2 État, 3 collectivité");
	refuses("received", "donor_type", "99", "\"99\"");
}

/* "Given, sold or lent?" is answered so, and "erased" is what happened. */
static void participles_are_answers(void **state)
{
	(void)state;
	reads("made_available", NULL, "mode", "donné", "donation");
	reads("made_available", NULL, "mode", "Prete", "loan");
	reads("made_available", NULL, "mode", "lent", "loan");
	refuses("made_available", "mode", "vendu", "\"vente solidaire\" or \"vente au prix du marché\"");
	reads("lost", NULL, "nature", "volé", "theft");
	assert_string_equal(talk_kind_named("effacé")->name, "data_erased");
	assert_string_equal(talk_kind_named("vendu")->name, "made_available");
	assert_null(talk_kind_named("remis"));               /* to a person, or as waste */
	struct session t;
	start(&t);
	line(&t, "remis");
	expect_said(&t, "may mean \"made available\" or \"handed over as waste (WEEE)\"");
	assert_int_equal(t.act, TALK_ASK);
	stop(&t);
}

/* A battery that holds less than it did works: as broken, it would keep the device from being
 * called refurbished. */
static void a_weak_battery_is_no_defect(void **state)
{
	struct session t;
	(void)state;
	refuses("audited", "defect", "batterie faible", "battery=PERCENT");
	reads("audited", NULL, "defect", "batterie", "battery");
	start(&t);
	lines(&t, "PF0S0001|Lenovo|identified|laptop||||PF0S0001|tested|clavier, batterie 60 %");
	expect_said(&t, "a weak battery still works");
	lines(&t, "-|PF0S0001|audited||batterie=60|");
	expect_field(&t, 2, "battery_percent", "60");
	expect_good(&t, 2);
	stop(&t);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(people_answer_in_their_units),
		cmocka_unit_test(words_are_those_of_the_list),
		cmocka_unit_test(participles_are_answers),
		cmocka_unit_test(a_weak_battery_is_no_defect),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
