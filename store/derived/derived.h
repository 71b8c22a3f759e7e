/*
 * Keeps the counters, the stock and the watchlists up to date with the logs.
 *
 * For each new entry, the history of its device is computed again, and the difference from the
 * device's stored rows is applied. The result does not depend on the order of arrival. The progress
 * of each log changes in the same transaction as the rows, so a crash loses nothing.
 *
 * Threads: one thread calls these functions. figures_ahead() starts a second one, which only reads.
 */
#ifndef TRAC_STORE_DERIVED_H
#define TRAC_STORE_DERIVED_H

#include "store/counters/counters.h"
#include "store/lookup/lookup.h"

/* --- counting --- */

struct figures *figures_create(struct store *s, struct index *x, struct figures_rules rules);
void figures_destroy(struct figures *g);
/* Counts at most `max` devices. Returns the number of entries that remain, or -1. FAULT_UNPROVED
 * means that an entry is damaged. */
int64_t figures_catch_up(struct figures *g, unsigned max, struct fault *f);
/* Does the same in the second thread, for the entries that are not in the tail of the index. Each
 * call stores the thread's results and restarts it. The result is 0 when it has no more work. */
int64_t figures_ahead(struct figures *g, unsigned max, struct fault *f);
bool figures_are_ahead(const struct figures *g); /* true while that thread runs */
/* Ends that thread, releases its snapshot, and stores its results. */
int figures_collect(struct figures *g, struct fault *f);
/* Ends it, and discards its results. Call this before the rules change, a log is cut, or the file
 * of the store is replaced. */
void figures_pause(struct figures *g);
/* Discards all rows, so that they are computed again. */
int figures_drop(struct figures *g, struct fault *f);
/* Call this when the registry or the evidence of a fork has changed. If other entries of a forked
 * log then count, figures_catch_up() begins again. */
void figures_contest_changed(struct figures *g);
/* Returns the number of indexed entries that are not counted yet. */
uint64_t cells_lack(const struct index *x, struct txn *t);
/* True if entries of that log were last counted by a version that called devices erased without
 * positive evidence. */
bool figures_were_lenient(struct txn *t, uint32_t log);

/* Removes the entries of a log from `size` on from all derived data. Call it before log_cut(), in
 * the same transaction. Flush an open index first, and create it again after the commit. A device
 * that began there counts again when its events return in any log; if they may not return, call
 * figures_drop(). */
int derived_forget(struct store *s, struct txn *t, uint32_t log, uint64_t size);
/* Checks that the rows agree with each other. Returns -1 only if it cannot continue. */
int derived_check(struct store *s, struct check_report *report, struct fault *f);

/* Visits each log that has shared a device, a disk or a report with `log`, together with an entry
 * of `log` about it. */
typedef void authors_visit(void *ctx, uint32_t other, uint64_t index);
void authors_of(struct txn *t, uint32_t log, authors_visit *visit, void *ctx);

/* --- the devices behind an indicator, from the rows whose sums are the counters --- */

#define COUNTED_PLACE_MAX 17
/* The position in a list. Its size is 0 at the beginning, and again at the end. */
struct counted_place {
	size_t size;
	uint8_t key[COUNTED_PLACE_MAX];
};

struct counted_sink {
	/* `at` is the event that counts, and `value` is that of figure_counts(). */
	void (*tell)(void *ctx, const struct contribution *c, struct position at, uint64_t value);
	void *ctx;
	struct figures *figures;
	const struct figures_rules *whole; /* the rules with private details, or NULL */
};

/* Lists about `most` devices and contributions, and advances `from`. */
int figures_counted(struct txn *t, const struct figures_query *q, const struct figure *g,
		    int64_t today, unsigned most, struct counted_place *from,
		    const struct counted_sink *to, struct fault *f);
/* Lists the contributions of one event. The sink must have `figures` and `whole`. */
int figures_counted_at(struct txn *t, const struct figures_query *q, const struct figure *g,
		       int64_t today, struct position at, const struct counted_sink *to,
		       struct fault *f);

/*
 * --- private details ---
 *
 * The store counts an event without the details that only its workshop knows, such as a household.
 * The workshop keeps the difference in its private database, for blocks of entries. The stamp of a
 * block changes whenever a device with such an event in it is counted. No detail enters the store.
 */

/* Visits the contributions of events by the rules `whole` with the sign 1, and by those of the
 * store with -1. All entries must be counted. */
typedef void figures_differ(void *ctx, const struct contribution *c, int sign);
int figures_compare(struct figures *g, struct txn *t, const struct figures_rules *whole,
		    const struct position *at, unsigned count, figures_differ *differ, void *ctx,
		    struct fault *f);
#define KEPT_BLOCK_SHIFT 8 /* A block has 256 entries. */
/* Visits the blocks of a log that have a stamp, which is never 0. Numbers of blocks ascend, also
 * from one log to the next. */
typedef void kept_visit(void *ctx, uint64_t block, uint64_t stamp);
void kept_blocks(struct txn *t, uint32_t log, kept_visit *visit, void *ctx);
uint64_t kept_block_of(struct position at);

/* Adds to `out` what the event at this position counts for by the rules `whole`, and subtracts what
 * the store counts for it. The second thread must not be counting. */
int figures_private_difference(struct figures *g, struct txn *t, const struct figures_rules *whole,
			       struct position at, struct tally *out, struct fault *f);
/* Lists at most `max` other events of that event's device whose details are private.
 * Returns their number. */
unsigned kept_siblings(struct figures *g, struct txn *t, struct position at, struct position *out,
		       unsigned max);

#endif
