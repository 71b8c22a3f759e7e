/*
 * Counting within one transaction, and what is remembered between them. Used only by figures.c and
 * figures_ahead.c.
 */
#ifndef TRAC_DERIVED_FIGURES_COUNT_H
#define TRAC_DERIVED_FIGURES_COUNT_H

#include "store/db/beside.h"
#include "store/derived/closure.h"
#include "store/derived/contest.h"
#include "store/derived/figures.h"

/* A thread that counts ahead, and what it leaves. */
struct ahead {
	struct beside beside;
	struct txn *txn;         /* NULL: nothing is left to be taken over */
	struct index *written;   /* owned; what the index has written */
	unsigned max;
	atomic_bool hurry;       /* somebody waits for it */
	bool refused;            /* it has met an entry that only figures_catch_up() may count */
	uint64_t mark;           /* of what was counted when it began */
	int64_t lack;            /* entries that were not counted then, with those in the tail */
	int64_t left;            /* of what it could count; -1: fault */
	struct fault fault;
};

struct figures {
	struct store *store;           /* borrowed */
	struct index *index;           /* borrowed */
	struct index *from;            /* finds events now: index or ahead.written */
	struct figures_rules rules;
	struct closure closure;
	struct contest contest;        /* valid while contest_known */
	bool contest_known;
	struct hashtable done;         /* positions whose devices were counted */
	uint32_t fresh;                /* of these, the first one since the last new entry */
	uint64_t told;                 /* number of entries at that time */
	unsigned work;           /* number of events read for the current entry */
	bool renamed;            /* a device has lost an identifier: all are folded again */
	struct ahead ahead;
};

/* Looks for new entries and changed forks. Call it before each transaction that counts. */
int count_look(struct figures *g, struct fault *f);
/* Folds at most max devices. Returns how many entries remain, or -1 on a fault. */
int64_t count_entries(struct figures *g, struct txn *t, unsigned max, struct fault *f);
/* Adds to `out` what the device of that event counts for by other rules, and leaves its events in
 * g->closure. Writes nothing. Returns 1, 0 if the device does not count, or -1. */
struct tally;
int count_device_of(struct figures *g, struct txn *t, const struct figures_rules *rules,
		    struct position at, struct tally *out, struct fault *f);
/* Forgets which devices were counted. */
void count_forget(struct figures *g);
/* The mark on which the figures rest, if they are right. */
uint64_t count_mark(const struct figures *g);

#endif
