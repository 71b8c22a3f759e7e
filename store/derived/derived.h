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
/* Visits the blocks of a log that have a stamp, which is never 0. Numbers of blocks ascend, also
 * from one log to the next. */
typedef void kept_visit(void *ctx, uint64_t block, uint64_t stamp);
void kept_blocks(struct txn *t, uint32_t log, kept_visit *visit, void *ctx);
uint64_t kept_block_of(struct position at);

/* Adds what the events of a block count for by the rules `whole`, and subtracts what the store
 * counts for them. The second thread must not be counting. */
int kept_sums_add_block(struct tally *d, struct figures *g, struct txn *t,
			const struct figures_rules *whole, uint64_t block, struct fault *f);
/* Adds (sign 1) or subtracts (-1) the same for one event, as sums that stay valid after its details
 * are deleted. */
int kept_sums_add_stated(struct tally *d, struct figures *g, struct txn *t,
			 const struct figures_rules *whole, struct position at, int sign,
			 struct fault *f);
/* Lists at most `max` other events of that event's device whose details are private.
 * Returns their number. */
unsigned kept_siblings(struct figures *g, struct txn *t, struct position at, struct position *out,
		       unsigned max);
/* Adds or subtracts what kept_sums_write() has written. Bytes after that are ignored. */
int kept_sums_read(struct tally *d, struct span bytes, int sign, struct fault *f);
/* Appends the sums of one month, or of all months if it is negative. */
void kept_sums_write(const struct tally *d, int month, struct buffer *out);
/* The first month after this one that has changes; -1: none. */
int kept_sums_next_month(const struct tally *d, int after);
/* Copies the changes of these months, sorted. They must never be written to the store, not even in
 * a transaction that is aborted: LMDB reuses its pages in memory without clearing them. */
int kept_sums_select(const struct tally *d, int from_month, int to_month, struct tally *out,
		     struct fault *f);

/*
 * --- snapshots ---
 *
 * The counters of a snapshot cover only the first entries of each log, and are the same at every
 * node. They are in a temporary store, which disappears with the process.
 */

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
 * other ones. Call it for each log, and then past_fold() or past_copy(). */
int past_bound(struct past *p, struct txn *t, const char *origin, const struct log_end *end,
	       struct fault *f);
uint64_t past_entries(const struct past *p);
/* Counts at most `max` entries. Returns the number that remain, or -1. */
int64_t past_fold(struct past *p, const struct figures_rules *rules, unsigned max, struct fault *f);
/* Copies the current counters, which must be up to date and match the bounds. */
int past_copy(struct past *p, struct txn *t, struct fault *f);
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
