/* What derive.c, for the index, and derive_figures.c share. Used only by them. */
#ifndef TRAC_RECORD_DERIVE_STATE_H
#define TRAC_RECORD_DERIVE_STATE_H

#include "daemon/node.h"

/* A node to which nothing has come for so long is idle: it writes the tail, so that the next start
 * has little to read. */
#define IDLE_MS 1000

struct derive {
	struct event *flush;        /* timer */
	struct event *slice;        /* computes figures, at idle priority */
	bool flush_due, flush_soon, slice_due;
	bool merge_due;             /* the index is to be put in order */
	bool news;                  /* the second thread has something to count */
	int64_t grown_ms;           /* when the last entry came */
	int64_t recorded_ms;        /* when the last entry came from a local client */
	int64_t uncounted;          /* entries that the figures lack, or a few more */
	bool behind;                /* the index lacks committed entries */
};

/* Writes the tail of the index. */
void derive_flush(struct node *n);
/* Puts the index in order for some milliseconds, if that is due. */
void derive_merge(struct node *n);
/* Has figures computed when the loop is idle. */
void derive_ask(struct node *n);
/* The callback for that. */
void derive_on_slice(evutil_socket_t fd, short what, void *ctx);
/* Stores the results of the second thread if it has finished. This must not wait for an idle
 * moment: while its snapshot is open, LMDB can neither reuse freed pages nor enlarge its map. */
void derive_release_snapshot(struct node *n);

#endif
