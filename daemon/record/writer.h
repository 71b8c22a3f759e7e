/*
 * The single write transaction of a node. All changes of the store within a turn of the loop share
 * it: events of clients, heads and frames of peers, own signatures. It is committed when no more
 * input is waiting, or when it is large or old enough. Only then are the consequences reported:
 * answers to clients, EV_LOG to the core, entries to the index.
 */
#ifndef TRAC_RECORD_WRITER_H
#define TRAC_RECORD_WRITER_H

#include "daemon/node.h"

int writer_create(struct node *n, struct fault *f);
void writer_destroy(struct node *n);

/* Returns the open transaction, and begins one if necessary. NULL: the store failed. */
struct txn *writer_txn(struct node *n, struct fault *f);

/* Registers a change of this log in the open transaction: so many entries with so many bytes were
 * appended at index first; 0 entries: its heads have changed. A large transaction is committed at
 * once and is then no longer open. */
void writer_changed(struct node *n, const struct log_id *log, uint32_t number, uint64_t first,
		    unsigned entries, size_t bytes);

/* Requests a commit when the loop becomes idle, even if no transaction is open. */
void writer_soon(struct node *n);

/* Call it after storing a frame. If more frames follow and no client is waiting, the open
 * transaction waits some milliseconds for them, so that they share its flushes. */
void writer_expect(struct node *n, bool more_follows);

/* Commits the open transaction and the waiting requests, and reports the consequences. */
void writer_commit(struct node *n);

/* Commits until no transaction is open, because the consequences of a commit may write again. Call
 * it before any other write transaction (index, figures, member statements). */
void writer_settle(struct node *n);

#endif
