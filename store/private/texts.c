/* Reads and writes the typed texts. */
#include "store/private/texts.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/keyed_hash.h"
#include "proto/event/reflect.h"
#include "proto/redaction/erases.h"
#include "proto/redaction/leaves.h"
#include "proto/redaction/name.h"
#include "store/private/sql.h"

#define SELECT_ROWS "SELECT k.id, k.key, t.text FROM text_keys k JOIN texts t ON t.id = k.text "

/* The limits of texts_load(). Writers wait while it reads the rows. */
#define LOAD_LOOKUPS_MIN 256
#define LOAD_ROWS_MAX 8192
/* Reading this many keys in order takes about as long as one query. */
#define KEYS_PER_QUERY 8

void texts_unload(struct texts *t)
{
	free(t->loaded);
	t->loaded = NULL;
	t->loaded_count = 0;
	t->knows_keys = false;
}

void texts_release(struct texts *t)
{
	texts_unload(t);
	while (t->allocated) {
		struct text_row *row = t->allocated;
		t->allocated = row->allocated_before;
		free(row);
	}
	t->fault.code = FAULT_NONE;
}

void texts_clear(struct texts *t)
{
	texts_release(t);
	hashtable_clear(&t->keys);
	*t = (struct texts){ .db = t->db };
}

static bool is_readable(const struct texts *t)
{
	return t->db && t->fault.code == FAULT_NONE;
}

static struct text_row *copy_row(struct texts *t, const struct sql_rows *r)
{
	const char *key = sql_column_text(r, 1), *text = sql_column_text(r, 2);
	const size_t key_size = strlen(key) + 1, text_size = strlen(text) + 1;
	struct text_row *row = malloc(sizeof *row + key_size + text_size);
	*row = (struct text_row){ .id = sql_column_int(r, 0), .allocated_before = t->allocated };
	row->key = memcpy(row + 1, key, key_size);
	row->text = memcpy(row->key + key_size, text, text_size);
	t->allocated = row;
	return row;
}

static struct text_row *select_rows(struct texts *t, const char *sql, const struct sql_value *args)
{
	struct text_row *first = NULL, **end = &first;
	struct sql_rows r;
	if (!is_readable(t))
		return NULL;
	sql_select(&r, t->db, sql, args);
	while (sql_next(&r) && (*end = copy_row(t, &r)))
		end = &(*end)->next;
	return sql_finish(&r, &t->fault) < 0 ? NULL : first;
}

static void load_rows(struct texts *t)
{
	size_t count = 0;
	struct text_row *row = select_rows(t, SELECT_ROWS "ORDER BY k.key, k.id DESC", NULL);
	for (const struct text_row *r = row; r; r = r->next)
		count++;
	t->loaded = count ? calloc(count, sizeof *t->loaded) : NULL;
	while (t->loaded && row) {
		t->loaded[t->loaded_count++] = row;
		while (row->next && !strcmp(row->next->key, row->key))
			row = row->next;
		struct text_row *last = row;
		row = last->next;
		last->next = NULL;
	}
}

/* Hashes the next keys. Rows never change, and new rows have higher ids. */
static bool load_keys(struct texts *t, int64_t last_id)
{
	struct sql_rows r;
	sql_select(&r, t->db, "SELECT id, key FROM text_keys WHERE id > ? ORDER BY id LIMIT ?",
		   SQL_ARGS(sql_int(t->last_hashed), sql_int(LOAD_ROWS_MAX)));
	while (sql_next(&r)) {
		hashtable_add(&t->keys, keyed_hash_text(sql_column_text(&r, 1)));
		t->last_hashed = sql_column_int(&r, 0);
	}
	return sql_finish(&r, &t->fault) >= 0 && t->last_hashed >= last_id;
}

void texts_load(struct texts *t, unsigned lookups)
{
	texts_unload(t);
	if (lookups < LOAD_LOOKUPS_MIN)
		return;
	const int64_t most_rows = texts_last_id(t);
	t->lookups += lookups;
	if (!is_readable(t))
		return;
	if (most_rows <= lookups && most_rows <= LOAD_ROWS_MAX)
		load_rows(t);
	else if (t->lookups > lookups && (int64_t)t->lookups >= most_rows / KEYS_PER_QUERY)
		t->knows_keys = load_keys(t, most_rows);
}

bool texts_learn_keys(struct texts *t)
{
	const int64_t last_id = texts_last_id(t);
	return is_readable(t) && (t->last_hashed >= last_id || load_keys(t, last_id));
}

bool texts_has_learnt(const struct texts *t, const char *key)
{
	return hashtable_find(&t->keys, keyed_hash_text(key)) != HASHTABLE_END;
}

static int compare_key(const void *key, const void *row)
{
	return strcmp(key, (*(const struct text_row *const *)row)->key);
}

const struct text_row *texts_find(struct texts *t, const char *key)
{
	if (t->loaded && key) {
		const struct text_row *const *found = bsearch(key, t->loaded, t->loaded_count,
							      sizeof *t->loaded, compare_key);
		return found ? *found : NULL;
	}
	if (t->knows_keys && key && !texts_has_learnt(t, key))
		return NULL;
	return select_rows(t, SELECT_ROWS "WHERE k.key = ? ORDER BY k.id DESC",
			   SQL_ARGS(sql_text(key)));
}

/* A text without letters or digits is compared as it is. */
static const char *fold_text(const char *text, char out[NAME_FOLDED_SIZE])
{
	name_fold(text, out);
	return *out ? out : text;
}

const struct text_row *texts_find_codes(struct texts *t, const char *text)
{
	char folded[NAME_FOLDED_SIZE];
	return select_rows(t,
			   SELECT_ROWS
			   "WHERE t.folded = ? AND +k.key GLOB 'x-*' ORDER BY k.id DESC",
			   SQL_ARGS(sql_text(fold_text(text, folded))));
}

const struct text_row *texts_after(struct texts *t, int64_t id, unsigned most)
{
	return select_rows(t, SELECT_ROWS "WHERE k.id > ? ORDER BY k.id LIMIT ?",
			   SQL_ARGS(sql_int(id), sql_int(most)));
}

int64_t texts_last_id(struct texts *t)
{
	int64_t id = 0;
	if (is_readable(t))
		sql_number(t->db, "SELECT max(id) FROM text_keys", NULL, &id, &t->fault);
	return id;
}

unsigned texts_count_after(struct texts *t, int64_t id)
{
	int64_t count = 0;
	if (is_readable(t))
		sql_number(t->db, "SELECT count(*) FROM text_keys WHERE id > ?",
			   SQL_ARGS(sql_int(id)), &count, &t->fault);
	return (unsigned)count;
}

/* --- restoring texts in messages --- */

unsigned texts_return_text(struct texts *t, const char **text)
{
	struct alias code;
	const struct text_row *row = alias_read(*text, &code) ? texts_find(t, code.text) : NULL;
	if (row)
		*text = row->text;
	return row != NULL;
}

unsigned texts_return(struct texts *t, const ProtobufCMessage *m)
{
	unsigned count = 0;
	for (unsigned i = 0; i < m->descriptor->n_fields; i++) {
		const ProtobufCFieldDescriptor *f = &m->descriptor->fields[i];
		const bool is_text = f->type == PROTOBUF_C_TYPE_STRING;
		if (!is_text && f->type != PROTOBUF_C_TYPE_MESSAGE)
			continue;
		for (size_t k = 0; k < field_count(m, f); k++)
			count += is_text ? texts_return_text(t, (const char **)field_value(m, f, k))
					 : texts_return(t, field_message(m, f, k));
	}
	return count;
}

unsigned texts_return_event(struct texts *t, Trac__Event *e)
{
	unsigned count = texts_return(t, &e->base);
	char id[2 * EVENT_ID_SIZE + 1];
	if (e->id.len != EVENT_ID_SIZE)
		return count;
	hex_write(id, e->id.data, EVENT_ID_SIZE);
	for (const struct text_row *row = texts_find(t, id); row; row = row->next, count++)
		leaves_return(e, row->text);
	return count;
}

/* --- writing --- */

static int find_or_add_text(struct private_db *db, const char *text, int64_t *id, struct fault *f)
{
	char folded[NAME_FOLDED_SIZE];
	const int found = sql_number(db, "SELECT id FROM texts WHERE text = ?",
				     SQL_ARGS(sql_text(text)), id, f);
	if (found != 0)
		return found;
	const int rc = sql_run(db, "INSERT INTO texts (text, folded) VALUES (?, ?)",
			       SQL_ARGS(sql_text(text), sql_text(fold_text(text, folded))), f);
	*id = sql_last_id(db);
	return rc;
}

static int add_key(struct private_db *db, const char *key, int64_t text, struct fault *f)
{
	/* A code may return to an earlier text, so only its newest row counts as a duplicate. */
	static const char current[] = "SELECT text = ?2 FROM text_keys WHERE key = ?1 "
				      "ORDER BY id DESC LIMIT 1";
	static const char any[] = "SELECT 1 FROM text_keys WHERE key = ?1 AND +text = ?2";
	const struct sql_value *args = SQL_ARGS(sql_text(key), sql_int(text));
	int64_t is_duplicate;
	if (sql_number(db, alias_is(key) ? current : any, args, &is_duplicate, f) < 0)
		return -1;
	return is_duplicate
		       ? 0
		       : sql_run(db, "INSERT INTO text_keys (key, text) VALUES (?, ?)", args, f);
}

int texts_add(struct private_db *db, const char *key, const char *text, struct fault *f)
{
	int64_t id;
	if (private_begin(db, f) < 0)
		return -1;
	const bool failed = find_or_add_text(db, text, &id, f) < 0 || add_key(db, key, id, f) < 0;
	return private_end(db, failed ? -1 : 0, f);
}
