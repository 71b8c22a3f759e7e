/* Records removals in their table, and repeats those of rows. */
#include "store/private/removals.h"

#include <stdio.h>

#include <sqlite3.h>

#include "proto/base/array.h"
#include "proto/tree/tree.h"

#define SQL_SIZE 1024
#define NEW_ID "(random() >> 2 & 0x1fffffffffffffff) + 1"

/* The identity of a row must survive the erasure of a name, which keeps the size of a text. */
static const struct {
	const char *name, *identity, *removal;
} tables[REMOVAL_TABLES] = {
	[REMOVAL_TOKEN] = { "tokens", "'token ' || hex(sha256)", "DELETE FROM tokens" },
	[REMOVAL_NOTE] = { "notes", "printf('note %d %s %d', id, day, length(CAST(text AS BLOB)))",
			   "DELETE FROM notes" },
	[REMOVAL_PERSON] = { "person", "printf('person %d %s', id, code)",
			     "UPDATE person SET name = '', name_key = ''" },
	[REMOVAL_PHOTO] = { "photos", "printf('photo %d %d', id, time_ms)", "DELETE FROM photos" },
	[REMOVAL_REPORT] = { "inbox_reports", "printf('report %d %s', number, hex(sha256))",
			     "UPDATE inbox_reports SET state = 2, name = '', device = '', "
			     "body = x''" },
};

static void sql_digest(sqlite3_context *context, int count, sqlite3_value **value)
{
	struct hash hash;
	const void *text = count == 1 ? sqlite3_value_text(value[0]) : NULL;
	if (!text) {
		sqlite3_result_error_nomem(context);
		return;
	}
	hash_bytes(text, (size_t)sqlite3_value_bytes(value[0]), &hash);
	sqlite3_result_int64(context, (int64_t)get_u64(hash.b));
}

int removals_register(struct sqlite3 *sqlite)
{
	return sqlite3_create_function(sqlite, "digest", 1, SQLITE_UTF8 | SQLITE_DETERMINISTIC,
				       NULL, sql_digest, NULL, NULL);
}

int removals_remove(struct private_db *db, enum removal_table table, const char *condition,
		    const struct sql_value *args, struct fault *f)
{
	char record[SQL_SIZE], removal[SQL_SIZE];
	snprintf(record, sizeof record,
		 "INSERT INTO removals (id, digest) SELECT " NEW_ID ", digest(%s) FROM %s WHERE %s",
		 tables[table].identity, tables[table].name, condition);
	snprintf(removal, sizeof removal, "%s WHERE %s", tables[table].removal, condition);
	if (private_begin(db, f) < 0)
		return -1;
	const int rows = sql_run(db, record, args, f) < 0 ? -1 : sql_run(db, removal, args, f);
	if (rows > 0)
		sql_note_removal(db);
	return private_end(db, rows, f);
}

int removals_record(struct private_db *db, int64_t digest, struct fault *f)
{
	const int rc = sql_run(db, "INSERT INTO removals (id, digest) VALUES (" NEW_ID ", ?)",
			       SQL_ARGS(sql_int(digest)), f);
	return rc < 0 ? -1 : 0;
}

int removals_list(struct private_db *db, struct removals *out, struct fault *f)
{
	struct sql_rows r;
	*out = (struct removals){ 0 };
	sql_select(&r, db, "SELECT id, digest, is_due FROM removals ORDER BY id", NULL);
	while (sql_next(&r)) {
		ARRAY_MORE(out->at, out->count, out->room);
		out->at[out->count++] = (struct removal){ sql_column_int(&r, 0),
							  sql_column_int(&r, 1),
							  sql_column_int(&r, 2) };
	}
	return sql_finish(&r, f);
}

int removals_contain(struct private_db *db, int64_t digest, struct fault *f)
{
	int64_t ignored;
	return sql_number(db, "SELECT 1 FROM removals WHERE digest = ?", SQL_ARGS(sql_int(digest)),
			  &ignored, f);
}

int removals_count(struct private_db *db, int64_t *out, struct fault *f)
{
	return sql_number(db, "SELECT count(*) FROM removals", NULL, out, f) < 0 ? -1 : 0;
}

static int remove_due_rows(struct private_db *db, struct fault *f)
{
	char sql[SQL_SIZE];
	for (int i = 0; i < REMOVAL_TABLES; i++) {
		snprintf(sql, sizeof sql,
			 "%s WHERE digest(%s) IN (SELECT digest FROM removals WHERE is_due)",
			 tables[i].removal, tables[i].identity);
		if (sql_run(db, sql, NULL, f) < 0)
			return -1;
	}
	return 0;
}

int removals_import(struct private_db *db, const struct removals *all, struct fault *f)
{
	int added = 0;
	if (private_begin(db, f) < 0)
		return -1;
	for (unsigned i = 0; added >= 0 && i < all->count; i++) {
		const int rc = sql_run(db, "INSERT OR IGNORE INTO removals VALUES (?, ?, 1)",
				       SQL_ARGS(sql_int(all->at[i].id), sql_int(all->at[i].digest)),
				       f);
		added = rc < 0 ? -1 : added + rc;
	}
	return private_end(db, added > 0 ? remove_due_rows(db, f) : added, f);
}

int removals_settle(struct private_db *db, struct fault *f)
{
	const int rc = sql_run(db, "UPDATE removals SET is_due = 0 WHERE is_due", NULL, f);
	return rc < 0 ? -1 : 0;
}
