/*
 * Asks hubs to complete the reply of this node. A hub that refuses is replaced by another one. The
 * merger of each type of request then combines the usable answers with the local reply.
 */
#include <stdlib.h>

#include "daemon/common/log.h"
#include "daemon/query/internal.h"
#include "proto/wire/unpack.h"

bool query_has_server(const struct queries *self)
{
	uint32_t link;
	return gossip_list_servers(replication_gossip(self->replication), &link, 1) > 0;
}

/* The reasons are ordered by their importance to the user. */
static void note_shortfall(struct hub_replies *r, Trac__Shortfall reason)
{
	if (reason > r->shortfall)
		r->shortfall = reason;
}

static void note_refusal(struct hub_replies *r, const char *hub, const Trac__Refusal *refusal)
{
	log_line(LOG_NOTE, "hub %s: %s", hub,
		 refusal && refusal->text ? refusal->text : "no answer");
	r->refusals++;
	if (refusal && refusal->code == FAULT_LIMIT)
		note_shortfall(r, TRAC__SHORTFALL__SHORTFALL_TOO_LARGE);
	if (refusal && refusal->code == FAULT_BUSY)
		note_shortfall(r, TRAC__SHORTFALL__SHORTFALL_BUSY);
}

bool hub_replies_collect(struct hub_replies *r, struct queries *self, const void *question,
			 const struct hub_answer *answer, unsigned count)
{
	bool asks_another = false;
	note_shortfall(r, replication_shortfall(self->replication, question));
	r->count = 0;
	for (const struct hub_answer *a = answer; a < answer + count; a++) {
		const Trac__Reply *reply = a->reply->reply;
		if (reply && !reply->refusal && reply->body_case == r->local->body_case) {
			r->answer[r->count++] = *a;
			continue;
		}
		note_refusal(r, a->hub, reply ? reply->refusal : NULL);
		asks_another |= replication_ask_another(self->replication, question, a->hub);
	}
	return !asks_another;
}

void query_write_merged(const struct hub_replies *r, unsigned wanted, const Trac__Reply *reply,
			struct buffer *out)
{
	Trac__Reply whole = *reply;
	Trac__Asked asked = TRAC__ASKED__INIT;
	char *hub[HUBS_TRIED_MAX];
	for (unsigned i = 0; i < r->count; i++)
		hub[i] = (char *)r->answer[i].hub;
	asked.hub = hub;
	asked.n_hub = r->count;
	asked.has_shortfall = r->count < wanted;
	asked.shortfall = r->shortfall;
	asked.has_is_refused = asked.is_refused = r->refusals > 0;
	whole.asked = &asked;
	reply_write(&whole, out);
}

/* --- requests that are sent to hubs once, and unchanged --- */

struct forwarded {
	struct queries *queries;
	struct call *call;
	const struct hub_merger *merger;
	void *merger_ctx;
	struct hub_replies replies;
};

static void forwarded_destroy(void *work)
{
	struct forwarded *f = work;
	replication_cancel_question(f->queries->replication, f);
	unpack_free(f->replies.local);
	free(f);
}

static void read_progress(const void *work, Trac__Progress *out)
{
	const struct forwarded *f = work;
	replication_read_progress(f->queries->replication, f, out);
}

static void on_answers(void *ctx, const struct hub_answer *answer, unsigned count)
{
	struct forwarded *f = ctx;
	if (!hub_replies_collect(&f->replies, f->queries, f, answer, count))
		return;
	f->merger->merge(f->merger_ctx, &f->replies, &f->call->reply);
	call_finish(f->call, NULL);
}

bool query_ask_hubs(struct queries *self, struct call *c, const struct hub_merger *m, void *ctx)
{
	static const struct call_work type = { forwarded_destroy, read_progress };
	const struct hub_question question = {
		.request = c->request,
		.hubs = m->hubs,
		.turn = self->request_turn++,
		.is_urgent = m->is_urgent,
	};
	const struct span local = { c->reply.data, c->reply.used };
	struct fault ignored;
	struct forwarded *f = malloc(sizeof *f);
	*f = (struct forwarded){
		.queries = self,
		.call = c,
		.merger = m,
		.merger_ctx = ctx,
		.replies.local = unpack(&trac__reply__descriptor, local, UNPACK_STRICT, &ignored),
	};
	if (!f->replies.local || f->replies.local->refusal
	    || !replication_ask_as(self->replication, &question, on_answers, f)) {
		forwarded_destroy(f);
		return false;
	}
	call_defer(c, &type, f);
	return true;
}
