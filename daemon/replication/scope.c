/*
 * Scope own: this workshop keeps its own log, the member log and the logs of its partners, the
 * members that recorded something about one of its devices. It begins once two linked hubs answer
 * questions, and stays from then on. What is held of other logs stays, too, until trac scope own
 * frees the room.
 */
#include <stdio.h>
#include <string.h>

#include "daemon/common/log.h"
#include "daemon/replication/internal.h"
#include "store/log/followed.h"

bool scope_is_wanted(const struct replication *self)
{
	return self->settings->scope && self->settings->role == TRAC__ROLE__WORKSHOP;
}

/* The first log of a member stands for all its epochs. */
static void first_origin(const struct replication *self, const char *member,
			 char origin[ORIGIN_MAX + 1])
{
	snprintf(origin, ORIGIN_MAX + 1, "%s/%s", self->settings->network, member);
}

static bool has_followed(const struct replication *self, struct txn *t, const char *member)
{
	char origin[ORIGIN_MAX + 1];
	first_origin(self, member, origin);
	return followed_has(t, log_find(t, origin));
}

int scope_open(struct replication *self, struct fault *f)
{
	struct txn *t = scope_is_wanted(self) ? txn_begin(self->store, false, f) : NULL;
	if (!t)
		return scope_is_wanted(self) ? -1 : 0;
	ledger_set_own_scope(self->ledger, has_followed(self, t, self->settings->member));
	txn_abort(t);
	return 0;
}

void scope_start(struct replication *self)
{
	struct fault f;
	struct txn *t = scope_is_wanted(self) ? txn_begin(self->store, false, &f) : NULL;
	for (unsigned i = 0; t && i < registry_count(self->registry); i++) {
		if (has_followed(self, t, registry_member(self->registry, i)->name))
			engine_set(self, (struct gossip_event){ GOSSIP_SET_PARTNER, .member = i });
	}
	txn_abort(t);
}

enum keeping { KEEP_NOT, KEEP, KEEP_LENT };

/* Writes the row of a log, which is created when nothing of it was seen yet. A failure costs a
 * question to hubs after the next start. */
static void remember(struct replication *self, const char *member, enum keeping how)
{
	char origin[ORIGIN_MAX + 1];
	struct fault f;
	struct txn *t = ledger_write(self->ledger, &f);
	first_origin(self, member, origin);
	const uint32_t log = t ? log_open(t, origin) : 0;
	if (log && how == KEEP_LENT)
		followed_lend(t, log);
	else if (log)
		followed_set(t, log, how == KEEP);
	ledger_commit_soon(self->ledger);
}

void scope_changed(struct replication *self, bool is_limited)
{
	ledger_set_own_scope(self->ledger, is_limited);
	remember(self, self->settings->member, self->own->keeps_own_scope ? KEEP : KEEP_NOT);
	log_line(
		LOG_NOTE,
		self->own->keeps_own_scope
			? "scope own: from now on, this node keeps only the logs that concern it, and "
			  "queries hubs for the rest"
			: "scope all: all logs are kept from now on");
}

void scope_reload(struct replication *self)
{
	engine_set(self,
		   (struct gossip_event){ GOSSIP_SET_SCOPE, .is_set = scope_is_wanted(self) });
	engine_tick(self);
}

void scope_begin_offline(struct replication *self)
{
	if (!scope_is_wanted(self) || self->own->keeps_own_scope)
		return;
	engine_set(self, (struct gossip_event){ .type = GOSSIP_SET_OFFLINE });
	engine_tick(self);
}

/* It may have been marked as not needed. */
static void keep_log(struct replication *self, const char *origin)
{
	struct fault f;
	struct txn *t = ledger_write(self->ledger, &f);
	const uint32_t log = t ? log_find(t, origin) : 0;
	if (log)
		spare_set(t, log, 0, 0);
}

bool scope_is_lent(const struct replication *self, struct txn *t, const struct member *m)
{
	char origin[ORIGIN_MAX + 1];
	first_origin(self, m->name, origin);
	return followed_is_lent(t, log_find(t, origin));
}

static bool is_lent(struct replication *self, const struct member *m)
{
	struct fault f;
	struct txn *t = txn_begin(self->store, false, &f);
	const bool is = t && scope_is_lent(self, t, m);
	txn_abort(t);
	return is;
}

static unsigned place_of(const struct replication *self, const struct member *m)
{
	return (unsigned)(m - registry_member(self->registry, 0));
}

static void keep(struct replication *self, const struct member *m, enum keeping how)
{
	engine_set(self, (struct gossip_event){ GOSSIP_SET_PARTNER, .member = place_of(self, m) });
	remember(self, m->name, how);
	keep_log(self, m->origin);
	engine_tick(self);
}

void scope_add_partner(struct replication *self, const struct member *m)
{
	if (!scope_is_wanted(self) || !strcmp(m->name, self->settings->member)
	    || (gossip_is_partner(self->gossip, place_of(self, m)) && !is_lent(self, m)))
		return;
	keep(self, m, KEEP);
	log_line(LOG_NOTE, "scope own: %s is now a partner, so its log is kept here", m->name);
}

void scope_lend(struct replication *self, const struct member *m)
{
	if (!scope_is_wanted(self) || gossip_is_partner(self->gossip, place_of(self, m)))
		return;
	keep(self, m, KEEP_LENT);
	log_line(LOG_NOTE,
		 "scope own: the hubs have lost the log of %s, and will fetch it from "
		 "this node",
		 m->name);
}
