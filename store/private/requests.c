/* Queries and changes the tables of requests. */
#include "store/private/requests.h"

#include <stdio.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/redaction/name.h"
#include "proto/tree/tree.h"
#include "store/private/mentions.h"
#include "store/private/own_counters.h"
#include "store/private/sql.h"

#define HASHED_BYTES 6
/* tracd must not rely on the constraints, because the node's group can write the file. */
#define IS_EVENT "length(CAST(event AS BLOB)) = 16"

/* The columns of the table `requests`, in the order of enum request_text. */
#define TEXTS "person, prescriber, commune, district, charter, reference, contact, note"
static const char *const text_columns[REQUEST_TEXTS] = {
	"person", "prescriber", "commune", "district", "charter", "reference", "contact", "note",
};

static struct sql_value sql_event(const uint8_t id[EVENT_ID_SIZE])
{
	return id ? sql_blob(id, EVENT_ID_SIZE) : sql_null();
}

const char *request_read_step(const Trac__Event *e, struct request_step *out)
{
	*out = (struct request_step){ .time_ms = e->time_ms, .zone_minutes = event_zone(e) };
	if (e->id.len != EVENT_ID_SIZE)
		return NULL;
	memcpy(out->event, e->id.data, EVENT_ID_SIZE);
	if (e->body_case == TRAC__EVENT__BODY_NEED_REQUESTED) {
		out->device_type = (int)e->need_requested->device_type;
		out->public = (int)e->need_requested->public_;
		out->is_urgent = e->need_requested->urgent;
		return e->need_requested->need;
	}
	if (e->body_case == TRAC__EVENT__BODY_RESERVED) {
		out->state = e->reserved->cancelled ? REQUEST_WAITING : REQUEST_RESERVED;
		return e->reserved->need;
	}
	if (e->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE)
		return NULL;
	out->state = e->made_available->recipient_type == TRAC__RECIPIENT_TYPE__INTERMEDIARY
			     ? REQUEST_WITH_PARTNER
			     : REQUEST_MET;
	return e->made_available->need;
}

void request_code(const char *need, char out[REQUEST_CODE_SIZE])
{
	const size_t size = strlen(need);
	struct hash hash;
	if (size >= sizeof "n-0123" - 1 && size < REQUEST_CODE_SIZE && strncmp(need, "n-", 2) == 0
	    && strspn(need + 2, "0123456789abcdef") == size - 2) {
		memcpy(out, need, size + 1);
		return;
	}
	hash_bytes(need, size, &hash);
	memcpy(out, "n-", sizeof "n-");
	hex_write(out + 2, hash.b, HASHED_BYTES);
}

/* --- texts --- */

static int select_text(struct private_db *db, const char *sql, const struct sql_value *args,
		       char *out, size_t size, struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db, sql, args);
	snprintf(out, size, "%s", sql_next(&r) ? sql_column_text(&r, 0) : "");
	return sql_finish(&r, f);
}

static int read_texts(struct private_db *db, const char *code,
		      char out[REQUEST_TEXTS][TEXT_MAX + 1], struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db, "SELECT " TEXTS " FROM requests WHERE code = ?",
		   SQL_ARGS(sql_text(code)));
	const bool is_found = sql_next(&r);
	for (int i = 0; i < REQUEST_TEXTS; i++)
		snprintf(out[i], TEXT_MAX + 1, "%s", is_found ? sql_column_text(&r, i) : "");
	return sql_finish(&r, f);
}

static int replace_text(struct private_db *db, const char *code, enum request_text which,
			const char *text, struct fault *f)
{
	char old[REQUEST_TEXTS][TEXT_MAX + 1], upsert[160];
	if (read_texts(db, code, old, f) < 0)
		return -1;
	if (!strcmp(old[which], text))
		return 0;
	snprintf(
		upsert, sizeof upsert,
		"INSERT INTO requests (code, %s) VALUES (?1, ?2) ON CONFLICT DO UPDATE SET %s = ?2",
		text_columns[which], text_columns[which]);
	const struct sql_value *args = SQL_ARGS(sql_text(code), sql_text(text));
	if (!*old[which])
		return sql_amend(db, upsert, args, f);
	if (sql_run(db, upsert, args, f) < 0)
		return -1;
	return sql_run(db, "DELETE FROM requests WHERE code = ? AND max(" TEXTS ") = ''",
		       SQL_ARGS(sql_text(code)), f);
}

int requests_set_text(struct private_db *db, const char *code, enum request_text which,
		      const char *text, struct fault *f)
{
	if (private_begin(db, f) < 0)
		return -1;
	return private_end(db, replace_text(db, code, which, text, f), f) < 0 ? -1 : 0;
}

int requests_set_commune(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
			 const char *commune, struct fault *f)
{
	int rc = sql_run(db, "DELETE FROM household_communes WHERE event = ? AND commune <> ?",
			 SQL_ARGS(sql_event(event), sql_text(commune)), f);
	if (rc >= 0 && *commune)
		rc = sql_run(db, "INSERT OR IGNORE INTO household_communes VALUES (?, ?)",
			     SQL_ARGS(sql_event(event), sql_text(commune)), f);
	return rc < 0 ? -1 : 0;
}

int requests_get_commune(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
			 char out[TEXT_MAX + 1], struct fault *f)
{
	return select_text(db, "SELECT commune FROM household_communes WHERE event = ?",
			   SQL_ARGS(sql_event(event)), out, TEXT_MAX + 1, f);
}

int requests_each_commune(struct private_db *db,
			  void (*visit)(void *ctx, const uint8_t event[EVENT_ID_SIZE],
					const char *commune),
			  void *ctx, struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db, "SELECT event, commune FROM household_communes WHERE " IS_EVENT, NULL);
	while (sql_next(&r))
		visit(ctx, sql_column_blob(&r, 0).data, sql_column_text(&r, 1));
	return sql_finish(&r, f);
}

int requests_each_prescriber(struct private_db *db, unsigned most,
			     void (*visit)(void *ctx, const char *name), void *ctx, struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db,
		   "SELECT prescriber FROM requests WHERE prescriber <> '' GROUP BY prescriber "
		   "ORDER BY max(id) DESC LIMIT ?",
		   SQL_ARGS(sql_int(most)));
	while (sql_next(&r))
		visit(ctx, sql_column_text(&r, 0));
	return sql_finish(&r, f);
}

/* --- reading --- */

void request_apply_step(struct request *r, const struct request_step *step)
{
	if (step->device_type)
		r->first = *step;
	if (step->device_type && r->last.time_ms)
		return;
	if (r->last.state < REQUEST_MET
	    || (step->state == REQUEST_MET
		&& (r->last.state > REQUEST_MET || step->time_ms < r->last.time_ms)))
		r->last = *step;
}

/* Reads the code and the steps. */
static int read_steps(struct private_db *db, const char *code, struct request *out, struct fault *f)
{
	struct sql_rows r;
	*out = (struct request){ 0 };
	snprintf(out->code, sizeof out->code, "%s", code);
	sql_select(&r, db,
		   "SELECT state, time_ms, zone_minutes, device_type, public, is_urgent, event "
		   "FROM request_steps WHERE code = ? AND NOT corrections AND NOT is_cancelled "
		   "AND state BETWEEN 0 AND ? AND " IS_EVENT " ORDER BY id",
		   SQL_ARGS(sql_text(code), sql_int(REQUEST_STATES - 1)));
	while (sql_next(&r)) {
		struct request_step step = { .state = (enum request_state)sql_column_int(&r, 0),
					     .time_ms = sql_column_int(&r, 1),
					     .zone_minutes = (int)sql_column_int(&r, 2),
					     .device_type = (int)sql_column_int(&r, 3),
					     .public = (int)sql_column_int(&r, 4),
					     .is_urgent = sql_column_int(&r, 5) };
		memcpy(step.event, sql_column_blob(&r, 6).data, EVENT_ID_SIZE);
		request_apply_step(out, &step);
	}
	return sql_finish(&r, f) < 0 ? -1 : out->first.device_type != 0;
}

int requests_get(struct private_db *db, const char *code, struct request *out, struct fault *f)
{
	const int found = read_steps(db, code, out, f);
	if (found <= 0)
		return found;
	if (read_texts(db, code, out->text, f) < 0)
		return -1;
	const int rc = select_text(db, "SELECT device FROM request_steps WHERE event = ?",
				   SQL_ARGS(sql_event(out->last.event)), out->device,
				   sizeof out->device, f);
	return rc < 0 ? -1 : 1;
}

/* Appends the requests whose codes a query selects. */
static int list_selected(struct private_db *db, const char *sql, const struct sql_value *args,
			 struct requests *out, struct fault *f)
{
	struct sql_rows r;
	int found = 0;
	if (private_begin_read(db, f) < 0)
		return -1;
	sql_select(&r, db, sql, args);
	while (found >= 0 && sql_next(&r)) {
		ARRAY_MORE(out->at, out->count, out->room);
		found = requests_get(db, sql_column_text(&r, 0), &out->at[out->count], f);
		out->count += found > 0;
	}
	return private_end(db, sql_finish(&r, f) < 0 || found < 0 ? -1 : 0, f);
}

int requests_list(struct private_db *db, bool is_open, struct requests *out, struct fault *f)
{
	static const char open[] = "SELECT code FROM open_requests ORDER BY code";
	static const char closed[] =
		"SELECT code FROM request_steps EXCEPT SELECT code FROM open_requests";
	return list_selected(db, is_open ? open : closed, NULL, out, f);
}

int requests_list_closed_between(struct private_db *db, int64_t from_ms, int64_t to_ms,
				 struct requests *out, struct fault *f)
{
	static const char select[] = "SELECT code FROM request_steps WHERE time_ms BETWEEN ? AND ? "
				     "EXCEPT SELECT code FROM open_requests";
	return list_selected(db, select, SQL_ARGS(sql_int(from_ms), sql_int(to_ms)), out, f);
}

int requests_search(struct private_db *db, const char *text, unsigned most, struct requests *out,
		    struct fault *f)
{
	static const char select[] =
		"SELECT ?1 UNION SELECT code FROM name_word CROSS JOIN requests ON id = row "
		"WHERE source = ?2 AND word = ?3 "
		"AND ?3 IN (SELECT value FROM json_each(name_words(?2, person))) LIMIT ?4";
	char code[REQUEST_CODE_SIZE], word[NAME_FOLDED_SIZE];
	request_code(text, code);
	name_longest_word(text, word);
	return list_selected(db, select,
			     SQL_ARGS(sql_text(code), sql_int(MENTION_REQUEST), sql_text(word),
				      sql_int(most)),
			     out, f);
}

int requests_exist(struct private_db *db, struct fault *f)
{
	return sql_number(db, "SELECT 1 FROM request_steps", NULL, &(int64_t){}, f);
}

int requests_are_checked(struct private_db *db, bool is_standalone, struct fault *f)
{
	return is_standalone ? 1 : requests_exist(db, f);
}

int requests_have_steps(struct private_db *db, const char *code, struct fault *f)
{
	int64_t ignored;
	return sql_number(db, "SELECT 1 FROM request_steps WHERE code = ?",
			  SQL_ARGS(sql_text(code)), &ignored, f);
}

int requests_count_waiting(struct private_db *db, int64_t *out, struct fault *f)
{
	const int rc = sql_number(db, "SELECT count(*) FROM open_requests WHERE state < ?",
				  SQL_ARGS(sql_int(REQUEST_WITH_PARTNER)), out, f);
	return rc < 0 ? -1 : 0;
}

/* --- writing --- */

/* Any change may decide which hand-over meets the request, so all but a new one are counted again.
 * `added` is the event of the new step, or NULL. */
static int expire_hand_overs(struct private_db *db, const char *code, const uint8_t *added,
			     struct fault *f)
{
	struct sql_rows r;
	int rc = 0;
	sql_select(&r, db,
		   "SELECT event FROM request_steps "
		   "WHERE code = ? AND state = ? AND event IS NOT ? AND " IS_EVENT,
		   SQL_ARGS(sql_text(code), sql_int(REQUEST_MET), sql_event(added)));
	while (rc == 0 && sql_next(&r))
		rc = counter_change_add(db, sql_column_blob(&r, 0).data, f);
	return sql_finish(&r, f) < 0 ? -1 : rc;
}

static int update_open(struct private_db *db, const char *code, const uint8_t *added,
		       struct fault *f)
{
	struct request r;
	int rc = expire_hand_overs(db, code, added, f) < 0 ? -1 : read_steps(db, code, &r, f);
	if (rc > 0 && r.last.state < REQUEST_MET)
		rc = sql_run(db, "INSERT OR REPLACE INTO open_requests VALUES (?, ?)",
			     SQL_ARGS(sql_text(code), sql_int(r.last.state)), f);
	else if (rc >= 0)
		rc = sql_run(db, "DELETE FROM open_requests WHERE code = ?",
			     SQL_ARGS(sql_text(code)), f);
	return rc < 0 ? -1 : 0;
}

int requests_add_step(struct private_db *db, const char *code, const struct request_step *step,
		      const char *device, struct fault *f)
{
	const int is_new = sql_run(
		db,
		"INSERT INTO request_steps "
		"(event, code, state, time_ms, zone_minutes, device_type, public, is_urgent, device) "
		"VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
		SQL_ARGS(sql_event(step->event), sql_text(code), sql_int(step->state),
			 sql_int(step->time_ms), sql_int(step->zone_minutes),
			 sql_int(step->device_type), sql_int(step->public),
			 sql_int(step->is_urgent), sql_text(device ? device : "")),
		f);
	return is_new <= 0 ? is_new : update_open(db, code, step->event, f);
}

/* Selects the step that the event ?1 has added or corrected. */
#define OF_EVENT "(event = ?1 OR id = (SELECT step FROM request_corrections WHERE event = ?1))"

/* Returns 1 with the code of the event's request, 0 if it has none, or -1. */
static int find_code(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
		     char code[REQUEST_CODE_SIZE], struct fault *f)
{
	const int rc = select_text(db, "SELECT code FROM request_steps WHERE " OF_EVENT,
				   SQL_ARGS(sql_event(event)), code, REQUEST_CODE_SIZE, f);
	return rc < 0 ? -1 : *code != '\0';
}

int requests_have_event(struct private_db *db, const uint8_t event[EVENT_ID_SIZE], struct fault *f)
{
	char code[REQUEST_CODE_SIZE];
	return find_code(db, event, code, f);
}

int requests_of_event(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
		      struct request *out, struct fault *f)
{
	char code[REQUEST_CODE_SIZE];
	const int found = find_code(db, event, code, f);
	*out = (struct request){ 0 };
	return found > 0 ? requests_get(db, code, out, f) : found;
}

int requests_mark_unknown(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
			  struct fault *f)
{
	const int rc = sql_run(db, "INSERT OR IGNORE INTO unmatched_hand_overs VALUES (?)",
			       SQL_ARGS(sql_event(event)), f);
	return rc < 0 ? -1 : 0;
}

int requests_is_met_by(struct private_db *db, const uint8_t event[EVENT_ID_SIZE], struct fault *f)
{
	char code[REQUEST_CODE_SIZE];
	struct request r;
	int found = find_code(db, event, code, f);
	if (found == 0) {
		found = sql_number(db, "SELECT 1 FROM unmatched_hand_overs WHERE event = ?",
				   SQL_ARGS(sql_event(event)), &(int64_t){}, f);
		return found < 0 ? -1 : !found;
	}
	if (found > 0)
		found = read_steps(db, code, &r, f);
	if (found <= 0)
		return found;
	return r.last.state == REQUEST_MET && !memcmp(r.last.event, event, EVENT_ID_SIZE);
}

int requests_cancel_step(struct private_db *db, const uint8_t step[EVENT_ID_SIZE],
			 bool is_cancelled, struct fault *f)
{
	char code[REQUEST_CODE_SIZE];
	int rc = find_code(db, step, code, f);
	if (rc > 0)
		rc = sql_amend(db,
			       "UPDATE request_steps SET is_cancelled = ?2 "
			       "WHERE event = ?1 AND is_cancelled <> ?2",
			       SQL_ARGS(sql_event(step), sql_int(is_cancelled)), f);
	return rc <= 0 ? rc : update_open(db, code, NULL, f);
}

int requests_have_cancelled_step(struct private_db *db, struct fault *f)
{
	return sql_number(db, "SELECT 1 FROM request_steps WHERE is_cancelled", NULL, &(int64_t){},
			  f);
}

/* A step can have two corrections, an edit and an undo. Undoing one of them takes it away, and
 * undoing that restore adds it again. */
int requests_correct(struct private_db *db, const uint8_t target[EVENT_ID_SIZE],
		     const uint8_t correction[EVENT_ID_SIZE], struct fault *f)
{
	static const char add[] =
		"INSERT OR IGNORE INTO request_corrections SELECT ?2, id, corrections > 0 AND "
		"EXISTS (SELECT 1 FROM request_corrections WHERE event = ?1 AND NOT is_restore) "
		"FROM request_steps WHERE " OF_EVENT;
	static const char count[] =
		"UPDATE request_steps SET corrections = corrections + iif(c.is_restore, -1, 1) "
		"FROM request_corrections c WHERE c.event = ? AND id = c.step";
	char code[REQUEST_CODE_SIZE];
	int rc = find_code(db, target, code, f);
	if (rc > 0)
		rc = sql_run(db, add, SQL_ARGS(sql_event(target), sql_event(correction)), f);
	if (rc > 0)
		rc = sql_amend(db, count, SQL_ARGS(sql_event(correction)), f);
	return rc <= 0 ? rc : update_open(db, code, NULL, f);
}
