/*
 * Uses the second core. Transactions begin and end in the first thread; between that, each of the
 * two threads may read through one of its own.
 */
#ifndef TRAC_DB_BESIDE_H
#define TRAC_DB_BESIDE_H

#include <pthread.h>
#include <stdatomic.h>

struct beside {
	void (*work)(void *ctx);
	void *ctx;
	pthread_t thread;
	bool began;                    /* and nobody has called beside_wait() since */
	atomic_bool ended;
};

/* -1: there is no thread to be had. */
int beside_begin(struct beside *b, void (*work)(void *ctx), void *ctx);
/* Waits for its end. Harmless if nothing runs. */
void beside_wait(struct beside *b);

/* Calls work for both at the same time, and returns when both are done. */
void beside_both(void (*work)(void *ctx), void *one, void *other);

#endif
