/*
 * SQL statements, for the table modules in this directory only. Statements are prepared once for
 * each connection. Errors are sticky and are reported at the end:
 *
 *	struct sql_rows r;
 *	sql_select(&r, db, "SELECT text FROM notes WHERE device = ?", SQL_ARGS(sql_text(device)));
 *	while (sql_next(&r))
 *		use(sql_column_text(&r, 0));
 *	return sql_finish(&r, f);
 *
 * To store a new kind of private data:
 * 1. Add a table to schema.sql. It needs a rowid, unless it is derived from other tables. Free text
 *    needs the triggers that index its words, so that trac privacy erase finds names (mentions.h).
 * 2. Write its functions in this directory; facts.c is a short example. Every query about one
 *    device or one person must use an index.
 * 3. Put related writes between private_begin() and private_end(). An open transaction or query
 *    locks out other processes, so never wait for tracd, a user or a pipe meanwhile. Code inside
 *    tracd uses daemon/privatedb/privatedb.h instead.
 *
 * To change a released schema, increment user_version in schema.sql and SCHEMA_VERSION in db.c, and
 * extend store/upgrade/private_db.c, which copies the rows into a new file. Do not use ALTER TABLE:
 * trac store repair copies damaged schema pages from a new database, so the pages of both must be
 * identical.
 *
 * Tests may read the database with private_sql, but a write would look like damage.
 */
#ifndef TRAC_PRIVATE_SQL_H
#define TRAC_PRIVATE_SQL_H

#include "proto/base/bytes.h"
#include "store/private/db.h"

struct sql_value {
	enum { SQL_END, SQL_NULL, SQL_INT, SQL_TEXT, SQL_BLOB } type;
	int64_t number;
	struct span bytes;
};

/* The values of a statement's parameters, in order. Pass NULL if it has none. */
#define SQL_ARGS(...) ((const struct sql_value[]){ __VA_ARGS__, { .type = SQL_END } })
struct sql_value sql_null(void);
struct sql_value sql_int(int64_t number);
struct sql_value sql_text(const char *text); /* NULL becomes SQL's NULL */
struct sql_value sql_text_span(struct span text);
struct sql_value sql_blob(const void *data, size_t size);

/* Runs a statement that returns no rows. Returns the number of changed rows, or -1. */
int sql_run(struct private_db *db, const char *sql, const struct sql_value *args, struct fault *f);
/* The same for an update that overwrites nothing private, such as a time or a state. Its old value
 * may stay in the WAL, which saves the flushes of a purge. */
int sql_amend(struct private_db *db, const char *sql, const struct sql_value *args,
	      struct fault *f);
/* The same for bookkeeping. Outside a transaction it adds nothing to the history, so a new database
 * still counts as unused. Returns 0 or -1. */
int sql_note(struct private_db *db, const char *sql, const struct sql_value *args, struct fault *f);
/* Notes that the user has asked for a deletion: see private_end_operation(). Call it in the
 * transaction of that deletion. */
void sql_note_removal(struct private_db *db);
/* Reads the first column of the first row. Returns 1, 0 if there is no row (*out is 0), or -1. */
int sql_number(struct private_db *db, const char *sql, const struct sql_value *args, int64_t *out,
	       struct fault *f);
/* Appends the first column of the first row to out. Returns 1, 0 if there is no row, or -1. `what`
 * names the value for buffer_check(). */
int sql_bytes(struct private_db *db, const char *sql, const struct sql_value *args,
	      struct buffer *out, const char *what, struct fault *f);
/* The rowid of the last row that was inserted. */
int64_t sql_last_id(const struct private_db *db);

struct sql_rows {
	struct private_db *db;
	struct sqlite3_stmt *statement; /* NULL after the last row */
	bool is_first;
	int status;
};

/* Starts a query. sql_finish() must follow, also if not all rows are read. */
void sql_select(struct sql_rows *r, struct private_db *db, const char *sql,
		const struct sql_value *args);
bool sql_next(struct sql_rows *r);
int sql_finish(struct sql_rows *r, struct fault *f);

/* Columns count from 0. Texts and blobs are valid until the next sql_next() or sql_finish(). */
bool sql_column_is_null(const struct sql_rows *r, int column);
int64_t sql_column_int(const struct sql_rows *r, int column);
const char *sql_column_text(const struct sql_rows *r, int column); /* "" for NULL */
struct span sql_column_blob(const struct sql_rows *r, int column);

#endif
