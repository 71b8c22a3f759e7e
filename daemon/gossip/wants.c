/* The requests in flight, and their timeouts. */
#include "daemon/gossip/wants.h"

#include <assert.h>

#include "daemon/gossip/keepalive.h"
#include "daemon/gossip/log_table.h"
#include "daemon/gossip/output.h"

/* Moving bytes excuse a missing frame for this time: the largest frame at 35 kbit/s. */
#define BUSY_MS 60000
/* BUSY_MS and WANTS_TIMEOUT_MS double whenever a stalled connection delivers after all, so that two
 * slow peers cannot replace each other for ever. */
#define DOUBLINGS_MAX 3
/* A frame counts as withheld after this time, even without a pong. */
#define LOST_MS 300000
#define FAILURES_PER_ERROR 3

struct slot {
	bool is_used;
	uint64_t sequence; /* Frames arrive in this order. */
	struct want want;
};

struct want_queue {
	struct slot slot[WANTS_MAX];
	unsigned count;
	int64_t progress_ms;
	unsigned failures;
	unsigned given_up; /* withheld frames that may still arrive */
	unsigned doublings;
	bool is_stalled;
};

struct wants {
	struct context *ctx;
	unsigned *needed; /* by row, over all connections */
};

struct wants *wants_create(struct context *ctx)
{
	struct wants *w = arena_calloc(ctx->memory, sizeof *w);
	w->ctx = ctx;
	LOG_TABLE_ADD_COLUMN(ctx->logs, w->needed);
	return w;
}

void wants_attach(const struct context *ctx, struct connection *c)
{
	c->wants = arena_calloc(c->memory, sizeof *c->wants);
	c->wants->progress_ms = ctx->now_ms;
}

/* --- adding and removing --- */

bool wants_send(struct wants *w, struct connection *c, uint32_t row, uint64_t start, uint64_t end)
{
	const struct log_row *log = log_table_row(w->ctx->logs, row);
	const struct gossip message = { GOSSIP_WANT,
					.want = { log->id, start, end, log->state.target,
						  log->state.target_mark } };
	if (c->wants->count == WANTS_MAX || !output_send(w->ctx, c->id, &message))
		return false;
	struct slot *s = c->wants->slot;
	while (s->is_used)
		s++;
	*s = (struct slot){ true,
			    keepalive_number_request(c),
			    { row, start, end, log->state.target, w->ctx->now_ms, true } };
	c->wants->count++;
	w->needed[row]++;
	return true;
}

static void cancel(struct wants *w, struct want *want)
{
	if (!want->is_needed)
		return;
	assert(w->needed[want->row] > 0);
	w->needed[want->row]--;
	want->is_needed = false;
}

void wants_cancel_log(struct wants *w, uint32_t row)
{
	for (struct connection *c = connection_first(w->ctx); c && w->needed[row] > 0;
	     c = c->next) {
		for (struct slot *s = c->wants->slot; s < c->wants->slot + WANTS_MAX; s++) {
			if (s->is_used && s->want.row == row)
				cancel(w, &s->want);
		}
	}
}

static void free_slot(struct wants *w, struct connection *c, struct slot *s, struct want *out)
{
	*out = s->want;
	cancel(w, &s->want);
	s->is_used = false;
	c->wants->count--;
}

/* Returns the oldest want for that tree, or NULL. Without `start`, any range matches. */
static struct slot *find_oldest(struct connection *c, uint32_t row, uint64_t tree_size,
				const uint64_t *start)
{
	struct slot *oldest = NULL;
	for (struct slot *s = c->wants->slot; s < c->wants->slot + WANTS_MAX; s++) {
		if (s->is_used && s->want.row == row && s->want.tree_size == tree_size
		    && (!start || s->want.start == *start)
		    && (!oldest || s->sequence < oldest->sequence))
			oldest = s;
	}
	return oldest;
}

bool wants_remove_answered(struct wants *w, struct connection *c, const struct gossip *frame,
			   struct want *out)
{
	struct want_queue *q = c->wants;
	const uint32_t row = log_table_find(w->ctx->logs, &frame->frame.log);
	struct slot *s = find_oldest(c, row, frame->frame.tree_size, &frame->frame.start);
	if (!s || frame->frame.start + frame->frame.count > s->want.end)
		return false;
	q->progress_ms = w->ctx->now_ms;
	q->failures = 0;
	q->doublings += q->is_stalled && q->doublings < DOUBLINGS_MAX;
	q->is_stalled = false;
	free_slot(w, c, s, out);
	return true;
}

bool wants_remove_refused(struct wants *w, struct connection *c, uint32_t row, uint64_t tree_size,
			  struct want *out)
{
	struct slot *s = find_oldest(c, row, tree_size, NULL);
	if (s)
		free_slot(w, c, s, out);
	return s != NULL;
}

/* Returns when the frame counts as withheld. Each frame that arrives extends the time. */
static int64_t withheld_ms(const struct connection *c, const struct slot *s)
{
	const bool is_read = keepalive_is_acknowledged(c, s->sequence);
	return later(s->want.sent_ms, c->wants->progress_ms)
	       + (is_read ? WANTS_TIMEOUT_MS : LOST_MS);
}

bool wants_remove_withheld(struct wants *w, struct connection *c, struct want *out)
{
	for (struct slot *s = c->wants->slot; s < c->wants->slot + WANTS_MAX; s++) {
		if (s->is_used && withheld_ms(c, s) <= w->ctx->now_ms) {
			c->wants->given_up++;
			free_slot(w, c, s, out);
			return true;
		}
	}
	return false;
}

bool wants_remove_any(struct wants *w, struct connection *c, struct want *out)
{
	for (struct slot *s = c->wants->slot; s < c->wants->slot + WANTS_MAX; s++) {
		if (s->is_used) {
			free_slot(w, c, s, out);
			return true;
		}
	}
	return false;
}

/* --- failures and stalls --- */

bool wants_excuse_frame(struct connection *c)
{
	if (c->wants->given_up == 0)
		return false;
	c->wants->given_up--;
	return true;
}

void wants_count_failure(struct wants *w, struct connection *c)
{
	struct fault f;
	if (++c->wants->failures % FAILURES_PER_ERROR != 0)
		return;
	fault_set(
		&f, FAULT_UNAVAILABLE,
		"%s announced entries but did not send them within %d s, %u times in a row. Other peers "
		"are now asked first",
		connection_name(w->ctx, c), WANTS_TIMEOUT_MS / 1000, c->wants->failures);
	connection_count_error(w->ctx, c, &f);
}

/* Returns since when the next frame has been awaited, or NEVER if none can be on its way. */
static int64_t awaited_since_ms(const struct connection *c)
{
	int64_t first_ms = NEVER;
	for (const struct slot *s = c->wants->slot; s < c->wants->slot + WANTS_MAX; s++) {
		if (s->is_used && !keepalive_is_acknowledged(c, s->sequence))
			first_ms = earlier(first_ms, s->want.sent_ms);
	}
	return later(first_ms, c->wants->progress_ms);
}

static int64_t stall_ms(const struct connection *c, int64_t since_ms)
{
	const unsigned doublings = c->wants->doublings;
	if (since_ms == NEVER)
		return NEVER;
	return earlier(later(since_ms, keepalive_moved_ms(c)) + (WANTS_TIMEOUT_MS << doublings),
		       since_ms + (BUSY_MS << doublings));
}

bool wants_check_progress(struct wants *w, struct connection *c)
{
	const int64_t since_ms = awaited_since_ms(c);
	const bool was_stalled = c->wants->is_stalled;
	if (w->ctx->now_ms >= keepalive_probe_ms(c, since_ms))
		keepalive_ping(w->ctx, c);
	c->wants->is_stalled = w->ctx->now_ms >= stall_ms(c, since_ms);
	return c->wants->is_stalled != was_stalled;
}

int64_t wants_due_ms(const struct connection *c)
{
	if (c->wants->count == 0)
		return NEVER;
	const int64_t since_ms = awaited_since_ms(c);
	int64_t due_ms = keepalive_probe_ms(c, since_ms);
	for (const struct slot *s = c->wants->slot; s < c->wants->slot + WANTS_MAX; s++) {
		if (s->is_used)
			due_ms = earlier(due_ms, withheld_ms(c, s));
	}
	return c->wants->is_stalled ? due_ms : earlier(due_ms, stall_ms(c, since_ms));
}

/* --- queries --- */

const struct want *wants_at(const struct connection *c, unsigned slot)
{
	return c->wants->slot[slot].is_used ? &c->wants->slot[slot].want : NULL;
}

unsigned wants_count(const struct connection *c)
{
	return c->wants->count;
}

unsigned wants_count_needed(const struct wants *w, uint32_t row)
{
	return w->needed[row];
}

unsigned wants_failures(const struct connection *c)
{
	return c->wants->failures;
}

int64_t wants_progress_ms(const struct connection *c)
{
	return c->wants->progress_ms;
}

bool wants_is_stalled(const struct connection *c)
{
	return c->wants->is_stalled;
}
