/*
 * Keeps the data derived from entries up to date. The index follows each commit: its tail is in
 * memory and written in bulk. The figures are computed in slices when the loop is idle.
 */
#ifndef TRAC_RECORD_DERIVE_H
#define TRAC_RECORD_DERIVE_H

#include "daemon/node.h"

/* Opens n->index and n->figures from the store. */
int derive_open(struct node *n, struct fault *f);
int derive_create(struct node *n, struct fault *f);
void derive_destroy(struct node *n);
/* Call it before new entries are accepted. Returns true if the tail of the index has room for the
 * largest commit, after writing it if necessary. false: that failed (full disk), and the entries
 * must be refused, since lookups would not find them. May commit. */
bool derive_ready(struct node *n);
/* Call it while peers send much, which leaves no moment idle: a second thread counts what came. A
 * workshop leaves its processors to the transfer while more frames follow. May commit. */
void derive_keep_up(struct node *n, bool more_follows);
/* Call it after each commit, when no transaction is open: while entries come without a pause, the
 * index is put in order between them, and the snapshot of a finished thread is released. */
void derive_in_order(struct node *n);
/* Returns the number of entries that the tail has room for. No transaction may be open. */
unsigned derive_room(struct node *n);
/* Adds a committed entry of any log except the member log. false: the index cannot take it or the
 * following ones; derive_ready() adds them later. */
bool derive_entry(struct node *n, uint32_t log, uint64_t index, struct span entry);
/* The same, when its keys (event_keys_write()) are known. */
bool derive_keys(struct node *n, uint32_t log, uint64_t index, struct span keys);
/* Ends the second thread, waits for the worker thread, and restarts the count of a month. Call it
 * before the registry changes, entries move to another log, or the store gets another file. */
void derive_pause(struct node *n);
/* Call it when the entries that count may have changed without new ones: a fork was found, or a log
 * was closed. */
void derive_figures(struct node *n);
/* Computes the missing figures. -1: too many entries for one request (FAULT_BUSY), or a failure. */
int derive_now(struct node *n, struct fault *f);
/* Computes the figures again from the start. A revocation changes which entries count. */
void derive_drop_figures(struct node *n);
/* Whether background work on derived data is still due. */
bool derive_is_due(const struct node *n);
/* Writes the tail of the index while that is still quick. Returns whether it has. */
bool derive_early(struct node *n);

#endif
