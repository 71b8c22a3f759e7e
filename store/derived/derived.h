/*
 * Derives the figures from the logs: the counters of the indicators, the stock and the watchlists
 * (doc/spec/store.md, "Derived data"). It changes no log, and none of its rows is primary data.
 *
 * The law: once figures_advance() has no work left, the figures equal those of a fresh recount,
 * whatever the order of events, revocations, forks and redactions, and wherever a crash came.
 * doc/reference.md has the exceptions, for very large devices and much-travelled disks.
 *
 * To that end, the store says what the figures include, and each statement changes in the same
 * transaction as the rows that it describes:
 * - the version of the rules, and the node's name;
 * - for each log, the number of entries that were counted;
 * - for each log, its revocation and the entries that a fork excludes;
 * - a queue of the entries whose change is not included yet. store/redaction adds to it.
 *
 * figures_advance() compares these with the present, and does the first work that is due:
 * 1. If the version or the name differs, it deletes all rows, which begins a full recount.
 * 2. It counts the devices again that a revocation, a fork or a redaction concerns.
 * 3. For each new entry, it computes the history of its device, and applies the difference.
 * Each call does a bounded slice, and a restart continues where the last one ended.
 *
 * Threads: one thread calls these functions, while it has no write transaction open. The module
 * may run a second one, which reads a snapshot and calls the functions of the rules.
 */
#ifndef TRAC_STORE_DERIVED_H
#define TRAC_STORE_DERIVED_H

#include "store/counters/counters.h"
#include "store/lookup/lookup.h"

/* --- counting --- */

/* The store and the index are borrowed. */
struct figures *figures_create(struct store *s, struct index *x, struct figures_rules rules);
void figures_destroy(struct figures *g);

/* One request may count this many entries, in about half a second. */
#define FIGURES_BACKLOG_MAX 16384

struct figures_budget {
	/* The calling thread works for about this many devices. With 0, it only stores the work
	 * that is finished, and reports no progress. Do that soon: such work holds a snapshot,
	 * which keeps LMDB from reusing pages. */
	unsigned devices;
	/* More uncounted entries than this are counted in the background. */
	unsigned backlog;
};

struct figures_progress {
	uint64_t left;     /* about how many entries remain; 0 only if the figures are up to date */
	bool awaits_index; /* Nothing more can be done within this budget before index_flush(). */
};

/* Does the next slice of work. FAULT_UNPROVED means that an entry is damaged. */
int figures_advance(struct figures *g, const struct figures_budget *b, struct figures_progress *out,
		    struct fault *f);
/* Waits at most that long for work in the background. Returns false if it continues, so that
 * figures_advance() would gain little now. */
bool figures_wait(const struct figures *g, int wait_ms);
/* Abandons the work in the background. Call this before the answers of the rules change, a log is
 * cut, or the file of the store is replaced. */
void figures_pause(struct figures *g);

/* --- changes other than new entries --- */

/* Call this when the membership or the evidence of a fork may have changed. The module finds the
 * differences itself, also after a restart. */
void figures_rules_changed(struct figures *g);
/* Has the device of an entry counted again, as when the rules can now decrypt it. */
void figures_mark_changed(struct txn *t, struct position at);
/* Call this before the entries of a log from that position on are cut for ever. It queues their
 * devices, which can only be found while the entries exist. */
int figures_prepare_loss(struct figures *g, struct position first, struct fault *f);
/* Begins a full recount. */
int figures_discard(struct store *s, struct fault *f);

/* --- the state --- */

/* Returns about how many indexed entries are not counted, or must be counted again. */
uint64_t cells_lack(const struct index *x, struct txn *t);
/* Does the same during a recount, or with more than FIGURES_BACKLOG_MAX new entries. The figures
 * are then not even those of an earlier moment. Otherwise, it returns 0. */
uint64_t figures_recount_left(const struct figures *g, struct txn *t);
/* Returns true while rows may contain a text of a redacted entry. That needs no counting to end. */
bool figures_may_show_redacted(const struct figures *g, struct txn *t);
/* Removes the entries of a log from `size` on from all derived data. Call it before log_cut(), in
 * the same transaction. Flush an open index first, and create it again after the commit. A device
 * that began there counts again when its events return in any log; if they may not return, call
 * figures_prepare_loss() first. */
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
void figures_counted_at(struct txn *t, const struct figures_query *q, const struct figure *g,
			int64_t today, struct position at, const struct counted_sink *to);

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
void figures_compare(struct figures *g, struct txn *t, const struct figures_rules *whole,
		     const struct position *at, unsigned count, figures_differ *differ, void *ctx);
#define KEPT_BLOCK_SHIFT 8 /* A block has 256 entries. */
/* Visits the blocks of a log that have a stamp, which is never 0. Numbers of blocks ascend, also
 * from one log to the next. */
typedef void kept_visit(void *ctx, uint64_t block, uint64_t stamp);
void kept_blocks(struct txn *t, uint32_t log, kept_visit *visit, void *ctx);
uint64_t kept_block_of(struct position at);

/* Adds to `out` what the event at this position counts for by the rules `whole`, and subtracts what
 * the store counts for it. */
int figures_private_difference(struct figures *g, struct txn *t, const struct figures_rules *whole,
			       struct position at, struct tally *out, struct fault *f);
/* Lists at most `max` other events of that event's device whose details are private.
 * Returns their number. */
unsigned kept_siblings(struct figures *g, struct txn *t, struct position at, struct position *out,
		       unsigned max);

#endif
