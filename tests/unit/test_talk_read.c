/* Tests of answers in the scan dialogue: units and words of people, and the form of a page. */

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "cli/actions/talk_event.h"
#include "tests/unit/talk.h"

/* Reads an answer about a field of that kind, after the answer "component". */
static int answer(const char *kind, const char *component, const char *field, const char *line,
		  char out[TALK_LINE_MAX + 1], struct fault *f)
{
	struct talk s = { .french = true, .kind = kind_by_name(kind) };
	if (component)
		fields_add(&s.event, "component", component, f);
	int rc = talk_read(&s, field, line, out, f);
	fields_clear(&s.event);
	return rc;
}

static void reads(const char *kind, const char *component, const char *field, const char *line,
		  const char *wanted)
{
	struct fault f;
	char out[TALK_LINE_MAX + 1];
	if (answer(kind, component, field, line, out, &f) < 0)
		fail_msg("%s", f.text);
	assert_string_equal(out, wanted);
}

static void refuses(const char *kind, const char *field, const char *line, const char *words)
{
	struct fault f;
	char out[TALK_LINE_MAX + 1];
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

/* --- the form of a page --- */

/* Scans a device and opens the form of that kind. */
static void form(struct session *t, const char *device, const char *kind)
{
	t->talk.is_form = true;
	line(t, device);
	assert_true(talk_form_is_open(&t->talk));
	talk_form_open(&t->talk, kind_by_name(kind), &t->out);
}

/* A wipe may be of a disk by itself: says that it is of a device. */
static void is_device(struct session *t)
{
	assert_int_equal(t->talk.want, WANT_THING);
	line(t, "2");
	assert_true(talk_form_is_open(&t->talk));
	assert_string_equal(t->talk.kind->name, "data_erased");
}

/* Takes the form with answers such as "origin=network|device_type=tablet". */
static bool taken(struct session *t, const char *answers)
{
	char copy[256], *at = copy, *one;
	struct fields l = { 0 };
	struct fault f;
	snprintf(copy, sizeof copy, "%s", answers);
	while ((one = strsep(&at, "|")) != NULL) {
		char *equals = strchr(one, '=');
		if (equals) {
			*equals = '\0';
			fields_add(&l, one, equals + 1, &f);
		}
	}
	t->now.ms += 1000;
	t->now.id[0]++;
	const bool is_taken = talk_form_take(&t->talk, &l, &t->now, &t->out);
	fields_clear(&l);
	return is_taken;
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
	t.talk.is_typed = true;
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
	refuses("audited", "defect", "batterie faible", "for example battery=60");
	reads("audited", NULL, "defect", "batterie", "battery");
	start(&t);
	lines(&t, "PF0S0001|Lenovo|identified|laptop||||PF0S0001|tested|clavier, batterie 60 %");
	expect_said(&t, "a weak battery still works");
	lines(&t, "-|PF0S0001|audited||batterie=60|");
	expect_field(&t, 2, "battery_percent", "60");
	expect_good(&t, 2);
	stop(&t);
}

static void a_form_has_its_defaults(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	form(&t, "PF0S0001", "received");
	/* but none for what only a person knows */
	assert_false(taken(&t, "maker=Lenovo|device_type=tablet|donor="));
	expect_said(&t, "Who gave it? an answer is needed here");
	assert_false(taken(&t, "maker=Lenovo|donor_type=company|donor="));
	expect_said(&t, "What is it? an answer is needed here");
	assert_true(taken(&t, "maker=Lenovo|donor_type=company|device_type=tablet|donor="));
	expect_field(&t, 0, "maker", "Lenovo");
	expect_field(&t, 0, "origin", "external");
	expect_field(&t, 0, "device_type", "tablet");
	expect_good(&t, 0);
	/* several answers to one question, none at all, and none given: it is proposed again */
	form(&t, "PF0S0001", "audited");
	assert_true(taken(&t, "defect=|defect=display|defect=battery"));
	expect_field(&t, 1, "defect", "display,battery");
	form(&t, "PF0S0002", "audited");
	assert_true(taken(&t, "defect="));
	assert_null(fields_value(&t.talk.pending[2], "defect"));
	assert_null(fields_value(&t.talk.pending[2], "maker"));    /* it may be another one */
	/* what failed in one device is not what fails in the next */
	form(&t, "PF0S0001", "tested");
	assert_true(taken(&t, "failed=|failed=battery"));
	form(&t, "PF0S0001", "tested");
	assert_false(taken(&t, ""));
	expect_said(&t, "found broken and not repaired");
	line(&t, "<");
	form(&t, "PF0S0002", "received");
	assert_true(taken(&t, "donor_type=company|device_type=laptop"));
	form(&t, "PF0S0002", "tested");
	assert_true(taken(&t, ""));
	assert_null(strstr(fields_value(&t.talk.pending[5], "results"), "failure"));
	stop(&t);
}

/* All answers count or none: what a person has to say is asked for again. */
static void a_form_is_taken_whole(void **state)
{
	struct talk_question q[TALK_QUESTIONS_MAX];
	const struct fields none = { 0 };
	struct session t;
	(void)state;
	start(&t);
	form(&t, "PF0S0001", "data_erased");
	is_device(&t);
	const unsigned count = talk_form(&t.talk, &none, q);
	unsigned first = 0;
	while (first < count && (!q[first].is_asked || *q[first].value || q[first].step.optional))
		first++;
	assert_string_equal(q[first].step.field, "technique");
	assert_false(taken(&t, "maker=Lenovo|technique=overwrite|verification=full"));
	expect_said(&t, "Did the wipe succeed? an answer is needed");
	assert_int_equal(t.talk.want, WANT_OWNER);
	assert_int_equal(t.talk.pending_count, 0);
	assert_true(taken(&t, "maker=HP|technique=1|verification=3|result=1"));
	expect_field(&t, 0, "maker", "HP");
	expect_good(&t, 0);
	stop(&t);
}

static void a_form_asks_for_what_is_missing(void **state)
{
	struct session t;
	(void)state;
	start(&t);
	form(&t, "PF0S0001", "made_available");
	assert_string_equal(t.talk.kind->name, "made_available");
	assert_false(taken(&t, "mode=solidarity_sale|public=everyone"));
	expect_said(&t, "Price in euros");
	assert_true(taken(&t, "mode=solidarity_sale|public=everyone|price_cents=120"));
	expect_field(&t, 0, "price_cents", "120,00");
	stop(&t);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(people_answer_in_their_units),
		cmocka_unit_test(words_are_those_of_the_list),
		cmocka_unit_test(participles_are_answers),
		cmocka_unit_test(a_weak_battery_is_no_defect),
		cmocka_unit_test(a_form_has_its_defaults),
		cmocka_unit_test(a_form_is_taken_whole),
		cmocka_unit_test(a_form_asks_for_what_is_missing),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
