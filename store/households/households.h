/*
 * Computes what the private details of hand-overs, such as households, add to the counters of the
 * store. The sums are held in memory and in the private database, and never enter the store.
 */
#ifndef TRAC_STORE_HOUSEHOLDS_H
#define TRAC_STORE_HOUSEHOLDS_H

#include "store/derived/derived.h"

/* Adds what the events of a block count for by the rules `whole`, and subtracts what the store
 * counts for them. The second thread must not be counting. */
int kept_sums_add_block(struct tally *d, struct figures *g, struct txn *t,
			const struct figures_rules *whole, uint64_t block, struct fault *f);
/* Adds (sign 1) or subtracts (-1) the same for one event, as sums that stay valid after its details
 * are deleted. */
void kept_sums_add_stated(struct tally *d, struct figures *g, struct txn *t,
			  const struct figures_rules *whole, struct position at, int sign);
/* Adds or subtracts what kept_sums_write() has written. Bytes after that are ignored. */
int kept_sums_read(struct tally *d, struct span bytes, int sign, struct fault *f);
/* Appends the sums of one month, or of all months if it is negative. */
void kept_sums_write(const struct tally *d, int month, struct buffer *out);
/* The first month after this one that has changes; -1: none. */
int kept_sums_next_month(const struct tally *d, int after);
/* Copies the changes of these months, sorted. They must never be written to the store, not even in
 * a transaction that is aborted: LMDB reuses its pages in memory without clearing them. */
void kept_sums_select(const struct tally *d, int from_month, int to_month, struct tally *out);

#endif
