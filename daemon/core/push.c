/*
 * Sending heads: at once to EAGER_LINKS links, so that news crosses the network in few hops, and
 * after LAZY_MS to the others, when one head may replace several. Also signing, which creates news
 * of the own log.
 */
#include <string.h>

#include "daemon/core/state.h"

/* True if the peer wants that log and lacks something of ours. This includes forked logs, because
 * the evidence does not say who holds which branch. */
static bool would_learn(const struct link *l, uint32_t row, const struct log_size *ours)
{
	const struct known is = link_known(l, row), *k = &is;
	if (l->gone || !l->greeted || !link_wants(l, row))
		return false;
	return k->seen < ours->seen || k->held < ours->held || link_lacks_lines(k, ours);
}

/* Sends our head to that link. false: a limit of the link or of the step is reached. */
static bool tell_head(struct core *c, struct link *l, uint32_t row)
{
	const struct log_size ours = logs_told(&c->logs, row);
	struct known k = link_known(l, row);
	struct core_effect *x;

	/* in quarantine our head may belong to a history that nobody has seen */
	if (row == ROW_OWN && c->quarantine) {
		link_owe(l, row, false);
		return true;
	}
	if (c->heads_left == 0)
		return false;
	if (!link_take(&l->heads_left, &l->heads_ms, c->now_ms, HEADS_RATE, HEADS_BURST))
		return false;
	x = core_effect(c, FX_SEND_HEAD, l->id);
	if (!x)
		return false;
	c->heads_left--;
	x->log = ours.log;
	c->messages_out++;
	if (k.seen <= ours.seen) {
		k.vouched = ours.vouched | (k.seen == ours.seen ? k.vouched : 0);
		k.seen = ours.seen;
	}
	link_learn(l, row, k);
	link_owe(l, row, false);
	return true;
}

static void wake_lazy(struct core *c)
{
	if (c->lazy_ms == NEVER_MS)
		c->lazy_ms = c->now_ms + LAZY_MS;
}

void push_owed(struct core *c, struct link *l)
{
	const struct log_row *theirs = core_peer_row(c, l);
	const uint32_t first = theirs ? (uint32_t)(theirs - c->logs.row) : ROW_NONE;
	if (!fork_push(c, l))
		wake_lazy(c);
	/* First the head of the peer's own log: the peer may be about to sign another. */
	if (first < l->rows && l->owed[first] && !tell_head(c, l, first)) {
		wake_lazy(c);
		return;
	}
	for (uint32_t row = 0; row < l->rows && l->owed_count > 0; row++) {
		if (l->owed[row] && !tell_head(c, l, row)) {
			wake_lazy(c);
			return;
		}
	}
}

void push_log(struct core *c, uint32_t row)
{
	const struct log_size ours = logs_told(&c->logs, row);
	const unsigned count = c->links.count;
	unsigned eager = 0;
	uint64_t first;
	if (count == 0)
		return;
	first = rng_below(&c->rng, count);
	for (unsigned i = 0; i < count; i++) {
		struct link *l = c->links.item[(first + i) % count];

		if (!would_learn(l, row, &ours))
			continue;
		if (link_reserve(l, c->logs.count)) {
			c->starved++;
			continue;
		}
		link_owe(l, row, true);
		if (eager < EAGER_LINKS && tell_head(c, l, row))
			eager++;
		else
			wake_lazy(c);
	}
}

void push_lines(struct core *c)
{
	if (c->lines_ms == NEVER_MS)
		c->lines_ms = c->now_ms + LINES_MS;
}

/* Owes that link the heads of which it lacks cosignatures. */
static void owe_lines(struct core *c, struct link *l)
{
	if (l->gone || !l->greeted)
		return;
	if (link_reserve(l, c->logs.count)) {
		c->starved++;
		return;
	}
	for (uint32_t row = 0; row < c->logs.count; row++) {
		const struct log_size ours = logs_told(&c->logs, row);
		const struct known k = link_known(l, row);

		if (link_lacks_lines(&k, &ours) && link_wants(l, row))
			link_owe(l, row, true);
	}
}

void push_late_lines(struct core *c)
{
	c->lines_ms = NEVER_MS;
	for (unsigned i = 0; i < c->links.count; i++)
		owe_lines(c, c->links.item[i]);
	wake_lazy(c);
}

/* --- signing --- */

/* True if a connected node would receive a new checkpoint of our log. A workshop with a limited
 * scope counts only if the settings list it, because a quarantine waits for no other. */
static bool has_receiver(const struct core *c)
{
	for (unsigned i = 0; i < c->links.count; i++) {
		const struct link *l = c->links.item[i];

		if (l->gone || !l->greeted)
			continue;
		if (scope_hears_us(c, l) || (scope_is_peer(c, l->key) && link_wants(l, ROW_OWN)))
			return true;
	}
	return false;
}

static bool has_all_dials(const struct core *c)
{
	for (unsigned i = 0; i < c->dial_count; i++) {
		if (!c->dial[i].answered)
			return false;
	}
	return true;
}

/* True if the member log lists this node with its own log. Others ignore heads of unknown logs. */
static bool is_admitted(const struct core *c)
{
	const struct member *m = registry_by_name(c->registry, c->member);

	/* A closed log takes no more signatures; the performer starts the next epoch. */
	return m && member_may_link(m) &&
	       memcmp(m->log.b, c->logs.row[ROW_OWN].id.b, LOG_ID_SIZE) == 0;
}

bool core_may_sign_apart(const struct core *c)
{
	const struct log_row *own = &c->logs.row[ROW_OWN];
	return c->started && own->held > own->proved && own->seen <= own->proved &&
	       !c->quarantine && !c->forked && !c->held && c->weighing == 0 && is_admitted(c) &&
	       c->links.count == 0 && claims_wait_until(c) <= c->now_ms;
}

/* The earliest time for the first signature after a start. */
static int64_t first_sign_ms(const struct core *c)
{
	if (c->signed_once || c->standalone)
		return c->now_ms;
	if (c->first_hearer_ms == NEVER_MS)
		return c->first_greeting_ms + PEER_FIRST_MS;
	return has_all_dials(c) ? c->now_ms : c->first_hearer_ms + SIGN_FIRST_MS;
}

void core_hold(struct core *c, bool held)
{
	c->held = held;
}

int64_t push_sign(struct core *c)
{
	const struct log_row *own = &c->logs.row[ROW_OWN];
	struct core_effect *x;
	int64_t at_ms;
	if (own->held <= own->proved || c->quarantine || c->held || c->weighing > 0 ||
	    !is_admitted(c))
		return NEVER_MS;
	if ((!c->standalone && !has_receiver(c)) || claims_wait_until(c) == NEVER_MS)
		return NEVER_MS;
	at_ms = first_sign_ms(c);
	if (c->signed_once && at_ms < c->sign_ms + SIGN_MS)
		at_ms = c->sign_ms + SIGN_MS;
	if (at_ms < claims_wait_until(c))
		at_ms = claims_wait_until(c);
	if (at_ms > c->now_ms)
		return at_ms;
	x = core_effect(c, FX_SIGN, 0);
	if (!x)
		return c->now_ms + SIGN_MS;
	x->log = own->id;
	c->signed_once = true;
	c->sign_ms = c->now_ms;
	/* entries recorded until then are signed together */
	return c->now_ms + SIGN_MS;
}
