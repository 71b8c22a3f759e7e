/*
 * Reads the strings of the index beside a running daemon, in short transactions, so that a long
 * check does not keep old pages in use. Merging in between changes nothing: the strings are read in
 * their order, wherever they are. Used only inside store/.
 */
#ifndef TRAC_SORTED_SCAN_ALL_H
#define TRAC_SORTED_SCAN_ALL_H

#include "store/sorted/sorted.h"

struct scan_all {
	struct store *store;           /* borrowed */
	struct txn *txn;               /* owned; the last string was read in it */
	struct runs runs;
	struct sorted_walk walk;
	struct span prefix;            /* borrowed */
	unsigned strings;              /* read in this transaction */
	bool failed, damaged;          /* damaged: a row is none, so strings are missing */
	struct fault fault;
	size_t last_size;
	uint8_t last[SORTED_MAX];
};

void scan_all_begin(struct scan_all *c, struct store *s, struct span prefix);
/* The string and c->txn are valid until the next call. */
bool scan_all_next(struct scan_all *c, struct span *string);
/* -1 and f when it did not reach the end. */
int scan_all_end(struct scan_all *c, struct fault *f);

/* Whether each row that lists a run or says how far a log is indexed, and each page of a filter, is
 * what was written, and each page of strings has the right key. */
bool runs_are_whole(struct txn *t);

#endif
