/*
 * Tests that a file says the same however people, Windows and spreadsheets save it. Each round
 * saves a sample again in ways that follow from its seed, which a failure names.
 */
#include "cli/workshop/files/report.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>
#include <iconv.h>
#include <jansson.h>

#include "cli/workshop/files/list.h"
#include "proto/ident/ident.h"
#include "proto/wire/unpack.h"
#include "tests/unit/files_help.h"

#define ROUNDS 60
#define ROOM (256 * 1024)

static uint64_t seed;

/* One of `most` ways, from a linear congruential generator. */
static unsigned way(unsigned most)
{
	seed = seed * 6364136223846793005u + 1442695040888963407u;
	return (unsigned)(seed >> 33) % most;
}

/* --- letters and lines --- */

static void convert(const char *set, const char *mark, size_t size, struct buffer *b)
{
	char *out = malloc(ROOM), *in = (char *)b->data, *end = out;
	size_t left = b->used, room = ROOM;
	const iconv_t to = iconv_open(set, "UTF-8");
	assert_true(out && to != (iconv_t)-1);
	assert_int_equal(iconv(to, &in, &left, &end, &room), 0);
	iconv_close(to);
	buffer_reset(b);
	write_bytes(b, mark, size);
	write_bytes(b, out, (size_t)(end - out));
	free(out);
}

/* Ends the lines as Windows, and gives the text in one of the sets that it writes. */
static void save_text(struct buffer *b, bool is_table)
{
	struct buffer lines;
	buffer_init(&lines, ROOM);
	const char *end = way(2) ? "\r\n" : !is_table && !way(3) ? "\r" : "\n";
	for (size_t i = 0; i < b->used; i++) {
		if (b->data[i] == '\n')
			write_bytes(&lines, end, strlen(end));
		else
			write_u8(&lines, b->data[i]);
	}
	buffer_clear(b);
	*b = lines;
	switch (way(is_table ? 5 : 4)) {
	case 0: convert("UTF-16LE", "\xff\xfe", 2, b); break;
	case 1: convert("UTF-16BE", "\xfe\xff", 2, b); break;
	case 2: convert("UTF-8", "\xef\xbb\xbf", 3, b); break;
	case 3: break;
	case 4: convert("WINDOWS-1252", "", 0, b); break;
	}
}

/* --- the output of tools --- */

/* All that becomes part of an event or of its id. */
static void describe(enum report_format format, struct span s, struct buffer *out)
{
	struct report found;
	struct fault f = { .code = FAULT_NONE };
	buffer_reset(out);
	if (report_recognise(s) != format || report_read(format, s, &found, &f) < 0)
		fail_msg("seed %llu: %s, %s: %s", (unsigned long long)seed, report_name(format),
			 report_name(report_recognise(s)), f.text);
	const struct found_device *d = &found.device;
	write_format(out, "%s %s %s %s %s %s %d %llu", d->serial, d->maker, d->model, d->uuid,
		     d->board_serial, d->cpu, d->type, (unsigned long long)d->memory_bytes);
	for (unsigned i = 0; i < found.disk_count; i++) {
		const struct report_disk *m = &found.disk[i];
		write_format(out, "\n%s %s %s %d %d %llu", m->serial, m->model, m->wwn, m->type,
			     m->interface, (unsigned long long)m->capacity_bytes);
	}
	for (unsigned i = 0; i < found.wipe_count; i++) {
		const struct report_wipe *e = &found.wipe[i];
		write_format(out, "\n%s %s %d %d %u %s ", wiped_disk(&found, e)->serial, e->method, e->result,
			     e->verified, e->passes, e->doubt);
		write_bytes(out, e->run.b, HASH_SIZE);
	}
	report_clear(&found);
	assert_false(out->failed);
}

/* Programs that pass JSON on order, indent and escape it in their own way. */
static void save_json(const char *text, size_t size, struct buffer *b)
{
	static const size_t ways[] = {
		JSON_INDENT(4), JSON_COMPACT, JSON_SORT_KEYS | JSON_INDENT(1),
		JSON_ENSURE_ASCII | JSON_INDENT(2),
	};
	json_t *j = json_loadb(text, size, 0, NULL);
	char *again = json_dumps(j, ways[way(4)]);
	assert_non_null(again);
	write_format(b, "%s%s%s", way(3) ? "" : "WARNING: no database\n", again,
		     way(2) ? "" : "\n\n");
	free(again);
	json_decref(j);
}

struct sample {
	const char *path;
	enum report_format format;
};

/* Saves the text again in one way, and expects the same findings. */
static void check_again(const struct sample *from, const struct buffer *text,
			const struct buffer *first, unsigned round)
{
	struct buffer saved, found;
	buffer_init(&saved, ROOM);
	buffer_init(&found, ROOM);
	seed = round;
	if (strstr(from->path, ".json"))
		save_json((const char *)text->data, text->used, &saved);
	else
		write_bytes(&saved, text->data, text->used);
	save_text(&saved, false);
	describe(from->format, (struct span){ saved.data, saved.used }, &found);
	if (found.used != first->used || memcmp(found.data, first->data, first->used))
		fail_msg("%s, round %u:\n%.*s\nnot\n%.*s", from->path, round, (int)found.used,
			 found.data, (int)first->used, first->data);
	buffer_clear(&saved);
	buffer_clear(&found);
}

static void test_tools(void **state)
{
	static const struct sample samples[] = {
		{ "lshw/lshw.json", REPORT_LSHW },
		{ "glpi/glpi-inventory.json", REPORT_GLPI_JSON },
		{ "smartctl/smartctl-sda.json", REPORT_SMARTCTL },
		{ "lsblk/lsblk.json", REPORT_LSBLK },
		{ "workbench/snapshot.json", REPORT_WORKBENCH },
		{ "glpi_xml/agent.xml", REPORT_GLPI_XML },
		{ "dmidecode/dmidecode.txt", REPORT_DMIDECODE },
		{ "hdparm/hdparm-I-sda.txt", REPORT_HDPARM },
		{ "nwipe/nwipe042-four-zero.log", REPORT_NWIPE },
		{ "nwipe/nwipe033-sda-dodshort.log", REPORT_NWIPE },
	};
	struct buffer text, first;
	(void)state;
	buffer_init(&text, ROOM);
	buffer_init(&first, ROOM);
	for (size_t i = 0; i < sizeof samples / sizeof *samples; i++) {
		char path[128];
		snprintf(path, sizeof path, "tests/fuzz/corpus/%s", samples[i].path);
		files_get(path, &text);
		describe(samples[i].format, (struct span){ text.data, text.used }, &first);
		for (unsigned round = 0; round < ROUNDS; round++)
			check_again(&samples[i], &text, &first, round);
	}
	buffer_clear(&text);
	buffer_clear(&first);
}

/* --- lists --- */

/* Several ways to type each cell of one device. */
static const char *const titles[][3] = {
	{ "N° de série", "SERIAL", "Numero de serie" }, { "Marque", "Fabricant", "maker" },
	{ "Modèle", "MODELE", "modèle (texte)" }, { "Date de collecte", "Date", "reçu le" },
};
static const char *const cells[][4] = {
	{ "5CG8123ABC", "S/N 5CG8123ABC", "=\"5CG8123ABC\"", "  5CG8123ABC " },
	{ "HP", "H.P.", "hp ", "HP" },
	{ "EliteBook 840 réparé", "EliteBook 840 réparé ", "EliteBook 840 réparé",
	  "EliteBook 840 réparé" },
	{ "12/03/2026", "2026-03-12", "12 mars 2026", "12.3.2026" },
};
#define COLUMNS (sizeof cells / sizeof *cells)

static void write_cell(struct buffer *b, const char *text, char separator, bool quoted)
{
	const bool needs = quoted || (*text != '=' && strchr(text, separator));
	if (*text == '=')                      /* as a spreadsheet saves a formula */
		write_format(b, "\"=\"\"%.*s\"\"\"", (int)strlen(text) - 3, text + 2);
	else
		write_format(b, "%s%s%s", needs ? "\"" : "", text, needs ? "\"" : "");
}

static void save_list(struct buffer *b)
{
	const char separator = ";,\t"[way(3)];
	const bool quoted = way(2), has_remark = way(2), is_shifted = way(2);
	if (!way(4))
		write_format(b, "sep=%c\n", separator);
	if (!way(3))
		write_format(b, "Dons de la mairie\n\n");
	for (unsigned line = 0; line < 2; line++) {
		if (is_shifted)
			write_u8(b, (uint8_t)separator);
		for (unsigned i = 0; i < COLUMNS; i++) {
			if (i)
				write_u8(b, (uint8_t)separator);
			write_cell(b, line ? cells[i][way(4)] : titles[i][way(3)], separator,
				   quoted);
		}
		if (has_remark)
			write_format(b, "%c%s", separator, line ? "écran fêlé" : "Remarques");
		write_format(b, "\n");
	}
	if (!way(3))
		write_format(b, "\nTotal : 1\n");
}

/* What the event says, as other nodes understand it. */
static void describe_event(const struct buffer *event, struct buffer *out)
{
	struct fault f;
	struct ident device;
	Trac__Event *e = unpack(&trac__event__descriptor, (struct span){ event->data, event->used },
				0, &f);
	assert_non_null(e);
	ident_normalise(e->device[0], &device);
	write_format(out, "%s of %s, %s, %lld", device.value, device.scope, e->received->model,
		     (long long)e->time_ms / 86400000);
	write_u8(out, 0);
	unpack_free(e);
}

static void read_event(const char *path, struct buffer *out)
{
	struct map said = { .column = { .count = 0 } };
	struct list *l = calloc(1, sizeof *l);
	struct fields row = { .count = 0 };
	struct fault f = { .code = FAULT_NONE };
	struct defaults d = { .commune = "31254", .now_ms = 1773500000000, .id = { 7 } };
	uint8_t id[EVENT_ID_SIZE];
	struct buffer event;
	buffer_init(&event, 2 * ENTRY_SIZE_MAX);
	assert_int_equal(fields_add(&said.fixed, "kind", "received", &f), 0);
	assert_int_equal(fields_add(&said.fixed, "origin", "external", &f), 0);
	assert_int_equal(fields_add(&said.fixed, "donor_type", "school", &f), 0);
	int rc = l ? list_open(l, path, NULL, &said, &f) : -1;
	if (rc == 0)
		rc = list_next(l, &row, &f) == 1 ? fields_event(&row, &d, &event, id, &f) : -1;
	if (rc < 0)
		fail_msg("%s: %s", path, f.text);
	assert_int_equal(list_next(l, NULL, &f), 0);
	describe_event(&event, out);
	buffer_clear(&event);
	fields_clear(&row);
	fields_clear(&said.fixed);
	list_close(l);
	free(l);
}

static void test_lists(void **state)
{
	char path[64];
	struct buffer event, saved;
	(void)state;
	setenv("TZ", "Europe/Paris", 1);
	for (unsigned round = 0; round < 4 * ROUNDS; round++) {
		seed = round;
		snprintf(path, sizeof path, "/tmp/trac-saved-%d-round-%u", (int)getpid(), round);
		buffer_init(&saved, ROOM);
		buffer_init(&event, ROOM);
		save_list(&saved);
		save_text(&saved, true);
		files_put(path, (struct span){ saved.data, saved.used });
		read_event(path, &event);
		if (strcmp((const char *)event.data, "5CG8123ABC of HP, EliteBook 840 réparé, 20524"))
			fail_msg("%s gives %s", path, (const char *)event.data);
		buffer_clear(&event);
		buffer_clear(&saved);
		unlink(path);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_tools),
		cmocka_unit_test(test_lists),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
