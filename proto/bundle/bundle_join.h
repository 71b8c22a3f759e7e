/*
 * Joins what several nodes answered to one question: the result has each entry that one of them
 * gave, so that nobody hides one by leaving it out, and who tried is named. Pure.
 */
#ifndef TRAC_BUNDLE_BUNDLE_JOIN_H
#define TRAC_BUNDLE_BUNDLE_JOIN_H

#include "proto/bundle/bundle.h"

#define JOIN_PARTS_MAX 8

struct join_part {
	const struct opened_bundle *bundle;
	const char *hub;                /* who answered; NULL: this node */
	const uint64_t *signed_size;    /* as in HubReply, for the same member log; may be NULL */
	size_t signed_count;
};

struct join_question {
	const struct join_part *part;   /* this node first: its answer gives the member log and the
	                                 * question; hubs; perhaps this node again */
	unsigned count;                 /* at most JOIN_PARTS_MAX */
	char *const *value;             /* normalised identifiers that were asked for */
	size_t value_count;
	const char *own_origin;         /* the log of this node; may be NULL */
	uint64_t own_size;              /* the number of its entries that this node holds */
};

struct joined_bundle {
	Trac__Bundle bundle;            /* borrows from the parts */
	/* For each part: an entry that it left out, although its own answer shows that it holds the
	 * entry. NULL: none. */
	const struct proved_entry *left_out[JOIN_PARTS_MAX];
	Trac__ProvedLog *log;           /* owned, as are the lists */
	Trac__ProvedLog **log_list;
	Trac__ProvedEntry **entry_list;
	Trac__KnownHead **known_list;
	Trac__KnownFork **fork_list;
	struct made_entry *made;        /* owned: entries with another proof than in their part */
};

/*
 * One head proves all entries of a log, so the proofs of some are moved to it. An entry that cannot
 * be proved there stands as not signed yet. Unsigned entries in the answers of others are left out,
 * as they prove nothing. Of a forked log, all is from the part that has the most of it.
 * The parts must live as long as j. joined_clear() is due also after a failure.
 */
void bundle_join(struct joined_bundle *j, const struct join_question *q);
void joined_clear(struct joined_bundle *j);

#endif
