/* Flow control and cooperation of servers for uploads over slow lines. */
#include "daemon/gossip/upload.h"

#include "daemon/gossip/log_table.h"
#include "daemon/gossip/output.h"
#include "daemon/gossip/peer_view.h"

/* The first request, of about 8 kB. A smaller backlog is never paused. */
#define FIRST_ENTRIES 64
#define SLOW_FRAME_MS 400
/* The window stops growing when frames take this much longer than twice the fastest one. More would
 * only fill the queue of the line, which then drops packets. */
#define QUEUE_MS 300
/* The server that was admitted first precedes another, unless the other is this far ahead. */
#define LEAD_ENTRIES 512
/* Each entry that another server reports extends the pause, up to a limit. A server that invents
 * its progress thus delays each entry by at most PAUSE_PER_ENTRY_MS. */
#define PAUSE_PER_ENTRY_MS 250
#define PAUSE_MAX_MS 30000

struct upload {
	uint32_t window;      /* the entries that may be in flight; 0 before the first want */
	int64_t fastest_ms;   /* the shortest time from a want to its frame */
	bool is_slow;         /* according to the last frame */
	uint64_t checked;     /* the entries held at the last upload_check_progress() */
	uint64_t leader_held; /* the entries that a preceding server has reported */
	int64_t pause_until_ms;
};

void upload_attach(struct connection *c)
{
	c->upload = arena_calloc(c->memory, sizeof *c->upload);
}

static bool is_upload(const struct context *ctx, const struct connection *c, uint32_t row)
{
	return !log_table_state(ctx->logs, row)->fork_level && row == connection_member_row(ctx, c)
	       && !is_server(connection_member(ctx, c)) && is_server(context_self(ctx));
}

static bool is_to_server(const struct context *ctx, const struct connection *c)
{
	return connection_is_ready(c) && is_server(connection_member(ctx, c));
}

/* --- the window --- */

uint32_t upload_limit_want(const struct context *ctx, struct connection *c, uint32_t row,
			   uint32_t count)
{
	struct upload *u = c->upload;
	if (!is_upload(ctx, c, row))
		return count;
	uint64_t in_flight = 0;
	for (unsigned slot = 0; slot < WANTS_MAX; slot++) {
		const struct want *want = wants_at(c, slot);
		in_flight += want ? want->end - want->start : 0;
	}
	/* After an idle time, the speed of the line is unknown again. */
	if (u->window == 0
	    || (in_flight == 0 && ctx->now_ms - wants_progress_ms(c) > WANTS_TIMEOUT_MS)) {
		u->window = FIRST_ENTRIES;
		u->fastest_ms = NEVER;
	}
	const uint32_t half = u->window / 2 > FIRST_ENTRIES ? u->window / 2 : FIRST_ENTRIES;
	const uint32_t allowed = half < count ? half : count;
	return in_flight + allowed <= u->window ? allowed : 0;
}

void upload_note_frame(const struct context *ctx, struct connection *c, const struct want *want)
{
	struct upload *u = c->upload;
	const int64_t duration_ms = ctx->now_ms - want->sent_ms;
	if (!is_upload(ctx, c, want->row))
		return;
	u->is_slow = duration_ms >= SLOW_FRAME_MS;
	u->fastest_ms = earlier(u->fastest_ms, duration_ms);
	if (duration_ms <= 2 * u->fastest_ms + QUEUE_MS
	    && u->window < WANTS_MAX * FRAME_ENTRIES_MAX)
		u->window += (uint32_t)(want->end - want->start);
}

/* --- cooperation --- */

/* Two servers never precede each other, even if each has an outdated number from the other. */
static bool precedes(const struct context *ctx, const struct connection *server, uint32_t row)
{
	const struct gossip_log_state *ours = log_table_state(ctx->logs, row);
	const uint64_t held = peer_view_get(server, row).held;
	if (connection_member(ctx, server) < context_self(ctx))
		return held + LEAD_ENTRIES >= ours->held;
	return held > ours->held + LEAD_ENTRIES || held >= ours->target;
}

/* Returns the most entries that a preceding server holds. Servers that fail to deliver do not
 * count. */
static uint64_t find_leader_held(const struct context *ctx, uint32_t row)
{
	const uint64_t seen = log_table_state(ctx->logs, row)->seen;
	uint64_t most = 0;
	for (const struct connection *c = connection_first(ctx); c; c = c->next) {
		const uint64_t held = peer_view_get(c, row).held;
		if (held > most && is_to_server(ctx, c) && wants_failures(c) == 0
		    && !wants_is_stalled(c) && precedes(ctx, c, row))
			most = held;
	}
	return most < seen ? most : seen;
}

int64_t upload_pause_until(const struct context *ctx, const struct wants *wants,
			   struct connection *c, uint32_t row)
{
	struct upload *u = c->upload;
	const struct gossip_log_state *log = log_table_state(ctx->logs, row);
	if (!u->is_slow || log->seen - log->held <= FIRST_ENTRIES || !is_upload(ctx, c, row))
		return 0;
	const uint64_t leader_held = find_leader_held(ctx, row);
	/* Entries that both servers held before this upload are no progress. */
	if (wants_count_needed(wants, row) == 0 && u->leader_held < log->held)
		u->leader_held = log->held;
	if (leader_held > u->leader_held) {
		const int64_t extra_ms = (int64_t)(leader_held - u->leader_held)
					 * PAUSE_PER_ENTRY_MS;
		u->pause_until_ms = earlier(later(u->pause_until_ms, ctx->now_ms) + extra_ms,
					    ctx->now_ms + PAUSE_MAX_MS);
		u->leader_held = leader_held;
	}
	return leader_held > 0 ? u->pause_until_ms : 0;
}

uint32_t upload_check_progress(const struct context *ctx, struct connection *c)
{
	const uint32_t row = c->upload->is_slow ? connection_member_row(ctx, c) : NO_ROW;
	if (row == NO_ROW)
		return NO_ROW;
	const struct gossip_log_state *log = log_table_state(ctx->logs, row);
	if (log->fork_level || log->held <= c->upload->checked)
		return NO_ROW;
	c->upload->checked = log->held;
	/* A complete checkpoint is announced to all peers anyway. */
	return log->held > log->proved ? row : NO_ROW;
}

void upload_report(struct context *ctx, uint32_t row)
{
	const struct log_id *log = &log_table_row(ctx->logs, row)->id;
	for (struct connection *c = connection_first(ctx); c; c = c->next) {
		if (is_to_server(ctx, c)
		    && rate_limit_take_surplus(&c->limits, RATE_CHECKPOINTS, ctx->now_ms))
			output_add(ctx, (struct gossip_effect){ GOSSIP_DO_SEND_CHECKPOINT, c->id,
								.log = *log });
	}
}
