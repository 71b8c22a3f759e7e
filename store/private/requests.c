/*
 * Stores requests under these names in the table `facts`:
 *
 *	request/CODE/EVENT    a step (STEP_FORMAT), or the cancellation of one (CANCELS)
 *	request-event/EVENT   the name of the step that this event has added, undone or restored
 *	request-restore/EVENT an empty text, if this event undoes a correction of a step
 *	request-unknown/EVENT an empty text, if this hand-over cites a request that did not exist
 *	request-open/CODE     the state of an open request, so that its list needs no closed one
 */
#include "store/private/requests.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/redaction/name.h"
#include "proto/tree/tree.h"
#include "store/private/mentions.h"
#include "store/private/own_counters.h"
#include "store/private/saved_answers.h"
#include "store/private/sql.h"

/* The number of corrections that apply to the step, then its state, time, zone, type, public and
 * urgency. */
#define STEP_FORMAT "0 %d %" PRId64 " %d %d %d %d"
#define STEP_NUMBERS 7
/* The id of the cancelled step follows. Released versions skip a step with this unknown state. */
#define CANCELS "0 99 "
#define EVENT_HEX (2 * EVENT_ID_SIZE + 1)
#define NAME_SIZE (sizeof "request//" + REQUEST_CODE_SIZE + EVENT_HEX)
#define HASHED_BYTES 6

#define TOPIC_DEVICE REQUEST_TOPIC "device"
static const char *const topics[REQUEST_TEXTS] = {
	[REQUEST_PERSON] = REQUEST_TOPIC "person",
	[REQUEST_PRESCRIBER] = REQUEST_TOPIC "prescriber",
	[REQUEST_COMMUNE] = REQUEST_TOPIC "commune",
	[REQUEST_DISTRICT] = REQUEST_TOPIC "district",
	[REQUEST_CHARTER] = REQUEST_TOPIC "charter",
	[REQUEST_REFERENCE] = REQUEST_TOPIC "reference",
	[REQUEST_CONTACT] = REQUEST_TOPIC "contact",
	[REQUEST_NOTE] = REQUEST_TOPIC "note",
};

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

static int get_text(struct private_db *db, const char *topic, const char *key,
		    char out[TEXT_MAX + 1], struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db, "SELECT value FROM saved_answers WHERE topic = ? AND key = ?",
		   SQL_ARGS(sql_text(topic), sql_text(key)));
	snprintf(out, TEXT_MAX + 1, "%s", sql_next(&r) ? sql_column_text(&r, 0) : "");
	return sql_finish(&r, f);
}

static int set_text(struct private_db *db, const char *topic, const char *key, const char *text,
		    struct fault *f)
{
	if (*text)
		return saved_answers_set(db, topic, key, text, f);
	const int rc = sql_run(db, "DELETE FROM saved_answers WHERE topic = ? AND key = ?",
			       SQL_ARGS(sql_text(topic), sql_text(key)), f);
	return rc < 0 ? -1 : 0;
}

int requests_set_text(struct private_db *db, const char *code, enum request_text which,
		      const char *text, struct fault *f)
{
	return set_text(db, topics[which], code, text, f);
}

int requests_set_commune(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
			 const char *commune, struct fault *f)
{
	char hex[EVENT_HEX];
	hex_write(hex, event, EVENT_ID_SIZE);
	return set_text(db, topics[REQUEST_COMMUNE], hex, commune, f);
}

int requests_get_commune(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
			 char out[TEXT_MAX + 1], struct fault *f)
{
	char hex[EVENT_HEX];
	hex_write(hex, event, EVENT_ID_SIZE);
	return get_text(db, topics[REQUEST_COMMUNE], hex, out, f);
}

int requests_each_commune(struct private_db *db,
			  void (*visit)(void *ctx, const uint8_t event[EVENT_ID_SIZE],
					const char *commune),
			  void *ctx, struct fault *f)
{
	uint8_t event[EVENT_ID_SIZE];
	struct sql_rows r;
	sql_select(&r, db, "SELECT key, value FROM saved_answers WHERE topic = ?",
		   SQL_ARGS(sql_text(topics[REQUEST_COMMUNE])));
	/* The other keys of this topic are the codes of requests. */
	while (sql_next(&r)) {
		if (hex_read(event, sizeof event, sql_column_text(&r, 0)) == 0)
			visit(ctx, event, sql_column_text(&r, 1));
	}
	return sql_finish(&r, f);
}

int requests_each_prescriber(struct private_db *db, unsigned most,
			     void (*visit)(void *ctx, const char *name), void *ctx, struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db,
		   "SELECT value FROM saved_answers WHERE topic = ? GROUP BY value "
		   "ORDER BY max(id) DESC LIMIT ?",
		   SQL_ARGS(sql_text(topics[REQUEST_PRESCRIBER]), sql_int(most)));
	while (sql_next(&r))
		visit(ctx, sql_column_text(&r, 0));
	return sql_finish(&r, f);
}

/* --- reading --- */

/* Returns false if the step is undone or unreadable. */
static bool read_step(const char *name, const char *value, struct request_step *out)
{
	int64_t n[STEP_NUMBERS];
	char *end = (char *)value;
	for (unsigned i = 0; i < STEP_NUMBERS; i++)
		n[i] = strtoll(end, &end, 10);
	*out = (struct request_step){ .state = (enum request_state)n[1],
				      .time_ms = n[2],
				      .zone_minutes = (int)n[3],
				      .device_type = (int)n[4],
				      .public = (int)n[5],
				      .is_urgent = n[6] != 0 };
	return !n[0] && out->state < REQUEST_STATES
	       && hex_read(out->event, EVENT_ID_SIZE, strrchr(name, '/') + 1) == 0;
}

/* This range uses the index of the names: '0' follows '/'. */
#define OF_REQUEST "name > 'request/' || ?1 || '/' AND name < 'request/' || ?1 || '0'"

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
	struct request_step step;
	struct sql_rows r;
	*out = (struct request){ 0 };
	snprintf(out->code, sizeof out->code, "%s", code);
	sql_select(&r, db,
		   "SELECT name, value FROM facts step WHERE " OF_REQUEST " AND NOT EXISTS "
		   "(SELECT 1 FROM facts WHERE " OF_REQUEST " AND value = '" CANCELS
		   "' || substr(step.name, -32)) ORDER BY +rowid",
		   SQL_ARGS(sql_text(code)));
	while (sql_next(&r)) {
		if (read_step(sql_column_text(&r, 0), sql_column_text(&r, 1), &step))
			request_apply_step(out, &step);
	}
	return sql_finish(&r, f) < 0 ? -1 : out->first.device_type != 0;
}

int requests_get(struct private_db *db, const char *code, struct request *out, struct fault *f)
{
	char event[EVENT_HEX];
	const int found = read_steps(db, code, out, f);
	if (found <= 0)
		return found;
	for (unsigned i = 0; i < REQUEST_TEXTS; i++) {
		if (get_text(db, topics[i], code, out->text[i], f) < 0)
			return -1;
	}
	hex_write(event, out->last.event, EVENT_ID_SIZE);
	return get_text(db, TOPIC_DEVICE, event, out->device, f) < 0 ? -1 : 1;
}

#define IS_OPEN "name > 'request-open/' AND name < 'request-open0'"
#define CODES_OF_STEPS \
	"SELECT substr(name, 9, length(name) - 41) FROM facts " \
	"WHERE name > 'request/' AND name < 'request0' "
#define OPEN_CODES "SELECT substr(name, 14) FROM facts WHERE " IS_OPEN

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
	return list_selected(db, is_open ? OPEN_CODES : CODES_OF_STEPS "EXCEPT " OPEN_CODES, NULL,
			     out, f);
}

int requests_list_closed_between(struct private_db *db, int64_t from_ms, int64_t to_ms,
				 struct requests *out, struct fault *f)
{
	/* The time follows two numbers of one digit (STEP_FORMAT). */
	static const char select[] = CODES_OF_STEPS
		"AND CAST(substr(value, 5) AS INTEGER) BETWEEN ? AND ? "
		"EXCEPT " OPEN_CODES;
	return list_selected(db, select, SQL_ARGS(sql_int(from_ms), sql_int(to_ms)), out, f);
}

int requests_search(struct private_db *db, const char *text, unsigned most, struct requests *out,
		    struct fault *f)
{
	static const char select[] =
		"SELECT ?1 UNION SELECT key FROM name_word CROSS JOIN saved_answers ON id = row "
		"WHERE source = ?2 AND word = ?3 AND topic = ?4 LIMIT ?5";
	char code[REQUEST_CODE_SIZE], word[NAME_FOLDED_SIZE];
	request_code(text, code);
	name_longest_word(text, word);
	return list_selected(db, select,
			     SQL_ARGS(sql_text(code), sql_int(MENTION_SAVED_ANSWER), sql_text(word),
				      sql_text(topics[REQUEST_PERSON]), sql_int(most)),
			     out, f);
}

int requests_exist(struct private_db *db, struct fault *f)
{
	int64_t exists;
	return sql_number(db, "SELECT EXISTS (" CODES_OF_STEPS ")", NULL, &exists, f) < 0
		       ? -1
		       : exists != 0;
}

int requests_are_checked(struct private_db *db, bool is_standalone, struct fault *f)
{
	return is_standalone ? 1 : requests_exist(db, f);
}

int requests_have_steps(struct private_db *db, const char *code, struct fault *f)
{
	int64_t ignored;
	return sql_number(db, "SELECT 1 FROM facts WHERE " OF_REQUEST, SQL_ARGS(sql_text(code)),
			  &ignored, f);
}

int requests_count_waiting(struct private_db *db, int64_t *out, struct fault *f)
{
	const int rc = sql_number(db, "SELECT count(*) FROM facts WHERE " IS_OPEN " AND value < ?",
				  SQL_ARGS(sql_int(REQUEST_WITH_PARTNER)), out, f);
	return rc < 0 ? -1 : 0;
}

/* --- writing --- */

/* Any change may decide which hand-over meets the request, so all but a new one are counted again.
 * `added` is the name of the new step, or "". */
static int expire_hand_overs(struct private_db *db, const char *code, const char *added,
			     struct fault *f)
{
	uint8_t event[EVENT_ID_SIZE];
	struct sql_rows r;
	int rc = 0;
	sql_select(&r, db,
		   "SELECT substr(name, -32) FROM facts WHERE " OF_REQUEST
		   " AND name <> ?2 AND CAST(substr(value, 3) AS INTEGER) = ?3",
		   SQL_ARGS(sql_text(code), sql_text(added), sql_int(REQUEST_MET)));
	while (rc == 0 && sql_next(&r)) {
		if (hex_read(event, sizeof event, sql_column_text(&r, 0)) == 0)
			rc = counter_change_add(db, event, f);
	}
	return sql_finish(&r, f) < 0 ? -1 : rc;
}

static int update_open(struct private_db *db, const char *code, const char *added, struct fault *f)
{
	struct request r;
	int rc = expire_hand_overs(db, code, added, f) < 0 ? -1 : read_steps(db, code, &r, f);
	if (rc > 0 && r.last.state < REQUEST_MET)
		rc = sql_run(db, "INSERT OR REPLACE INTO facts VALUES ('request-open/' || ?, ?)",
			     SQL_ARGS(sql_text(code), sql_int(r.last.state)), f);
	else if (rc >= 0)
		rc = sql_run(db, "DELETE FROM facts WHERE name = 'request-open/' || ?",
			     SQL_ARGS(sql_text(code)), f);
	return rc < 0 ? -1 : 0;
}

/* Returns 1, 0 if the event is known already, or -1. */
static int note_event(struct private_db *db, const uint8_t event[EVENT_ID_SIZE], const char *step,
		      struct fault *f)
{
	return sql_run(db,
		       "INSERT OR IGNORE INTO facts VALUES ('request-event/' || lower(hex(?)), ?)",
		       SQL_ARGS(sql_blob(event, EVENT_ID_SIZE), sql_text(step)), f);
}

/* Returns 1, 0 if the event is known already, or -1. */
static int add_row(struct private_db *db, const char *code, const uint8_t id[EVENT_ID_SIZE],
		   const char *value, struct fault *f)
{
	char event[EVENT_HEX], name[NAME_SIZE];
	hex_write(event, id, EVENT_ID_SIZE);
	snprintf(name, sizeof name, "request/%s/%s", code, event);
	const int is_new = note_event(db, id, name, f);
	if (is_new <= 0)
		return is_new;
	const int rc = sql_run(db, "INSERT OR REPLACE INTO facts VALUES (?, ?)",
			       SQL_ARGS(sql_text(name), sql_text(value)), f);
	return rc < 0 || update_open(db, code, name, f) < 0 ? -1 : 1;
}

int requests_add_step(struct private_db *db, const char *code, const struct request_step *step,
		      const char *device, struct fault *f)
{
	char event[EVENT_HEX], value[100];
	hex_write(event, step->event, EVENT_ID_SIZE);
	snprintf(value, sizeof value, STEP_FORMAT, (int)step->state, step->time_ms,
		 step->zone_minutes, step->device_type, step->public, step->is_urgent);
	const int is_new = add_row(db, code, step->event, value, f);
	if (is_new <= 0)
		return is_new;
	return device ? set_text(db, TOPIC_DEVICE, event, device, f) : 0;
}

/* Returns 1 with the name of the event's step, 0 if it has none, or -1. */
static int find_step(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
		     char name[NAME_SIZE], struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db, "SELECT value FROM facts WHERE name = 'request-event/' || lower(hex(?))",
		   SQL_ARGS(sql_blob(event, EVENT_ID_SIZE)));
	snprintf(name, NAME_SIZE, "%s", sql_next(&r) ? sql_column_text(&r, 0) : "");
	return sql_finish(&r, f) < 0 ? -1 : strlen(name) > sizeof "request/" + EVENT_HEX;
}

int requests_have_event(struct private_db *db, const uint8_t event[EVENT_ID_SIZE], struct fault *f)
{
	char name[NAME_SIZE];
	return find_step(db, event, name, f);
}

/* Cuts the name of a step, and returns the code in it. */
static const char *cut_code(char name[NAME_SIZE])
{
	name[strlen(name) - EVENT_HEX] = '\0';
	return name + strlen("request/");
}

int requests_of_event(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
		      struct request *out, struct fault *f)
{
	char name[NAME_SIZE];
	const int found = find_step(db, event, name, f);
	*out = (struct request){ 0 };
	return found > 0 ? requests_get(db, cut_code(name), out, f) : found;
}

#define UNKNOWN_NAME "'request-unknown/' || lower(hex(?))"

int requests_mark_unknown(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
			  struct fault *f)
{
	const int rc = sql_run(db, "INSERT OR IGNORE INTO facts VALUES (" UNKNOWN_NAME ", '')",
			       SQL_ARGS(sql_blob(event, EVENT_ID_SIZE)), f);
	return rc < 0 ? -1 : 0;
}

int requests_is_met_by(struct private_db *db, const uint8_t event[EVENT_ID_SIZE], struct fault *f)
{
	char name[NAME_SIZE];
	struct request r;
	int found = find_step(db, event, name, f);
	if (found == 0) {
		found = sql_number(db, "SELECT 1 FROM facts WHERE name = " UNKNOWN_NAME,
				   SQL_ARGS(sql_blob(event, EVENT_ID_SIZE)), &(int64_t){ 0 }, f);
		return found < 0 ? -1 : !found;
	}
	if (found > 0)
		found = read_steps(db, cut_code(name), &r, f);
	return found <= 0
		       ? found
		       : r.last.state == REQUEST_MET && !memcmp(r.last.event, event, EVENT_ID_SIZE);
}

int requests_cancel_step(struct private_db *db, const uint8_t step[EVENT_ID_SIZE],
			 bool is_cancelled, struct fault *f)
{
	char name[NAME_SIZE], value[sizeof CANCELS + EVENT_HEX] = CANCELS;
	uint8_t id[EVENT_ID_SIZE];
	int rc = find_step(db, step, name, f);
	if (rc <= 0)
		return rc;
	const char *code = cut_code(name);
	hex_write(value + strlen(CANCELS), step, EVENT_ID_SIZE);
	/* The row has an id that no event has. Earlier versions used that of the delivery error. */
	for (unsigned i = 0; i < EVENT_ID_SIZE; i++)
		id[i] = (uint8_t)~step[i];
	if (is_cancelled)
		rc = sql_run(db,
			     "INSERT OR REPLACE INTO facts "
			     "VALUES ('request/' || ?1 || '/' || lower(hex(?2)), ?3)",
			     SQL_ARGS(sql_text(code), sql_blob(id, sizeof id), sql_text(value)), f);
	else
		rc = sql_run(db, "DELETE FROM facts WHERE " OF_REQUEST " AND value = ?2",
			     SQL_ARGS(sql_text(code), sql_text(value)), f);
	return rc <= 0 ? rc : update_open(db, code, "", f);
}

int requests_have_cancelled_step(struct private_db *db, struct fault *f)
{
	int64_t ignored;
	return sql_number(db, "SELECT 1 FROM facts WHERE name GLOB 'request/*' AND value GLOB ?",
			  SQL_ARGS(sql_text(CANCELS "*")), &ignored, f);
}

/* Marks the correction if it undoes a correction of the step. Returns 1 if so, 0 if not, or -1. */
static int mark_restore(struct private_db *db, const char *step,
			const uint8_t target[EVENT_ID_SIZE],
			const uint8_t correction[EVENT_ID_SIZE], struct fault *f)
{
	return sql_run(
		db,
		"INSERT OR IGNORE INTO facts "
		"SELECT 'request-restore/' || lower(hex(?3)), '' FROM facts WHERE name = ?1 "
		"AND substr(name, -32) <> lower(hex(?2)) AND value NOT GLOB '0*' AND NOT EXISTS "
		"(SELECT 1 FROM facts WHERE name = 'request-restore/' || lower(hex(?2)))",
		SQL_ARGS(sql_text(step), sql_blob(target, EVENT_ID_SIZE),
			 sql_blob(correction, EVENT_ID_SIZE)),
		f);
}

int requests_correct(struct private_db *db, const uint8_t target[EVENT_ID_SIZE],
		     const uint8_t correction[EVENT_ID_SIZE], struct fault *f)
{
	char name[NAME_SIZE];
	int rc = find_step(db, target, name, f);
	if (rc > 0)
		rc = note_event(db, correction, name, f);
	if (rc <= 0)
		return rc;
	/* A step can have two corrections, an edit and an undo, so the first digit is a count. */
	rc = mark_restore(db, name, target, correction, f);
	if (rc >= 0)
		rc = sql_run(db,
			     "UPDATE facts SET value = min(9, substr(value, 1, 1) + ?2) "
			     "|| substr(value, 2) WHERE name = ?1",
			     SQL_ARGS(sql_text(name), sql_int(rc > 0 ? -1 : 1)), f);
	if (rc < 0)
		return -1;
	return update_open(db, cut_code(name), "", f);
}
