/* Connections, statements and the binary format of COPY. */
#include "tests/bench/pg.h"

#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "tests/bench/measure.h"

#define ROW_BYTES_MAX 65536

PGconn *pg_connect(const char *info)
{
	PGconn *c = PQconnectdb(info);
	if (PQstatus(c) != CONNECTION_OK)
		die("PostgreSQL: %s", PQerrorMessage(c));
	return c;
}

PGresult *pg_check(PGconn *c, PGresult *r)
{
	const ExecStatusType s = PQresultStatus(r);
	if (s != PGRES_COMMAND_OK && s != PGRES_TUPLES_OK && s != PGRES_COPY_IN)
		die("PostgreSQL: %s", PQerrorMessage(c));
	return r;
}

void pg_run(PGconn *c, const char *sql)
{
	PQclear(pg_check(c, PQexec(c, sql)));
}

void pg_prepare(PGconn *c, const char *name, const char *sql)
{
	PQclear(pg_check(c, PQprepare(c, name, sql, 0, NULL)));
}

static void put_int(char **to, uint32_t value, unsigned bytes)
{
	while (bytes-- > 0)
		*(*to)++ = (char)(value >> (8 * bytes));
}

static void put_copy(PGconn *c, const char *bytes, size_t size)
{
	if (PQputCopyData(c, bytes, (int)size) != 1)
		die("PostgreSQL: %s", PQerrorMessage(c));
}

void pg_copy_begin(PGconn *c, const char *table)
{
	static const char head[19] = "PGCOPY\n\377\r\n";
	char sql[128];
	snprintf(sql, sizeof sql, "copy %s from stdin (format binary)", table);
	pg_run(c, sql);
	put_copy(c, head, sizeof head);
}

void pg_copy_row(PGconn *c, const char *const *value, const int *size, unsigned count)
{
	static char bytes[ROW_BYTES_MAX];
	char *to = bytes;
	put_int(&to, count, 2);
	for (unsigned i = 0; i < count; i++) {
		if (4 + size[i] > bytes + sizeof bytes - to)
			die("a row has more than %d bytes", ROW_BYTES_MAX);
		put_int(&to, value[i] ? (uint32_t)size[i] : UINT32_MAX, 4);
		if (value[i])
			to = mempcpy(to, value[i], (size_t)size[i]);
	}
	put_copy(c, bytes, (size_t)(to - bytes));
}

void pg_copy_end(PGconn *c)
{
	put_copy(c, "\377\377", 2);
	if (PQputCopyEnd(c, NULL) != 1)
		die("PostgreSQL: %s", PQerrorMessage(c));
	for (PGresult *r; (r = PQgetResult(c));)
		PQclear(pg_check(c, r));
}
