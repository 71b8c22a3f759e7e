/* Maintains the index of folded words, and searches the free text of all tables with it. */
#include "store/private/mentions.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sqlite3.h>

#include "proto/base/array.h"
#include "proto/event/personal.h"
#include "proto/redaction/name.h"
#include "store/private/inbox_reports.h"
#include "store/private/sql.h"

#define DIGITS "0123456789"
/* In bytes, for names such as "Li Na". Single letters are initials or parts of serial numbers. */
#define INDEXED_MIN 2
/* Of a person's code, "p-482193". */
#define CODE_DIGITS 6
#define COLUMNS_MAX 10
#define SQL_SIZE 1024

/* The places of the database where a name can be, apart from the encrypted recipients. The triggers
 * in schema.sql must index the same columns. test_mentions.c checks that none is missing. */
static const struct source {
	const char *table;
	const char *column[COLUMNS_MAX];
	const char *day, *about; /* SQL expressions */
	bool has_fields;         /* the texts have the form FIELD=VALUE, separated by tabs */
	bool is_deleted;         /* an erasure deletes the row */
	bool has_contacts;       /* a telephone number beside the name is erased with it */
	bool has_files;          /* the column "body" is a whole file, and nothing is indexed */
} sources[MENTION_SOURCES_END] = {
	[MENTION_PERSON] = { "person", { "name" }, "''", "code", .is_deleted = true },
	[MENTION_TEXT] = { "texts",
			   { "text" },
			   "''",
			   "(SELECT group_concat(key, ' ') FROM text_keys WHERE text = texts.id)",
			   .is_deleted = true },
	[MENTION_NOTE] = { "notes", { "text", "device" }, "day", "device", .has_contacts = true },
	[MENTION_ACTION] = { "actions",
			     { "worker", "subject", "person", "answers" },
			     "time_ms",
			     "kind",
			     .has_fields = true },
	[MENTION_TRAY] = { "trays", { "worker", "answers" }, "''", "''", .has_fields = true },
	[MENTION_TRAY_ITEM] = { "tray_items", { "code" }, "''", .about = "''" },
	[MENTION_DONOR] = { "donors", { "name" }, "''", "number", .is_deleted = true },
	[MENTION_SAVED_ANSWER] = { "saved_answers", { "value" }, "''", .about = "''" },
	[MENTION_REVIEW_ITEM] = { "review_items",
				  { "row_json", "what", "file", "why", "what_parts", "why_parts",
				    "likely", "reason", "field" },
				  "''",
				  .about = "file" },
	[MENTION_PLACEMENT] = { "placements",
				{ "reserved_for", "shelf", "device" },
				"''",
				"device",
				.has_contacts = true },
	[MENTION_REPORT] = { "inbox_reports",
			     { "name", "device", "body" },
			     "time_ms",
			     "bench",
			     .has_files = true },
	[MENTION_REQUEST] = { "requests",
			      { "person", "prescriber", "commune", "reference", "contact", "note" },
			      "''",
			      .about = "code" },
	[MENTION_REQUEST_STEP] = { "request_steps", { "device" }, "''", .about = "''" },
};

/* The length of a leading "donor_type=", "laptop:" or "alpha/", which is the product's own text. */
static size_t field_prefix(const char *text)
{
	const size_t size = strspn(text, "abcdefghijklmnopqrstuvwxyz_.-" DIGITS);
	const bool has_number = text[size] && strspn(text + size + 1, DIGITS) > 0;
	return text[size] == '=' || (has_number && strchr(":/", text[size])) ? size + 1 : 0;
}

/* Replaces the names of the fields with spaces, so that they are neither indexed nor erased. */
static void blank_fields(char *text)
{
	for (char *at = text; *at; at += *at != '\0') {
		memset(at, ' ', field_prefix(at));
		at += strcspn(at, "\t,");
	}
}

/* --- the index --- */

/* Reduces folded words to what is indexed: runs of letters, and the digits of people's codes. */
struct keys {
	void (*visit)(void *ctx, const char *key, size_t size);
	void *ctx;
	bool follows_p;
};

static void visit_keys(void *ctx, const char *word)
{
	struct keys *k = ctx;
	if (k->follows_p && strspn(word, DIGITS) == CODE_DIGITS)
		k->visit(k->ctx, word, CODE_DIGITS);
	k->follows_p = !strcmp(word, "p");
	for (size_t size; *word; word += size) {
		word += strspn(word, DIGITS);
		size = strcspn(word, DIGITS);
		if (size >= INDEXED_MIN)
			k->visit(k->ctx, word, size);
	}
}

/* Folded words contain nothing that JSON must escape. */
static void append_key(void *json, const char *key, size_t size)
{
	sqlite3_str_appendf(json, "%s\"%.*s\"", sqlite3_str_length(json) > 1 ? "," : "", (int)size,
			    key);
}

/* name_words(SOURCE, TEXT...) returns the keys of the texts as a JSON array. */
static void sql_name_words(sqlite3_context *context, int count, sqlite3_value **value)
{
	const int source = count > 0 ? sqlite3_value_int(value[0]) : 0;
	const bool has_fields = source > 0 && source < MENTION_SOURCES_END
				&& sources[source].has_fields;
	/* The parts of "JeanDupont" are indexed for mentions_find_people(). */
	void (*each_word)(const char *, name_word_visit *, void *) = source == MENTION_PERSON
									     ? name_each_word
									     : name_each_whole_word;
	sqlite3_str *json = sqlite3_str_new(NULL);
	bool failed = false;
	sqlite3_str_appendchar(json, 1, '[');
	for (int i = 1; i < count && !failed; i++) {
		char *text = sqlite3_mprintf("%s", sqlite3_value_text(value[i]));

		failed = !text;
		if (text && has_fields)
			blank_fields(text);
		if (text)
			each_word(text, visit_keys, &(struct keys){ append_key, json, false });
		sqlite3_free(text);
	}
	sqlite3_str_appendchar(json, 1, ']');
	if (failed || sqlite3_str_errcode(json) != SQLITE_OK)
		sqlite3_result_error_nomem(context);
	else
		sqlite3_result_text(context, sqlite3_str_value(json), -1, SQLITE_TRANSIENT);
	sqlite3_free(sqlite3_str_finish(json));
}

int mentions_register(struct sqlite3 *sqlite)
{
	return sqlite3_create_function(sqlite, "name_words", -1,
				       SQLITE_UTF8 | SQLITE_DETERMINISTIC | SQLITE_INNOCUOUS, NULL,
				       sql_name_words, NULL, NULL);
}

/* --- searching --- */

static void keep_longest(void *longest, const char *key, size_t size)
{
	if (size > strlen(longest))
		snprintf(longest, NAME_FOLDED_SIZE, "%.*s", (int)size, key);
}

/* A name can be inside a word, as in "mkowalczyk". The query therefore steps through the distinct
 * words of the index, and reads only the rows of the words that contain the key. */
static const char rows_with_key[] =
	" WHERE rowid IN (WITH RECURSIVE words (word) AS (SELECT '' UNION ALL"
	" SELECT (SELECT min(word) FROM name_word WHERE source = ?1 AND word > words.word)"
	" FROM words WHERE word IS NOT NULL)"
	" SELECT row FROM name_word WHERE source = ?1"
	" AND word IN (SELECT word FROM words WHERE instr(word, ?2)))";
/* Few words repeat in the address book and in typed texts, so a plain scan is faster there. */
static const char rows_by_scan[] =
	" WHERE rowid IN (SELECT row FROM name_word WHERE source = ?1 AND instr(word, ?2))";
static const char rows_with_word[] =
	" WHERE rowid IN (SELECT row FROM name_word WHERE source = ?1 AND word = ?2)";

/* Selects rowid, day, about and the texts. A text without a key, such as a telephone number,
 * needs all rows. */
static void select_candidates(struct sql_rows *r, struct private_db *db, enum mention_source source,
			      const char *name, const char *where)
{
	const struct source *s = &sources[source];
	char key[NAME_FOLDED_SIZE] = "", sql[SQL_SIZE];
	if (!s->has_files)
		name_each_whole_word(name, visit_keys, &(struct keys){ keep_longest, key, false });
	size_t used = (size_t)snprintf(sql, sizeof sql, "SELECT rowid, %s, %s", s->day, s->about);
	for (const char *const *column = s->column; *column; column++)
		used += (size_t)snprintf(sql + used, sizeof sql - used, ", %s", *column);
	snprintf(sql + used, sizeof sql - used, " FROM %s%s ORDER BY rowid", s->table,
		 *key ? where : "");
	sql_select(r, db, sql, *key ? SQL_ARGS(sql_int(source), sql_text(key)) : NULL);
}

/* Adds one column of the current row if it passes the test. */
static void add_column(const struct sql_rows *r, const struct source *s, int column,
		       const char *name, mention_test *test, struct mentions *out)
{
	char excerpt[NAME_EXCERPT_SIZE] = "";
	const bool is_file = !strcmp(s->column[column], "body");
	if (is_file) {
		const struct span file = sql_column_blob(r, 3 + column);
		if (file.size && name_may_cut(file.data, file.size))
			name_excerpt(name, file.data, file.size, excerpt);
	}
	const char *text = is_file ? excerpt : sql_column_text(r, 3 + column);
	char *values = strdup(text);
	if (s->has_fields)
		blank_fields(values);
	const bool passes = is_file ? *excerpt != '\0' : test(values, name);
	free(values);
	if (!passes)
		return;
	ARRAY_MORE(out->at, out->count, out->room);
	const bool has_time = !strcmp(s->day, "time_ms");
	struct mention *m = &out->at[out->count++];
	*m = (struct mention){ sql_column_int(r, 0),
			       s->column[column],
			       strdup(text),
			       strdup(has_time ? "" : sql_column_text(r, 1)),
			       strdup(sql_column_text(r, 2)),
			       has_time ? sql_column_int(r, 1) : 0 };
}

static int find_where(struct private_db *db, enum mention_source source, const char *name,
		      const char *where, mention_test *test, struct mentions *out, struct fault *f)
{
	const struct source *s = &sources[source];
	struct sql_rows r;
	*out = (struct mentions){ 0 };
	select_candidates(&r, db, source, name, where);
	while (sql_next(&r)) {
		for (int i = 0; s->column[i]; i++)
			add_column(&r, s, i, name, test, out);
	}
	return sql_finish(&r, f);
}

int mentions_find(struct private_db *db, enum mention_source source, const char *name,
		  mention_test *test, struct mentions *out, struct fault *f)
{
	const bool is_varied = source == MENTION_PERSON || source == MENTION_TEXT;
	return find_where(db, source, name, is_varied ? rows_by_scan : rows_with_key, test, out, f);
}

int mentions_find_people(struct private_db *db, const char *words, struct mentions *out,
			 struct fault *f)
{
	return find_where(db, MENTION_PERSON, words, rows_with_word, name_has_words, out, f);
}

void mentions_clear(struct mentions *m)
{
	for (unsigned i = 0; i < m->count; i++) {
		free(m->at[i].text);
		free(m->at[i].day);
		free(m->at[i].about);
	}
	free(m->at);
	*m = (struct mentions){ 0 };
}

int mentions_each_text(struct private_db *db, void (*visit)(void *ctx, const char *text), void *ctx,
		       struct fault *f)
{
	int rc = 0;
	for (int source = MENTION_PERSON; rc == 0 && source < MENTION_SOURCES_END; source++) {
		struct sql_rows r;
		select_candidates(&r, db, source, "", "");
		while (sql_next(&r)) {
			for (int i = 0; sources[source].column[i]; i++)
				visit(ctx, sql_column_text(&r, 3 + i));
		}
		rc = sql_finish(&r, f);
	}
	return rc;
}

/* --- erasing --- */

static int overwrite(struct private_db *db, const struct source *s, const struct mention *m,
		     const char *name, struct fault *f)
{
	char sql[SQL_SIZE], *cut = strdup(m->text);
	if (s->has_fields)
		blank_fields(cut);
	name_cut_text(name, cut, true);
	if (s->has_contacts)
		personal_cut_contacts(cut);
	for (size_t i = 0; cut[i]; i++) {
		if (cut[i] == ' ')
			cut[i] = m->text[i];
	}
	snprintf(sql, sizeof sql, "UPDATE %s SET %s = ? WHERE rowid = ?", s->table, m->column);
	const int rc = sql_run(db, sql, SQL_ARGS(sql_text(cut), sql_int(m->row)), f);
	free(cut);
	return rc;
}

int mentions_each(struct private_db *db, const char *name, mention_visit *visit, void *ctx,
		  struct fault *f)
{
	int rows = 0, rc = 0;
	for (int source = MENTION_PERSON; rc >= 0 && source < MENTION_SOURCES_END; source++) {
		struct mentions all;
		rc = mentions_find(db, source, name, name_occurs, &all, f);
		for (unsigned i = 0; rc >= 0 && i < all.count; i++) {
			if (source == MENTION_PERSON && *all.at[i].about)
				continue;
			rows += i == 0 || all.at[i - 1].row != all.at[i].row;
			rc = visit ? visit(ctx, source, &all.at[i], f) : 0;
		}
		mentions_clear(&all);
	}
	return rc < 0 ? -1 : rows;
}

struct erasure {
	struct private_db *db;
	const char *name;
};

static int erase_mention(void *erasure, enum mention_source source, const struct mention *m,
			 struct fault *f)
{
	const struct erasure *e = erasure;
	const struct source *s = &sources[source];
	char sql[SQL_SIZE];
	if (!strcmp(m->column, "body"))
		return inbox_reports_erase(e->db, m->row, e->name, f);
	if (!s->is_deleted)
		return overwrite(e->db, s, m, e->name, f);
	snprintf(sql, sizeof sql, "DELETE FROM %s WHERE rowid = ?", s->table);
	return sql_run(e->db, sql, SQL_ARGS(sql_int(m->row)), f);
}

int mentions_erase(struct private_db *db, const char *name, struct fault *f)
{
	if (private_begin(db, f) < 0)
		return -1;
	/* Even if no row has the name, a write that failed may have left it in the WAL. */
	sql_note_removal(db);
	return private_end(db,
			   mentions_each(db, name, erase_mention, &(struct erasure){ db, name }, f),
			   f);
}

int mentions_replace_file(struct private_db *db, const struct hash *old, const struct hash *now,
			  struct fault *f)
{
	const int rc = sql_run(db, "UPDATE review_items SET kept = ? WHERE kept = ?",
			       SQL_ARGS(sql_blob(now->b, HASH_SIZE), sql_blob(old->b, HASH_SIZE)),
			       f);
	return rc < 0 ? -1 : 0;
}
