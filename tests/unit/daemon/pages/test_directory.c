/* Tests of the public directory: the search, neighbours, the order, and its limits. */
#include "daemon/pages/directory.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define OCTOBER (2026 * 12 + 9)

static struct buffer out;

static const char *render(struct facts_directory *d, const char *query, const char *hub_contact)
{
	struct imprint imprint = { .contact = "" };
	snprintf(imprint.contact, sizeof imprint.contact, "%s", hub_contact);
	const struct page p = { &out, true, "Hub", "./", "", GROUP_WORKSHOPS, &imprint };
	buffer_clear(&out);
	buffer_init(&out, DIRECTORY_BYTES_MAX);
	page_directory(&p, d, query);
	write_u8(&out, 0);
	assert_false(out.failed);
	return (const char *)out.data;
}

static void a_department_is_found_by_postal_code_number_or_name(void **state)
{
	static const char *const found[][2] = {
		{ "31", "31" },        { " 31 000 ", "31" },      { "9", "09" },
		{ "ARIÈGE", "09" },    { "cotes d’armor", "22" }, { "2a", "2A" },
		{ "20000", "2A" },     { "20200", "2B" },         { "97400", "974" },
		{ "94", "94" },        { "Loire", "42" },         { "9000", "09" },
		{ "Gers (32)", "32" },
	};
	static const char *const unknown[] = { "", "0", "99", "310000", "Atlantide", "\xc3", "?" };
	(void)state;
	for (size_t i = 0; i < sizeof found / sizeof *found; i++)
		assert_int_equal(place_search(found[i][0]), place_find(found[i][1]));
	for (size_t i = 0; i < sizeof unknown / sizeof *unknown; i++)
		assert_int_equal(place_search(unknown[i]), -1);
}

static void workshops_are_ordered_by_place_and_name_with_silent_ones_last(void **state)
{
	struct facts_entry entry[] = {
		{ "Silent", "09122", "09", "", "", 0, OCTOBER - 2, false },
		{ "Zèbre", "31555", "31", "05 00 00 00 00", "", 0, OCTOBER, true },
		{ "Tarn", "81004", "81", "", "", 0, OCTOBER, true },
		{ "Écran", "31555", "31", "", "", 1 << 5, OCTOBER, true },
		{ "Aude", "11069", "11", "", "", 1 << 1 | 1 << 2 | 1 << 5, OCTOBER, true },
		{ "New", "", "", "", "", 0, 0, false },
	};
	static const char *const order[] = {
		"<h3>Aude",
		"Portables, fixes et écrans",
		"<h3>Écran",
		"Toulouse, Haute-Garonne (31)",
		"<dd>Écrans<",
		"<h3>Zèbre",
		"<h3>Tarn",
		"<h3>Silent",
		"août 2026",
		"<h3>New",
		"Pas encore d'activité",
	};
	struct facts_directory d = { .count = sizeof entry / sizeof *entry, .entry = entry };
	(void)state;
	const char *at = render(&d, "", "");
	assert_null(strstr(at, "mailto:"));
	assert_null(strstr(at, "transmet"));
	for (size_t i = 0; i < sizeof order / sizeof *order; i++) {
		at = strstr(at, order[i]);
		assert_non_null(at);
	}
	at = render(&d, "32", "hub@hub.example");
	assert_non_null(strstr(at, "Aucun atelier dans ce département"));
	assert_non_null(strstr(at, "<h3>Zèbre"));
	assert_null(strstr(at, "<h3>Tarn"));
}

static void the_largest_directory_fits_its_message_and_its_page(void **state)
{
	struct facts_directory back, d = { .count = FACTS_WORKSHOPS_MAX };
	struct buffer message = { .max = FRAME_BYTES_MAX };
	(void)state;
	d.entry = calloc(d.count, sizeof *d.entry);
	assert_non_null(d.entry);
	for (struct facts_entry *e = d.entry; e < d.entry + d.count; e++) {
		*e = (struct facts_entry){ .commune = "97411", .department = "974" };
		memset(e->title, '<', TITLE_MAX);
		memset(e->hours, '<', TITLE_MAX);
		memset(e->contact, '<', NOTICE_MAX);
	}
	facts_directory_write(&d, &message);
	assert_false(message.failed);
	assert_int_equal(facts_directory_read((struct span){ message.data, message.used }, &back),
			 0);
	assert_int_equal(back.count, d.count);
	assert_string_equal(back.entry[0].contact, d.entry[0].contact);
	assert_string_equal(back.entry[d.count - 1].title, d.entry[0].title);
	assert_null(strstr(render(&back, "", "hub@hub.example"), "<<"));
	free(back.entry);
	assert_int_equal(facts_directory_read((struct span){ message.data, 99 }, &back), -1);
	free(back.entry);
	free(d.entry);
	buffer_clear(&message);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_department_is_found_by_postal_code_number_or_name),
		cmocka_unit_test(workshops_are_ordered_by_place_and_name_with_silent_ones_last),
		cmocka_unit_test(the_largest_directory_fits_its_message_and_its_page),
	};
	const int failed = cmocka_run_group_tests(tests, NULL, NULL);
	buffer_clear(&out);
	return failed;
}
