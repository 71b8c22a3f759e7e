/* Queries and changes the table of actions. */
#include "store/private/actions.h"

#include "store/private/sql.h"

#define COLUMNS \
	"id, time_ms, worker, kind, subject, person, answers, hand_over, entries, events, is_pending"
#define SELECT_WHERE(condition) \
	"SELECT " COLUMNS ", seq FROM actions WHERE " condition \
	" AND seq < ?2 AND seq > ?4 ORDER BY seq DESC LIMIT ?3"

/* SQLite uses a partial index only if the query repeats its condition. */
static const char *const queries[] = {
	[ACTIONS_EXCEPT_UNDO] = SELECT_WHERE("kind <> 'undo'"),
	[ACTIONS_WITH_ID] = SELECT_WHERE("id = ?1"),
	[ACTIONS_OF_WORKER] = SELECT_WHERE("worker = ?1"),
	[ACTIONS_OF_KIND] = SELECT_WHERE("kind = ?1"),
	[ACTIONS_OF_PERSON] = SELECT_WHERE("person = ?1 AND person <> ''"),
	[ACTIONS_OF_HAND_OVER] = SELECT_WHERE("hand_over = ?1 AND hand_over <> ''"),
	[ACTIONS_UNDOING] = SELECT_WHERE("subject = ?1 AND kind = 'undo'"),
	[ACTIONS_CORRECTING] = SELECT_WHERE("kind IN ('edited', 'undo')"),
};

int actions_select(struct private_db *db, const struct action_query *q, unsigned limit,
		   action_visit *visit, void *ctx, struct fault *f)
{
	struct sql_rows r;
	int rc = 0;
	sql_select(&r, db, queries[q->filter],
		   SQL_ARGS(sql_text(q->value), sql_int(q->before ? q->before : INT64_MAX),
			    sql_int(limit), sql_int(q->after)));
	while (rc == 0 && sql_next(&r)) {
		const struct action_row row = {
			.id = sql_column_text(&r, 0),
			.ms = sql_column_int(&r, 1),
			.worker = sql_column_text(&r, 2),
			.kind = sql_column_text(&r, 3),
			.subject = sql_column_text(&r, 4),
			.person = sql_column_text(&r, 5),
			.answers = sql_column_text(&r, 6),
			.hand_over = sql_column_text(&r, 7),
			.entries = sql_column_text(&r, 8),
			.events = sql_column_blob(&r, 9),
			.is_pending = sql_column_int(&r, 10) != 0,
			.seq = sql_column_int(&r, 11),
		};
		rc = visit(ctx, &row, f);
	}
	return sql_finish(&r, f) < 0 ? -1 : rc;
}

static struct sql_value events_value(const struct action_row *row)
{
	return sql_blob(row->events.size ? row->events.data : (const uint8_t *)"",
			row->events.size);
}

int actions_add(struct private_db *db, const struct action_row *row, struct fault *f)
{
	const int rc = sql_run(db,
			       "INSERT INTO actions (" COLUMNS
			       ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) "
			       "ON CONFLICT (id) DO NOTHING",
			       SQL_ARGS(sql_text(row->id), sql_int(row->ms), sql_text(row->worker),
					sql_text(row->kind), sql_text(row->subject),
					sql_text(row->person), sql_text(row->answers),
					sql_text(row->hand_over), sql_text(row->entries),
					events_value(row), sql_int(row->is_pending)),
			       f);
	return rc < 0 ? -1 : 0;
}

int actions_add_entries(struct private_db *db, const struct action_row *row, struct fault *f)
{
	const int rc = sql_amend(
		db,
		"INSERT INTO actions (" COLUMNS
		") VALUES (?1, ?2, ?3, ?4, ?5, '', '', '', ?6, x'', 0) "
		"ON CONFLICT (id) DO UPDATE SET time_ms = ?2, entries = entries || ',' || ?6, "
		"subject = iif(subject IN ('', ?5), subject, rtrim(subject, '…') || '…')",
		SQL_ARGS(sql_text(row->id), sql_int(row->ms), sql_text(row->worker),
			 sql_text(row->kind), sql_text(row->subject), sql_text(row->entries)),
		f);
	return rc < 0 ? -1 : 0;
}

int actions_put(struct private_db *db, const struct action_row *row, struct fault *f)
{
	const int rc = sql_amend(
		db,
		"INSERT INTO actions (" COLUMNS
		") VALUES (?1, ?2, ?3, ?4, ?5, '', ?6, '', ?7, ?8, ?9) "
		"ON CONFLICT (id) DO UPDATE SET time_ms = ?2, subject = ?5, answers = ?6, "
		"entries = ?7, events = ?8, is_pending = ?9",
		SQL_ARGS(sql_text(row->id), sql_int(row->ms), sql_text(row->worker),
			 sql_text(row->kind), sql_text(row->subject), sql_text(row->answers),
			 sql_text(row->entries), events_value(row), sql_int(row->is_pending)),
		f);
	return rc < 0 ? -1 : 0;
}

int actions_stage(struct private_db *db, const struct action_row *row, struct fault *f)
{
	if (private_begin(db, f) < 0)
		return -1;
	int rc = sql_amend(
		db, "UPDATE actions SET events = ?, is_pending = 1 WHERE id = ? AND entries <> ''",
		SQL_ARGS(events_value(row), sql_text(row->id)), f);
	if (rc == 0)
		rc = actions_discard(db, row->id, f) < 0 ? -1 : actions_add(db, row, f);
	return private_end(db, rc < 0 ? -1 : 0, f);
}

int actions_confirm(struct private_db *db, const struct action_row *row, struct fault *f)
{
	const int rc = sql_amend(
		db,
		"UPDATE actions SET entries = ?, is_pending = ? WHERE id = ? AND events = ? AND is_pending",
		SQL_ARGS(sql_text(row->entries), sql_int(row->is_pending), sql_text(row->id),
			 events_value(row)),
		f);
	return rc < 0 ? -1 : 0;
}

int actions_discard(struct private_db *db, const char *id, struct fault *f)
{
	const int rc = sql_run(db, "DELETE FROM actions WHERE id = ? AND entries = ''",
			       SQL_ARGS(sql_text(id)), f);
	return rc < 0 ? -1 : 0;
}
