/* Queries and changes the table of saved answers. */
#include "store/private/saved_answers.h"

#include "store/private/sql.h"

int saved_answers_get(struct private_db *db, const char *topic, const char *key, struct buffer *out,
		      struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db, "SELECT value FROM saved_answers WHERE topic = ? AND key = ?",
		   SQL_ARGS(sql_text(topic), sql_text(key)));
	if (sql_next(&r))
		write_format(out, "%s", sql_column_text(&r, 0));
	return sql_finish(&r, f);
}

int saved_answers_list(struct private_db *db, const char *topic, unsigned limit, struct buffer *out,
		       struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db,
		   "SELECT value FROM saved_answers WHERE topic = ? "
		   "ORDER BY value COLLATE NOCASE LIMIT ?",
		   SQL_ARGS(sql_text(topic), sql_int(limit)));
	while (sql_next(&r)) {
		write_format(out, "%s", sql_column_text(&r, 0));
		write_u8(out, 0);
	}
	return sql_finish(&r, f);
}

int saved_answers_set(struct private_db *db, const char *topic, const char *key, const char *value,
		      struct fault *f)
{
	const int rc = sql_run(db,
			       "INSERT INTO saved_answers (topic, key, value) VALUES (?, ?, ?) "
			       "ON CONFLICT (topic, key) DO UPDATE SET value = excluded.value",
			       SQL_ARGS(sql_text(topic), sql_text(key), sql_text(value)), f);
	return rc < 0 ? -1 : 0;
}
