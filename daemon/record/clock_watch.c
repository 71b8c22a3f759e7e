/*
 * Collects the facts for clock_rule.c, and publishes its verdict. The node asks the servers for
 * their time with a lookup that matches nothing, because every released server dates its answer.
 * The query contains this node's time, so that a server learns the time of its workshops.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/record/clock_rule.h"
#include "daemon/record/internal.h"
#include "proto/wire/unpack.h"

#define QUERY_PREFIX "the time here is "
#define QUERY_BYTES_MAX 64
/* A later time is not a date, and could overflow. */
#define TIME_MAX_MS (INT64_C(1) << 47)
#define READINGS_MAX 15
/* After a start or a jump, irreversible work waits this long for a connection. */
#define PATIENCE_MS 20000
/* An event waits this long for the answers, and answers of this age need no repetition. */
#define FRESH_MS 1000
/* While anything is amiss, the interval between questions doubles from the first to the second. */
#define ASK_SOON_MS 2000
#define ASK_AGAIN_MS 600000
#define SAVE_AGAIN_MS 3600000
/* A new connection can be used only after its handshake, for which there is no notification. */
#define POLL_MS 20
#define POLL_MAX_MS 2000

/* The clocks of connected nodes. */
struct readings {
	unsigned count;
	struct {
		char name[MEMBER_NAME_MAX + 1];
		int64_t offset_ms; /* That node's time, minus clock_mono_ms(). */
	} item[READINGS_MAX];
};

/* Unless a comment states otherwise, times are those of clock_mono_ms(). */
struct clock_watch {
	int64_t last_event_ms; /* This is wall-clock time. */
	struct clock_verdict verdict;
	int64_t evaluated_ms, offset_ms; /* The offset is our wall-clock time minus evaluated_ms. */
	struct clock_history saved;
	struct readings servers, workshops;
	uint64_t links; /* This hash identifies the connections to servers. */
	bool is_asking;
	bool is_unanswered; /* No server answered the last question. */
	bool was_trusted;
	int64_t asked_ms, answered_ms, interval_ms, patience_end_ms, poll_ms;
	struct job look;
};

/* --- readings --- */

static void note_reading(struct readings *r, const char *name, int64_t offset_ms)
{
	unsigned i = 0;
	while (i < r->count && strcmp(r->item[i].name, name) != 0)
		i++;
	if (i == READINGS_MAX)
		return;
	r->count += i == r->count;
	snprintf(r->item[i].name, sizeof r->item[i].name, "%s", name);
	r->item[i].offset_ms = offset_ms;
}

static void drop_disconnected(const struct record *self, struct readings *r)
{
	struct gossip_connection l;
	for (unsigned i = r->count; i-- > 0;) {
		bool is_connected = false;
		for (unsigned k = 0;
		     !is_connected
		     && gossip_read_connection(replication_gossip(self->replication), k, &l);
		     k++)
			is_connected = l.member && strcmp(l.member->name, r->item[i].name) == 0;
		if (!is_connected)
			r->item[i] = r->item[--r->count];
	}
}

/* `out` needs room for READINGS_MAX + 1 witnesses. Returns their number. */
static unsigned list_witnesses(const struct clock_watch *w, struct clock_witness *out)
{
	const int64_t offset_ms = clock_wall_ms() - clock_mono_ms();
	unsigned count = 0;
	for (unsigned i = 0; i < w->workshops.count; i++)
		out[i] = (struct clock_witness){ w->workshops.item[i].name,
						 offset_ms - w->workshops.item[i].offset_ms, true };
	if (w->workshops.count > 0)
		out[count++] = clock_median(out, w->workshops.count);
	for (unsigned i = 0; i < w->servers.count; i++)
		out[count++] = (struct clock_witness){ w->servers.item[i].name,
						       offset_ms - w->servers.item[i].offset_ms,
						       false };
	return count;
}

static void on_answers(void *ctx, const struct hub_answer *answer, unsigned count)
{
	struct clock_watch *w = ((struct record *)ctx)->clock;
	const int64_t now_ms = clock_wall_ms(), mono_ms = clock_mono_ms();
	struct readings fresh = { 0 };
	for (unsigned i = 0; i < count; i++) {
		const Trac__Reply *r = answer[i].reply->reply;
		if (!r || r->body_case != TRAC__REPLY__BODY_BUNDLE || !r->bundle->has_made_ms
		    || r->bundle->made_ms < 0 || r->bundle->made_ms > TIME_MAX_MS)
			continue;
		const int64_t from_ms = now_ms - (mono_ms - w->asked_ms);
		note_reading(&fresh, answer[i].hub,
			     now_ms - mono_ms - clock_ahead(from_ms, now_ms, r->bundle->made_ms));
	}
	if (fresh.count > 0)
		w->servers = fresh;
	w->is_asking = false;
	w->is_unanswered = fresh.count == 0;
	w->answered_ms = mono_ms;
	job_activate(&w->look);
}

static void ask_servers(struct record *self)
{
	struct clock_watch *w = self->clock;
	Trac__LookupRequest lookup = TRAC__LOOKUP_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	const struct hub_question question = { .request = &request,
					       .hubs = HUBS_TRIED_MAX,
					       .is_urgent = true };
	char query[QUERY_BYTES_MAX];
	snprintf(query, sizeof query, QUERY_PREFIX "%lld", (long long)clock_wall_ms());
	lookup.query = query;
	request.body_case = TRAC__REQUEST__BODY_LOOKUP;
	request.lookup = &lookup;
	replication_cancel_question(self->replication, self);
	w->asked_ms = clock_mono_ms();
	w->is_asking = replication_ask_as(self->replication, &question, on_answers, self);
}

static void on_question(void *ctx, uint32_t link, const struct gossip *g)
{
	struct record *self = ctx;
	const size_t prefix = strlen(QUERY_PREFIX);
	const struct span body = g->ask.body;
	struct gossip_connection l = { 0 };
	struct fault f;
	if (body.size < prefix || body.size > QUERY_BYTES_MAX
	    || !memmem(body.data, body.size, QUERY_PREFIX, prefix))
		return;
	for (unsigned i = 0; l.id != link; i++) {
		if (!gossip_read_connection(replication_gossip(self->replication), i, &l))
			return;
	}
	Trac__Request *q = unpack(&trac__request__descriptor, body, UNPACK_STRICT, &f);
	const char *query = q && q->body_case == TRAC__REQUEST__BODY_LOOKUP ? q->lookup->query : "";
	const bool has_time = query && strncmp(query, QUERY_PREFIX, prefix) == 0;
	const int64_t ms = has_time ? strtoll(query + prefix, NULL, 10) : -1;
	unpack_free(q);
	if (ms < 0 || ms > TIME_MAX_MS || !l.member || l.member->role != TRAC__ROLE__WORKSHOP)
		return;
	note_reading(&self->clock->workshops, l.member->name, ms - clock_mono_ms());
	job_activate(&self->clock->look);
}

static void on_link_up(void *ctx, const struct member *peer)
{
	struct clock_watch *w = ((struct record *)ctx)->clock;
	if (peer && peer->role == TRAC__ROLE__WORKSHOP)
		return;
	w->poll_ms = POLL_MS;
	job_schedule(&w->look, POLL_MS);
}

/* --- the verdict --- */

/* Asks the servers if the connections have changed, or if the clock has jumped. Readings from
 * before a jump are dropped, because the machine may have been paused. */
static void follow_changes(struct record *self, int64_t now_ms, int64_t mono_ms)
{
	struct clock_watch *w = self->clock;
	uint32_t link[LINKS_MAX];
	uint64_t links = 0;
	const bool has_jumped = llabs(now_ms - mono_ms - w->offset_ms) >= CLOCK_NOTICED_MS;
	for (unsigned i =
		     gossip_list_servers(replication_gossip(self->replication), link, LINKS_MAX);
	     i-- > 0;)
		links += hash_number(link[i]);
	w->offset_ms = now_ms - mono_ms;
	if (has_jumped) {
		w->servers.count = 0;
		w->patience_end_ms = mono_ms + PATIENCE_MS;
	}
	if (!has_jumped && links == w->links)
		return;
	w->links = links;
	w->is_unanswered = false;
	w->interval_ms = ASK_SOON_MS;
	drop_disconnected(self, &w->servers);
	ask_servers(self);
}

static const struct clock_verdict *evaluate(struct record *self)
{
	struct clock_watch *w = self->clock;
	const int64_t now_ms = clock_wall_ms(), mono_ms = clock_mono_ms();
	struct clock_witness witness[READINGS_MAX + 1];
	follow_changes(self, now_ms, mono_ms);
	struct clock_facts c = {
		.now_ms = now_ms,
		.last_event_ms = w->last_event_ms,
		.history = w->verdict.history,
		.awaits_witness = (registry_count(self->registry) > 1
				   && mono_ms < w->patience_end_ms)
				  || (w->is_asking && !w->is_unanswered),
		.count = list_witnesses(w, witness),
		.witness = witness,
	};
	if (c.history.accepted_ms)
		c.history.accepted_ms += mono_ms - w->evaluated_ms;
	w->evaluated_ms = mono_ms;
	clock_evaluate(&c, &w->verdict);
	return &w->verdict;
}

static void save_history(struct record *self, int64_t tolerance_ms)
{
	struct clock_watch *w = self->clock;
	const struct clock_history *h = &w->verdict.history, *old = &w->saved;
	const bool is_same = h->basis == old->basis && h->jump_ms == old->jump_ms
			     && !h->denied_ms == !old->denied_ms
			     && llabs(h->denied_ms - old->denied_ms) <= tolerance_ms
			     && llabs(h->accepted_ms - old->accepted_ms) <= tolerance_ms;
	if (!is_same && clock_history_write(self->settings->home, h))
		w->saved = *h;
}

void record_check_clock(struct record *self)
{
	struct clock_watch *w = self->clock;
	drop_disconnected(self, &w->workshops);
	const struct clock_verdict *v = evaluate(self);
	const int64_t mono_ms = clock_mono_ms();
	const bool is_amiss = v->why.code || w->is_unanswered;
	if (!v->why.code)
		alert_clear(self->runtime, TOPIC_CLOCK);
	else if (v->trust != CLOCK_UNCHECKED)
		alert_warn(self->runtime, TOPIC_CLOCK, &v->why);
	save_history(self, SAVE_AGAIN_MS);
	w->was_trusted &= v->trust == CLOCK_TRUSTED;
	if (w->is_asking || mono_ms - w->asked_ms < (is_amiss ? w->interval_ms : ASK_AGAIN_MS))
		return;
	const int64_t doubled_ms = 2 * w->interval_ms < ASK_AGAIN_MS ? 2 * w->interval_ms
								     : ASK_AGAIN_MS;
	w->interval_ms = is_amiss ? doubled_ms : ASK_SOON_MS;
	ask_servers(self);
}

static void on_look(void *ctx)
{
	struct record *self = ctx;
	struct clock_watch *w = self->clock;
	record_check_clock(self);
	w->poll_ms = w->poll_ms < POLL_MAX_MS ? w->poll_ms * 3 / 2 : 0;
	if (w->poll_ms)
		job_schedule(&w->look, w->poll_ms);
	if (w->was_trusted || w->verdict.trust != CLOCK_TRUSTED)
		return;
	w->was_trusted = true;
	runtime_maintain(self->runtime); /* The work that had to wait runs now. */
}

static int check(void *ctx, enum clock_trust least_refused, struct fault *f)
{
	const struct clock_verdict *v = evaluate(ctx);
	return v->trust < least_refused ? 0 : fault_take(f, v->why.code, v->why.text, v->why.parts);
}

static int check_irreversible(void *ctx, struct fault *f)
{
	return check(ctx, CLOCK_UNCHECKED, f);
}

int clock_watch_check(struct record *self, struct fault *f)
{
	return check(self, CLOCK_WRONG, f);
}

bool record_awaits_clock(struct record *self, bool signs, int64_t waited_ms)
{
	struct clock_watch *w = self->clock;
	const enum clock_trust trust = evaluate(self)->trust;
	const int64_t mono_ms = clock_mono_ms();
	if (signs && trust == CLOCK_UNCHECKED)
		return waited_ms < PATIENCE_MS;
	if (trust == CLOCK_TRUSTED || (!signs && trust == CLOCK_DOUBTFUL) || waited_ms >= FRESH_MS)
		return false;
	if (!w->is_asking && mono_ms - w->answered_ms >= FRESH_MS)
		ask_servers(self);
	return w->is_asking && !w->is_unanswered && mono_ms - w->asked_ms < FRESH_MS;
}

void record_confirm_clock(struct record *self)
{
	struct clock_watch *w = self->clock;
	log_line(LOG_NOTE, "the administrator has confirmed that the clock is correct");
	w->evaluated_ms = clock_mono_ms();
	w->verdict.history = (struct clock_history){ .accepted_ms = clock_wall_ms(),
						     .basis = CLOCK_CONFIRMED };
	record_check_clock(self);
	job_activate(&w->look);
}

void record_fill_clock_status(const struct record *self, Trac__StatusReply *s)
{
	struct clock_witness witness[READINGS_MAX + 1];
	const unsigned count = list_witnesses(self->clock, witness);
	s->has_last_event_ms = self->clock->last_event_ms > 0;
	s->last_event_ms = self->clock->last_event_ms;
	s->has_clock_ahead_ms = count > 0;
	s->clock_ahead_ms = count > 0 ? clock_nearest(witness, count)->ahead_ms : 0;
}

/* --- the last event --- */

void clock_watch_note_event(struct record *self, int64_t recorded_ms)
{
	self->clock->last_event_ms = recorded_ms;
}

void clock_watch_read_log(struct record *self, struct txn *t, uint32_t log)
{
	const uint64_t size = log ? log_size(t, log) : 0;
	struct span bytes;
	struct fault f;
	Trac__Event *e = size && log_entry(t, log, size - 1, &bytes) ? event_open(bytes, &f) : NULL;
	if (e)
		clock_watch_note_event(self, e->recorded_ms);
	unpack_free(e);
}

/* --- life cycle --- */

void clock_watch_create(struct record *self, struct txn *t)
{
	static const struct replication_observer observer = { .link_up = on_link_up,
							      .question = on_question };
	const struct own_log *own = self->own;
	struct clock_watch *w = self->clock = calloc(1, sizeof *w);
	clock_watch_read_log(self, t, own->holding_size > 0 ? own->holding_log : own->number);
	clock_history_read(self->settings->home, &w->saved);
	w->verdict.history = w->saved;
	/* After an upgrade or a restore, the last event shows when the node last ran. */
	if (!w->saved.accepted_ms && w->last_event_ms > 0)
		w->verdict.history = (struct clock_history){ .accepted_ms = w->last_event_ms,
							     .basis = CLOCK_PLAUSIBLE };
	w->was_trusted = true;
	w->evaluated_ms = clock_mono_ms();
	w->offset_ms = clock_wall_ms() - w->evaluated_ms;
	w->patience_end_ms = w->evaluated_ms + PATIENCE_MS;
	w->interval_ms = ASK_SOON_MS;
	job_init(&w->look, self->runtime, "check the clock", on_look, self);
	replication_observe(self->replication, &observer, self);
	runtime_set_clock_check(self->runtime, check_irreversible, self);
}

void clock_watch_destroy(struct record *self)
{
	if (!self->clock)
		return;
	runtime_set_clock_check(self->runtime, NULL, NULL);
	replication_cancel_question(self->replication, self);
	job_cancel(&self->clock->look);
	save_history(self, 0);
	free(self->clock);
	self->clock = NULL;
}
