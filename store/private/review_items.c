/* Queries and changes the table of review items. */
#include "store/private/review_items.h"

#include <string.h>

#include "store/private/sql.h"

#define COLUMNS \
	"state, sha256, kept, line, time_ms, file, format, what, why, what_parts, why_parts, " \
	"likely, reason, event, row_json, codes, field, causes"

static struct hash column_hash(const struct sql_rows *r, int column)
{
	const struct span bytes = sql_column_blob(r, column);
	struct hash h = { { 0 } };
	if (bytes.size == sizeof h.b)
		memcpy(h.b, bytes.data, sizeof h.b);
	return h;
}

static const char *column_text_or_null(const struct sql_rows *r, int column)
{
	return sql_column_is_null(r, column) ? NULL : sql_column_text(r, column);
}

int review_items_select(struct private_db *db, bool only_waiting, review_visit *visit, void *ctx,
			struct fault *f)
{
	struct sql_rows r;
	int rc = 0;
	sql_select(&r, db,
		   "SELECT number, " COLUMNS " FROM review_items WHERE state = 'waits' OR NOT ?"
		   " ORDER BY number",
		   SQL_ARGS(sql_int(only_waiting)));
	while (rc == 0 && sql_next(&r)) {
		const struct review_row row = {
			.number = sql_column_int(&r, 0),
			.state = sql_column_text(&r, 1),
			.sha256 = column_hash(&r, 2),
			.kept = column_hash(&r, 3),
			.line = sql_column_int(&r, 4),
			.ms = sql_column_int(&r, 5),
			.file = sql_column_text(&r, 6),
			.format = sql_column_text(&r, 7),
			.what = sql_column_text(&r, 8),
			.why = sql_column_text(&r, 9),
			.what_parts = column_text_or_null(&r, 10),
			.why_parts = column_text_or_null(&r, 11),
			.likely = column_text_or_null(&r, 12),
			.reason = column_text_or_null(&r, 13),
			.event = column_text_or_null(&r, 14),
			.row_json = column_text_or_null(&r, 15),
			.codes = sql_column_text(&r, 16),
			.field = sql_column_text(&r, 17),
			.causes = sql_column_int(&r, 18),
		};
		rc = visit(ctx, &row, f);
	}
	return sql_finish(&r, f) < 0 ? -1 : rc;
}

int64_t review_items_last(struct private_db *db, struct fault *f)
{
	int64_t last = 0;
	const char *sql = "SELECT coalesce(max(number), 0) FROM review_items";
	return sql_number(db, sql, NULL, &last, f) < 0 ? -1 : last;
}

int review_items_have_state(struct private_db *db, int64_t number, const char *state,
			    struct fault *f)
{
	int64_t ignored;
	return sql_number(db, "SELECT 1 FROM review_items WHERE number = ? AND state = ?",
			  SQL_ARGS(sql_int(number), sql_text(state)), &ignored, f);
}

int review_items_add(struct private_db *db, const struct review_row *row, struct fault *f)
{
	const int rc = sql_run(
		db,
		"INSERT INTO review_items (number, " COLUMNS
		") SELECT ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8,"
		" ?9, ?10, ?11, ?12, ?13, ?14, ?15, ?16, ifnull(?17, ''), ifnull(?18, ''), ?19"
		" WHERE NOT EXISTS (SELECT 1 FROM review_items"
		" WHERE number = ?1 OR (sha256 = ?3 AND line = ?5))",
		SQL_ARGS(sql_int(row->number), sql_text(row->state),
			 sql_blob(row->sha256.b, HASH_SIZE), sql_blob(row->kept.b, HASH_SIZE),
			 sql_int(row->line), sql_int(row->ms), sql_text(row->file),
			 sql_text(row->format), sql_text(row->what), sql_text(row->why),
			 sql_text(row->what_parts), sql_text(row->why_parts), sql_text(row->likely),
			 sql_text(row->reason), sql_text(row->event), sql_text(row->row_json),
			 sql_text(row->codes), sql_text(row->field), sql_int(row->causes)),
		f);
	return rc < 0 ? -1 : 0;
}

/* A name may have been erased from the stored row since it was read. */
static int update_reason(struct private_db *db, const struct review_row *row, const char *former,
			 struct fault *f)
{
	return sql_run(
		db,
		"UPDATE review_items SET (file, format, what, why, what_parts, why_parts, likely,"
		" codes, field, causes) = (?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12),"
		" row_json = iif(?13 IS NULL, NULL, ifnull(row_json, ?13))"
		" WHERE number = ?1 AND state = ?2",
		SQL_ARGS(sql_int(row->number), sql_text(former), sql_text(row->file),
			 sql_text(row->format), sql_text(row->what), sql_text(row->why),
			 sql_text(row->what_parts), sql_text(row->why_parts), sql_text(row->likely),
			 sql_text(row->codes), sql_text(row->field), sql_int(row->causes),
			 sql_text(row->row_json)),
		f);
}

int review_items_update(struct private_db *db, const struct review_row *row, const char *former,
			bool has_new_reason, struct fault *f)
{
	if (has_new_reason && update_reason(db, row, former, f) < 0)
		return -1;
	const int rc = sql_run(db,
			       "UPDATE review_items SET (state, reason, event) = (?3, ?4, ?5)"
			       " WHERE number = ?1 AND (state = ?2 OR ?3 = 'accepted')",
			       SQL_ARGS(sql_int(row->number), sql_text(former),
					sql_text(row->state), sql_text(row->reason),
					sql_text(row->event)),
			       f);
	return rc < 0 ? -1 : 0;
}

int review_items_expire(struct private_db *db, int64_t before_ms, struct fault *f)
{
	const int rc =
		sql_run(db,
			"UPDATE review_items SET (state, reason, what, why, what_parts, why_parts,"
			" row_json, codes, field) = ('dismissed', 'expired', '', '', NULL, NULL,"
			" NULL, '', '') WHERE state = 'waits' AND format = 'list' AND time_ms < ?",
			SQL_ARGS(sql_int(before_ms)), f);
	return rc < 0 ? -1 : 0;
}

int review_items_prune(struct private_db *db, unsigned keep, struct fault *f)
{
	const int rc =
		sql_run(db,
			"DELETE FROM review_items WHERE number IN (SELECT number FROM review_items "
			"WHERE state <> 'waits' ORDER BY number DESC LIMIT -1 OFFSET ?)",
			SQL_ARGS(sql_int(keep)), f);
	return rc < 0 ? -1 : 0;
}
