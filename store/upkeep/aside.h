/*
 * What a node in quarantine (daemon/gossip/own_log.h) keeps of its own log: the log aside,
 * "<network>/<member>/aside", which is never signed or sent, and a mark that the own log is in
 * doubt. Entries are moved there and back in slices. After a crash some may be in both logs; the
 * next move recognises them by their event id and does not repeat them.
 */
#ifndef TRAC_UPKEEP_ASIDE_H
#define TRAC_UPKEEP_ASIDE_H

#include "store/index/index.h"

/* Writes the origin of the log aside: "<network>/<member>/aside", without an epoch. */
void aside_origin(const char *origin, char out[ORIGIN_MAX + 1]);
/* The log aside of the member whose own log has this origin, the same for all its epochs; 0: there
 * is none. */
uint32_t aside_find(struct txn *t, const char *origin);
/* The same, but creates the log if necessary. */
uint32_t aside_open(struct txn *t, const char *origin);

/* log is the log aside; 0: not in doubt. */
bool aside_doubt(struct txn *t, uint32_t log);
void aside_set_doubt(struct txn *t, uint32_t log, bool doubt);

/* Computes the root that the log would have at a larger size, with the entries aside appended. With
 * an index, events that the log already has are skipped. -1: there are too few entries. */
int aside_root(struct index *x, struct txn *t, uint32_t log, uint32_t aside, uint64_t size,
	       struct hash *out);

/*
 * Moves the entries of a log from first on to the end of another one, except events that are
 * already there, then cuts them off. If `to` is 0, it only cuts them off. No transaction may be
 * open, and the index must be flushed. Recreate the index afterwards (index_create()), even after a
 * fault.
 */
int aside_move(struct store *s, struct index *x, uint32_t from, uint64_t first, uint32_t to,
	       struct fault *f);

#endif
