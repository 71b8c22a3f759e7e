/* Tests of what leaves a workshop: known words and numbers do, all else stays. */
#include "proto/redaction/leaves.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "proto/wire/unpack.h"
#include "tests/unit/events.h"
#include "tests/unit/logs.h"

/* What a test event leaves at home. */
struct home {
	unsigned codes, kept;
	char placed[4][256];
};

static bool is_member(void *ctx, const char *name)
{
	(void)ctx;
	return !strcmp(name, "atelier-quimper");
}

static const char *code(void *ctx, const char *field, const char *text, const struct ident *id)
{
	struct home *h = ctx;
	assert_true(*field && *text && (!id || *id->value || id->junk));
	h->codes++;
	return "x-gqmrhmpgnrnf";
}

static bool keep(void *ctx, const char *placed)
{
	struct home *h = ctx;
	assert_true(h->kept < 4);
	snprintf(h->placed[h->kept++], sizeof *h->placed, "%s", placed);
	return true;
}

static struct leaving at_home(struct home *h)
{
	return (struct leaving){ .is_member = is_member, .code = code, .keep = keep, .ctx = h };
}

static Trac__Event *left(const char *kind, const char *pairs, struct home *h)
{
	const struct leaving how = at_home(h);
	struct buffer b;
	struct fault f;
	*h = (struct home){ 0 };
	buffer_init(&b, ENTRY_SIZE_MAX);
	event_build(&b, kind, pairs, 1);
	Trac__Event *e = event_open(SPAN(b), &f);
	assert_non_null(e);
	const int changed = leaves_only(e, &how);
	assert_int_equal(changed, h->codes + h->kept);
	buffer_clear(&b);
	return e;
}

/* What becomes of a lot, a serial or a model: "" when nothing is said. */
static void lot_becomes(const char *lot, const char *wanted)
{
	struct home h;
	Trac__Event *e = left("received", "serial=5CG8301XYZ maker=HP origin=network", &h);
	const struct leaving how = at_home(&h);
	char own[TEXT_MAX + 1];
	snprintf(own, sizeof own, "%s", lot);
	e->lot = own;
	leaves_only(e, &how);
	if (strcmp(e->lot, wanted))
		fail_msg("lot \"%s\" became \"%s\"", lot, e->lot);
	e->lot = NULL;
	unpack_free(e);
}

static void model_becomes(const char *model, const char *wanted)
{
	struct home h;
	Trac__Event *e = left("received", "serial=5CG8301XYZ maker=HP origin=network", &h);
	const struct leaving how = at_home(&h);
	char own[TEXT_MAX + 1];
	snprintf(own, sizeof own, "%s", model);
	e->received->model = own;
	leaves_only(e, &how);
	if (strcmp(e->received->model ? e->received->model : "", wanted))
		fail_msg("model \"%s\" became \"%s\"", model, e->received->model);
	e->received->model = NULL;
	unpack_free(e);
}

static bool leaves_as(Trac__IdentifierKind kind, const char *value)
{
	struct home h;
	Trac__Event *e = left("received", "serial=5CG8301XYZ maker=HP origin=network", &h);
	const struct leaving how = at_home(&h);
	char *const serial = e->device[0]->value;
	e->device[0]->kind = kind;
	e->device[0]->value = (char *)value;
	const bool leaves = leaves_only(e, &how) == 0;
	e->device[0]->value = serial;
	unpack_free(e);
	return leaves;
}

static void numbers_of_makers_leave(void **state)
{
	static const char *const number[] = {
		"5CG8301XYZ", "CND0AKLS", "PF0ABCDE", "PF17YUN1", "C02XLAKEJGH5", "C02XLAKEJGWL",
		"NXGDLEF0026370A5A57600", "HANXCV123456789", "DSEK012345", "YLBV123456",
		"4E123456H", "CN-0FPTX1-72872-89C-A3DB-A04", "WD-WCC4N1234567", "WD-WMAZA1234567",
		"ZFNAB1CD",
		"S4EUNX0M715234", "BTWL406001AB240DGN", "PHDV1234ABE", "1234567",
		"50026B7783E4A1B2",
		"0000_0000_0100_0000_E4D2_5CC1_FACE_5201.", "eui.0025385b81b2c3d4", "XHQVKLMNTR",
		"612345680", "202600000417", "PC-0042", "INV-00417", "SIC-0012", "K7QX-3M9T-C",
	};
	static const char *const name[] = {
		"LEGUENNEC", "PC-LEGUENNEC", "PC-LEGUENNEC-01", "leguennec2026", "LEGUENNEC2",
		"SSD-MAELYS", "MAELYS_PC3", "PC MAELYS 2", "PORT-EVA-01", "PC-LEE-2", "EVA2", "0612345678",
		"06 12 34 56 78", "185057800608491", "Maëlys", "\xd0\x98\xd0\xb2\xd0\xb0\xd0\xbd-2",
	};
	(void)state;
	for (size_t i = 0; i < sizeof number / sizeof *number; i++) {
		if (!leaves_as(TRAC__IDENTIFIER_KIND__LABEL, number[i]))
			fail_msg("%s stays", number[i]);
		if (leaves_as(TRAC__IDENTIFIER_KIND__ASSET_TAG, number[i]))
			fail_msg("the inventory number %s leaves", number[i]);
	}
	for (size_t i = 0; i < sizeof name / sizeof *name; i++) {
		if (leaves_as(TRAC__IDENTIFIER_KIND__LABEL, name[i]))
			fail_msg("%s leaves", name[i]);
	}
}

static void serial_leaves(const char *serial, bool wanted)
{
	struct home h;
	char pairs[100];
	snprintf(pairs, sizeof pairs, "serial=%s maker=Dell origin=network", serial);
	Trac__Event *e = left("received", pairs, &h);
	if (!strcmp(e->device[0]->value, serial) != wanted)
		fail_msg("%s %s", serial, wanted ? "stays" : "leaves");
	unpack_free(e);
}

/* Tags of Dell may be letters but for one digit, or all. */
static void serials_of_letters_leave(void **state)
{
	static const char *const serial[] = {
		"DYKLPN2",       "BYRLKX2",        "PBKAMR2",          "ALPHA00030",
		"BELOW00001",    "SQFUKCP",        "VXNYQAF",          "SVGHAGLUFL",
		"CNK0612345678", "2AUS0612345678", "LXPAW06123456789",
	};
	static const char *const name[] = {
		"guichaoua2026", "PC-THEPAUT-01", "YVINEC", "LAMBERT", "0612345678",
		"Dupont0612345678", "LUC0561234567", "Client06.12.34.56.78", "BLANC0033612345678",
	};
	(void)state;
	for (size_t i = 0; i < sizeof serial / sizeof *serial; i++)
		serial_leaves(serial[i], true);
	for (size_t i = 0; i < sizeof name / sizeof *name; i++)
		serial_leaves(name[i], false);
}

static void lots_of_known_words_leave(void **state)
{
	static const char *const known[] = {
		"2026-03", "palette 7", "don-entreprise-2026", "M12", "20260312", "TLS-2026-03",
		"x-gqmrhmpgnrnf",
	};
	static const char *const typed[] = {
		"don Le Guennec", "leguennec-mars-2026", "CAF 4821375 K", "1 85 05 78 006 084", "Eva 2026",
		"chez Maëlys", "06.12.34.56.78", "+32 475 12 34 56", "maelys@example.org",
	};
	(void)state;
	for (size_t i = 0; i < sizeof known / sizeof *known; i++)
		lot_becomes(known[i], known[i]);
	for (size_t i = 0; i < sizeof typed / sizeof *typed; i++)
		lot_becomes(typed[i], "x-gqmrhmpgnrnf");
}

static void words_of_products_leave(void **state)
{
	(void)state;
	model_becomes("HP EliteBook 840 G5", "HP EliteBook 840 G5");
	model_becomes("MacBook Pro (13-inch, M1, 2020)", "MacBook Pro (13-inch, M1, 2020)");
	model_becomes("UX305CA  20L5S0AB00", "UX305CA  20L5S0AB00");
	model_becomes("ThinkPad T480 Maëlys", "ThinkPad T480");
	model_becomes("Aspire 5 (papa de Maëlys)", "Aspire 5");
	model_becomes("Latitude 5490 06 12 34 56 78", "");
	model_becomes("Maëlys", "");
}

static void what_is_cut_comes_back(void **state)
{
	struct home h;
	Trac__Event *e = left("identified", "serial=5CG8301XYZ maker=HP device_type=laptop "
			      "medium=S4EUNX0M715:ssd medium=S4EUNX0M716:ssd", &h);
	(void)state;
	assert_int_equal(h.codes + h.kept, 0);
	char model[] = "SSD Maelys";
	const struct leaving how = at_home(&h);
	e->identified->medium[1]->model = model;
	assert_int_equal(leaves_only(e, &how), 1);
	assert_string_equal(e->identified->medium[1]->model, "SSD");
	assert_string_equal(h.placed[0], "identified.0.medium.1.model.0=SSD Maelys");
	leaves_return(e, h.placed[0]);
	assert_string_equal(e->identified->medium[1]->model, "SSD Maelys");
	leaves_return(e, "identified.0.medium.7.model.0=nobody");
	leaves_return(e, "received.0.model.0=nobody");
	leaves_return(e, "nonsense");
	assert_string_equal(e->identified->medium[1]->model, "SSD Maelys");
	unpack_free(e);
}

static void who_takes_a_device_is_known(void **state)
{
	struct home h;
	Trac__Event *e = left("transfer_sent", "serial=5CG8301XYZ recipient=atelier-quimper "
			      "nature=ownership", &h);
	(void)state;
	assert_string_equal(e->transfer_sent->recipient, "atelier-quimper");
	unpack_free(e);
	e = left("transfer_sent", "serial=5CG8301XYZ recipient=leguennec nature=ownership", &h);
	assert_string_equal(e->transfer_sent->recipient, "x-gqmrhmpgnrnf");
	unpack_free(e);
	e = left("os_installed", "serial=5CG8301XYZ system=maelys version=5 licence=free_software", &h);
	assert_string_equal(e->os_installed->system, "x-gqmrhmpgnrnf");
	unpack_free(e);
}

static void a_prescriber_goes_by_its_number(void **state)
{
	static const char *const said[][2] = {
		{ "CCAS Guerlesquin 263100174", "263100174" }, { "263100174", "263100174" },
		{ "Les Amis de Guerlesquin (W751234567)", "W751234567" },
		{ "CCAS Guerlesquin 263100175", "x-gqmrhmpgnrnf" }, { "CCAS", "CCAS" },
	};
	struct home h;
	Trac__Event *e = left("made_available", "serial=5CG8301XYZ mode=donation recipient_type=final_user "
			      "public=low_income department=31", &h);
	const struct leaving how = at_home(&h);
	char own[TEXT_MAX + 1];
	(void)state;
	for (size_t i = 0; i < sizeof said / sizeof *said; i++) {
		snprintf(own, sizeof own, "%s", said[i][0]);
		e->made_available->prescriber = own;
		leaves_only(e, &how);
		assert_string_equal(e->made_available->prescriber, said[i][1]);
	}
	assert_string_equal(h.placed[0], "made_available.0.prescriber.0=CCAS Guerlesquin 263100174");
	e->made_available->prescriber = NULL;
	unpack_free(e);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(numbers_of_makers_leave),
		cmocka_unit_test(serials_of_letters_leave),
		cmocka_unit_test(lots_of_known_words_leave),
		cmocka_unit_test(words_of_products_leave),
		cmocka_unit_test(what_is_cut_comes_back),
		cmocka_unit_test(who_takes_a_device_is_known),
		cmocka_unit_test(a_prescriber_goes_by_its_number),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
