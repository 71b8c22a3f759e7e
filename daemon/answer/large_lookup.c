/* Runs a lookup as a job of the worker thread, then has hubs complete its reply. */
#include "daemon/answer/large_lookup.h"

#include <stdlib.h>

#include "daemon/answer/lookup.h"
#include "daemon/process/reply.h"
#include "daemon/process/worker.h"
#include "proto/wire/unpack.h"

/* A list of this length takes about 5 ms, and is answered in the event loop. */
#define SHORT_LIST_MAX 128

struct large_lookup {
	struct node *node;
	Trac__Request *request; /* owned */
	struct lookup *lookup;  /* owned */
	struct job job;
	bool asks_hubs;
	struct buffer reply;
	struct joining *joining; /* owned */
	joined_done *done;
	void *ctx;
};

bool large_lookup_is_needed(const Trac__Request *q)
{
	if (q->body_case != TRAC__REQUEST__BODY_LOOKUP || !q->lookup->has_scope)
		return false;
	if (q->lookup->scope == TRAC__LOOKUP_SCOPE__LOOKUP_LIST)
		return q->lookup->n_device > SHORT_LIST_MAX;
	return q->lookup->scope != TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE && !q->lookup->own_newest;
}

static void prepare(void *ctx, struct txn *t)
{
	struct large_lookup *l = ctx;
	lookup_prepare(l->lookup, l->node, t);
	l->asks_hubs = joined_is_possible(l->node, l->request);
}

static void work(void *ctx, struct node *snapshot, struct txn *t)
{
	struct large_lookup *l = ctx;
	(void)t;
	lookup_write(l->lookup, snapshot, &l->reply);
	if (l->asks_hubs)
		l->joining = joined_prepare(l->node, l->request,
					    (struct span){ l->reply.data, l->reply.used });
}

static void on_joined(void *ctx, struct buffer *reply)
{
	struct large_lookup *l = ctx;
	l->joining = NULL;
	l->done(l->ctx, reply);
}

static void on_worked(void *ctx, const struct fault *failure)
{
	struct large_lookup *l = ctx;
	if (failure)
		reply_refusal(failure, &l->reply);
	l->joining = joined_start(l->joining, l->request, on_joined, l);
	if (l->joining)
		buffer_clear(&l->reply);
	else
		l->done(l->ctx, &l->reply);
}

struct large_lookup *large_lookup_create(struct node *n, Trac__Request *q, joined_done *done,
					 void *ctx, struct fault *f)
{
	struct large_lookup *l = malloc(sizeof *l);
	if (!l) {
		fault_set(f, FAULT_FULL, "not enough memory");
		return NULL;
	}
	*l = (struct large_lookup){
		.node = n,
		.request = q,
		.lookup = lookup_create(n, q, f),
		.job = { .prepare = prepare, .work = work, .done = on_worked, .ctx = l },
		.reply.max = BUNDLE_WIDE_BYTES_MAX,
		.done = done,
		.ctx = ctx,
	};
	if (!l->lookup) {
		free(l);
		return NULL;
	}
	worker_add(n, &l->job);
	return l;
}

void large_lookup_destroy(struct large_lookup *l)
{
	if (!l)
		return;
	worker_cancel(l->node, &l->job);
	joined_cancel(l->joining);
	lookup_destroy(l->lookup);
	unpack_free(l->request);
	buffer_clear(&l->reply);
	free(l);
}
