/*
 * The figures of an earlier horizon (proto/figure/horizon.h), for trac indicators --at and for
 * publications. A node has those of one horizon at a time. Each request computes a slice of them,
 * so that the node goes on with its other work.
 */
#ifndef TRAC_ANSWER_HORIZON_H
#define TRAC_ANSWER_HORIZON_H

#include "daemon/answer/answers.h"
#include "store/derived/coverage.h"

struct hindsight;

/* The figures of this horizon; listed: with what each device counts for. NULL: refused; FAULT_BUSY:
 * not all are computed yet, ask again. */
struct hindsight *hindsight_find(struct node *n, struct span text, bool listed, struct fault *f);
/* Begins to read their counters, for figures_sum(). End it with txn_abort(). */
struct txn *hindsight_begin(struct hindsight *h, struct fault *f);
/* The frame of the sums, and the time and logs for the answer, as horizon_read() has them. */
void hindsight_frame(const struct hindsight *h, struct figure_frame *out);
/* Adds the workshops that were silent then. t: a transaction of the node's store. */
int hindsight_silent(const struct hindsight *h, struct txn *t, struct backlog *b, struct fault *f);
int64_t hindsight_ms(const struct hindsight *h);
unsigned hindsight_read(const struct hindsight *h, struct horizon *row, unsigned room);

/* Gives back the room of figures that nobody asked for during the last ten minutes. */
void hindsight_look(struct node *n);
void hindsight_destroy(struct node *n);
void difference_destroy(struct node *n);

#endif
