/* Queries and changes the tables of trays. */
#include "store/private/trays.h"

#include "store/private/sql.h"

static int select_items(struct private_db *db, int64_t tray, const struct tray_visitor *visitor,
			struct fault *f)
{
	struct sql_rows r;
	int rc = 0;
	sql_select(&r, db,
		   "SELECT id, place, time_ms, code FROM tray_items WHERE tray = ? ORDER BY id",
		   SQL_ARGS(sql_int(tray)));
	while (rc == 0 && sql_next(&r)) {
		const struct tray_item_row row = { sql_column_int(&r, 0), tray,
						   sql_column_text(&r, 1), sql_column_int(&r, 2),
						   sql_column_text(&r, 3) };
		rc = visitor->item(visitor->ctx, &row, f);
	}
	return sql_finish(&r, f) < 0 ? -1 : rc;
}

int trays_select(struct private_db *db, int64_t station, const struct tray_visitor *visitor,
		 struct fault *f)
{
	struct sql_rows r;
	int rc = 0;
	sql_select(&r, db,
		   "SELECT id, station, worker, action, answers FROM trays "
		   "WHERE ? IN (0, station) ORDER BY id",
		   SQL_ARGS(sql_int(station)));
	while (rc == 0 && sql_next(&r)) {
		const struct tray_row row = { sql_column_int(&r, 0), sql_column_int(&r, 1),
					      sql_column_text(&r, 2), sql_column_text(&r, 3),
					      sql_column_text(&r, 4) };
		rc = visitor->tray(visitor->ctx, &row, f);
		if (rc == 0)
			rc = select_items(db, row.id, visitor, f);
	}
	return sql_finish(&r, f) < 0 ? -1 : rc;
}

/* Runs an upsert whose first parameter is the id, and sets the id of a new row. */
static int upsert(struct private_db *db, const char *sql, const struct sql_value *args, int64_t *id,
		  struct fault *f)
{
	if (sql_run(db, sql, args, f) < 0)
		return -1;
	if (*id == 0)
		*id = sql_last_id(db);
	return 0;
}

int trays_store(struct private_db *db, struct tray_row *row, struct fault *f)
{
	return upsert(
		db,
		"INSERT INTO trays (id, station, worker, action, answers) "
		"VALUES (nullif(?1, 0), nullif(?2, 0), ?3, ?4, ?5) ON CONFLICT (id) DO UPDATE "
		"SET (station, worker, action, answers) = (excluded.station, ?3, ?4, ?5) "
		"WHERE (station, worker, action, answers) IS NOT (excluded.station, ?3, ?4, ?5)",
		SQL_ARGS(sql_int(row->id), sql_int(row->station), sql_text(row->worker),
			 sql_text(row->action), sql_text(row->answers)),
		&row->id, f);
}

int trays_store_item(struct private_db *db, struct tray_item_row *row, struct fault *f)
{
	return upsert(db,
		      "INSERT INTO tray_items (id, tray, place, time_ms, code) "
		      "VALUES (nullif(?1, 0), ?2, ?3, ?4, ?5) "
		      "ON CONFLICT (id) DO UPDATE SET (place, time_ms) = (?3, ?4)",
		      SQL_ARGS(sql_int(row->id), sql_int(row->tray), sql_text(row->place),
			       sql_int(row->ms), sql_text(row->code)),
		      &row->id, f);
}

int trays_remove_items(struct private_db *db, int64_t tray, int64_t after, int64_t before,
		       struct fault *f)
{
	const int rc = sql_run(db, "DELETE FROM tray_items WHERE tray = ? AND id > ? AND id < ?",
			       SQL_ARGS(sql_int(tray), sql_int(after), sql_int(before)), f);
	return rc < 0 ? -1 : 0;
}

int trays_remove(struct private_db *db, int64_t tray, struct fault *f)
{
	if (trays_remove_items(db, tray, 0, INT64_MAX, f) < 0)
		return -1;
	return sql_run(db, "DELETE FROM trays WHERE id = ?", SQL_ARGS(sql_int(tray)), f) < 0 ? -1
											     : 0;
}
