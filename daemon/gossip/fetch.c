/* Chooses which entries to request, and from which peer. */
#include "daemon/gossip/fetch.h"

#include "daemon/gossip/log_table.h"
#include "daemon/gossip/output.h"
#include "daemon/gossip/peer_view.h"
#include "daemon/gossip/upload.h"
#include "proto/wire/reason.h"

#define NO_CONNECTION 0
/* A log that is far behind keeps its turn for this many entries. Entries that arrive together are
 * stored side by side, and the events of a device are then counted together. */
#define TURN_ENTRIES 32768
/* Frames that are not reported as stored within this time are requested again. */
#define STORE_TIMEOUT_MS 5000
/* The frames of a forked log may never fit, and must not keep the node busy. */
#define MISFIT_MIN_MS 100
#define MISFIT_MAX_MS 30000

struct log_fetch {
	uint64_t next;        /* the first entry that has not been requested */
	uint32_t frame_limit; /* the entries that fit into a frame; 0 until one is too large */
	uint32_t source, avoided, preferred; /* ids of connections, or NO_CONNECTION */
	bool has_no_source;                  /* No peer held the target at the last search. */
	unsigned misfits;                    /* frames that did not fit since the log last grew */
	int64_t pause_until_ms;
	int64_t last_frame_ms;
};

struct fetcher {
	struct context *ctx;
	struct wants *wants;
	const struct log_scope *scope;
	const struct own_log_machine *own;
	struct log_fetch *log; /* by row */
	bool is_plan_outdated;
	int64_t replan_ms;
	uint32_t turn; /* the log whose turn it is, counted from row 1 */
};

struct fetcher *fetch_create(struct context *ctx, struct wants *wants,
			     const struct log_scope *scope, const struct own_log_machine *own)
{
	struct fetcher *f = arena_calloc(ctx->memory, sizeof *f);
	*f = (struct fetcher){ ctx, wants, scope, own, .replan_ms = NEVER };
	LOG_TABLE_ADD_COLUMN(ctx->logs, f->log);
	return f;
}

static const struct gossip_log_state *stored(const struct fetcher *f, uint32_t row)
{
	return log_table_state(f->ctx->logs, row);
}

/* --- changes of logs --- */

void fetch_invalidate_plan(struct fetcher *f)
{
	f->is_plan_outdated = true;
}

static void rewind_log(struct fetcher *f, uint32_t row)
{
	f->log[row].next = stored(f, row)->held;
	f->log[row].source = NO_CONNECTION;
}

void fetch_restart(struct fetcher *f, uint32_t row)
{
	wants_cancel_log(f->wants, row);
	rewind_log(f, row);
	f->is_plan_outdated = true;
}

void fetch_restart_elsewhere(struct fetcher *f, uint32_t row, uint32_t connection)
{
	struct log_fetch *l = &f->log[row];
	fetch_restart(f, row);
	l->avoided = connection;
	/* Nothing is requested during a pause. Unused checkpoints would extend it for ever. */
	if (l->pause_until_ms > f->ctx->now_ms)
		return;
	/* The first misfit may be chance: a frame of an earlier source arrived first. */
	if (++l->misfits > 1)
		l->pause_until_ms = f->ctx->now_ms
				    + rate_limit_backoff_ms(MISFIT_MIN_MS, l->misfits - 2,
							    MISFIT_MAX_MS);
}

void fetch_handle_change(struct fetcher *f, uint32_t row, const struct gossip_log_state *before)
{
	const struct log_row *log = log_table_row(f->ctx->logs, row);
	const struct gossip_log_state *now = &log->state;
	struct log_fetch *l = &f->log[row];
	if (now->held > before->held)
		l->misfits = 0;
	if (now->target != before->target)
		l->has_no_source = false;
	/* After a fork, a truncation or a new target, the frames in flight belong to another
	 * tree. */
	if (now->target < before->target || now->held < before->held
	    || now->target_mark != before->target_mark || now->fork_level != before->fork_level)
		fetch_restart(f, row);
	if (now->fork_level < before->fork_level && log->other_branch != NO_ROW)
		fetch_restart(f, log->other_branch);
	if (l->next < now->held)
		l->next = now->held;
	f->is_plan_outdated = true;
}

/* --- messages and connections --- */

void fetch_note_offer(struct fetcher *f, uint32_t row)
{
	/* A peer may hold a branch of a forked log under either id. */
	const uint32_t other_branch = log_table_row(f->ctx->logs, row)->other_branch;
	f->log[row].has_no_source = false;
	if (other_branch != NO_ROW)
		f->log[other_branch].has_no_source = false;
	f->is_plan_outdated = true;
}

void fetch_note_branch(struct fetcher *f, const struct connection *c, uint32_t row, uint64_t held)
{
	const struct log_row *log = log_table_row(f->ctx->logs, row);
	struct log_fetch *l = &f->log[row];
	if (!log->is_second_branch || held < log->state.target
	    || log->state.held >= log->state.target)
		return;
	l->preferred = c->id;
	l->avoided = NO_CONNECTION;
	l->misfits = 0;
	l->pause_until_ms = 0;
}

static uint32_t frame_entries(const struct log_fetch *l)
{
	return l->frame_limit > 0 && l->frame_limit < FRAME_ENTRIES_MAX ? l->frame_limit
									: FRAME_ENTRIES_MAX;
}

/* Requests as many entries at once as have fitted into the recent frames. */
static void adapt_frame_size(struct fetcher *f, const struct want *want, uint32_t received)
{
	struct log_fetch *l = &f->log[want->row];
	if (want->start + received < want->end) {
		/* The peer cut the frame at its byte limit, so the following frames will not
		 * fit. */
		fetch_restart(f, want->row);
		l->next = want->start + received;
		l->frame_limit = received;
	} else if (l->frame_limit > 0) {
		l->frame_limit = frame_entries(l) + frame_entries(l) / 8 + 1;
	}
}

int fetch_receive_frame(struct fetcher *f, struct connection *c, const struct gossip *frame,
			struct fault *error)
{
	struct context *ctx = f->ctx;
	struct want want;
	if (!wants_remove_answered(f->wants, c, frame, &want)) {
		ctx->counters.unused++;
		return wants_excuse_frame(c)
			       ? 0
			       : reason_set(error, CLOSE_UNREQUESTED, connection_name(ctx, c));
	}
	c->traffic.frames_in++;
	upload_note_frame(ctx, c, &want);
	f->is_plan_outdated = true;
	if (!want.is_needed) {
		ctx->counters.unused++;
		return 0;
	}
	adapt_frame_size(f, &want, frame->frame.count);
	const struct gossip_effect store = { GOSSIP_DO_STORE_ENTRIES, c->id, frame->frame.log,
					     .message = frame };
	output_add(ctx, store);
	ctx->counters.frames_in++;
	f->log[want.row].last_frame_ms = ctx->now_ms;
	/* Of the two branches of a fork, this peer has the wanted one. */
	if (log_table_row(ctx->logs, want.row)->other_branch != NO_ROW)
		f->log[want.row].preferred = c->id;
	return 0;
}

void fetch_receive_refusal(struct fetcher *f, struct connection *c, const struct gossip *proof)
{
	const uint32_t row = log_table_find(f->ctx->logs, &proof->proof.log);
	struct want want = { .is_needed = false };
	if (wants_remove_refused(f->wants, c, row, proof->proof.from, &want))
		f->is_plan_outdated = true;
	if (!want.is_needed) {
		f->ctx->counters.ignored++;
		return;
	}
	const struct gossip_effect check = { GOSSIP_DO_CHECK_PROOF, c->id, proof->proof.log,
					     .message = proof };
	output_add(f->ctx, check);
	/* Of a forked log, the peer's branch is fetched next, unless the current one has begun. */
	const struct gossip_log_state *log = stored(f, row);
	const bool wants_its_branch = log->fork_level && log->held == log->proved;
	fetch_restart_elsewhere(f, row, wants_its_branch ? NO_CONNECTION : c->id);
	f->log[row].preferred = wants_its_branch ? c->id : NO_CONNECTION;
}

void fetch_check_connection(struct fetcher *f, struct connection *c)
{
	bool has_failed = false;
	for (struct want want; wants_remove_withheld(f->wants, c, &want);) {
		f->is_plan_outdated = true;
		if (!want.is_needed)
			continue;
		has_failed = true;
		fetch_restart(f, want.row);
		f->log[want.row].avoided = c->id;
	}
	if (has_failed)
		wants_count_failure(f->wants, c);
	if (wants_check_progress(f->wants, c))
		f->is_plan_outdated = true;
}

void fetch_release(struct fetcher *f, struct connection *c)
{
	for (struct want want; wants_remove_any(f->wants, c, &want);)
		f->is_plan_outdated = true;
	for (uint32_t row = 0; row < log_table_count(f->ctx->logs); row++) {
		if (f->log[row].source != c->id)
			continue;
		rewind_log(f, row);
		f->log[row].avoided = c->id;
		f->is_plan_outdated = true;
	}
}

/* --- choosing a source --- */

/* Returns true if the time lies in the future, and then plans again at that time. */
static bool must_wait(struct fetcher *f, int64_t until_ms)
{
	if (until_ms <= f->ctx->now_ms)
		return false;
	f->replan_ms = earlier(f->replan_ms, until_ms);
	return true;
}

/* A peer needs all entries of the target to prove any of them. It may hold the branch of a forked
 * log under either id; the mark in the want identifies the branch. */
static bool holds_target(const struct fetcher *f, const struct connection *c, uint32_t row)
{
	const struct log_row *log = log_table_row(f->ctx->logs, row);
	return connection_is_ready(c)
	       && (peer_view_get(c, row).held >= log->state.target
		   || (log->other_branch != NO_ROW
		       && peer_view_get(c, log->other_branch).held >= log->state.target));
}

static bool is_paused(struct fetcher *f, struct connection *c, uint32_t row)
{
	return must_wait(f, upload_pause_until(f->ctx, f->wants, c, row)) || wants_is_stalled(c);
}

static bool can_request(struct fetcher *f, struct connection *c, uint32_t row)
{
	return wants_count(c) < WANTS_MAX && !is_paused(f, c, row);
}

/* The cheapest source delivers, has not just failed, and has free slots. */
static unsigned cost_of(const struct fetcher *f, const struct connection *c, uint32_t row)
{
	const struct log_row *log = log_table_row(f->ctx->logs, row);
	const struct log_fetch *l = &f->log[row];
	const bool is_other_preferred = l->preferred != NO_CONNECTION && l->preferred != c->id;
	/* A peer that advertises one branch may have only the one that is stored here. */
	const bool may_lack_branch = log->is_second_branch
				     && peer_view_get(c, row).held < log->state.target;
	const unsigned doubts = (l->avoided == c->id) + is_other_preferred + may_lack_branch;
	return 16 * wants_failures(c) + 8 * doubts + wants_count(c);
}

/* Returns NULL if no peer can serve the log at present. Chance decides between equal peers. */
static struct connection *find_best_source(struct fetcher *f, uint32_t row)
{
	struct connection *start = connection_random(f->ctx), *best = NULL;
	f->log[row].has_no_source = true;
	for (struct connection *c = start; c; c = connection_rotate(f->ctx, c, start)) {
		if (!holds_target(f, c, row))
			continue;
		f->log[row].has_no_source = false;
		if (must_wait(f, connection_distrusted_until(f->ctx, c)) || !can_request(f, c, row))
			continue;
		if (!best || cost_of(f, c, row) < cost_of(f, best, row))
			best = c;
	}
	return best;
}

static struct connection *choose_source(struct fetcher *f, uint32_t row)
{
	struct connection *c = connection_find(f->ctx, f->log[row].source);
	/* With frames in flight, the source must stay, so that the next frames arrive in order. */
	if (c && wants_count_needed(f->wants, row) > 0)
		return is_paused(f, c, row) ? NULL : c;
	if (c && holds_target(f, c, row) && can_request(f, c, row))
		return c;
	c = find_best_source(f, row);
	if (c)
		f->log[row].source = c->id;
	return c;
}

/* --- planning --- */

static bool has_entries_to_request(struct fetcher *f, uint32_t row)
{
	const struct gossip_log_state *log = stored(f, row);
	struct log_fetch *l = &f->log[row];
	if (log->held >= log->target || !log_scope_wants_entries(f->scope, row)
	    || (row == ROW_OWN && own_log_facts(f->own)->state != OWN_LOG_RESTORING))
		return false;
	if (must_wait(f, log_scope_postponed_until(f->scope, row))
	    || must_wait(f, l->pause_until_ms))
		return false;
	if (l->next >= log->target && wants_count_needed(f->wants, row) == 0) {
		/* All frames have arrived, but the host has not reported them as stored. */
		if (must_wait(f, l->last_frame_ms + STORE_TIMEOUT_MS))
			return false;
		rewind_log(f, row);
	}
	return l->next < log->target && !l->has_no_source;
}

/* Sends one want for a log. Returns false if that is not possible at present. */
static bool request_frame(struct fetcher *f, uint32_t row)
{
	struct log_fetch *l = &f->log[row];
	struct connection *c = has_entries_to_request(f, row) ? choose_source(f, row) : NULL;
	if (!c)
		return false;
	const uint64_t missing = stored(f, row)->target - l->next;
	const uint32_t allowed = upload_limit_want(f->ctx, c, row, frame_entries(l));
	const uint64_t end = l->next + (missing < allowed ? missing : allowed);
	if (allowed == 0 || !wants_send(f->wants, c, row, l->next, end))
		return false;
	l->next = end;
	return true;
}

/* Requests a log up to the end of its turn. Returns true if the turn is over, because its end has
 * been reached, or because nothing can be fetched. */
static bool request_turn(struct fetcher *f, uint32_t row)
{
	const uint64_t end = (f->log[row].next / TURN_ENTRIES + 1) * TURN_ENTRIES;
	while (f->log[row].next < end && request_frame(f, row))
		;
	return f->log[row].next >= end || wants_count_needed(f->wants, row) == 0;
}

static void request_all(struct fetcher *f)
{
	const uint32_t others = log_table_count(f->ctx->logs) - 1;
	/* The member log comes first, because it has the keys of the other logs. */
	while (request_frame(f, ROW_MEMBERS))
		;
	/* Recent entries that fit into one frame do not wait behind a backlog. */
	for (uint32_t row = 1; row <= others; row++) {
		if (stored(f, row)->target - f->log[row].next <= frame_entries(&f->log[row]))
			request_frame(f, row);
	}
	const uint32_t first = f->turn;
	for (uint32_t i = 0; i < others; i++) {
		if (request_turn(f, 1 + (first + i) % others) && i == 0)
			f->turn = (first + 1) % others;
	}
}

/* Gives up those wants of a stalled connection that another peer can serve. */
static void leave_stalled(struct fetcher *f, const struct connection *c)
{
	for (unsigned slot = 0; slot < WANTS_MAX; slot++) {
		const struct want *want = wants_at(c, slot);
		if (want && want->is_needed && find_best_source(f, want->row))
			fetch_restart(f, want->row);
	}
}

void fetch_tick(struct fetcher *f)
{
	if (f->ctx->now_ms >= f->replan_ms)
		f->is_plan_outdated = true;
}

int64_t fetch_plan(struct fetcher *f)
{
	if (!f->is_plan_outdated)
		return f->replan_ms;
	f->replan_ms = NEVER;
	for (struct connection *c = connection_first(f->ctx); c; c = c->next) {
		if (!connection_is_ready(c))
			continue;
		if (wants_is_stalled(c))
			leave_stalled(f, c);
		const uint32_t row = upload_check_progress(f->ctx, c);
		if (row != NO_ROW && f->log[row].source == c->id)
			upload_report(f->ctx, row);
	}
	request_all(f);
	f->is_plan_outdated = false;
	return f->replan_ms;
}
