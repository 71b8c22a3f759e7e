/* Queries and changes the table of imported lists. */
#include "store/private/imported_lists.h"

#include "store/private/sql.h"

int imported_lists_select(struct private_db *db, const char *sha256, imported_list_visit *visit,
			  void *ctx, struct fault *f)
{
	struct sql_rows r;
	int rc = 0;
	sql_select(
		&r, db,
		"SELECT first_entry, row_count, answers FROM imported_lists WHERE sha256 = ? ORDER BY id DESC",
		SQL_ARGS(sql_text(sha256)));
	while (rc == 0 && sql_next(&r)) {
		const struct imported_list row = { sha256, sql_column_text(&r, 0),
						   sql_column_int(&r, 1), sql_column_text(&r, 2) };
		rc = visit(ctx, &row, f);
	}
	return sql_finish(&r, f) < 0 ? -1 : rc;
}

int imported_lists_add(struct private_db *db, const struct imported_list *row, struct fault *f)
{
	const int rc =
		sql_run(db,
			"INSERT INTO imported_lists (sha256, first_entry, row_count, answers) "
			"VALUES (?, ?, ?, ?)",
			SQL_ARGS(sql_text(row->sha256), sql_text(row->first_entry),
				 sql_int(row->row_count), sql_text(row->answers)),
			f);
	return rc < 0 ? -1 : 0;
}

int imported_row_get(struct private_db *db, const char *arrival, struct buffer *hashes,
		     struct fault *f)
{
	return sql_bytes(db, "SELECT hashes FROM imported_rows WHERE arrival = ?",
			 SQL_ARGS(sql_text(arrival)), hashes, FAULT_WORDS("the text"), f);
}

int imported_row_set(struct private_db *db, const char *arrival, const char *hashes,
		     struct fault *f)
{
	const int rc = sql_run(db, "INSERT OR REPLACE INTO imported_rows VALUES (?, ?)",
			       SQL_ARGS(sql_text(arrival), sql_text(hashes)), f);
	return rc < 0 ? -1 : 0;
}
