/*
 * The private database: one SQLite file with the data that stays at a workshop. tracd and the trac
 * of every member of the node's group share it. The tables are described in schema.sql, and each
 * has a typed interface in this directory.
 *
 * A writer delays other writers, including tracd, and a reader delays deletions (wal.h). Therefore
 * never wait for tracd, a user or a pipe while a transaction or a query is open.
 */
#ifndef TRAC_PRIVATE_DB_H
#define TRAC_PRIVATE_DB_H

#include <stdint.h>

#include "proto/base/fault.h"

#define PRIVATE_DIRECTORY "bench"
#define PRIVATE_FILE "private.db"
#define PRIVATE_PATH PRIVATE_DIRECTORY "/" PRIVATE_FILE
/* An empty file in the home, which tracd creates once the database exists and has all data. */
#define PRIVATE_CREATED "private-created"
/* An empty file beside the database, by which trac tells tracd that it has met damage. */
#define PRIVATE_SUSPECT PRIVATE_PATH "-suspect"

struct private_db;

enum private_mode {
	/* Creates nothing. A home without a database appears as an empty, read-only database. */
	PRIVATE_READ,
	/* The same, but an earlier format is accepted too. For checks and backups. */
	PRIVATE_AS_STORED,
	/* Creates the database if necessary. */
	PRIVATE_WRITE,
	/* For tracd: creates an empty database if necessary, and waits less for locks. */
	PRIVATE_DAEMON,
};

/* Opens the database of a home. Callers in one process share one connection and its transaction,
 * so a nested open is cheap. Not for use by several threads. FAULT_UNAVAILABLE: the database has an
 * earlier format. */
struct private_db *private_open(const char *home, enum private_mode mode, struct fault *f);
/* Opens an existing database of any format by its path, such as the copy in a backup. */
struct private_db *private_open_file(const char *path, struct fault *f);
/* Creates an empty, writable database in memory. */
struct private_db *private_open_memory(struct fault *f);
void private_close(struct private_db *db); /* accepts NULL */
/* Returns true for an earlier format, which store/upgrade/private_db.h converts. */
bool private_is_outdated(const struct private_db *db);
/* Fails with FAULT_UNAVAILABLE, and the advice for a home that tracd has yet to convert. */
int private_refuse_outdated(const char *home, struct fault *f);

/* During an operation, such as a command or a page, the database of a home is opened only once. */
void private_begin_operation(void);
/* Fails if the user has asked for a deletion, and a copy of the data remains in the files. */
int private_end_operation(struct fault *f);

/* Closes the files of all idle connections, which reopen them at their next use. Call it before
 * this process opens, moves or replaces a database as a plain file. */
void private_disconnect(void);
/* The suffixes of the files that SQLite keeps beside a database, followed by NULL. */
extern const char *const private_side_files[];
/* Deletes those files, so that they are not applied to another database at that path. */
void private_remove_side_files(const char *path);

/* Starts a write transaction. Transactions nest. A statement outside a transaction is committed
 * by itself. FAULT_BUSY: another process holds the lock for too long. */
int private_begin(struct private_db *db, struct fault *f);
/* Starts a transaction in which several queries see the same state. Do not write in it. */
int private_begin_read(struct private_db *db, struct fault *f);
/* Ends the innermost transaction: commits it if rc >= 0, otherwise rolls it back. The outermost
 * commit is durable. Returns rc, or -1 if the commit failed. FAULT_FULL: the disk is full. */
int private_end(struct private_db *db, int rc, struct fault *f);

/* Turns the flush of later commits off or on. Without it, a power cut may undo a commit, until the
 * next one with a flush. Without a WAL, every commit keeps its flush. */
void private_set_durable(struct private_db *db, bool is_durable);

/* Writes a consistent, durable copy to a new file of mode 0600. Every page is verified as it is
 * read, so a damaged database is refused. After a failure, the file does not exist. */
int private_snapshot(struct private_db *db, const char *path, struct fault *f);

/* Verifies the checksum of every page. Writers wait only for short moments. */
int private_check(struct private_db *db, struct fault *f);
/* The same for the database of a home, which may have none. */
int private_check_home(const char *home, struct fault *f);
/* Verifies at most `count` pages from *next, which starts at 0. Advances *next, and resets it to 0
 * after the last page. It skips the pages that are in the WAL, so purge that first. */
int private_check_part(struct private_db *db, uint32_t *next, uint32_t count, struct fault *f);

/* Whether an error of this module reports a damaged database. */
bool private_is_damage(const struct fault *f);
/* Whether this connection has reported damage since the last call. */
bool private_has_met_damage(struct private_db *db);

#endif
