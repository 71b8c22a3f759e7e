/*
 * The queue of entries whose devices must be counted again, because a revocation, a fork or a
 * redaction has changed what they count for.
 *
 * The queue is in TABLE_DEVICES. An entry joins it in the transaction that causes or notes the
 * change, and leaves it in the one that corrects the rows, so a crash loses nothing.
 */
#ifndef TRAC_DB_STALE_H
#define TRAC_DB_STALE_H

#include "store/db/db.h"

/*
 * What an entry waits for, the most urgent first. A change may divide a device into several, which
 * would overwrite each other's rows. So nothing is counted until all old rows have been removed.
 */
enum stale_step {
	STALE_NOTHING,
	STALE_REMOVE, /* the removal of the rows of its device, and then STALE_COUNT */
	STALE_SEARCH, /* the search for the events that it affects, which get STALE_REMOVE */
	STALE_COUNT,  /* the new count of its device */
};

/* The entries [from, to) of a log. */
struct stale_range {
	enum stale_step step;
	uint32_t log;
	uint64_t from, to;
};

/* Adds a range to the queue, unless it is empty. */
void stale_add(struct txn *t, struct stale_range range);
/* Reads the most urgent range. Returns false if the queue is empty. */
bool stale_peek(struct txn *t, struct stale_range *out);
/* Removes the first entry of the range that stale_peek() has returned. */
void stale_pop(struct txn *t, struct stale_range range);
/* Returns the number of entries in the queue. Of a long queue, it counts only the beginning. */
uint64_t stale_count(struct txn *t);
/* Returns true for a well-formed row of the queue. */
bool stale_is_whole(struct span key, struct span value);

#endif
