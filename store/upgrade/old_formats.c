/* Parses the files of older versions. A damaged part is skipped, and the rest is imported. */
#include "store/upgrade/old_formats.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "proto/publication/publication.h"
#include "proto/redaction/name.h"
#include "store/private/actions.h"
#include "store/private/donors.h"
#include "store/private/facts.h"
#include "store/private/imported_lists.h"
#include "store/private/notes.h"
#include "store/private/people.h"
#include "store/private/review_items.h"
#include "store/private/saved_answers.h"
#include "store/private/sql.h"
#include "store/private/texts.h"
#include "store/private/trays.h"
#include "store/upgrade/review_reasons.h"

static int stored(int rc)
{
	return rc < 0 ? -1 : 1;
}

/* Splits a line into `count` cells, of which the last takes the rest. Missing cells are "".
 * Returns the number of cells that the line has. */
static unsigned split(char *line, const char *separator, const char **cell, unsigned count)
{
	unsigned found = 0;
	for (unsigned i = 0; i < count; i++) {
		found += line != NULL;
		cell[i] = !line ? "" : i + 1 < count ? strsep(&line, separator) : line;
	}
	return found;
}

/* --- files of lines --- */

/* KEY <tab> TEXT */
static int import_text(struct old_import *x, char *line)
{
	const char *cell[2];
	return split(line, "\t", cell, 2) < 2
		       ? 0
		       : stored(texts_add(x->db, cell[0], cell[1], x->fault));
}

/* CODE <space> NAME, where the code "-" marks a role. People could edit this file. */
static int import_person(struct old_import *x, char *line)
{
	char key[NAME_FOLDED_SIZE];
	const char *cell[2];
	if (*line == '#')
		return 1;
	if (split(line, " ", cell, 2) < 2 || !*cell[0])
		return 0;
	name_sort_key(cell[1], key);
	return stored(
		sql_run(x->db,
			"INSERT INTO person (code, name, name_key) SELECT nullif(?1, '-'), ?2, ?3 "
			"WHERE NOT EXISTS (SELECT 1 FROM person WHERE name_key = ?3 AND name = ?2 "
			"AND +code IS nullif(?1, '-'))",
			SQL_ARGS(sql_text(cell[0]), sql_text(cell[1]), sql_text(key)), x->fault));
}

/* DAY <tab> IDENTIFIER <tab> TEXT */
static int import_note(struct old_import *x, char *line)
{
	const char *cell[3];
	if (split(line, "\t", cell, 3) < 3)
		return 0;
	const struct note_row row = { .day = cell[0], .device = cell[1], .text = cell[2] };
	return stored(notes_add(x->db, &row, x->fault));
}

/* Time, worker, id, kind, entries, subject, person or @EVENT, and answers, separated by tabs. */
static int import_action(struct old_import *x, char *line)
{
	const char *cell[8];
	split(line, "\t", cell, 8);
	if (!*cell[2] || !*cell[3])
		return 0;
	const bool is_hand_over = *cell[6] == '@';
	const struct action_row row = {
		.ms = strtoll(cell[0], NULL, 10),
		.worker = cell[1],
		.id = cell[2],
		.kind = cell[3],
		.entries = cell[4],
		.subject = cell[5],
		.person = is_hand_over ? "" : cell[6],
		.hand_over = is_hand_over ? cell[6] + 1 : "",
		.answers = cell[7],
	};
	return stored(actions_add(x->db, &row, x->fault));
}

/* NUMBER <space> NAME */
static int import_donor(struct old_import *x, char *line)
{
	const char *cell[2];
	return split(line, " ", cell, 2) < 2
		       ? 0
		       : stored(donors_add(x->db, cell[0], cell[1], x->fault));
}

/* Hash, first entry, number of rows and hashes of answers, separated by tabs. */
static int import_list(struct old_import *x, char *line)
{
	const char *cell[4];
	if (split(line, "\t", cell, 4) < 4)
		return 0;
	const struct imported_list row = { cell[0], cell[1], strtoll(cell[2], NULL, 10), cell[3] };
	return stored(imported_lists_add(x->db, &row, x->fault));
}

/* "tray", worker, action and answers; then for each item its place, time and code. */
static int import_tray(struct old_import *x, char *line)
{
	const char *cell[4];
	if (split(line, "\t", cell, 4) < 3)
		return 0;
	if (strcmp(cell[0], "tray")) {
		struct tray_item_row item = { 0, x->tray, cell[0], strtoll(cell[1], NULL, 10),
					      cell[2] };
		return x->tray ? stored(trays_store_item(x->db, &item, x->fault)) : 0;
	}
	struct tray_row tray = { .worker = cell[1], .action = cell[2], .answers = cell[3] };
	const int rc = trays_store(x->db, &tray, x->fault);
	x->tray = tray.id;
	return stored(rc);
}

/* MEMBER/INDEX */
static int import_erased(struct old_import *x, char *line)
{
	if (!strchr(line, '/'))
		return 0;
	return stored(erased_add(x->db, line, x->fault));
}

static const char *text_or_null(const struct sql_rows *r, int column)
{
	return sql_column_is_null(r, column) ? NULL : sql_column_text(r, column);
}

/* Skips an item that another file has supplied. An item keeps its number if that is free. */
static int store_review_item(struct old_import *x, struct review_row *row)
{
	int64_t is_known, last;
	const int rc = sql_number(
		x->db, "SELECT 1 FROM review_items WHERE number <= ? AND sha256 = ? AND line = ?",
		SQL_ARGS(sql_int(x->last_review_number), sql_blob(row->sha256.b, HASH_SIZE),
			 sql_int(row->line)),
		&is_known, x->fault);
	if (rc < 0
	    || sql_number(x->db, "SELECT max(number) FROM review_items", NULL, &last, x->fault) < 0)
		return -1;
	if (row->number <= last)
		row->number = last + 1;
	struct old_reason room;
	if (!strcmp(row->state, "accepted") && !strcmp(row->format, "list")) {
		row->why = "";
		row->why_parts = row->row_json = nullptr;
	}
	review_reason_derive(row, &room);
	return is_known ? 1 : stored(review_items_add(x->db, row, x->fault));
}

/* One JSON object. */
static int import_review_item(struct old_import *x, char *line)
{
	/* The operators -> and ->> need SQLite 3.38, and Ubuntu 22.04 has 3.37. */
	static const char fields[] =
		"SELECT"
		" json_extract(?1, '$.number'), json_extract(?1, '$.state'),"
		" json_extract(?1, '$.sha256'), json_extract(?1, '$.kept'),"
		" json_extract(?1, '$.line'), json_extract(?1, '$.at_ms'),"
		" json_extract(?1, '$.file'), json_extract(?1, '$.format'),"
		" json_extract(?1, '$.what'), json_extract(?1, '$.why'),"
		" json_extract(?1, '$.what_parts'), json_extract(?1, '$.why_parts'),"
		" json_extract(?1, '$.likely'), json_extract(?1, '$.reason'),"
		" json_extract(?1, '$.event'),"
		" iif(json_type(?1, '$.row') IS NULL, NULL, json_quote(json_extract(?1, '$.row')))"
		" WHERE CASE WHEN json_valid(?1)"
		" THEN json_extract(?1, '$.state') IN ('waits', 'accepted', 'dismissed') END";
	struct sql_rows r;
	int rc = 0;
	sql_select(&r, x->db, fields, SQL_ARGS(sql_text(line)));
	if (sql_next(&r)) {
		struct review_row row = {
			.number = sql_column_int(&r, 0),
			.state = sql_column_text(&r, 1),
			.line = sql_column_int(&r, 4),
			.ms = sql_column_int(&r, 5),
			.file = sql_column_text(&r, 6),
			.format = sql_column_text(&r, 7),
			.what = sql_column_text(&r, 8),
			.why = sql_column_text(&r, 9),
			.what_parts = text_or_null(&r, 10),
			.why_parts = text_or_null(&r, 11),
			.likely = text_or_null(&r, 12),
			.reason = text_or_null(&r, 13),
			.event = text_or_null(&r, 14),
			.row_json = text_or_null(&r, 15),
		};
		const char *hash = sql_column_text(&r, 2);
		const bool has_hash = hex_read(row.sha256.b, HASH_SIZE, hash) == 0;
		if (hex_read(row.kept.b, HASH_SIZE, sql_column_text(&r, 3)) < 0)
			row.kept = row.sha256;
		if (has_hash && row.number > 0 && row.number < UINT32_MAX)
			rc = store_review_item(x, &row);
	}
	return sql_finish(&r, x->fault) < 0 ? -1 : rc;
}

static int import_line(const struct old_format *format, struct old_import *x, struct span line)
{
	const uint8_t *zero = memrchr(line.data, 0, line.size);
	const size_t skipped = zero ? (size_t)(zero + 1 - line.data) : 0;
	char *text = strndup((const char *)line.data + skipped, line.size - skipped);
	if (zero)
		x->tray = 0;
	const bool is_whole = !zero
			      || (format->line_pattern
				  && fnmatch(format->line_pattern, text, FNM_EXTMATCH) == 0);
	const int rc = is_whole && *text ? format->line(x, text) : 1;
	x->is_damaged |= zero || rc == 0;
	free(text);
	return rc < 0 ? -1 : 0;
}

int old_format_import(const struct old_format *format, struct old_import *x, struct span content)
{
	struct span line;
	if (format->file)
		return format->file(x, content);
	const int rc = sql_number(x->db, "SELECT max(number) FROM review_items", NULL,
				  &x->last_review_number, x->fault);
	if (rc < 0)
		return -1;
	while (span_take_line(&content, &line)) {
		if (import_line(format, x, line) < 0)
			return -1;
	}
	if (format->has_torn_end && !memchr(content.data, 0, content.size))
		return 0;
	return import_line(format, x, content);
}

/* --- files with one value --- */

static int import_answer(struct old_import *x, const char *topic, const char *key,
			 struct span content)
{
	x->is_damaged = memchr(content.data, 0, content.size) != NULL;
	if (x->is_damaged)
		return 0;
	if (strcmp(topic, SAVED_MAP) && content.size > 0 && content.data[content.size - 1] == '\n')
		content.size--;
	char *hash = strndup(key, strcspn(key, "."));
	char *value = strndup((const char *)content.data, content.size);
	const int rc = saved_answers_set(x->db, topic, hash, value, x->fault);
	free(hash);
	free(value);
	return rc;
}

static int import_map(struct old_import *x, struct span content)
{
	return import_answer(x, SAVED_MAP, x->name + strlen("list-"), content);
}

static int import_label_sheet(struct old_import *x, struct span content)
{
	return import_answer(x, SAVED_LABEL_SHEET, "", content);
}

/* Published counts must never change, so those of the database take precedence. */
static int import_households(struct old_import *x, struct span content)
{
	struct households parsed;
	int64_t ignored;
	x->is_damaged = households_read(content, UINT16_MAX, &parsed) < 0;
	households_clear(&parsed);
	const int found = fact_get_number(x->db, FACT_HOUSEHOLDS_PUBLISHED, &ignored, x->fault);
	if (found != 0 || x->is_damaged)
		return found < 0 ? -1 : 0;
	return fact_set_text(x->db, FACT_HOUSEHOLDS_PUBLISHED, content, x->fault);
}

/* --- recipients --- */

/* The file begins with a time (u64). Each record has the size of its ciphertext (u16), a nonce and
 * the ciphertext. A record that was forgotten has zeros after its size. */
#define RECORDS_START 8
#define SIZE_BYTES 2
#define NONCE_BYTES 16
/* After damage, a record is looked for at every offset. Trying only usual sizes keeps that fast. */
#define USUAL_SIZE_MAX 4096

static size_t ciphertext_size(struct span file, size_t at)
{
	return at + SIZE_BYTES > file.size ? 0 : (size_t)(file.data[at] << 8 | file.data[at + 1]);
}

static bool is_zero(struct span bytes)
{
	return bytes.data[0] == 0 && !memcmp(bytes.data, bytes.data + 1, bytes.size - 1);
}

/* Imports the record at that offset. Returns its size, 0 if there is none, or -1. */
static long import_record(struct old_import *x, struct span file, size_t at, bool is_searching)
{
	const size_t size = ciphertext_size(file, at), end = at + SIZE_BYTES + NONCE_BYTES + size;
	if (size == 0 || end > file.size)
		return 0;
	if (is_searching && (size > USUAL_SIZE_MAX || ciphertext_size(file, end) > USUAL_SIZE_MAX))
		return 0;
	const struct span sealed = { file.data + at + SIZE_BYTES, NONCE_BYTES + size };
	const int rc = is_zero(sealed) ? !is_searching
				       : x->migration->add_recipient(x->migration->ctx, x->db,
								     sealed, x->fault);
	return rc <= 0 ? rc : (long)(end - at);
}

static int import_recipients(struct old_import *x, struct span file)
{
	int64_t since_ms;
	bool is_searching = false;
	if (!x->migration || file.size < RECORDS_START)
		return 0;
	const uint64_t saved_ms = get_u64(file.data);
	if (fact_get_number(x->db, FACT_HOUSEHOLDS_SINCE, &since_ms, x->fault) < 0
	    || (!since_ms
		&& fact_set_number(x->db, FACT_HOUSEHOLDS_SINCE, (int64_t)saved_ms, x->fault) < 0))
		return -1;
	for (size_t at = RECORDS_START; at < file.size;) {
		const long size = import_record(x, file, at, is_searching);
		if (size < 0)
			return -1;
		is_searching = size == 0;
		x->is_damaged |= is_searching;
		at += is_searching ? 1 : (size_t)size;
	}
	return 0;
}

#define DIGITS_4 "[0-9][0-9][0-9][0-9]"

const struct old_format old_formats[] = {
	{ "bench", "texts", .line = import_text, .line_pattern = "[xn]-+([a-z0-9])\t*",
	  .has_torn_end = true },
	{ "bench", "people", .line = import_person, .line_pattern = "p-+([0-9]) *" },
	{ "bench", "notes", .line = import_note,
	  .line_pattern = DIGITS_4 "-[0-9][0-9]-[0-9][0-9]\t*" },
	{ "bench", "acts", .line = import_action,
	  .line_pattern = DIGITS_4 DIGITS_4 DIGITS_4 "?\t*" },
	{ "bench", "donors", .line = import_donor },
	{ "bench", "lists", .line = import_list },
	{ "bench", "trays", .line = import_tray, .line_pattern = "tray\t*" },
	{ "bench", "erased", .line = import_erased },
	{ "bench", "review.jsonl", .line = import_review_item, .line_pattern = "{*" },
	{ "bench", "list-+([0-9a-f]).map", .file = import_map },
	{ "bench", "label-sheet", .file = import_label_sheet },
	{ "private", "recipients", .file = import_recipients },
	{ "households", "told.txt", .in_backup = "households", .file = import_households },
	{ 0 },
};
