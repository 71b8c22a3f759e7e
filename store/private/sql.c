/* Prepares, binds and steps SQL statements. */
#include "store/private/sql.h"

#include <string.h>

#include "store/private/connection.h"

struct sql_value sql_null(void)
{
	return (struct sql_value){ .type = SQL_NULL };
}

struct sql_value sql_int(int64_t number)
{
	return (struct sql_value){ .type = SQL_INT, .number = number };
}

struct sql_value sql_text_span(struct span text)
{
	return (struct sql_value){ .type = SQL_TEXT, .bytes = text };
}

struct sql_value sql_text(const char *text)
{
	return text ? sql_text_span((struct span){ (const uint8_t *)text, strlen(text) })
		    : sql_null();
}

struct sql_value sql_blob(const void *data, size_t size)
{
	return (struct sql_value){ .type = SQL_BLOB, .bytes = { data, size } };
}

static int bind_value(sqlite3_stmt *s, int index, const struct sql_value *v)
{
	const char *bytes = v->bytes.size ? (const char *)v->bytes.data : "";
	if (v->type == SQL_INT)
		return sqlite3_bind_int64(s, index, v->number);
	if (v->type == SQL_TEXT)
		return sqlite3_bind_text64(s, index, bytes, v->bytes.size, SQLITE_TRANSIENT,
					   SQLITE_UTF8);
	if (v->type == SQL_BLOB)
		return sqlite3_bind_blob64(s, index, bytes, v->bytes.size, SQLITE_TRANSIENT);
	return sqlite3_bind_null(s, index);
}

/* The connection's list of statements is the cache. */
static int prepare(sqlite3 *sqlite, const char *sql, sqlite3_stmt **out)
{
	for (*out = NULL; (*out = sqlite3_next_stmt(sqlite, *out));) {
		if (!sqlite3_stmt_busy(*out) && !strcmp(sqlite3_sql(*out), sql))
			return SQLITE_OK;
	}
	return sqlite3_prepare_v3(sqlite, sql, -1, SQLITE_PREPARE_PERSISTENT, out, NULL);
}

static void release(struct sql_rows *r)
{
	if (!r->statement)
		return;
	const int status = sqlite3_reset(r->statement);
	if (r->status == SQLITE_ROW)
		r->status = status;
	sqlite3_clear_bindings(r->statement);
	r->statement = NULL;
}

static void step(struct sql_rows *r)
{
	r->status = sqlite3_step(r->statement);
	if (r->status != SQLITE_ROW)
		release(r);
}

void sql_select(struct sql_rows *r, struct private_db *db, const char *sql,
		const struct sql_value *args)
{
	*r = (struct sql_rows){ .db = db, .is_first = true, .status = connection_refresh(db) };
	/* After some errors SQLite rolls back by itself. The rest must not be committed alone. */
	if (r->status == SQLITE_OK && db->depth > 0 && sqlite3_get_autocommit(db->sqlite))
		r->status = SQLITE_ABORT_ROLLBACK;
	if (r->status == SQLITE_OK)
		r->status = prepare(db->sqlite, sql, &r->statement);
	for (int i = 0; r->status == SQLITE_OK && args && args[i].type != SQL_END; i++)
		r->status = bind_value(r->statement, i + 1, &args[i]);
	if (r->status == SQLITE_OK)
		step(r);
	else
		release(r);
}

bool sql_next(struct sql_rows *r)
{
	if (r->statement && !r->is_first)
		step(r);
	r->is_first = false;
	return r->statement != NULL;
}

int sql_finish(struct sql_rows *r, struct fault *f)
{
	release(r);
	if (r->status == SQLITE_OK || r->status == SQLITE_DONE)
		return 0;
	return connection_fault(r->db, r->status, f);
}

static int run(struct private_db *db, const char *sql, const struct sql_value *args,
	       bool may_delete, struct fault *f)
{
	struct sql_rows r;
	const bool is_alone = db->depth == 0;
	if (is_alone && private_begin(db, f) < 0)
		return -1;
	const bool had_deleted = db->has_deleted;
	sql_select(&r, db, sql, args);
	const int rc = sql_finish(&r, f) < 0 ? -1 : sqlite3_changes(db->sqlite);
	if (!may_delete)
		db->has_deleted = had_deleted;
	return is_alone ? private_end(db, rc, f) : rc;
}

int sql_run(struct private_db *db, const char *sql, const struct sql_value *args, struct fault *f)
{
	return run(db, sql, args, true, f);
}

int sql_amend(struct private_db *db, const char *sql, const struct sql_value *args, struct fault *f)
{
	return run(db, sql, args, false, f);
}

void sql_note_removal(struct private_db *db)
{
	db->has_deleted = db->has_removed = true;
}

int sql_note(struct private_db *db, const char *sql, const struct sql_value *args, struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db, sql, args);
	return sql_finish(&r, f);
}

int connection_run(struct private_db *db, const char *sql, struct fault *f)
{
	return sql_note(db, sql, NULL, f);
}

int sql_number(struct private_db *db, const char *sql, const struct sql_value *args, int64_t *out,
	       struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db, sql, args);
	const bool found = sql_next(&r);
	*out = found ? sql_column_int(&r, 0) : 0;
	return sql_finish(&r, f) < 0 ? -1 : found;
}

int sql_bytes(struct private_db *db, const char *sql, const struct sql_value *args,
	      struct buffer *out, const char *what, struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db, sql, args);
	const bool found = sql_next(&r);
	if (found) {
		const struct span value = sql_column_blob(&r, 0);
		write_bytes(out, value.data, value.size);
	}
	if (sql_finish(&r, f) < 0)
		return -1;
	return buffer_check(out, what, f) < 0 ? -1 : found;
}

int64_t sql_last_id(const struct private_db *db)
{
	return sqlite3_last_insert_rowid(db->sqlite);
}

bool sql_column_is_null(const struct sql_rows *r, int column)
{
	return sqlite3_column_type(r->statement, column) == SQLITE_NULL;
}

int64_t sql_column_int(const struct sql_rows *r, int column)
{
	return sqlite3_column_int64(r->statement, column);
}

const char *sql_column_text(const struct sql_rows *r, int column)
{
	const unsigned char *text = sqlite3_column_text(r->statement, column);
	return text ? (const char *)text : "";
}

struct span sql_column_blob(const struct sql_rows *r, int column)
{
	const uint8_t *data = sqlite3_column_blob(r->statement, column);
	return (struct span){ data, (size_t)sqlite3_column_bytes(r->statement, column) };
}
