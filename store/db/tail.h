/*
 * The tail of the store: entries that are durable in the journal (store/home/journal.h), but that
 * LMDB does not have yet. It is a list of groups, which never change.
 *
 * A read transaction sees the groups that existed when it began, in any thread. A write transaction
 * stores them before it does anything else, and stores later ones before it commits. No index row
 * or checkpoint can therefore be committed without its entries.
 */
#ifndef TRAC_DB_TAIL_H
#define TRAC_DB_TAIL_H

#include "store/db/db.h"

struct tail_group {
	struct tail_group *previous;
	_Atomic unsigned users;
	/* Writes this group to the tables, which are the subject of a higher module. */
	void (*store)(struct txn *t, const struct tail_group *g);
	uint64_t sequence; /* This is the number of its record in the journal. */
	uint32_t log;
	uint64_t first;
	unsigned count;
	struct span entry[];
};

/* Copies entries into a new group, whose other members the caller sets. Either add the group to a
 * store, or free() it. */
struct tail_group *tail_group_create(const struct span *entry, unsigned count);
void store_add_to_tail(struct store *s, struct tail_group *g);
bool store_has_tail(const struct store *s);

/* Returns the newest group that a read transaction sees, or NULL. */
const struct tail_group *txn_tail(const struct txn *t);

#endif
