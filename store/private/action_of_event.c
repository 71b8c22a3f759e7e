/* Searches the actions of a period for an event. */
#include "store/private/action_of_event.h"

#include "proto/event/id.h"
#include "store/private/sql.h"

int actions_of_event(struct private_db *db, const uint8_t event[EVENT_ID_SIZE], int64_t from_ms,
		     int64_t to_ms, action_visit *visit, void *ctx, struct fault *f)
{
	struct sql_rows r;
	bool is_found = false;
	int rc = 0;
	/* A copy has the action of its original. */
	const size_t skipped = event_id_is_of_copy(event) ? EVENT_ID_SIZE - COPY_ID_TAIL : 0;
	sql_select(
		&r, db,
		"SELECT worker, person, entries, events, id, kind, subject, answers FROM actions "
		"WHERE time_ms BETWEEN ? AND ? "
		"AND (length(events) = 0 OR instr(events, ?)) ORDER BY time_ms LIMIT 500",
		SQL_ARGS(sql_int(from_ms), sql_int(to_ms),
			 sql_blob(event + skipped, EVENT_ID_SIZE - skipped)));
	while (rc == 0 && !is_found && sql_next(&r)) {
		const struct action_row row = { .worker = sql_column_text(&r, 0),
						.person = sql_column_text(&r, 1),
						.entries = sql_column_text(&r, 2),
						.events = sql_column_blob(&r, 3),
						.id = sql_column_text(&r, 4),
						.kind = sql_column_text(&r, 5),
						.subject = sql_column_text(&r, 6),
						.answers = sql_column_text(&r, 7) };
		is_found = row.events.size > 0;
		rc = visit(ctx, &row, f);
	}
	return sql_finish(&r, f) < 0 ? -1 : rc;
}

int actions_undo_entry(struct private_db *db, struct span log, int64_t first, int64_t last,
		       struct fault *f)
{
	int64_t ignored;
	return sql_number(db,
			  "SELECT 1 FROM actions INDEXED BY actions_by_undone WHERE kind = 'undo' "
			  "AND subject > ?1 AND subject < ?1 || ':' "
			  "AND CAST(substr(subject, length(?1) + 1) AS INTEGER) BETWEEN ?2 AND ?3",
			  SQL_ARGS(sql_text_span(log), sql_int(first), sql_int(last)), &ignored, f);
}
