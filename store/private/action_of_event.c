/* Searches the actions of a period for an event. */
#include "store/private/action_of_event.h"

#include "store/private/sql.h"

int actions_of_event(struct private_db *db, const uint8_t event[EVENT_ID_SIZE], int64_t from_ms,
		     int64_t to_ms, action_visit *visit, void *ctx, struct fault *f)
{
	struct sql_rows r;
	bool is_found = false;
	int rc = 0;
	sql_select(
		&r, db,
		"SELECT worker, person, entries, events FROM actions WHERE time_ms BETWEEN ? AND ? "
		"AND (length(events) = 0 OR instr(events, ?)) ORDER BY time_ms LIMIT 500",
		SQL_ARGS(sql_int(from_ms), sql_int(to_ms), sql_blob(event, EVENT_ID_SIZE)));
	while (rc == 0 && !is_found && sql_next(&r)) {
		const struct action_row row = { .worker = sql_column_text(&r, 0),
						.person = sql_column_text(&r, 1),
						.entries = sql_column_text(&r, 2),
						.events = sql_column_blob(&r, 3) };
		is_found = row.events.size > 0;
		rc = visit(ctx, &row, f);
	}
	return sql_finish(&r, f) < 0 ? -1 : rc;
}
