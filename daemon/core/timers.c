/* Timers: what is due at a certain time, and when the next one expires. */
#include "daemon/core/state.h"

static int64_t entropy_ms(const struct core *c)
{
	return c->logs.own_scope ? CALM_ENTROPY_MS : ANTI_ENTROPY_MS;
}

void timers_start(struct core *c)
{
	/* A random start, so that nodes that start together do not greet in lockstep. */
	c->entropy_ms = c->now_ms + 1 + (int64_t)rng_below(&c->rng, (uint64_t)entropy_ms(c));
}

/* The nonce is the number of wants so far, so the pong shows which of them the peer has read. */
void timers_ping(struct core *c, struct link *l)
{
	struct gossip *g = core_send(c, l, GOSSIP_PING);
	if (g)
		g->ping.nonce = l->turns;
	l->pinged = true;
	l->ping_ms = c->now_ms;
}

void timers_take_pong(struct core *c, struct link *l, uint64_t nonce)
{
	if (nonce > l->answered && nonce <= l->turns)
		l->answered = nonce;
	l->moved_ms = c->now_ms;
	narrow_take_pong(c, l);
	fetch_expire(c, l);
}

void timers_take_busy(struct core *c, struct link *l)
{
	l->heard_ms = l->moved_ms = c->now_ms;
	l->prove_ms = 0;
	/* A peer that sends a long message hears nothing else meanwhile. */
	if (c->now_ms >= l->ping_ms + PING_MS)
		timers_ping(c, l);
	fetch_expire(c, l);
}

static void drop_silent(struct core *c, struct link *l)
{
	struct fault f;
	if (narrow_is_stuck(l) && narrow_judge(c, l, &f)) {
		core_drop(c, l, &f);
		return;
	}
	if (l->greeted)
		fault_set(&f, FAULT_UNAVAILABLE, "closed the connection to %s after %d s of "
			  "silence", core_name(c, l), (int)(c->now_ms - l->heard_ms) / 1000);
	else
		fault_set(&f, FAULT_PROTOCOL, "closed the connection to %s, which did not complete "
			  "the handshake within %d s",
			  core_name(c, l), GREETING_MS / 1000);
	core_drop(c, l, &f);
}

/* When this link is closed if nothing is received. */
static int64_t dead_ms(const struct link *l)
{
	if (narrow_is_stuck(l))
		return l->heard_ms + STUCK_MS;
	if (!l->greeted)
		return l->since_ms + GREETING_MS;
	if (l->prove_ms)
		return l->prove_ms;
	return l->heard_ms + (instance_level(l->instance) > 0 ? CALM_DEAD_MS : DEAD_MS);
}

/* When it is pinged if nothing is received. A new link is pinged in any case, to show that the
 * line is good in both directions. */
static int64_t ping_ms(const struct link *l)
{
	if (l->ping_ms < l->since_ms + PING_MS)
		return l->since_ms + PING_MS;
	if (l->pinged)
		return NEVER_MS;
	return l->heard_ms + (instance_level(l->instance) > 0 ? CALM_PING_MS : PING_MS);
}

static void tick_link(struct core *c, struct link *l)
{
	if (c->now_ms >= dead_ms(l)) {
		drop_silent(c, l);
		return;
	}
	if (l->leave_ms) {
		greet_recheck(c, l);
		return;
	}
	if (l->judge_ms && c->now_ms >= l->judge_ms) {
		greet_bound(c);
		return;
	}
	if (l->greeted && c->now_ms >= ping_ms(l))
		timers_ping(c, l);
	fetch_expire(c, l);
	if (l->greeting_due) {
		l->greeting_due = false;
		greet_again(c, l);
	}
	if (l->summary_due && c->now_ms >= l->summaries_ms + SUMMARY_MS)
		sync_tell(c, l);
}

/* Greets a random link again. This repairs lost messages. */
static void tick_entropy(struct core *c)
{
	const unsigned count = c->links.count;
	const uint64_t first = count ? rng_below(&c->rng, count) : 0;
	c->entropy_ms = c->now_ms + entropy_ms(c);
	for (unsigned i = 0; i < count; i++) {
		struct link *l = c->links.item[(first + i) % count];

		if (l->gone || !l->greeted)
			continue;
		greet_again(c, l);
		fork_retry(c, l);
		return;
	}
}

static void tick_lazy(struct core *c)
{
	c->lazy_ms = NEVER_MS;
	for (unsigned i = 0; i < c->links.count; i++) {
		struct link *l = c->links.item[i];

		if (!l->gone && l->greeted && (l->owed_count > 0 || c->forks > 0))
			push_owed(c, l);
	}
}

void timers_tick(struct core *c)
{
	scope_look(c);
	for (unsigned i = 0; i < c->links.count; i++) {
		if (!c->links.item[i]->gone)
			tick_link(c, c->links.item[i]);
	}
	if (c->now_ms >= c->lines_ms)
		push_late_lines(c);
	if (c->now_ms >= c->lazy_ms)
		tick_lazy(c);
	if (c->now_ms >= c->entropy_ms)
		tick_entropy(c);
	if (c->now_ms >= c->retry_ms)
		c->plan_due = true;
}

static int64_t earlier(int64_t a, int64_t b)
{
	return a < b ? a : b;
}

static int64_t wants_next(const struct link *l)
{
	int64_t at_ms = NEVER_MS;
	for (unsigned k = 0; k < WANTS_MAX; k++) {
		if (l->slot[k].used)
			at_ms = earlier(at_ms, link_slot_due(l, &l->slot[k]));
	}
	if (at_ms == NEVER_MS)
		return at_ms;
	return earlier(earlier(at_ms, link_ping_due(l)), l->stalled ? NEVER_MS : link_stall_due(l));
}

static int64_t link_next(const struct link *l)
{
	int64_t at_ms = l->greeting_due ? 0 : dead_ms(l);
	if (l->leave_ms)
		at_ms = earlier(at_ms, l->leave_ms);
	if (l->judge_ms)
		at_ms = earlier(at_ms, l->judge_ms);
	if (l->greeted && !l->leave_ms)
		at_ms = earlier(at_ms, ping_ms(l));
	if (l->summary_due)
		at_ms = earlier(at_ms, l->summaries_ms + SUMMARY_MS);
	return l->leave_ms ? at_ms : earlier(at_ms, wants_next(l));
}

int64_t timers_next(const struct core *c)
{
	int64_t at_ms = earlier(earlier(c->lazy_ms, c->lines_ms), c->entropy_ms);
	at_ms = earlier(earlier(at_ms, c->retry_ms), c->dials_ms);
	for (unsigned i = 0; i < c->links.count; i++)
		at_ms = earlier(at_ms, link_next(c->links.item[i]));
	return at_ms;
}
