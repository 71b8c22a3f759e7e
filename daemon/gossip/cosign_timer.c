/* The schedule of a hub's cosignatures. */
#include "daemon/gossip/cosign_timer.h"

#include "daemon/gossip/connection.h"
#include "daemon/gossip/log_table.h"
#include "daemon/gossip/output.h"

/* With this delay, a quick series of checkpoints needs only one cosignature. */
#define DELAY_MS 1000
#define RETRY_MS 60000

struct cosign_timer {
	struct context *ctx;
	const struct own_log_machine *own;
	bool is_cosigner;
	bool was_quarantined; /* at the last cosign_timer_run() */
	int64_t *due_ms;      /* by row; 0 if nothing is due */
	int64_t next_ms;      /* not later than the earliest of those */
};

struct cosign_timer *cosign_timer_create(struct context *ctx, const struct own_log_machine *own,
					 bool is_cosigner)
{
	struct cosign_timer *t = arena_calloc(ctx->memory, sizeof *t);
	*t = (struct cosign_timer){ ctx, own, is_cosigner, .next_ms = NEVER };
	LOG_TABLE_ADD_COLUMN(ctx->logs, t->due_ms);
	return t;
}

/* Returns this hub's bit in a set of cosigners, or 0 if its cosignatures do not count. */
static uint64_t find_own_bit(const struct context *ctx)
{
	const struct member *self = context_self(ctx);
	for (unsigned i = 0; self && i < registry_cosigners(ctx->registry); i++) {
		if (registry_cosigner(ctx->registry, i) == self)
			return log_table_cosigners(ctx->logs) & UINT64_C(1) << i;
	}
	return 0;
}

static bool needs_cosignature(const struct cosign_timer *t, uint32_t row)
{
	const struct log_row *log = log_table_row(t->ctx->logs, row);
	const struct gossip_log_state *s = &log->state;
	/* A hub in quarantine may be an old copy, which does not know what it has cosigned. */
	if (own_log_is_quarantined(t->own) || row == ROW_OWN || s->proved == 0 || s->fork_level
	    || s->proved < s->cosigned)
		return false;
	const struct member *author = registry_by_log(t->ctx->registry, &log->id);
	const uint64_t own_bit = find_own_bit(t->ctx);
	if (own_bit == 0 || (row != ROW_MEMBERS && !(author && member_may_link(author))))
		return false;
	/* A cosignature that was made for a witness request belongs on the stored checkpoint
	 * too. */
	return s->proved > s->cosigned || (s->seen == s->proved && !(s->cosigners & own_bit));
}

void cosign_timer_update(struct cosign_timer *t, uint32_t row)
{
	if (!t->is_cosigner)
		return;
	if (!needs_cosignature(t, row)) {
		t->due_ms[row] = 0;
		return;
	}
	if (t->due_ms[row] == 0)
		t->due_ms[row] = t->ctx->now_ms + DELAY_MS;
	t->next_ms = earlier(t->next_ms, t->due_ms[row]);
}

void cosign_timer_update_all(struct cosign_timer *t)
{
	for (uint32_t row = 0; t->is_cosigner && row < log_table_count(t->ctx->logs); row++)
		cosign_timer_update(t, row);
}

/* The first peer gets time to show earlier cosignatures, in case this hub is an old copy. */
static int64_t ready_ms(const struct cosign_timer *t)
{
	const int64_t first_hello_ms = connection_first_hello_ms(t->ctx);
	return first_hello_ms == NEVER ? NEVER : first_hello_ms + DELAY_MS;
}

static void cosign(struct cosign_timer *t, uint32_t row)
{
	if (!needs_cosignature(t, row)) {
		t->due_ms[row] = 0;
		return;
	}
	const struct log_id *log = &log_table_row(t->ctx->logs, row)->id;
	output_add(t->ctx, (struct gossip_effect){ GOSSIP_DO_COSIGN, .log = *log });
	/* The report of the stored cosignature cancels this repetition. */
	t->due_ms[row] = t->ctx->now_ms + RETRY_MS;
}

int64_t cosign_timer_run(struct cosign_timer *t)
{
	const int64_t now_ms = t->ctx->now_ms;
	if (t->was_quarantined && !own_log_is_quarantined(t->own))
		cosign_timer_update_all(t);
	t->was_quarantined = own_log_is_quarantined(t->own);
	if (now_ms < t->next_ms)
		return t->next_ms;
	if (now_ms < ready_ms(t))
		return ready_ms(t);
	t->next_ms = NEVER;
	for (uint32_t row = 0; row < log_table_count(t->ctx->logs); row++) {
		if (t->due_ms[row] > 0 && t->due_ms[row] <= now_ms)
			cosign(t, row);
		if (t->due_ms[row] > 0)
			t->next_ms = earlier(t->next_ms, t->due_ms[row]);
	}
	return t->next_ms;
}

bool cosign_timer_is_ready(const struct cosign_timer *t, int64_t now_ms)
{
	return t->is_cosigner && !own_log_is_quarantined(t->own) && now_ms >= ready_ms(t);
}
