/*
 * Events with Event.kept lack details that only their workshop knows, such as the household that
 * received a device. The counters of the store count them without these details. A workshop keeps
 * the difference elsewhere (daemon/indicators/own_counters.c); this module computes it for a block
 * of entries, and reports which blocks must be computed again: TABLE_DEVICES 'k' log, first index
 * -> stamp
 *
 * A stamp changes whenever a device is counted that has such an event in the block. It depends only
 * on the logs, and no detail enters the store.
 */
#ifndef TRAC_DERIVED_KEPT_H
#define TRAC_DERIVED_KEPT_H

#include "store/derived/figures.h"

/* Visits the blocks of a log that have a stamp, which is never 0. Numbers of blocks ascend, also
 * from one log to the next. */
typedef void kept_visit(void *ctx, uint64_t block, uint64_t stamp);
void kept_blocks(struct txn *t, uint32_t log, kept_visit *visit, void *ctx);
uint64_t kept_block_of(struct position at);

/* Signed changes of counters. */
struct kept_sums;
struct kept_sums *kept_sums_create(void); /* NULL: no memory */
void kept_sums_destroy(struct kept_sums *d);

/* Adds what the events of a block count for by the rules `whole`, and subtracts what the store
 * counts for them. The second thread must not be counting. */
int kept_sums_add_block(struct kept_sums *d, struct figures *g, struct txn *t,
			const struct figures_rules *whole, uint64_t block, struct fault *f);
/* The same for one event, as sums that stay valid after its details are deleted. */
int kept_sums_add_stated(struct kept_sums *d, struct figures *g, struct txn *t,
			 const struct figures_rules *whole, struct position at, struct fault *f);
/* Adds or subtracts what kept_sums_write() has written. Bytes after that are ignored. */
int kept_sums_read(struct kept_sums *d, struct span bytes, int sign, struct fault *f);
/* Appends the sums of one month, or of all months if it is negative. */
void kept_sums_write(const struct kept_sums *d, int month, struct buffer *out);
/* The first month after this one that has changes; -1: none. */
int kept_sums_next_month(const struct kept_sums *d, int after);
/* Copies the changes of these months, sorted. They must never be written to the store, not even in
 * a transaction that is aborted: LMDB reuses its pages in memory without clearing them. */
int kept_sums_select(const struct kept_sums *d, int from_month, int to_month, struct tally *out,
		     struct fault *f);

/* --- used inside store/ only --- */

struct closure;
/* Changes the stamps for a device that was counted, and whose contributions are now `row`. */
void kept_note_device(struct txn *t, const struct closure *c, struct span row);
/* The same for contributions that are removed although not all events of the device are known. */
void kept_note_removed(struct txn *t, const struct tally *removed);

#endif
