/* Queries and changes the table inbox_reports. */
#include "store/private/inbox_reports.h"

#include <stdio.h>
#include <stdlib.h>

#include "proto/base/array.h"
#include "proto/base/limits.h"
#include "proto/redaction/name.h"
#include "store/private/removals.h"

#define HASH_KEPT_MS INT64_C(86400000)
#define SELECT_REPORTS \
	"SELECT number, state, time_ms, bench, name, format, device, parts, wipes, failures, " \
	"length(body) FROM inbox_reports "

static void read_row(const struct sql_rows *r, struct inbox_report *out)
{
	*out = (struct inbox_report){ .number = sql_column_int(r, 0),
				      .state = (enum inbox_state)sql_column_int(r, 1),
				      .received_ms = sql_column_int(r, 2),
				      .parts = (unsigned)sql_column_int(r, 7),
				      .wipes = (unsigned)sql_column_int(r, 8),
				      .failures = (unsigned)sql_column_int(r, 9),
				      .size = (uint64_t)sql_column_int(r, 10) };
	snprintf(out->bench, sizeof out->bench, "%s", sql_column_text(r, 3));
	snprintf(out->name, sizeof out->name, "%s", sql_column_text(r, 4));
	snprintf(out->format, sizeof out->format, "%s", sql_column_text(r, 5));
	snprintf(out->device, sizeof out->device, "%s", sql_column_text(r, 6));
}

int inbox_reports_find(struct private_db *db, const struct hash *sha256, struct inbox_report *out,
		       struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db, SELECT_REPORTS "WHERE sha256 = ?",
		   SQL_ARGS(sql_blob(sha256->b, HASH_SIZE)));
	const bool found = sql_next(&r);
	if (found)
		read_row(&r, out);
	return sql_finish(&r, f) < 0 ? -1 : found;
}

int inbox_reports_insert(struct private_db *db, struct inbox_report *r, const struct hash *sha256,
			 struct span body, struct fault *f)
{
	const struct sql_value content = sql_blob(body.data, body.size);
	const int rc =
		sql_run(db,
			"DELETE FROM inbox_reports WHERE state < 2 AND bench = ? AND name = ? "
			"AND name <> '' AND body = substr(?, 1, length(body))",
			SQL_ARGS(sql_text(r->bench), sql_text(r->name), content), f);
	if (rc < 0)
		return -1;
	const int result = sql_run(
		db,
		"INSERT INTO inbox_reports (state, time_ms, bench, name, format, device, parts, "
		"wipes, failures, sha256, body) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
		SQL_ARGS(sql_int(r->state), sql_int(r->received_ms), sql_text(r->bench),
			 sql_text(r->name), sql_text(r->format), sql_text(r->device),
			 sql_int(r->parts), sql_int(r->wipes), sql_int(r->failures),
			 sql_blob(sha256->b, HASH_SIZE), content),
		f);
	if (result < 0)
		return -1;
	r->number = sql_last_id(db);
	return 0;
}

int inbox_reports_usage(struct private_db *db, const char *bench, struct inbox_usage *out,
			struct fault *f)
{
	struct sql_rows r;
	*out = (struct inbox_usage){ 0 };
	sql_select(&r, db,
		   "SELECT count(*), sum(parts), sum(length(body)) FROM inbox_reports "
		   "WHERE state < 2 AND (?1 IS NULL OR bench = ?1)",
		   SQL_ARGS(sql_text(bench)));
	if (sql_next(&r))
		*out = (struct inbox_usage){ (uint64_t)sql_column_int(&r, 0),
					     (uint64_t)sql_column_int(&r, 1),
					     (uint64_t)sql_column_int(&r, 2) };
	return sql_finish(&r, f);
}

int inbox_reports_list(struct private_db *db, struct inbox_reports *out, struct fault *f)
{
	struct sql_rows r;
	*out = (struct inbox_reports){ 0 };
	sql_select(&r, db, SELECT_REPORTS "WHERE state < 2 ORDER BY bench, number", NULL);
	while (sql_next(&r)) {
		ARRAY_MORE(out->at, out->count, out->room);
		read_row(&r, &out->at[out->count++]);
	}
	return sql_finish(&r, f);
}

int inbox_reports_read(struct private_db *db, int64_t number, struct buffer *out, struct fault *f)
{
	return sql_bytes(db, "SELECT body FROM inbox_reports WHERE number = ? AND state < 2",
			 SQL_ARGS(sql_int(number)), out, FAULT_WORDS("the file"), f);
}

int inbox_reports_have_urgent(struct private_db *db, struct fault *f)
{
	int64_t ignored;
	return sql_number(db, "SELECT 1 FROM inbox_reports WHERE state = 1", NULL, &ignored, f);
}

int inbox_reports_clear_urgent(struct private_db *db, int64_t number, struct fault *f)
{
	const int rc = sql_run(db,
			       "UPDATE inbox_reports SET state = 0 WHERE number = ? AND state = 1",
			       SQL_ARGS(sql_int(number)), f);
	return rc < 0 ? -1 : 0;
}

int inbox_reports_finish(struct private_db *db, int64_t number, int64_t now_ms, struct fault *f)
{
	const int result = sql_run(db, "DELETE FROM inbox_reports WHERE state = 2 AND time_ms < ?",
				   SQL_ARGS(sql_int(now_ms - HASH_KEPT_MS)), f);
	if (result < 0)
		return -1;
	const int rc = sql_run(db,
			       "UPDATE inbox_reports SET state = 2, time_ms = ?, name = '', "
			       "device = '', body = x'' WHERE number = ?",
			       SQL_ARGS(sql_int(now_ms), sql_int(number)), f);
	return rc < 0 ? -1 : 0;
}

int inbox_reports_erase(struct private_db *db, int64_t number, const char *name, struct fault *f)
{
	struct buffer body;
	buffer_init(&body, ATTACHMENT_BYTES_MAX);
	int rc = inbox_reports_read(db, number, &body, f);
	if (rc > 0 && name_cut(name, body.data, body.used, true))
		rc = sql_run(db, "UPDATE inbox_reports SET body = ? WHERE number = ?",
			     SQL_ARGS(sql_blob(body.data, body.used), sql_int(number)), f);
	buffer_clear(&body);
	return rc < 0 ? -1 : 0;
}

int inbox_reports_remove(struct private_db *db, int64_t number, struct fault *f)
{
	return removals_remove(db, REMOVAL_REPORT, "number = ?", SQL_ARGS(sql_int(number)), f);
}
