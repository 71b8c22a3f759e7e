/*
 * Decides which entries of forked logs count. The result is the same at every node, whichever
 * branch arrived first. The common entries of both branches count. Contested entries count nowhere
 * until the member log closes the log at a head. Then the entries that lead to this head count, in
 * whichever branch they are (store/log/branch.h). Used only inside store/.
 */
#ifndef TRAC_DERIVED_CONTEST_H
#define TRAC_DERIVED_CONTEST_H

#include "store/derived/figures.h"

/* In a log or in the other branch of one, the entries [from, to) count. */
struct contested {
	uint32_t log;
	uint64_t from, to;
};

struct contest {
	unsigned count, room;
	bool waits;                    /* The result may change when a log grows. */
	bool only;                     /* logs without a row do not count: past.h */
	struct contested *row;         /* owned; ordered by log */
	uint64_t mark;                 /* hash of all rows; 0: no log is forked. Figures computed
	                                * under another mark are out of date */
};

/*
 * Updates c, which must be zero the first time. The result depends only on the evidence, on the
 * registry and, if waits is set, on the held entries. -1: no memory, or FAULT_UNPROVED when damaged
 * evidence or a damaged tree makes a decision impossible.
 */
int contest_read(struct contest *c, struct txn *t, const struct figures_rules *rules,
		 struct fault *f);
void contest_clear(struct contest *c);
/* Orders the rows, as contest_counts() needs them. */
void contest_sort(struct contest *c);
/* The row of a log; NULL: none. */
const struct contested *contest_row(const struct contest *c, uint32_t log);
/* True unless the entry is excluded because of a fork. */
bool contest_counts(const struct contest *c, struct txn *t, struct position at);
/* True if an excluded entry still counts in the stock and the alarms (proto/event/wipe.h). It stays
 * out of the indicators, which must be reproducible from a snapshot of log sizes. */
bool contest_spares(const struct contest *c, struct txn *t, struct position at);

#endif
