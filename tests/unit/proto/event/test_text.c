/* Tests of the few text fields that have a form. */
#include "proto/event/check.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "proto/base/limits.h"

static void passes(const char *field, const char *text)
{
	const char *why = text_refusal(field, text);
	if (why)
		fail_msg("%s \"%s\" %s", field, text, why);
}

static void is_refused(const char *field, const char *text, const char *because)
{
	const char *why = text_refusal(field, text);
	if (!why || !strstr(why, because))
		fail_msg("%s \"%s\": \"%s\" does not say \"%s\"", field, text, why ? why : "", because);
}

static void no_name_is_refused(void **state)
{
	static const char *const field[] = {
		"model", "tool", "lot", "agreement", "need", "grid", "carrier", "witness_role",
		"operator", "scope", "prescriber", "serial", "value", "donor",
		"recipient", "field-of-the-future",
	};
	(void)state;
	for (size_t i = 0; i < sizeof field / sizeof *field; i++) {
		passes(field[i], "Maëlys Le Guennec");
		passes(field[i], "06 12 34 56 78");
		passes(field[i], "the customer does not want it to leave; ask her");
		is_refused(field[i], "", "is empty");
		is_refused(field[i], "a\nb", "control characters");
	}
}

static void structures_have_numbers(void **state)
{
	(void)state;
	passes("donor", "21310555400017");
	passes("recipient", "830339875");
	is_refused("donor", "2131055540001", "SIREN");
	is_refused("recipient", "0561000000", "SIREN");
	/* of a member, whom no text stays with */
	passes("structure", "W751234567");
	passes("structure", "mairie-31");
	is_refused("structure", "Mairie de Muret", "SIRET");
	passes("title", "Atelier Été & Réemploi");
	is_refused("title", "Atelier du Lac 05 61 00 00 00", "telephone");
	is_refused("title", "atelier@example.org", "telephone");
}

static void dates_and_places_have_forms(void **state)
{
	(void)state;
	passes("commune", "2A004");
	is_refused("commune", "31000x", "INSEE");
	is_refused("department", "20", "Corsica");
	passes("retired_on", "2026-02-28");
	is_refused("retired_on", "2026-02-30", "YYYY-MM-DD");
	passes("in_service_on", "2019");
	is_refused("expires_on", "2019", "YYYY-MM-DD");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_name_is_refused),
		cmocka_unit_test(structures_have_numbers),
		cmocka_unit_test(dates_and_places_have_forms),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
