/*
 * Quarantine of the own log. An unknown head with our own signature proves that another history of
 * the log may exist. Nothing more is signed then, the unsigned entries are moved aside, and the log
 * is fetched from peers; after that the entries aside are appended. core.h, 6, has the rules and
 * doc/spec/protocol.md the reasons.
 */
#include <inttypes.h>

#include "daemon/core/state.h"

bool quarantine_is_news(const struct core *c, uint64_t size)
{
	if (c->forked)
		return false;
	/* In quarantine, every head shows whether its history is ours, whatever its size. Heads are
	 * only verified once the unsigned tail is aside, because they may contradict the tail. */
	if (c->quarantine)
		return c->aside;
	return size > c->logs.row[ROW_OWN].seen;
}

void quarantine_weigh(struct core *c, struct link *l, uint64_t size)
{
	core_weigh(c, size);
	l->weighed = size;
}

void core_weigh(struct core *c, uint64_t size)
{
	c->weighing++;
	c->weighed_size = size;
}

/* The heads under verification were accepted: they belong to the held history. */
static void note_shown(struct core *c)
{
	for (unsigned i = 0; i < c->links.count; i++) {
		struct link *l = c->links.item[i];
		struct configured_dial *d = core_dial(c, l->key);

		if (l->weighed > l->shown)
			l->shown = l->weighed;
		if (d && d->shown < l->shown)
			d->shown = l->shown;
		l->weighed = 0;
	}
}

static void forget_shown(struct core *c)
{
	c->content_ms = NEVER_MS;
	for (unsigned i = 0; i < c->links.count; i++)
		c->links.item[i]->shown = c->links.item[i]->weighed = 0;
	for (unsigned i = 0; i < c->dial_count; i++)
		c->dial[i].shown = 0;
}

static void weighed(struct core *c)
{
	if (c->weighing > 0)
		c->weighing--;
}

/* --- entering --- */

static void enter(struct core *c)
{
	c->quarantine = true;
	c->aside = false;
	c->aside_ms = NEVER_MS;
	c->consent = false;
	c->logs.own_hidden = c->logs.dirty = true;
	core_effect(c, FX_ASIDE, 0);
}

void quarantine_undone(struct core *c, enum core_effect_type effect)
{
	const int64_t again_ms = c->now_ms + UNDONE_MS;
	if (effect == FX_SIGN && c->sign_after_ms < again_ms)
		c->sign_after_ms = again_ms;
	if (effect != FX_ASIDE && effect != FX_RESUME)
		return;
	/* Some entries may already be in the own log. All must go aside again first, and all peers
	 * must answer again. */
	c->quarantine = true;
	c->aside = false;
	c->aside_ms = again_ms;
	c->logs.own_hidden = c->logs.dirty = true;
}

/* Repeats a failed FX_ASIDE. Returns when to call it again. */
static int64_t put_aside(struct core *c)
{
	if (!c->quarantine || c->aside || c->aside_ms > c->now_ms)
		return c->aside_ms;
	if (!core_effect(c, FX_ASIDE, 0))
		return c->now_ms + SIGN_MS;
	c->aside_ms = NEVER_MS;
	return NEVER_MS;
}

/* Reports a second node. This one has signed in this run and is therefore no old copy, so whoever
 * signed later runs at the same time. This is separate from the alert about quarantine, which may
 * end before anyone reads it. */
static void tell_second(struct core *c, uint32_t link)
{
	struct fault f;
	fault_set(&f, FAULT_REFUSED, "a second node uses this node's keys and has signed entries "
				     "of this node's log. Find that node and stop it, or the log "
				     "will fork into two conflicting versions");
	core_tell(c, link, &f);
}

/* A head of our log of that size is valid, so our signature proves that the size exists. */
static void learn(struct core *c, uint32_t link, uint64_t size)
{
	struct fault f;
	if (c->known_size < size)
		c->known_size = size;
	if (c->quarantine)
		return;   /* the operator was informed */
	enter(c);
	fault_set(&f, FAULT_REFUSED, "other nodes hold %" PRIu64 " signed entries of this node's "
				     "log, but this node has signed only %" PRIu64 ". This node's "
				     "database is an old copy, or a second node uses the same "
				     "name. Nothing is published until the log is restored",
				     size, c->logs.row[ROW_OWN].proved);
	core_alert(c, link, TOPIC_OWN_LOG, &f);
	if (c->signed_once)
		tell_second(c, link);
}

void quarantine_start(struct core *c)
{
	if (c->quarantine)
		core_effect(c, FX_ASIDE, 0);
}

/* Greets all links again: one may have a head that did not fit while the tail was held. */
static void ask_again(struct core *c)
{
	for (unsigned i = 0; i < c->links.count; i++) {
		if (!c->links.item[i]->gone && c->links.item[i]->greeted)
			greet_again(c, c->links.item[i]);
	}
}

void quarantine_changed(struct core *c)
{
	struct log_row *own = &c->logs.row[ROW_OWN];
	c->weighing = 0;
	note_shown(c);
	if (own->seen > own->proved)
		learn(c, 0, own->seen);
	if (!c->quarantine || c->aside || !c->started || own->held > own->proved ||
	    c->aside_ms != NEVER_MS)
		return;
	c->aside = true;
	own->unheld = false;
	forget_shown(c);
	fetch_forget(c, ROW_OWN);
	ask_again(c);
}

static void end_of_log(struct core *c, uint32_t link)
{
	struct fault f;
	c->forked = true;
	fault_set(&f, FAULT_REFUSED, "this node's log has two conflicting histories, because a "
				     "second node signed under the same name. They diverge before "
				     "entry %" PRIu64 ". The log cannot continue. Start a new log "
				     "with trac recover --new-epoch",
		  c->logs.row[ROW_OWN].held + 1);
	core_alert(c, link, TOPIC_OWN_LOG, &f);
}

void quarantine_stale(struct core *c, struct link *l, bool contradicts, bool has_tail)
{
	const bool was_head = c->weighing > 0;
	const uint32_t link = l ? l->id : 0;
	weighed(c);
	if (l)
		l->weighed = 0;
	if (!contradicts || c->forked)
		return;
	/* It may only contradict the unsigned tail. The peer sends it again once that is aside. */
	if ((has_tail || c->logs.row[ROW_OWN].held > c->logs.row[ROW_OWN].proved) && !c->aside) {
		if (was_head)
			learn(c, link, c->weighed_size);
		return;
	}
	if (was_head && c->known_size < c->weighed_size)
		c->known_size = c->weighed_size;
	if (!c->quarantine)
		learn(c, link, c->weighed_size);
	end_of_log(c, link);
}

void quarantine_ended(struct core *c)
{
	if (c->forked)
		return;
	if (!c->quarantine)
		enter(c);
	end_of_log(c, 0);
}

void quarantine_rejected(struct core *c, struct link *l)
{
	weighed(c);
	if (l) {
		l->weighed = 0;
		claims_refuted(c, l);
	}
}

/* --- leaving --- */

bool quarantine_may_fetch(const struct core *c)
{
	return c->quarantine && c->aside && !c->forked;
}

void quarantine_consent(struct core *c)
{
	c->consent = c->quarantine;
	/* outside of quarantine, consent discards all unproved claims */
	for (unsigned i = 0; i < c->dial_count && !c->quarantine; i++)
		c->dial[i].claim = 0;
	c->sign_after_ms = c->now_ms;
}

/* True if all entries that are known to be signed are held. */
static bool is_whole(const struct core *c)
{
	const struct log_row *own = &c->logs.row[ROW_OWN], *members = &c->logs.row[ROW_MEMBERS];
	if (own->held > own->proved || own->seen > own->proved || own->proved < c->known_size)
		return false;
	return !c->authority ||
	       (members->seen <= members->proved && members->proved >= c->known_members);
}

int64_t quarantine_settle(struct core *c)
{
	/* core_hold(): the entries aside must not follow a log that these keys may not continue */
	if (!quarantine_may_fetch(c) || c->held || c->weighing > 0 || !is_whole(c))
		return put_aside(c);
	const int64_t at_ms = claims_answered_ms(c);
	if (at_ms > c->now_ms)
		return at_ms;
	if (!core_effect(c, FX_RESUME, 0))
		return c->now_ms + SIGN_MS;
	c->quarantine = c->aside = c->logs.own_hidden = false;
	c->logs.dirty = true;
	if (c->sign_after_ms > c->now_ms)
		c->sign_after_ms = c->now_ms;   /* the claims were answered */
	for (unsigned i = 0; i < c->dial_count; i++) {
		if (c->dial[i].claim > c->logs.row[ROW_OWN].proved)
			c->dial[i].claim = 0;   /* discarded by the operator's consent */
	}
	return NEVER_MS;
}
