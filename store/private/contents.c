/* Reads the history of a private database, and counts its rows. */
#include "store/private/contents.h"

#include "store/private/sql.h"

int contents_get_state(struct private_db *db, struct private_state *out, struct fault *f)
{
	struct sql_rows r;
	*out = (struct private_state){ 0 };
	sql_select(&r, db,
		   "SELECT (SELECT mark FROM history ORDER BY number LIMIT 1), number, mark "
		   "FROM history ORDER BY number DESC LIMIT 1",
		   NULL);
	if (sql_next(&r))
		*out = (struct private_state){ sql_column_int(&r, 0), sql_column_int(&r, 1),
					       sql_column_int(&r, 2) };
	return sql_finish(&r, f);
}

static int exists(struct private_db *db, const char *sql, const struct sql_value *args,
		  struct fault *f)
{
	int64_t ignored;
	return sql_number(db, sql, args, &ignored, f);
}

int contents_descend_from(struct private_db *db, const struct private_state *state, struct fault *f)
{
	if (state->changes == 0)
		return 1;
	return exists(db, "SELECT 1 FROM history WHERE number = ? AND mark = ?",
		      SQL_ARGS(sql_int(state->changes), sql_int(state->mark)), f);
}

int contents_count(struct private_db *db, struct private_counts *out, struct fault *f)
{
	const struct {
		const char *sql;
		int64_t *count;
	} query[] = {
		{ "SELECT count(DISTINCT code) FROM person WHERE name <> ''", &out->people },
		{ "SELECT count(*) FROM recipients", &out->recipients },
		{ "SELECT count(*) FROM notes", &out->notes },
		{ "SELECT count(*) FROM texts", &out->texts },
		{ "SELECT count(*) FROM actions", &out->actions },
		{ "SELECT count(*) FROM review_items WHERE state = 'waits'", &out->review },
	};
	for (size_t i = 0; i < sizeof query / sizeof *query; i++) {
		if (sql_number(db, query[i].sql, NULL, query[i].count, f) < 0)
			return -1;
	}
	return 0;
}

int contents_have_recipient(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
			    struct fault *f)
{
	return exists(db, "SELECT 1 FROM recipients WHERE event = ?",
		      SQL_ARGS(sql_blob(event, EVENT_ID_SIZE)), f);
}

int contents_have_text(struct private_db *db, const char *code, struct fault *f)
{
	return exists(db, "SELECT 1 FROM text_keys WHERE key = ?", SQL_ARGS(sql_text(code)), f);
}

int contents_have_person(struct private_db *db, const char *code, struct fault *f)
{
	return exists(db, "SELECT 1 FROM person WHERE code = ?", SQL_ARGS(sql_text(code)), f);
}
