/*
 * The record of what was removed from the private database on purpose, by which a restore removes
 * it again. tracd copies each record to the node's log (daemon/privacy/replay.c).
 *
 * A record has no content, only a 64-bit digest. That of a row depends on its number and on values
 * that identify nobody. That of a name is a keyed hash, which only tracd can compute.
 */
#ifndef TRAC_PRIVATE_REMOVALS_H
#define TRAC_PRIVATE_REMOVALS_H

#include "store/private/sql.h"

struct removal {
	int64_t id; /* random, and positive */
	int64_t digest;
	bool is_due; /* this copy of the database is older than the removal */
};

struct removals {
	unsigned count, room;
	struct removal *at; /* the caller frees it, also after a failure */
};

enum removal_table {
	REMOVAL_TOKEN,
	REMOVAL_NOTE,
	REMOVAL_PERSON,
	REMOVAL_PHOTO,
	REMOVAL_REPORT,
	REMOVAL_TABLES,
};

/* Removes the rows that satisfy an SQL condition, and records that. Returns their number, or -1. */
int removals_remove(struct private_db *db, enum removal_table table, const char *condition,
		    const struct sql_value *args, struct fault *f);
/* Records a removal that the caller performs in the same transaction. */
int removals_record(struct private_db *db, int64_t digest, struct fault *f);

/* Lists all records, ordered by id. */
int removals_list(struct private_db *db, struct removals *out, struct fault *f);
/* Returns 1 if a record has that digest, 0 if none has, or -1. */
int removals_contain(struct private_db *db, int64_t digest, struct fault *f);
int removals_count(struct private_db *db, int64_t *out, struct fault *f);

/* Stores records from elsewhere as due, unless the database has them. Removes their rows at once;
 * names and recipients need tracd. */
int removals_import(struct private_db *db, const struct removals *all, struct fault *f);
/* Notes that no record is due any more. */
int removals_settle(struct private_db *db, struct fault *f);

/* Registers the SQL function digest(). Returns a result code of SQLite. */
struct sqlite3;
int removals_register(struct sqlite3 *sqlite);

#endif
