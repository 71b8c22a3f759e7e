/*
 * Moves the packed rows of format 1 to their tables. Besides those in `statements`, the table
 * `facts` had these names, in which EVENT is an id in hexadecimal:
 *
 *	request/CODE/EVENT     a step, or the cancellation of one
 *	request-event/EVENT    the name of the step that this event has added or corrected
 *	request-restore/EVENT  present if that correction undoes another one
 *	request-unknown/EVENT  present if this hand-over cites a request that did not exist
 *	certificate/SELECTION  a certificate
 */
#include "store/upgrade/private_db.h"

#include <stdlib.h>
#include <string.h>

#include "store/private/certificates.h"
#include "store/private/requests.h"
#include "store/private/sql.h"
#include "store/upgrade/review_reasons.h"

/* A subquery of the facts whose names have this prefix. `key` is the rest of the name. */
#define FACTS(prefix) \
	"(SELECT rowid AS position, substr(name, length('" prefix "') + 1) AS key, value " \
	"FROM facts WHERE name GLOB '" prefix "*')"
#define STEPS FACTS("request/")
#define CERTIFICATES FACTS("certificate/")
#define REMOVALS FACTS("removal/")

/* The value of a step has these numbers, separated by spaces. */
enum { CORRECTIONS, STATE, TIME, ZONE, DEVICE_TYPE, PUBLIC, URGENCY, STEP_NUMBERS };

/* The columns are the code, the event, the value, the device, and whether it is cancelled. A
 * cancellation has the state 99, followed by the event of its step. */
static const char select_steps[] =
	"SELECT substr(key, 1, length(key) - 33), substr(key, -32), value,"
	" ifnull((SELECT a.value FROM saved_answers a"
	"  WHERE topic = 'request-device' AND a.key = substr(s.key, -32)), ''),"
	" '0 99 ' || substr(key, -32) IN (SELECT value FROM " STEPS ")"
	" FROM " STEPS " s ORDER BY position";

static int move_step(struct private_db *db, const struct sql_rows *r, struct fault *f)
{
	uint8_t event[EVENT_ID_SIZE];
	int64_t n[STEP_NUMBERS];
	char *rest = (char *)sql_column_text(r, 2);
	for (int i = 0; i < STEP_NUMBERS; i++)
		n[i] = strtoll(rest, &rest, 10);
	if (n[STATE] >= REQUEST_STATES || hex_read(event, sizeof event, sql_column_text(r, 1)) < 0)
		return 0;
	return sql_run(db,
		       "INSERT INTO request_steps (event, code, state, time_ms, zone_minutes,"
		       " device_type, public, is_urgent, device, corrections, is_cancelled)"
		       " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
		       SQL_ARGS(sql_blob(event, sizeof event), sql_text(sql_column_text(r, 0)),
				sql_int(n[STATE]), sql_int(n[TIME]), sql_int(n[ZONE]),
				sql_int(n[DEVICE_TYPE]), sql_int(n[PUBLIC]),
				sql_int(n[URGENCY] != 0), sql_text(sql_column_text(r, 3)),
				sql_int(n[CORRECTIONS]), sql_int(sql_column_int(r, 4))),
		       f);
}

static const char select_corrections[] =
	"SELECT key, substr(value, -32),"
	" EXISTS (SELECT 1 FROM facts WHERE name = 'request-restore/' || key)"
	" FROM " FACTS("request-event/") " WHERE key <> substr(value, -32)";

static int move_correction(struct private_db *db, const struct sql_rows *r, struct fault *f)
{
	uint8_t event[EVENT_ID_SIZE], step[EVENT_ID_SIZE];
	if (hex_read(event, sizeof event, sql_column_text(r, 0)) < 0
	    || hex_read(step, sizeof step, sql_column_text(r, 1)) < 0)
		return 0;
	return sql_run(
		db,
		"INSERT INTO request_corrections SELECT ?, id, ? FROM request_steps WHERE event = ?",
		SQL_ARGS(sql_blob(event, sizeof event), sql_int(sql_column_int(r, 2)),
			 sql_blob(step, sizeof step)),
		f);
}

static int move_unmatched(struct private_db *db, const struct sql_rows *r, struct fault *f)
{
	uint8_t event[EVENT_ID_SIZE];
	if (hex_read(event, sizeof event, sql_column_text(r, 0)) < 0)
		return 0;
	return requests_mark_unknown(db, event, f);
}

/* The other keys of this topic are the codes of requests. */
static int move_commune(struct private_db *db, const struct sql_rows *r, struct fault *f)
{
	uint8_t event[EVENT_ID_SIZE];
	if (hex_read(event, sizeof event, sql_column_text(r, 0)) < 0)
		return 0;
	return requests_set_commune(db, event, sql_column_text(r, 1), f);
}

/* The selection of a yearly certificate is "KEY/YEAR". The value has the time (u64), the devices
 * and the year (u32), a flag for a lot, the donor's number with a NUL, and the claims. */
static int move_certificate(struct private_db *db, const struct sql_rows *r, struct fault *f)
{
	const struct span value = sql_column_blob(r, 1);
	struct issued_certificate row = { .selection = sql_column_text(r, 0),
					  .key = sql_column_is_null(r, 2) ? nullptr
									  : sql_column_text(r, 2) };
	struct reader in;
	reader_init(&in, value.data, value.size);
	row.time_ms = (int64_t)read_u64(&in);
	row.devices = read_u32(&in);
	row.year = read_u32(&in);
	row.is_of_lot = read_u8(&in);
	const size_t donor_size = in.failed ? 0 : strnlen((const char *)in.data, in.left) + 1;
	row.donor = (const char *)read_bytes(&in, donor_size);
	row.claims = (struct span){ in.data, in.left };
	return in.failed ? 0 : certificates_put(db, &row, f);
}

static const struct {
	const char *select;
	int (*move)(struct private_db *db, const struct sql_rows *r, struct fault *f);
} moves[] = {
	{ select_steps, move_step },
	{ select_corrections, move_correction },
	{ "SELECT key FROM " FACTS("request-unknown/"), move_unmatched },
	{ "SELECT key, value FROM saved_answers WHERE topic = 'request-commune'", move_commune },
	{ "SELECT key, value, iif(instr(key, '/'), substr(key, 1, instr(key, '/') - 1), NULL)"
	  " FROM " CERTIFICATES,
	  move_certificate },
};

static const char *const statements[] = {
	"UPDATE certificates SET donor_number = donor WHERE selection IS NULL",
	"INSERT INTO requests"
	" (code, person, prescriber, commune, district, charter, reference, contact, note)"
	" SELECT key,"
	" max(iif(topic = 'request-person', value, '')),"
	" max(iif(topic = 'request-prescriber', value, '')),"
	" max(iif(topic = 'request-commune', value, '')),"
	" max(iif(topic = 'request-district', value, '')),"
	" max(iif(topic = 'request-charter', value, '')),"
	" max(iif(topic = 'request-reference', value, '')),"
	" max(iif(topic = 'request-contact', value, '')),"
	" max(iif(topic = 'request-note', value, ''))"
	" FROM saved_answers WHERE topic GLOB 'request-*' AND key GLOB 'n-*'"
	" GROUP BY key ORDER BY min(id)",
	"INSERT INTO open_requests SELECT key, value FROM " FACTS("request-open/"),
	"INSERT INTO removals SELECT CAST(key AS INTEGER), value, key GLOB '*/due' FROM " REMOVALS,
	"INSERT INTO merged_people SELECT key, value FROM " FACTS("merged/") " WHERE key <> value",
	"INSERT INTO counter_forgotten SELECT key, value FROM " FACTS("forgotten/"),
	"INSERT INTO member_listings SELECT key, CAST(value AS BLOB) FROM " FACTS("listing "),
	"INSERT INTO member_contacts SELECT key, value FROM " FACTS("connected "),
	"INSERT INTO delivery_positions SELECT key, value FROM " FACTS("deliveries-read "),
	"INSERT INTO imported_rows SELECT key, value FROM " FACTS("list-row "),
	"DELETE FROM facts WHERE name GLOB '*[/ ]*'",
	"DELETE FROM saved_answers WHERE topic GLOB 'request-*'",
	/* No tray has a workstation yet. One without scans would stay hidden for good. */
	("DELETE FROM trays WHERE id NOT IN"
	 " (SELECT tray FROM tray_items WHERE place IN ('on', 'sure'))"),
	"DELETE FROM tray_items WHERE tray NOT IN (SELECT id FROM trays)",
};

int upgrade_private_rows(struct private_db *db, struct fault *f)
{
	for (size_t i = 0; i < sizeof moves / sizeof *moves; i++) {
		struct sql_rows r;
		int rc = 0;
		sql_select(&r, db, moves[i].select, nullptr);
		while (rc >= 0 && sql_next(&r))
			rc = moves[i].move(db, &r, f);
		if (sql_finish(&r, f) < 0 || rc < 0)
			return -1;
	}
	for (size_t i = 0; i < sizeof statements / sizeof *statements; i++) {
		if (sql_run(db, statements[i], nullptr, f) < 0)
			return -1;
	}
	return upgrade_review_reasons(db, f);
}

int upgrade_private_db(const char *home, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_AS_STORED, f);
	if (!db)
		return -1;
	const int rc = private_is_outdated(db)
			       ? private_rewrite_in_place(db, upgrade_private_rows, f)
			       : 0;
	private_close(db);
	return rc;
}

int upgrade_private_copy(struct private_db *from, const char *path, struct fault *f)
{
	if (private_is_outdated(from))
		return private_rewrite(from, path, upgrade_private_rows, f);
	return private_snapshot(from, path, f);
}
