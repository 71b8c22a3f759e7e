/*
 * The logs that a node holds: the exact bytes of entries by (log, index), and the tree hashes that
 * prove them. Entries, hashes and size change in one transaction.
 *
 * Each log has a local number (1 to 2^24 - 1, in the order in which logs were first seen), so that
 * its rows are adjacent. Tree hashes are stored 16 to a row for the levels 0, 4, 8 ...; other
 * levels are computed from them.
 */
#ifndef TRAC_LOG_LOG_H
#define TRAC_LOG_LOG_H

#include "proto/tree/tree.h"
#include "store/db/db.h"

/* The number of the log with this origin; 0 when unknown. */
uint32_t log_find(struct txn *t, const char *origin);
/* The same, but creates the log if necessary; 0 when the transaction has failed. */
uint32_t log_open(struct txn *t, const char *origin);
/* Gives a log an origin that no other log has. Its heads still name the old one: drop them. */
void log_rename(struct txn *t, uint32_t log, const char *origin);
/* The highest number in use. Logs have the numbers 1 to this. */
uint32_t log_last(struct txn *t);
/* Copies the origin (ORIGIN_MAX + 1 bytes). false: unknown log. */
bool log_origin(struct txn *t, uint32_t log, char *origin);

uint64_t log_size(struct txn *t, uint32_t log);
bool log_frontier(struct txn *t, uint32_t log, struct frontier *out);
/* Appends entries of 1 to ENTRY_SIZE_MAX bytes each. *first is set to the index of the first one;
 * first may be NULL. */
int log_append(struct txn *t, uint32_t log, const struct span *entry, unsigned count,
	       uint64_t *first);
/* The same with the hash_leaf() of each entry, computed by the caller. A wrong hash makes the log
 * unprovable. leaf may be NULL. */
int log_append_hashed(struct txn *t, uint32_t log, const struct span *entry,
		      const struct hash *leaf, unsigned count, uint64_t *first);
/*
 * Removes the entries from size on with their hashes and runs, as if they had never arrived. Does
 * nothing if the log is not longer. Heads are not changed: the caller drops a proved one that is
 * larger. Derived tables are not changed either: call derived_forget() first, while the entries can
 * still be read. Cut a long tail in steps of CUT_STEP from the end, each in its own transaction.
 */
#define CUT_STEP 1000
int log_cut(struct txn *t, uint32_t log, uint64_t size);
/* Reads an entry, borrowed until the transaction writes or ends. false: there is none. */
bool log_entry(struct txn *t, uint32_t log, uint64_t index, struct span *bytes);

/* Makes a group for the tail of the store (store/db/tail.h), or returns NULL. In a read
 * transaction, all functions of this file treat the tail as a part of its log. */
struct tail_group *log_make_tail_group(uint32_t log, uint64_t first, const struct span *entry,
				       unsigned count);
bool log_is_in_tail(struct txn *t, uint32_t log, uint64_t index);

/* A tree reader for the stored hashes. It is valid while t is open. */
struct log_tree {
	struct txn *txn;
	uint32_t log;
};
void log_tree(struct log_tree *lt, struct tree_reader *reader, struct txn *t, uint32_t log);

#endif
