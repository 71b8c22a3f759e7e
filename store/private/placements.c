/* Queries and changes the table of placements. */
#include "store/private/placements.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "proto/ident/ident.h"
#include "proto/redaction/name.h"
#include "store/private/sql.h"

#define SELECT "SELECT device, shelf, due, reserved_for FROM placements "
/* Replaces a name that the hand-over now holds. No typed name begins with a space. */
#define MOVED " "

static void read_row(const struct sql_rows *r, struct placement *out)
{
	snprintf(out->device, sizeof out->device, "%s", sql_column_text(r, 0));
	snprintf(out->shelf, sizeof out->shelf, "%s", sql_column_text(r, 1));
	snprintf(out->due, sizeof out->due, "%s", sql_column_text(r, 2));
	const char *name = sql_column_text(r, 3);
	snprintf(out->reserved_for, sizeof out->reserved_for, "%s",
		 strcmp(name, MOVED) ? name : "");
}

static int select_one(struct private_db *db, const char *sql, struct sql_value key,
		      struct placement *out, struct fault *f)
{
	struct sql_rows r;
	*out = (struct placement){ .device = "" };
	sql_select(&r, db, sql, SQL_ARGS(key));
	const bool found = sql_next(&r);
	if (found)
		read_row(&r, out);
	return sql_finish(&r, f) < 0 ? -1 : found;
}

int placements_get(struct private_db *db, const char *device, struct placement *out,
		   struct fault *f)
{
	char value[TEXT_MAX + 1];
	ident_query(device, value);
	return select_one(db, SELECT "WHERE device = ? AND NOT is_undone ORDER BY id DESC LIMIT 1",
			  sql_text(value), out, f);
}

int placements_of_event(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
			struct placement *out, struct fault *f)
{
	return select_one(db, SELECT "WHERE event = ?", sql_blob(event, EVENT_ID_SIZE), out, f);
}

static int visit_texts(struct private_db *db, const char *sql, const struct sql_value *args,
		       placement_visit *visit, void *ctx, struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db, sql, args);
	while (sql_next(&r))
		visit(ctx, sql_column_text(&r, 0));
	return sql_finish(&r, f);
}

/* Steps through the distinct values of the index. Its condition must be repeated in each query. */
#define SELECT_SHELVES \
	"WITH RECURSIVE shelves (name) AS (SELECT '' UNION ALL SELECT (SELECT min(shelf)" \
	" FROM placements WHERE shelf <> '' AND shelf > name) FROM shelves WHERE name NOT NULL)" \
	" SELECT name FROM shelves WHERE EXISTS (SELECT 1 FROM placements p" \
	" WHERE shelf <> '' AND shelf = name AND id =" \
	" (SELECT max(id) FROM placements WHERE device = p.device AND NOT is_undone))"

int placements_each_shelf(struct private_db *db, bool is_descending, placement_visit *visit,
			  void *ctx, struct fault *f)
{
	return visit_texts(db,
			   is_descending ? SELECT_SHELVES " ORDER BY name DESC" : SELECT_SHELVES,
			   NULL, visit, ctx, f);
}

int placements_each_ever_on(struct private_db *db, const char *shelf, placement_visit *visit,
			    void *ctx, struct fault *f)
{
	return visit_texts(db,
			   "SELECT DISTINCT device FROM placements WHERE shelf <> '' AND shelf = ?",
			   SQL_ARGS(sql_text(shelf)), visit, ctx, f);
}

static int change(struct private_db *db, const char *sql, const struct sql_value *args,
		  struct fault *f)
{
	return sql_run(db, sql, args, f) < 0 ? -1 : 0;
}

int placements_add(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
		   const struct placement *p, struct fault *f)
{
	char value[TEXT_MAX + 1];
	ident_query(p->device, value);
	return change(db,
		      "INSERT INTO placements (event, device, shelf, due, reserved_for) "
		      "VALUES (?, ?, ?, ?, ?) ON CONFLICT (event) DO NOTHING",
		      SQL_ARGS(sql_blob(event, EVENT_ID_SIZE), sql_text(value), sql_text(p->shelf),
			       sql_text(p->due), sql_text(p->reserved_for)),
		      f);
}

int placements_remove(struct private_db *db, const uint8_t event[EVENT_ID_SIZE], struct fault *f)
{
	return change(db, "DELETE FROM placements WHERE event = ?",
		      SQL_ARGS(sql_blob(event, EVENT_ID_SIZE)), f);
}

int placements_depend_on(struct private_db *db, const uint8_t target[EVENT_ID_SIZE],
			 struct fault *f)
{
	struct placement ignored;
	return select_one(db, SELECT "WHERE event = ?1 OR correction = ?1",
			  sql_blob(target, EVENT_ID_SIZE), &ignored, f);
}

int placements_correct(struct private_db *db, const uint8_t target[EVENT_ID_SIZE],
		       const uint8_t correction[EVENT_ID_SIZE], struct fault *f)
{
	return change(
		db,
		"UPDATE placements SET is_undone = (event = ?1 OR NOT is_undone), correction = ?2 "
		"WHERE event = ?1 OR correction = ?1",
		SQL_ARGS(sql_blob(target, EVENT_ID_SIZE), sql_blob(correction, EVENT_ID_SIZE)), f);
}

/* The action that made the reservation has the name among its answers. */
static int drop_name(struct private_db *db, int64_t id, struct fault *f)
{
	const int rc = change(
		db,
		"UPDATE actions SET answers = replace(answers, 'reserved_for=' || p.reserved_for, "
		"'reserved_for=') FROM placements p "
		"WHERE p.id = ? AND kind = 'reserved' AND instr(events, p.event)",
		SQL_ARGS(sql_int(id)), f);
	if (rc < 0)
		return -1;
	return change(db, "UPDATE placements SET reserved_for = '" MOVED "' WHERE id = ?",
		      SQL_ARGS(sql_int(id)), f);
}

int placements_drop_names(struct private_db *db, const char *device, placement_test *is_meant,
			  const void *ctx, struct fault *f)
{
	struct sql_rows r;
	int rc = 0;
	sql_select(&r, db,
		   "SELECT id, reserved_for FROM placements WHERE device = ? "
		   "AND reserved_for NOT IN ('', '" MOVED "')",
		   SQL_ARGS(sql_text(device)));
	while (rc == 0 && sql_next(&r)) {
		if (is_meant(ctx, sql_column_text(&r, 1)))
			rc = drop_name(db, sql_column_int(&r, 0), f);
	}
	return sql_finish(&r, f) < 0 ? -1 : rc;
}

int placements_return_name(struct private_db *db, const char *device, const char *name,
			   struct fault *f)
{
	return change(
		db,
		"UPDATE placements SET reserved_for = ?2 WHERE reserved_for = '" MOVED "' AND "
		"id = (SELECT max(id) FROM placements WHERE device = ?1 AND reserved_for <> '')",
		SQL_ARGS(sql_text(device), sql_text(name)), f);
}

/* Only a separator between two digits remains, because "A1-2" is not "A12". */
static void write_shelf_key(const char *name, char key[NAME_FOLDED_SIZE])
{
	size_t used = 0;
	name_fold(name, key);
	for (const char *at = key; *at; at++) {
		if (*at != ' '
		    || (used && isdigit((uint8_t)key[used - 1]) && isdigit((uint8_t)at[1])))
			key[used++] = *at;
	}
	key[used] = '\0';
}

bool shelf_is_same(const char *a, const char *b)
{
	char first[NAME_FOLDED_SIZE], second[NAME_FOLDED_SIZE];
	write_shelf_key(a, first);
	write_shelf_key(b, second);
	return *a && *b && strcmp(first, second) == 0;
}
