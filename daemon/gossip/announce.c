/* Eager and lazy announcements of checkpoints. */
#include "daemon/gossip/announce.h"

#include <stdlib.h>

#include "daemon/gossip/log_table.h"
#include "daemon/gossip/output.h"
#include "proto/base/array.h"

#define EAGER_PEERS 8
#define LAZY_MS 100
/* Each hub adds its own cosignature. With this delay, they travel in one message. */
#define COSIGNATURES_MS 5000
/* This bounds the list of effects. */
#define CHECKPOINTS_PER_STEP 2048

struct announce_peer {
	bool *is_owed; /* by row; grows when it is first written */
	unsigned rows, owed_count;
};

struct announcer {
	struct context *ctx;
	struct peer_views *views;
	unsigned step_budget;
	int64_t lazy_ms, cosignatures_ms; /* timers; NEVER if nothing is due */
};

struct announcer *announce_create(struct context *ctx, struct peer_views *views)
{
	struct announcer *a = arena_calloc(ctx->memory, sizeof *a);
	*a = (struct announcer){ ctx, views, .lazy_ms = NEVER, .cosignatures_ms = NEVER };
	return a;
}

void announce_attach(struct connection *c)
{
	c->announce = arena_calloc(c->memory, sizeof *c->announce);
}

void announce_detach(struct connection *c)
{
	if (c->announce)
		free(c->announce->is_owed);
}

void announce_begin_step(struct announcer *a)
{
	a->step_budget = CHECKPOINTS_PER_STEP;
}

static bool is_owed(const struct connection *c, uint32_t row)
{
	return row < c->announce->rows && c->announce->is_owed[row];
}

static void set_owed(const struct announcer *a, struct connection *c, uint32_t row, bool value)
{
	struct announce_peer *p = c->announce;
	if (value == is_owed(c, row))
		return;
	ARRAY_EXTEND(p->is_owed, p->rows, log_table_count(a->ctx->logs));
	p->is_owed[row] = value;
	p->owed_count += value ? 1u : -1u;
}

static void start_lazy_timer(struct announcer *a)
{
	a->lazy_ms = earlier(a->lazy_ms, a->ctx->now_ms + LAZY_MS);
}

/* --- sending; false means that a limit is reached, and the rest must wait --- */

static bool send_log_effect(struct announcer *a, struct connection *c, enum gossip_effect_type type,
			    uint32_t row)
{
	const struct log_id *log = &log_table_row(a->ctx->logs, row)->id;
	if (!rate_limit_take(&c->limits, RATE_CHECKPOINTS, a->ctx->now_ms))
		return false;
	output_add(a->ctx, (struct gossip_effect){ type, c->id, .log = *log });
	return true;
}

static bool send_checkpoint(struct announcer *a, struct connection *c, uint32_t row)
{
	/* In quarantine, the own checkpoint may belong to a history that no peer has seen. */
	if (row != ROW_OWN || !log_table_is_own_hidden(a->ctx->logs)) {
		if (a->step_budget == 0 || !send_log_effect(a, c, GOSSIP_DO_SEND_CHECKPOINT, row))
			return false;
		a->step_budget--;
		peer_view_record_sent(a->views, c, row);
	}
	set_owed(a, c, row, false);
	return true;
}

static bool send_evidence(struct announcer *a, struct connection *c)
{
	const struct log_table *logs = a->ctx->logs;
	if (log_table_count_forks(logs) == 0 || !connection_is_ready(c))
		return true;
	for (uint32_t row = 0; row < log_table_count(logs); row++) {
		const uint64_t level = log_table_state(logs, row)->fork_level;
		if (!peer_view_lacks_evidence(c, row, level))
			continue;
		if (!send_log_effect(a, c, GOSSIP_DO_SEND_EVIDENCE, row))
			return false;
		peer_view_record_fork(a->views, c, row, level);
	}
	return true;
}

static bool send_owed_checkpoints(struct announcer *a, struct connection *c)
{
	if (c->announce->owed_count == 0)
		return true;
	/* The peer's own log comes first, because the peer may be about to sign another history. */
	const uint32_t first = connection_member_row(a->ctx, c);
	if (is_owed(c, first) && !send_checkpoint(a, c, first))
		return false;
	for (uint32_t row = 0; c->announce->owed_count > 0; row++) {
		if (is_owed(c, row) && !send_checkpoint(a, c, row))
			return false;
	}
	return true;
}

static void send_owed(struct announcer *a, struct connection *c)
{
	const bool is_evidence_sent = send_evidence(a, c);
	if (!send_owed_checkpoints(a, c) || !is_evidence_sent)
		start_lazy_timer(a);
}

/* --- changes of logs --- */

static bool is_recipient(const struct announcer *a, const struct connection *c, uint32_t row)
{
	return peer_view_follows(c, row)
	       || (row == ROW_MEMBERS && connection_has_replaced_key(a->ctx, c));
}

/* Returns true if the peer lacks the advertised checkpoint, its entries or its cosignatures. */
static bool is_behind(const struct connection *c, uint32_t row, const struct log_size *ours)
{
	const struct peer_log theirs = peer_view_get(c, row);
	return theirs.seen < ours->seen || theirs.held < ours->held
	       || peer_view_lacks_cosignatures(c, row, ours);
}

/* Forked logs are announced too, because the evidence does not show who holds which branch. */
static void announce_growth(struct announcer *a, uint32_t row)
{
	const struct log_size ours = log_table_advertise(a->ctx->logs, row);
	struct connection *start = connection_random(a->ctx);
	unsigned sent = 0;
	for (struct connection *c = start; c; c = connection_rotate(a->ctx, c, start)) {
		if (!connection_is_ready(c) || !is_recipient(a, c, row)
		    || !is_behind(c, row, &ours))
			continue;
		set_owed(a, c, row, true);
		if (sent < EAGER_PEERS && send_checkpoint(a, c, row))
			sent++;
		else
			start_lazy_timer(a);
	}
}

/* The author of a log gets its first cosignature at once, because a certificate may wait for it. */
static void announce_to_author(struct announcer *a, uint32_t row)
{
	const struct log_size ours = log_table_advertise(a->ctx->logs, row);
	for (struct connection *c = connection_first(a->ctx); c; c = c->next) {
		if (connection_is_ready(c) && connection_member_row(a->ctx, c) == row
		    && peer_view_lacks_cosignatures(c, row, &ours))
			send_checkpoint(a, c, row);
	}
}

void announce_log(struct announcer *a, uint32_t row, const struct gossip_log_state *before)
{
	const struct gossip_log_state *now = log_table_state(a->ctx->logs, row);
	if (!a->ctx->is_started)
		return;
	if (now->proved > before->proved) {
		announce_growth(a, row);
	} else if (now->seen == before->seen && (now->cosigners & ~before->cosigners)) {
		a->cosignatures_ms = earlier(a->cosignatures_ms, a->ctx->now_ms + COSIGNATURES_MS);
		if (before->cosigners == 0)
			announce_to_author(a, row);
	}
}

void announce_evidence(struct announcer *a)
{
	for (struct connection *c = connection_first(a->ctx); c; c = c->next) {
		if (!send_evidence(a, c))
			start_lazy_timer(a);
	}
}

/* --- messages of peers --- */

static bool is_owed_after_summary(const struct announcer *a, const struct connection *c,
				  uint32_t row)
{
	const struct registry *registry = a->ctx->registry;
	const struct log_size ours = log_table_advertise(a->ctx->logs, row);
	const struct peer_log theirs = peer_view_get(c, row);
	if (theirs.seen < ours.seen || peer_view_lacks_cosignatures(c, row, &ours))
		return true;
	/* The peer may have a longer branch, and yet lack the one that the authority has chosen. */
	if (log_table_holds_final(a->ctx->logs, row))
		return true;
	/* A larger member log may be signed with a replaced key. This checkpoint then supersedes
	 * it. */
	if (row == ROW_MEMBERS && theirs.seen > ours.seen
	    && registry_past_key(registry, registry_log(registry), 0))
		return true;
	/* This node's summary states how many entries it holds, unless more have arrived since. */
	return is_owed(c, row) && theirs.held < ours.held;
}

void announce_after_summary(struct announcer *a, struct connection *c)
{
	for (uint32_t row = 0; row < log_table_count(a->ctx->logs); row++)
		set_owed(a, c, row, is_recipient(a, c, row) && is_owed_after_summary(a, c, row));
	send_owed(a, c);
}

void announce_cancel_if_known(const struct announcer *a, struct connection *c, uint32_t row)
{
	const struct log_size ours = log_table_advertise(a->ctx->logs, row);
	if (!is_behind(c, row, &ours))
		set_owed(a, c, row, false);
}

void announce_cancel_all(struct connection *c)
{
	c->announce->rows = c->announce->owed_count = 0;
}

/* --- timers --- */

static void owe_cosignatures(struct announcer *a, struct connection *c)
{
	for (uint32_t row = 0; row < log_table_count(a->ctx->logs); row++) {
		if (!peer_view_follows(c, row))
			continue;
		const struct log_size ours = log_table_advertise(a->ctx->logs, row);
		if (peer_view_lacks_cosignatures(c, row, &ours))
			set_owed(a, c, row, true);
	}
}

static void for_each_ready(struct announcer *a,
			   void (*action)(struct announcer *, struct connection *))
{
	for (struct connection *c = connection_first(a->ctx); c; c = c->next) {
		if (connection_is_ready(c))
			action(a, c);
	}
}

void announce_tick(struct announcer *a)
{
	if (a->ctx->now_ms >= a->cosignatures_ms) {
		a->cosignatures_ms = NEVER;
		for_each_ready(a, owe_cosignatures);
		start_lazy_timer(a);
	}
	if (a->ctx->now_ms >= a->lazy_ms) {
		a->lazy_ms = NEVER;
		for_each_ready(a, send_owed);
	}
}

int64_t announce_due_ms(const struct announcer *a)
{
	return earlier(a->lazy_ms, a->cosignatures_ms);
}
