/* The connection behind struct private_db, for the files that call SQLite directly. */
#ifndef TRAC_PRIVATE_CONNECTION_H
#define TRAC_PRIVATE_CONNECTION_H

#include <limits.h>
#include <sys/types.h>

#include <sqlite3.h>

#include "store/private/db.h"

#define BLOCK_KEYS_MAX 256

struct private_db {
	sqlite3 *sqlite;
	char path[PATH_MAX];     /* "" for a database in memory */
	char original[PATH_MAX]; /* The file for which this copy stands in, or "". */
	unsigned users;
	unsigned depth;  /* of nested transactions */
	int64_t changes; /* SQLite's count of changed rows when the transaction began */
	int wait_ms;     /* for a lock */
	bool timed_out;  /* the last attempt to get a lock failed */
	bool has_met_damage;
	bool is_outdated;
	bool has_deleted;      /* The current transaction has deleted or overwritten a row. */
	bool has_removed;      /* The user has asked for a deletion during the current operation. */
	bool is_purge_blocked; /* The last purge failed. */
	bool is_kept;          /* It stays open without users until the operation ends. */
	pid_t process;         /* a forked child must not use the connection */
	struct private_db *next;
	/* The common keys of recipients that the current transaction has written. */
	struct block_key {
		bool is_set;
		int32_t key;
		int64_t block;
	} block_keys[BLOCK_KEYS_MAX];
};

/* Sets the error that corresponds to a result code of SQLite. Returns -1. */
int connection_fault(struct private_db *db, int status, struct fault *f);
/* Runs a statement without parameters, and without starting a transaction for it. */
int connection_run(struct private_db *db, const char *sql, struct fault *f);
/* Restores the usual wait for locks, after another busy handler was set. */
void connection_wait_as_usual(struct private_db *db);
/* Reconnects if the file was replaced, as by a repair. Returns a result code of SQLite. */
int connection_refresh(struct private_db *db);
/* Creates a database with empty tables at a new path, with the given mode. */
struct private_db *connection_create(const char *path, mode_t mode, struct fault *f);

#endif
