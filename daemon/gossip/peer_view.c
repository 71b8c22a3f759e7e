/* This node's picture of its peers' logs. */
#include "daemon/gossip/peer_view.h"

#include <stdlib.h>

#include "daemon/gossip/log_table.h"
#include "proto/base/array.h"

/* The arrays are indexed by row, and grow when they are first written. */
struct peer_view {
	struct peer_log *log;
	bool *is_listed; /* in the peer's last summary */
	uint64_t *fork_level;
	unsigned log_count, listed_count, fork_count;
	bool has_compared;   /* A summary or an equal digest has arrived. */
	int64_t compared_ms; /* when the last one arrived */
	bool is_awaited;     /* The peer has not answered an inquiry yet. */
};

struct peer_views {
	struct context *ctx;
	struct gossip_copies copies[MEMBERS_MAX];
};

struct peer_views *peer_view_create(struct context *ctx)
{
	struct peer_views *v = arena_calloc(ctx->memory, sizeof *v);
	v->ctx = ctx;
	return v;
}

void peer_view_attach(struct connection *c)
{
	c->view = arena_calloc(c->memory, sizeof *c->view);
}

void peer_view_detach(struct connection *c)
{
	if (!c->view)
		return;
	free(c->view->log);
	free(c->view->is_listed);
	free(c->view->fork_level);
}

static void store(struct peer_views *v, struct connection *c, uint32_t row, struct peer_log log)
{
	const unsigned rows = log_table_count(v->ctx->logs);
	ARRAY_EXTEND(c->view->log, c->view->log_count, rows);
	c->view->log[row] = log;
}

/* Stores what the peer itself has stated. */
static void store_report(struct peer_views *v, struct connection *c, uint32_t row,
			 struct peer_log log)
{
	const struct member *m = row == ROW_OWN ? connection_member(v->ctx, c) : NULL;
	if (m)
		v->copies[context_index_of(v->ctx, m)].held = log.held;
	store(v, c, row, log);
}

static void note_comparison(const struct peer_views *v, struct peer_view *view)
{
	view->has_compared = true;
	view->compared_ms = v->ctx->now_ms;
	view->is_awaited = false;
}

bool peer_view_begin_inquiry(struct connection *c)
{
	const bool is_first = !c->view->is_awaited;
	c->view->is_awaited = true;
	return is_first;
}

void peer_view_begin_summary(struct peer_views *v, struct connection *c)
{
	struct peer_view *view = c->view;
	/* The arrays are filled with zeros when they are extended again. */
	view->log_count = view->listed_count = view->fork_count = 0;
	note_comparison(v, view);
}

void peer_view_record_summary(struct peer_views *v, struct connection *c, uint32_t row,
			      const struct log_size *theirs)
{
	const unsigned rows = log_table_count(v->ctx->logs);
	const struct log_size ours = log_table_advertise(v->ctx->logs, row);
	struct peer_log log = { theirs->seen, theirs->held, theirs->vouched };
	/* Two checkpoints of one size with different roots must be exchanged. The peer therefore
	 * counts as knowing one entry less. */
	if (log.seen > 0 && log.seen == ours.seen && !ours.forked && ours.mark && theirs->mark
	    && ours.mark != theirs->mark) {
		log.seen--;
		log.held = log.held < log.seen ? log.held : log.seen;
		log.cosigners = 0;
	}
	store_report(v, c, row, log);
	ARRAY_EXTEND(c->view->is_listed, c->view->listed_count, rows);
	c->view->is_listed[row] = true;
	peer_view_record_fork(v, c, row, theirs->forked);
}

void peer_view_record_equal(struct peer_views *v, struct connection *c)
{
	const struct log_table *logs = v->ctx->logs;
	note_comparison(v, c->view);
	for (uint32_t row = 0; row < log_table_count(logs); row++) {
		const struct log_size ours = log_table_advertise(logs, row);
		store_report(v, c, row, (struct peer_log){ ours.seen, ours.held, ours.vouched });
		peer_view_record_fork(v, c, row, log_table_state(logs, row)->fork_level);
	}
}

void peer_view_record_received(struct peer_views *v, struct connection *c, uint32_t row,
			       struct peer_log checkpoint)
{
	struct peer_log log = peer_view_get(c, row);
	if (log.seen <= checkpoint.seen)
		log = checkpoint;
	log.held = checkpoint.held < log.seen ? checkpoint.held : log.seen;
	store_report(v, c, row, log);
}

void peer_view_record_sent(struct peer_views *v, struct connection *c, uint32_t row)
{
	const struct log_size ours = log_table_advertise(v->ctx->logs, row);
	struct peer_log log = peer_view_get(c, row);
	if (log.seen > ours.seen)
		return;
	log.cosigners = ours.vouched | (log.seen == ours.seen ? log.cosigners : 0);
	log.seen = ours.seen;
	store(v, c, row, log);
}

static uint64_t fork_level_of(const struct connection *c, uint32_t row)
{
	return row < c->view->fork_count ? c->view->fork_level[row] : 0;
}

void peer_view_record_fork(struct peer_views *v, struct connection *c, uint32_t row, uint64_t level)
{
	const unsigned rows = log_table_count(v->ctx->logs);
	if (level > fork_level_of(c, row)) {
		ARRAY_EXTEND(c->view->fork_level, c->view->fork_count, rows);
		c->view->fork_level[row] = level;
	}
}

void peer_view_forget_fork(struct peer_views *v, uint32_t row)
{
	for (struct connection *c = connection_first(v->ctx); c; c = c->next) {
		if (row < c->view->fork_count)
			c->view->fork_level[row] = 0;
	}
}

void peer_view_record_end(struct peer_views *v, const struct connection *c, int64_t at_ms)
{
	const struct member *m = connection_is_ready(c) ? connection_member(v->ctx, c) : NULL;
	if (m)
		v->copies[context_index_of(v->ctx, m)].reported_ms = at_ms;
}

struct peer_log peer_view_get(const struct connection *c, uint32_t row)
{
	return row < c->view->log_count ? c->view->log[row] : (struct peer_log){ 0 };
}

int64_t peer_view_compared_ms(const struct connection *c)
{
	return c->view->has_compared ? c->view->compared_ms : NEVER;
}

bool peer_view_follows(const struct connection *c, uint32_t row)
{
	if (connection_is_bootstrap(c))
		return false;
	return !connection_has_limited_scope(c)
	       || (row < c->view->listed_count && c->view->is_listed[row]);
}

bool peer_view_lacks_cosignatures(const struct connection *c, uint32_t row,
				  const struct log_size *ours)
{
	const struct peer_log theirs = peer_view_get(c, row);
	return theirs.seen == ours->seen && (ours->vouched & ~theirs.cosigners) != 0;
}

bool peer_view_lacks_evidence(const struct connection *c, uint32_t row, uint64_t level)
{
	return c->view->has_compared && !connection_is_bootstrap(c)
	       && fork_level_of(c, row) < level;
}

struct gossip_copies peer_view_copies(const struct peer_views *v, uint32_t member)
{
	return v->copies[member];
}
