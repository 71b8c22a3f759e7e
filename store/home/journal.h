/*
 * The journal: a file in which one flush makes a group of new events durable, with the encrypted
 * rows of their recipients. Both databases are committed shortly afterwards, and the records are
 * then overwritten with zeros. doc/spec/store.md specifies the format.
 */
#ifndef TRAC_HOME_JOURNAL_H
#define TRAC_HOME_JOURNAL_H

#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "proto/base/limits.h"

#define JOURNAL_PATH "store/journal"
#define JOURNAL_DAMAGED JOURNAL_PATH ".damaged-"
/* The file is written out in advance, so that a flush changes no metadata. A larger group extends
 * it for a moment. */
#define JOURNAL_BYTES (1 << 20)
/* Each record has its own blocks, so a torn write cannot damage an earlier one. */
#define JOURNAL_BLOCK 4096
#define JOURNAL_ID_SIZE 16

struct journal {
	int fd;                         /* This is -1 while there is no file. */
	uint8_t store[JOURNAL_ID_SIZE]; /* This is the id of the store. */
	uint8_t key[JOURNAL_ID_SIZE]; /* With this secret, no event's text can imitate a record. */
	size_t end;                   /* The next record is written here. */
	size_t dirty;                 /* From here on, the file has only zeros. */
	struct buffer records;        /* The writer keeps a copy of the file, up to `end`. */
	bool is_allocated;
	bool is_lost; /* The file must be written again, even if an erasure has extended it. */
};

struct journal_record {
	uint64_t sequence;
	const char *origin; /* This names the node's log, or the holding log. */
	uint64_t first;     /* This is the index of the first entry. */
	unsigned count;
	const struct span *entry;
	struct span rows;
};

/* Opens the journal of a data directory for writing. Returns 1, 0 if there is none, or -1. */
int journal_open(struct journal *j, const char *home, struct fault *f);
/* Creates the file if necessary, and makes it and its full size durable. */
int journal_allocate(struct journal *j, const char *home, struct fault *f);
/* Writes the open file again, with all its records, if it was deleted, replaced or truncated.
 * Returns 1 if it was, 0 if not, or -1. */
int journal_reinstate(struct journal *j, const char *home, struct fault *f);
void journal_close(struct journal *j);

/* Returns when the record is durable. After a failure, the record is not in the file. */
int journal_append(struct journal *j, const struct journal_record *r, struct fault *f);
/* Durably erases all records from that offset on. */
int journal_erase(struct journal *j, size_t from, struct fault *f);

/* Reads the whole file into `out`, which the caller clears. Returns 1, 0 if there is no file, or
 * -1. Like journal_is_pending(), it needs no lock and no write access. */
int journal_load(const char *home, struct buffer *out, struct fault *f);

/* The record is borrowed. With `follows_damage`, something unreadable precedes it. */
typedef int journal_visit(void *ctx, const struct journal_record *r, bool follows_damage,
			  struct fault *f);
/* Visits the valid records of a loaded file, and sets `end` and `dirty`. A torn last record is
 * ignored. Returns 1 if the file has records of another store, 0 if not, or -1. */
int journal_scan(struct journal *j, struct span file, journal_visit *visit, void *ctx,
		 struct fault *f);
/* The writer calls this after journal_scan(), to keep a copy of the records. */
int journal_remember(struct journal *j, struct span file, struct fault *f);

/* Replaces a damaged, unreadable or missing journal with one that has its valid records. The old
 * file is renamed to JOURNAL_DAMAGED and a number. `j` only gives the key. Stop tracd first. */
int journal_salvage(const struct journal *j, const char *home, struct fault *f);

/* Returns true if the databases may lack acknowledged events. It needs no lock. */
bool journal_is_pending(const char *home);

#endif
