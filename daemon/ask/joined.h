/*
 * Completes the answers of a node that keeps only the logs that concern it: what it holds itself,
 * and what hubs answer, as if they were liars. Every proof is checked, and who leaves out what it
 * must know is told to the operator.
 */
#ifndef TRAC_ASK_JOINED_H
#define TRAC_ASK_JOINED_H

#include "daemon/node.h"
#include "proto/wire/control.pb-c.h"

struct joining;
/* Gets the packed reply, and may take its memory. */
typedef void joined_done(void *ctx, struct buffer *reply);

/* held: the packed reply of this node itself, borrowed. NULL: it is the answer, because this node
 * holds all, no hub is linked, or the request concerns this node alone. Else done is called later,
 * unless it is cancelled before. */
struct joining *joined_ask(struct node *n, const Trac__Request *q, struct span held,
			   joined_done *done, void *ctx);
/* The steps of joined_ask(). joined_prepare() only keeps n, and so may run in the worker thread.
 * joined_start() takes its result, which may be NULL. */
bool joined_is_possible(const struct node *n, const Trac__Request *q);
struct joining *joined_prepare(struct node *n, const Trac__Request *q, struct span held);
struct joining *joined_start(struct joining *j, const Trac__Request *q, joined_done *done,
			     void *ctx);
void joined_cancel(struct joining *j);    /* NULL is allowed */

/* Whether the request is for figures of others, which this node cannot count from what it holds;
 * and the refusal that says so. */
bool joined_is_missed(const struct node *n, const Trac__Request *q);
void joined_refuse(const struct node *n, struct buffer *b);

#endif
