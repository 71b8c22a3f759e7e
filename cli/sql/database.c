/* Talks to PostgreSQL with libpq, and writes the text format of COPY. */
#include "cli/sql/database.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/sql/texts.h"

int copy_open(struct copy *r, const char *folder, struct fault *f)
{
	char path[PATH_MAX];
	const bool fits = snprintf(path, sizeof path, "%s/sql.XXXXXX", folder) < (int)sizeof path;
	const int fd = fits ? mkstemp(path) : -1;
	*r = (struct copy){ .file = fd < 0 ? NULL : fdopen(fd, "w+") };
	if (fd >= 0)
		unlink(path);
	if (r->file)
		return 0;
	if (fd >= 0)
		close(fd);
	return fault_set(f, FAULT_IO, "cannot create a temporary file in %.200s. Run tracd-sql as "
				      "the user that runs tracd, and check the free disk space",
				      folder);
}

void copy_close(struct copy *r)
{
	if (r->file)
		fclose(r->file);
	r->file = NULL;
}

static void copy_next(struct copy *r)
{
	if (r->begun)
		putc('\t', r->file);
	r->begun = true;
}

void copy_text(struct copy *r, const char *text)
{
	copy_next(r);
	if (!text)
		fputs("\\N", r->file);
	for (; text && *text; text++) {
		/* events have no control characters: text_is_clean() */
		if (*text == '\\')
			putc('\\', r->file);
		putc(*text, r->file);
	}
}

void copy_number(struct copy *r, uint64_t number)
{
	copy_next(r);
	fprintf(r->file, "%llu", (unsigned long long)number);
}

void copy_end(struct copy *r)
{
	putc('\n', r->file);
	r->begun = false;
}

/* --- the connection --- */

/* Says in one line what the database said in some. */
static int refused(PGconn *to, struct fault *f)
{
	char text[FAULT_TEXT_MAX];
	snprintf(text, sizeof text, "%s", PQerrorMessage(to));
	for (size_t i = strlen(text); i > 0 && text[i - 1] == '\n'; i--)
		text[i - 1] = '\0';
	for (char *c = text; *c; c++)
		*c = *c == '\n' || *c == '\t' ? ' ' : *c;
	return fault_set(f, FAULT_UNAVAILABLE, "PostgreSQL: %.400s", text);
}

/* Like refused(), but with advice if the statement has waited in vain for a lock. */
static int refuse_result(PGconn *to, const PGresult *r, struct fault *f)
{
	const char *state = PQresultErrorField(r, PG_DIAG_SQLSTATE);
	if (!state || strcmp(state, "55P03") != 0)
		return refused(to, f);
	return fault_set(f, FAULT_UNAVAILABLE, "an open transaction in PostgreSQL holds a lock on a "
					       "table of tracd. End it: pg_stat_activity lists it");
}

int database_run(PGconn *to, const char *sql, struct fault *f)
{
	PGresult *r = PQexec(to, sql);
	const ExecStatusType status = PQresultStatus(r);
	const int rc = status == PGRES_COMMAND_OK || status == PGRES_TUPLES_OK ? 0
		: refuse_result(to, r, f);
	PQclear(r);
	return rc;
}

PGresult *database_ask(PGconn *to, const char *sql, struct fault *f)
{
	PGresult *r = PQexec(to, sql);
	if (PQresultStatus(r) == PGRES_TUPLES_OK)
		return r;
	refuse_result(to, r, f);
	PQclear(r);
	return NULL;
}

static int copy_bytes(PGconn *to, struct copy *r, struct fault *f)
{
	char part[65536];
	size_t size;
	if (fflush(r->file) || ferror(r->file) || fseek(r->file, 0, SEEK_SET)) {
		PQputCopyEnd(to, "rows are missing");
		return fault_set(f, FAULT_FULL, "cannot write the temporary file for PostgreSQL in "
						"the data directory. Free some disk space");
	}
	while ((size = fread(part, 1, sizeof part, r->file)) > 0) {
		if (PQputCopyData(to, part, (int)size) < 0)
			return refused(to, f);
	}
	return PQputCopyEnd(to, ferror(r->file) ? "rows are missing" : NULL) < 0 ? refused(to, f) : 0;
}

int database_copy(PGconn *to, const char *table, struct copy *r, struct fault *f)
{
	char sql[80];
	PGresult *result;
	int rc;
	snprintf(sql, sizeof sql, "copy %s from stdin", table);
	result = PQexec(to, sql);
	rc = PQresultStatus(result) == PGRES_COPY_IN ? copy_bytes(to, r, f)
						     : refuse_result(to, result, f);
	PQclear(result);
	while ((result = PQgetResult(to)) != NULL) {
		if (PQresultStatus(result) != PGRES_COMMAND_OK && rc == 0)
			rc = refused(to, f);
		PQclear(result);
	}
	return rc;
}

/* Replaces the tables, but not the views, on which others may have built. Other schemas of these
 * names are not of tracd-sql, and refused by PostgreSQL. */
static int schema_make(PGconn *to, struct fault *f)
{
	PGresult *r = database_ask(to, "select coalesce(obj_description(to_regnamespace('tracd_data'), "
				   "'pg_namespace'), '')", f);
	const char *const layout = r ? PQgetvalue(r, 0, 0) : "";
	const bool is_ours = !strncmp(layout, "tracd layout ", 13);
	const char *const in_schema = is_ours ? strstr(sql_schema, layout) : NULL;
	const bool is_now = in_schema && in_schema[strlen(layout)] == '\'';
	PQclear(r);
	if (!r || is_now)
		return r ? 0 : -1;
	if (database_run(to, is_ours ? "alter schema tracd_data rename to tracd_before; "
			 "create schema if not exists tracd" : "create schema tracd", f) < 0
	    /* Citus would refuse to change views that it has on other machines */
	    || database_run(to, "set local citus.enable_ddl_propagation = off", f) < 0
	    || database_run(to, sql_schema, f) < 0)
		return -1;
	return is_ours ? database_run(to, "set local citus.enable_ddl_propagation = on; "
				      "drop schema tracd_before cascade", f) : 0;
}

/* Names of people and places have letters that other databases lack. */
static int check_letters(PGconn *to, struct fault *f)
{
	PGresult *r = database_ask(to, "show server_encoding", f);
	const bool has_all = r && (!strcmp(PQgetvalue(r, 0, 0), "UTF8")
				   || !strcmp(PQgetvalue(r, 0, 0), "SQL_ASCII"));
	if (r && !has_all)
		fault_set(f, FAULT_CONFIG, "the database \"%.60s\" uses the encoding %.20s, not "
					   "UTF-8. Create another one, and name it in tracd.conf: "
					   "sudo -u postgres createdb --encoding UTF8 --template "
					   "template0 --owner %.60s tracd_utf8", PQdb(to),
			  PQgetvalue(r, 0, 0), PQuser(to));
	PQclear(r);
	return has_all ? 0 : -1;
}

static int prepare(PGconn *to, struct fault *f)
{
	if (PQserverVersion(to) < 150000)
		return fault_set(f, FAULT_CONFIG, "PostgreSQL %d is too old: tracd-sql needs 15 or newer",
				 PQserverVersion(to) / 10000);
	if (check_letters(to, f) < 0 || database_run(to, "begin; " SQL_LOCK, f) < 0 ||
	    database_run(to, "set lock_timeout = '2s'", f) < 0 ||
	    schema_make(to, f) < 0 ||
	    database_run(to, sql_session, f) < 0)
		return -1;
	return database_run(to, "commit", f);
}

PGconn *database_open(const char *where, struct fault *f)
{
	/* what stands before dbname is a default, which the connection string may change */
	static const char *const name[] = { "connect_timeout", "tcp_user_timeout",
		"application_name", "dbname", "client_encoding", "options", NULL };
	const char *const value[] = { "10", "60000", "tracd-sql", where, "UTF8",
		"-c client_min_messages=warning -c DateStyle=ISO", NULL };
	PGconn *to = PQconnectdbParams(name, value, 1);
	if (to && PQstatus(to) == CONNECTION_OK && prepare(to, f) == 0)
		return to;
	if (!to || PQstatus(to) != CONNECTION_OK)
		refused(to, f);
	PQfinish(to);
	return NULL;
}
