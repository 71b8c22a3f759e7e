/* The connection to PostgreSQL. */
#ifndef TRAC_SQL_DATABASE_H
#define TRAC_SQL_DATABASE_H

#include <libpq-fe.h>
#include <stdint.h>
#include <stdio.h>

#include "proto/base/fault.h"

/*
 * Rows for a table, in the text format of COPY. They wait in a file without a name, so that no
 * transaction of the store stays open while a database is slow: the store would grow.
 */
struct copy {
	FILE *file;                    /* owned; NULL: none */
	bool begun;                    /* the row has a value */
};

/* The file lies in that folder while it is open. */
int copy_open(struct copy *r, const char *folder, struct fault *f);
void copy_close(struct copy *r);
/* Each adds a value to the row; text NULL: null. */
void copy_text(struct copy *r, const char *text);
void copy_number(struct copy *r, uint64_t number);
void copy_end(struct copy *r);

/* where: a connection string. Makes the schema if there is none, or one of another layout.
 * NULL: FAULT_UNAVAILABLE, or what the database says. */
PGconn *database_open(const char *where, struct fault *f);
/* Runs statements that answer nothing. */
int database_run(PGconn *to, const char *sql, struct fault *f);
/* Runs one that answers rows; PQclear() them. NULL: it failed. */
PGresult *database_ask(PGconn *to, const char *sql, struct fault *f);
/* Appends the rows to a table. */
int database_copy(PGconn *to, const char *table, struct copy *r, struct fault *f);

#endif
