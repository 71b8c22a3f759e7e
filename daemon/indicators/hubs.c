/*
 * Gets the indicators of other members from hubs, for a node that stores only some logs. The reply
 * of one hub is used as a whole, because a sum of several replies would count events twice. The
 * reply of a second hub serves as a check.
 */
#include <string.h>

#include "daemon/indicators/internal.h"
#include "proto/calendar/civil.h"
#include "proto/wire/unpack.h"
#include "store/counters/counters.h"

static void refuse(const struct indicators *self, Trac__Shortfall reason, struct buffer *b)
{
	struct fault f;
	if (reason == TRAC__SHORTFALL__SHORTFALL_TOO_LARGE)
		fault_set(&f, FAULT_LIMIT,
			  "the table of indicators is too large for a hub to send. Select fewer "
			  "indicators, a shorter period or fewer groups");
	else if (reason == TRAC__SHORTFALL__SHORTFALL_BUSY)
		fault_set(&f, FAULT_UNAVAILABLE,
			  "the indicators of other members are not available, because the hubs "
			  "are busy. Try again in a minute, or add --member %s to see only this "
			  "node's indicators",
			  self->settings->member);
	else
		fault_set(&f, FAULT_UNAVAILABLE,
			  "the indicators of other members are not available: this "
			  "node does not store all logs, and no hub supplied the "
			  "results. Run the command on a hub, or add --member %s to "
			  "see only this node's indicators",
			  self->settings->member);
	reply_refusal(&f, b);
}

void indicators_refuse_without_logs(const struct indicators *self, struct buffer *b)
{
	refuse(self, TRAC__SHORTFALL__SHORTFALL_UNREACHABLE, b);
}

void indicators_discard_partial(const struct indicators *self, struct buffer *reply)
{
	struct fault ignored;
	Trac__Reply *r = unpack(&trac__reply__descriptor, (struct span){ reply->data, reply->used },
				UNPACK_STRICT, &ignored);
	if (!r || !r->refusal
	    || (r->refusal->code != FAULT_INPUT && r->refusal->code != FAULT_BUSY))
		indicators_refuse_without_logs(self, reply);
	unpack_free(r);
}

static Trac__IndicatorReply *indicators_of(const struct hub_answer *a)
{
	return a->reply->reply->indicators;
}

static uint64_t count_entries(const Trac__IndicatorReply *r)
{
	uint64_t entries = 0;
	for (size_t i = 0; i < r->n_horizon; i++)
		entries += r->horizon[i]->held;
	return entries;
}

static bool has_same_log_sizes(const Trac__IndicatorReply *a, const Trac__IndicatorReply *b)
{
	if (a->n_horizon != b->n_horizon)
		return false;
	for (size_t i = 0; i < a->n_horizon; i++) {
		if (a->horizon[i]->held != b->horizon[i]->held
		    || strcmp(a->horizon[i]->origin, b->horizon[i]->origin) != 0)
			return false;
	}
	return true;
}

static bool has_same_values(const Trac__IndicatorReply *a, const Trac__IndicatorReply *b)
{
	if (a->n_figure != b->n_figure)
		return false;
	for (size_t i = 0; i < a->n_figure; i++) {
		if (a->figure[i]->numerator != b->figure[i]->numerator
		    || a->figure[i]->denominator != b->figure[i]->denominator)
			return false;
	}
	return true;
}

/* Two hubs must agree if they have counted the same events by the same rules. Some indicators also
 * depend on the date and on revocations. */
static void report_disagreement(struct indicators *self, const struct hub_answer *a,
				const struct hub_answer *b)
{
	const Trac__IndicatorReply *x = indicators_of(a), *y = indicators_of(b);
	const bool is_comparable = x->rules == y->rules && has_same_log_sizes(x, y)
				   && a->reply->members_size == b->reply->members_size
				   && x->computed_ms / DAY_MS == y->computed_ms / DAY_MS;
	struct fault f;
	if (!is_comparable || has_same_values(x, y))
		return;
	fault_set(&f, FAULT_UNPROVED,
		  "hubs %s and %s give different counts for the same events. One of them is "
		  "faulty, or a member's log has just forked. Notify the administrators of both",
		  a->hub, b->hub);
	alert_incident(self->runtime, &f);
}

/* Of two hubs that have counted as many events, the one with this node's rules is better. */
static bool is_better(const Trac__IndicatorReply *a, const Trac__IndicatorReply *b)
{
	if (count_entries(a) != count_entries(b))
		return count_entries(a) > count_entries(b);
	return a->rules == FOLD_RULES && b->rules != FOLD_RULES;
}

static void choose_best(void *ctx, const struct hub_replies *r, struct buffer *out)
{
	struct indicators *self = ctx;
	Trac__Reply reply = *r->local;
	if (r->count == 0) {
		refuse(self, r->shortfall, out);
		return;
	}
	if (r->count > 1)
		report_disagreement(self, &r->answer[0], &r->answer[1]);
	reply.indicators = indicators_of(&r->answer[0]);
	for (unsigned i = 1; i < r->count; i++) {
		if (is_better(indicators_of(&r->answer[i]), reply.indicators))
			reply.indicators = indicators_of(&r->answer[i]);
	}
	query_write_merged(r, HUBS_ASKED, &reply, out);
}

void indicators_ask_hubs(struct indicators *self, struct call *c)
{
	static const struct hub_merger merger = { .hubs = HUBS_ASKED, .merge = choose_best };
	const Trac__IndicatorRequest *q = c->request->indicators;
	if (q->agreement || !query_ask_hubs(self->queries, c, &merger, self))
		indicators_discard_partial(self, &c->reply);
}
