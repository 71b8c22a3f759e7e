/* Remembers which logs this node keeps. */
#include "daemon/gossip/scope.h"

#include <stdio.h>
#include <string.h>

#include "daemon/gossip/engine.h"
#include "daemon/host/alerts.h"
#include "daemon/host/log.h"
#include "daemon/record/writer.h"
#include "store/log/followed.h"

bool scope_is_due(const struct node *n)
{
	return n->settings.scope && n->settings.role == TRAC__ROLE__WORKSHOP;
}

/* The first log of a member stands for all its epochs. */
static void first_origin(const struct node *n, const char *member, char origin[ORIGIN_MAX + 1])
{
	snprintf(origin, ORIGIN_MAX + 1, "%s/%s", n->settings.network, member);
}

static bool has_followed(const struct node *n, struct txn *t, const char *member)
{
	char origin[ORIGIN_MAX + 1];
	first_origin(n, member, origin);
	return followed_has(t, log_find(t, origin));
}

int scope_open(struct node *n, struct fault *f)
{
	struct txn *t = scope_is_due(n) ? txn_begin(n->store, false, f) : NULL;
	if (!t)
		return scope_is_due(n) ? -1 : 0;
	n->own_scope = has_followed(n, t, n->settings.member);
	txn_abort(t);
	return 0;
}

void scope_start(struct node *n)
{
	struct fault f;
	struct txn *t = scope_is_due(n) ? txn_begin(n->store, false, &f) : NULL;
	for (unsigned i = 0; t && i < registry_count(n->registry); i++) {
		if (has_followed(n, t, registry_member(n->registry, i)->name))
			core_follow(n->core, i);
	}
	txn_abort(t);
}

enum keeping { KEEP_NOT, KEEP, KEEP_LENT };

/* Writes the row of a log, which is created when nothing of it was seen yet. A failure costs a
 * question to hubs after the next start. */
static void remember(struct node *n, const char *member, enum keeping how)
{
	char origin[ORIGIN_MAX + 1];
	struct fault f;
	struct txn *t = writer_txn(n, &f);
	first_origin(n, member, origin);
	const uint32_t log = t ? log_open(t, origin) : 0;
	if (log && how == KEEP_LENT)
		followed_lend(t, log);
	else if (log)
		followed_set(t, log, how == KEEP);
	writer_soon(n);
}

void scope_changed(struct node *n)
{
	n->own_scope = core_is_own(n->core);
	remember(n, n->settings.member, n->own_scope ? KEEP : KEEP_NOT);
	log_line(LOG_NOTE, n->own_scope
		 ? "scope own: from now on, this node keeps only the logs that concern it, and "
		   "queries hubs for the rest"
		 : "scope all: all logs are kept from now on");
}

void scope_reload(struct node *n)
{
	core_set_scope(n->core, scope_is_due(n));
	engine_tick(n);
}

void scope_apart(struct node *n)
{
	if (!scope_is_due(n) || n->own_scope)
		return;
	core_own_apart(n->core);
	engine_tick(n);
}

/* It may have been marked as not needed. */
static void keep_log(struct node *n, const char *origin)
{
	struct fault f;
	struct txn *t = writer_txn(n, &f);
	const uint32_t log = t ? log_find(t, origin) : 0;
	if (log)
		spare_set(t, log, 0, 0);
}

bool scope_is_lent(const struct node *n, struct txn *t, const struct member *m)
{
	char origin[ORIGIN_MAX + 1];
	first_origin(n, m->name, origin);
	return followed_is_lent(t, log_find(t, origin));
}

static bool is_lent(struct node *n, const struct member *m)
{
	struct fault f;
	struct txn *t = txn_begin(n->store, false, &f);
	const bool is = t && scope_is_lent(n, t, m);
	txn_abort(t);
	return is;
}

static unsigned place_of(const struct node *n, const struct member *m)
{
	return (unsigned)(m - registry_member(n->registry, 0));
}

static void keep(struct node *n, const struct member *m, enum keeping how)
{
	core_follow(n->core, place_of(n, m));
	remember(n, m->name, how);
	keep_log(n, m->origin);
	engine_tick(n);
}

void scope_follow(struct node *n, const struct member *m)
{
	if (!scope_is_due(n) || !strcmp(m->name, n->settings.member) ||
	    (core_follows(n->core, place_of(n, m)) && !is_lent(n, m)))
		return;
	keep(n, m, KEEP);
	log_line(LOG_NOTE, "scope own: %s is now a partner, so its log is kept here", m->name);
}

void scope_lend(struct node *n, const struct member *m)
{
	if (!scope_is_due(n) || core_follows(n->core, place_of(n, m)))
		return;
	keep(n, m, KEEP_LENT);
	log_line(LOG_NOTE, "scope own: the hubs have lost the log of %s, and will fetch it from "
		 "this node", m->name);
}
