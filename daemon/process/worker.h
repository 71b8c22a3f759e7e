/*
 * A thread for long reads, so that the event loop can record meanwhile. It runs one job at a time,
 * in the order of their arrival, on a snapshot of the node.
 *
 * The snapshot is a copy of struct node. A job may use its plain values, the registry, the hash key
 * and the index, which matches the transaction that it gets. It must not use any other part of the
 * node, raise an alert, or log anything but a bug.
 */
#ifndef TRAC_PROCESS_WORKER_H
#define TRAC_PROCESS_WORKER_H

#include "daemon/node.h"

/* Belongs to the caller, who keeps it until done() or worker_cancel(). */
struct job {
	/* In the event loop, when the snapshot is taken. May be NULL. */
	void (*prepare)(void *ctx, struct txn *t);
	/* In the thread. */
	void (*work)(void *ctx, struct node *snapshot, struct txn *t);
	/* In the event loop. failure: why the job could not run, or NULL. */
	void (*done)(void *ctx, const struct fault *failure);
	void *ctx;
	struct job *next;
};

int worker_create(struct node *n, struct fault *f);
void worker_destroy(struct node *n);

void worker_add(struct node *n, struct job *job);
/* Runs a short job at once, in this thread and on the node itself. */
void worker_run_here(struct node *n, const struct job *job);
/* Removes a job, after waiting for it if it is running. Harmless if it was not added. */
void worker_cancel(struct node *n, const struct job *job);
/* Waits until no job uses the registry or the store. The next one starts from the event loop. */
void worker_wait(struct node *n);

#endif
