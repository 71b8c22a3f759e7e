/* What the PostgreSQL clients of the benchmark share. Every function exits on an error. */
#ifndef TRAC_BENCH_PG_H
#define TRAC_BENCH_PG_H

#include <libpq-fe.h>

PGconn *pg_connect(const char *info);
/* Returns the result, which the caller clears. */
PGresult *pg_check(PGconn *c, PGresult *r);
void pg_run(PGconn *c, const char *sql);
void pg_prepare(PGconn *c, const char *name, const char *sql);

/* These send a binary COPY to a table. A value that is NULL is sent as null. */
void pg_copy_begin(PGconn *c, const char *table);
void pg_copy_row(PGconn *c, const char *const *value, const int *size, unsigned count);
void pg_copy_end(PGconn *c);

#endif
