/*
 * The indicators of a workshop for its own people, which include its households.
 *
 * The store counts devices without households, because copies of it leave the workshop. What the
 * households add (store/derived/kept.h) is kept in the private database, encrypted like the
 * recipients: once for each block of entries, and summed by month. A question reads the months. It
 * computes only the blocks whose stamp has changed since they were saved, so its answer is exact
 * after any crash, restore or repair of either database.
 */
#ifndef TRAC_RECORD_OWN_COUNTERS_H
#define TRAC_RECORD_OWN_COUNTERS_H

#include "daemon/node.h"
#include "daemon/record/recipients.h"

/* An authority without other members has nobody to report to, and counts like a workshop. */
bool own_counters_is_only_member(const struct node *n);
/* Whether the node's indicators use its own rows. A hub reads its sums like those of others. */
bool own_counters_are_used(const struct node *n);

/* Begins a transaction whose counters include the households of the query's months. The caller must
 * abort it. Call derive_now() first. FAULT_BUSY: much is still to be computed; ask again. */
struct txn *own_counters_begin(struct node *n, const struct figures_query *q, struct fault *f);

/* The rules by which events count with their households. Test reader->fault after using them. */
struct figures_rules own_counters_rules(struct recipients_reader *reader);

/* Saves changed blocks for a few milliseconds. Call it when all entries are counted. Returns 1 if
 * more are due, 0 if not, or -1. */
int own_counters_catch_up(struct node *n, struct fault *f);
/* The same, but it leaves no changed block unsaved. */
int own_counters_save_all(struct node *n, struct fault *f);
/* Appends bytes that change whenever a block with households of these months is saved. */
int own_counters_write_version(struct node *n, int first_month, int last_month, struct buffer *out,
			       struct fault *f);
/* Whether the saved sums still include a row of recipients that was changed or deleted. */
bool own_counters_are_outdated(struct node *n);

/* Call this before the recipient of that event is deleted, so that its month keeps its totals. It
 * needs derive_now() before, and private_data_commit() afterwards. */
int own_counters_retain(struct node *n, struct txn *t, struct position at, struct fault *f);

#endif
