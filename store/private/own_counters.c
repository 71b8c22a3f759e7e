/* Reads and writes the encrypted sums of households. */
#include "store/private/own_counters.h"

#include <limits.h>
#include <string.h>

#include "store/private/sql.h"

int counter_sums_select(struct private_db *db, enum counter_table table, int64_t first,
			int64_t last, counter_sums_visit *visit, void *ctx, struct fault *f)
{
	static const char *const query[] = {
		[COUNTER_BLOCKS] = "SELECT sealed FROM counter_blocks WHERE block BETWEEN ? AND ?",
		[COUNTER_MONTHS] = "SELECT sealed FROM counter_months WHERE month BETWEEN ? AND ?",
		[COUNTER_FORGOTTEN] =
			"SELECT sealed FROM counter_forgotten WHERE month BETWEEN ? AND ?",
	};
	struct sql_rows r;
	int rc = 0;
	sql_select(&r, db, query[table], SQL_ARGS(sql_int(first), sql_int(last)));
	while (rc == 0 && sql_next(&r))
		rc = visit(ctx, sql_column_blob(&r, 0), f);
	return sql_finish(&r, f) < 0 ? -1 : rc;
}

int counter_stamps_select(struct private_db *db, counter_stamp_visit *visit, void *ctx,
			  struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db,
		   "SELECT block, stamp FROM counter_blocks INDEXED BY counter_stamps "
		   "ORDER BY block",
		   NULL);
	while (sql_next(&r))
		visit(ctx, (uint64_t)sql_column_int(&r, 0), (uint64_t)sql_column_int(&r, 1));
	return sql_finish(&r, f);
}

static int run(struct private_db *db, const char *sql, const struct sql_value *args,
	       struct fault *f)
{
	return sql_run(db, sql, args, f) < 0 ? -1 : 0;
}

int counter_block_put(struct private_db *db, uint64_t block, uint64_t stamp, struct span sealed,
		      struct fault *f)
{
	if (stamp == 0)
		return run(db, "DELETE FROM counter_blocks WHERE block = ?",
			   SQL_ARGS(sql_int((int64_t)block)), f);
	return run(db, "INSERT OR REPLACE INTO counter_blocks VALUES (?, ?, ?)",
		   SQL_ARGS(sql_int((int64_t)block), sql_int((int64_t)stamp),
			    sql_blob(sealed.data, sealed.size)),
		   f);
}

int counter_month_put(struct private_db *db, int month, struct span sealed, struct fault *f)
{
	return run(db, "INSERT OR REPLACE INTO counter_months VALUES (?, ?)",
		   SQL_ARGS(sql_int(month), sql_blob(sealed.data, sealed.size)), f);
}

int counter_forgotten_put(struct private_db *db, int month, struct span sealed, struct fault *f)
{
	return run(db, "INSERT OR REPLACE INTO counter_forgotten VALUES (?, ?)",
		   SQL_ARGS(sql_int(month), sql_blob(sealed.data, sealed.size)), f);
}

int counter_block_expire(struct private_db *db, uint64_t block, struct fault *f)
{
	return run(db, "UPDATE counter_blocks SET stamp = 0 WHERE block = ? AND stamp <> 0",
		   SQL_ARGS(sql_int((int64_t)block)), f);
}

int counters_delete_all(struct private_db *db, struct fault *f)
{
	if (private_begin(db, f) < 0)
		return -1;
	const bool failed = run(db, "DELETE FROM counter_blocks", NULL, f) < 0
			    || run(db, "DELETE FROM counter_months", NULL, f) < 0;
	return private_end(db, failed ? -1 : 0, f);
}

int counter_change_add(struct private_db *db, const uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	const int rc = sql_run(db,
			       "INSERT OR IGNORE INTO counter_changes SELECT ? "
			       "WHERE EXISTS (SELECT 1 FROM counter_blocks)",
			       SQL_ARGS(sql_blob(id, EVENT_ID_SIZE)), f);
	return rc < 0 ? -1 : 0;
}

int counter_change_get(struct private_db *db, uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db, "SELECT event FROM counter_changes WHERE length(event) = 16 LIMIT 1",
		   NULL);
	const struct span event = sql_next(&r) ? sql_column_blob(&r, 0) : (struct span){ NULL, 0 };
	if (event.size == EVENT_ID_SIZE)
		memcpy(id, event.data, EVENT_ID_SIZE);
	return sql_finish(&r, f) < 0 ? -1 : event.size == EVENT_ID_SIZE;
}

int counter_change_delete(struct private_db *db, const uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	return run(db, "DELETE FROM counter_changes WHERE event = ?",
		   SQL_ARGS(sql_blob(id, EVENT_ID_SIZE)), f);
}
