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
