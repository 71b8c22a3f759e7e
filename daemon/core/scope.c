/*
 * Scope own: a workshop fetches only the logs that concern it, and tells the others in its
 * summaries for which logs it wants heads. Hubs and the authority hold all.
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/core/state.h"

/* A new workshop waits so long for two hubs that answer questions before it fetches what it may not
 * need. */
#define OWN_WAIT_MS 30000

bool scope_hears_us(const struct core *c, const struct link *l)
{
	const uint32_t us = c->logs.row[ROW_OWN].owner;
	return !l->scoped || (us != ROW_NONE && c->logs.is_hub[us]);
}

int64_t scope_wait_until(const struct core *c)
{
	if (!c->own_soon || c->logs.hubs < 2 || c->first_greeting_ms == NEVER_MS)
		return 0;
	return c->first_greeting_ms + OWN_WAIT_MS;
}

/* All links are opened anew: peers would take a changed greeting for that of a second node. */
static void scope_turn(struct core *c, bool own)
{
	struct fault f;
	fault_set(&f, FAULT_UNAVAILABLE, "reconnecting, because the set of logs that this node "
		  "keeps has changed");
	for (unsigned i = 0; i < c->links.count; i++) {
		if (!c->links.item[i]->gone)
			core_drop(c, c->links.item[i], &f);
	}
	c->own_soon = false;
	c->logs.own_scope = own;
	c->instance = instance_of(rng_next(&c->rng), own);
	core_effect(c, FX_SCOPE, 0);
}

/* The authority answers questions, too, but it may be off for days. */
static unsigned count_hubs(const struct core *c)
{
	uint32_t link[LINKS_MAX];
	const unsigned all = core_hubs(c, link, LINKS_MAX);
	unsigned count = 0;
	for (unsigned i = 0; i < all; i++) {
		const struct link *l = links_find(&c->links, link[i]);

		count += l && core_member(c, l)->role == TRAC__ROLE__HUB;
	}
	return count;
}

void scope_look(struct core *c)
{
	const bool apart = c->own_apart && c->links.count == 0 && c->logs.hubs >= 2;
	if (c->own_soon && (apart || count_hubs(c) >= 2))
		scope_turn(c, true);
	else if (c->all_soon)
		scope_turn(c, false);
	c->own_apart = c->all_soon = false;
}

void core_own_apart(struct core *c)
{
	c->own_apart = true;
}

bool core_is_own(const struct core *c)
{
	return c->logs.own_scope;
}

void core_set_scope(struct core *c, bool own)
{
	c->own_soon = own && !c->logs.own_scope;
	c->all_soon = !own && c->logs.own_scope;
}

/* The set of wanted logs has changed, so all connected nodes need a new summary. */
static void announce_wanted(struct core *c)
{
	c->logs.dirty = c->plan_due = true;
	for (unsigned i = 0; c->logs.own_scope && i < c->links.count; i++)
		c->links.item[i]->greeting_due |= c->links.item[i]->greeted;
}

void core_follow(struct core *c, unsigned member)
{
	if (c->logs.followed[member])
		return;
	c->logs.followed[member] = true;
	announce_wanted(c);
}

void scope_follow_peers(struct core *c)
{
	bool is_peer[MEMBERS_MAX] = { false };
	for (unsigned i = 0; i < c->dial_count; i++) {
		const struct member *m = registry_by_link_key(c->registry, c->dial[i].key);

		if (m && m->role == TRAC__ROLE__WORKSHOP && member_may_link(m))
			is_peer[m - registry_member(c->registry, 0)] = true;
	}
	if (memcmp(is_peer, c->logs.is_peer, sizeof is_peer) == 0)
		return;
	memcpy(c->logs.is_peer, is_peer, sizeof is_peer);
	announce_wanted(c);
}

bool scope_is_peer(const struct core *c, const uint8_t key[LINK_KEY_SIZE])
{
	const struct member *m = registry_by_link_key(c->registry, key);
	return m && c->logs.is_peer[m - registry_member(c->registry, 0)];
}

bool core_follows(const struct core *c, unsigned member)
{
	return c->logs.followed[member];
}

bool core_wants(const struct core *c, const struct log_id *log)
{
	const uint32_t row = logs_find(&c->logs, log);
	return row == ROW_NONE || log_is_wanted(&c->logs, row);
}

bool core_may_hold(const struct core *c, const struct member *m, const struct log_id *log)
{
	const uint32_t row = logs_find(&c->logs, log);
	for (unsigned i = 0; i < c->links.count; i++) {
		const struct link *l = c->links.item[i];

		if (!l->gone && l->greeted && l->scoped && core_member(c, l) == m)
			return row != ROW_NONE && link_wants(l, row);
	}
	return true;
}

bool scope_is_narrow(const struct core *c, const struct link *l)
{
	return l->scoped || (c->logs.own_scope && instance_level(l->instance) > 0);
}

/* A scoped node lists what it wants, also logs of which it has seen nothing. To a scoped peer only
 * that is told which it has listed. */
void scope_summary(struct core *c, struct link *l, struct gossip *g)
{
	/* An earlier summary of this step may point to the list, so it moves only to grow. */
	const unsigned room = c->logs.count + 1;
	struct log_size *few = room > l->few_room ? realloc(l->few, room * sizeof *few) : l->few;
	unsigned n = 0;
	g->summary.count = 0;
	if (!few) {
		c->starved++;
		return;
	}
	l->few = few;
	l->few_room = room > l->few_room ? room : l->few_room;
	for (unsigned i = 0; i < c->logs.count && n < LOGS_MAX; i++) {
		const uint32_t row = c->logs.sorted[i];
		const bool heard = c->logs.own_scope && log_is_heard(&c->logs, row);

		if (!c->logs.row[row].is_branch && (heard || (l->scoped && link_wants(l, row))))
			few[n++] = logs_told(&c->logs, row);
	}
	g->summary.count = n;
	g->summary.item = few;
}
