/*
 * The counters of a snapshot cover only the first entries of each log, and are the same at every
 * node. They are in a temporary store, which disappears with the process.
 */
#ifndef TRAC_STORE_SNAPSHOT_H
#define TRAC_STORE_SNAPSHOT_H

#include "store/counters/counters.h"
#include "store/lookup/lookup.h"

/* Visits the entries that count now in each log. A forked log gives its valid branch. */
typedef int past_visit(void *ctx, uint32_t log, const char *origin, const struct log_end *end,
		       struct fault *f);
int past_now(struct txn *t, const struct figures_rules *rules, past_visit *visit, void *ctx,
	     struct fault *f);
/* Creates empty counters in a directory, which may be NULL for past_diff(). With `lists`, each
 * device also gets the row that figures_counted() needs. */
struct past *past_create(struct store *s, struct index *x, const char *dir, bool lists,
			 struct fault *f);
void past_destroy(struct past *p);
/* Includes the first entries of a log. FAULT_ABSENT: this node lacks some. FAULT_UNPROVED: it has
 * other ones. Call it for each log, and then past_fold() or past_begin_copy(). */
int past_bound(struct past *p, struct txn *t, const char *origin, const struct log_end *end,
	       struct fault *f);
uint64_t past_entries(const struct past *p);
/* Makes past_fold() and past_copy() return early once that clock has reached end_ms. Each call
 * still makes some progress. */
void past_limit_time(struct past *p, int64_t (*clock_ms)(void), int64_t end_ms);
/* Counts at most `max` entries. Returns the number that remain, or -1. */
int64_t past_fold(struct past *p, const struct figures_rules *rules, unsigned max, struct fault *f);
/* Begins to copy the counters of a read transaction, which must be up to date and match the bounds.
 * It takes the transaction, and keeps it open until the copy ends, so the store may go on changing
 * but its map cannot grow. */
void past_begin_copy(struct past *p, struct txn *t);
/* Copies about `max` bytes. Returns 1 if more remain, 0 at the end, or -1. */
int past_copy(struct past *p, size_t max, struct fault *f);
/* Ends the transaction of an unfinished copy, if there is one. Its counters are then useless. */
void past_cancel_copy(struct past *p);
/* Begins a read transaction on the counters. */
struct txn *past_begin(struct past *p, struct fault *f);

/* A device whose contributions differ between two snapshots. */
struct past_change {
	unsigned cells;
	struct past_cell {
		struct contribution cell;
		bool gone; /* only in the first snapshot */
	} *cell;
	unsigned events;
	struct past_event {
		struct position at;
		bool before, after; /* the snapshots in which it counts */
	} *event;
};

struct past_pair {
	struct past *a, *b; /* borrowed */
	struct figures_rules rules_a, rules_b;
	unsigned count, room;
	struct past_range {
		uint32_t log;
		uint64_t from, to;
	} *range;      /* owned; entries that count for one of them only */
	uint64_t left; /* entries to look at; valid after the first call */
	bool begun;
};

/* Compares the devices of at most `max` entries that only one snapshot includes. Returns the number
 * of entries that remain, or -1. Free p->range at the end. */
int64_t past_diff(struct past_pair *p, unsigned max,
		  int (*visit)(void *ctx, struct txn *t, const struct past_change *change),
		  void *ctx, struct fault *f);

#endif
