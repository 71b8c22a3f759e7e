/* Invariants checked after every step and at the end, independently of the nodes. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "tests/sim/defects.h"
#include "tests/sim/world.h"

/* --- what each author has published --- */

bool log_forks(const struct world *w, unsigned log)
{
	for (unsigned i = 0; i < w->count; i++) {
		if (w->node[i].own == log && (w->node[i].lies & LIE_FORK))
			return true;
	}
	return false;
}

void check_accused(struct node *n, unsigned log)
{
	if (!log_forks(n->world, log))
		world_fail(n->world, n, "accuses %s, who did not fork",
			   world_log_name(n->world, log));
}

/* The first index at which two logs differ, or the size of the shorter one. */
static uint64_t common(const struct ram_log *a, const struct ram_log *b)
{
	uint64_t i = 0;

	while (i < a->count && i < b->count &&
	       hash_equal(&a->level[0].hash[i], &b->level[0].hash[i]))
		i++;
	return i;
}

static bool continues(const struct ram_log *own, const struct ram_log *truth)
{
	const struct tree_reader reader = ram_reader(own);
	struct hash a, b;

	if (truth->count == 0)
		return true;
	frontier_root(&truth->frontier, &a);
	return own->count >= truth->count && !tree_root(&reader, truth->count, &b) &&
	       hash_equal(&a, &b);
}

void check_shown(struct node *n, unsigned log, const struct checkpoint *c)
{
	struct world *w = n->world;
	const struct tree_reader reader = ram_reader(&w->truth[log]);
	struct hash root;

	if (log_forks(w, log))
		return;
	if (c->size > w->truth[log].count || tree_root(&reader, c->size, &root) ||
	    !hash_equal(&root, &c->root))
		world_fail(w, n, "is shown a second history of %s, of %" PRIu64 " entries",
			   world_log_name(w, log), c->size);
	else if (w->shown[log] < c->size)
		w->shown[log] = c->size;
}

void check_signed(struct node *n, unsigned log, const struct checkpoint *c)
{
	struct ram_log *truth = &n->world->truth[log];
	const struct ram_log *own = &n->log[log];
	const struct tree_reader reader = ram_reader(truth);
	struct hash root;

	if (log_forks(n->world, log))
		return;
	/* entries that no other node ever saw count as not published */
	if (!continues(own, truth)) {
		const uint64_t same = common(truth, own);

		if (same < own->count && n->world->shown[log] <= same)
			ram_cut(truth, same);
	}
	for (uint64_t i = truth->count; i < c->size; i++)
		ram_append(truth, own->entry[i]);
	if (tree_root(&reader, c->size, &root) || !hash_equal(&root, &c->root))
		world_fail(n->world, n, "signs a second root for size %" PRIu64, c->size);
}

static void check_entries(struct node *n, unsigned log)
{
	const struct ram_log *l = &n->log[log], *truth = &n->world->truth[log];

	if (log == n->own || log_forks(n->world, log))
		return;
	if (l->count > truth->count) {
		world_fail(n->world, n, "holds %" PRIu64 " entries of %s, which published %" PRIu64,
			   l->count, world_log_name(n->world, log), truth->count);
		return;
	}
	for (uint64_t i = n->checked[log]; i < l->count; i++) {
		if (!hash_equal(&l->level[0].hash[i], &truth->level[0].hash[i])) {
			world_fail(n->world, n, "holds a forged entry %" PRIu64 " of %s", i,
				   world_log_name(n->world, log));
			return;
		}
	}
	n->checked[log] = l->count;
}

static void check_heads(struct node *n, unsigned log)
{
	const struct ram_log *l = &n->log[log];
	const struct ram_head *h = l->head;

	if (h[HEAD_PROVED].size > h[HEAD_TARGET].size || h[HEAD_TARGET].size > h[HEAD_SEEN].size)
		world_fail(n->world, n, "heads of %s are out of order", world_log_name(n->world, log));
	/* a copy of the own log may contain a signature that no other node ever saw */
	if (log != n->own && h[HEAD_SEEN].size > n->world->truth[log].count &&
	    !log_forks(n->world, log))
		world_fail(n->world, n, "keeps a head of %s that was never signed",
			   world_log_name(n->world, log));
	if (h[HEAD_PROVED].size > l->count)
		world_fail(n->world, n, "has a proved head of %s without its entries",
			   world_log_name(n->world, log));
}

void check_node(struct node *n)
{
	const char *defect = gossip_find_defect(n->core);

	if (defect)
		world_fail(n->world, n, "%s", defect);
	/* a step changes few logs: check those each time, and all logs every 64 steps */
	if (n->pending_count + n->change_count == 0 && n->world->steps % 64 != 0)
		return;
	for (unsigned log = 0; log <= n->world->count; log++) {
		check_entries(n, log);
		check_heads(n, log);
	}
}

/* --- the end --- */

static bool is_correct(const struct node *n)
{
	return n->up && !n->lies && n->own == n->id + 1 && registry_by_name(n->registry, n->name);
}

static bool check_log(struct world *w, const struct node *n, unsigned log, char *why, size_t room)
{
	const struct ram_log *l = &n->log[log];
	const struct node *author = &w->node[log == MEMBERS_LOG ? AUTHORITY : log - 1];
	const uint64_t all = author->log[log].count;

	/* the author is in quarantine and may lack entries; test_fork_free.c checks that case */
	if (!is_correct(author) || !registry_by_name(n->registry, author->name) ||
	    (log != MEMBERS_LOG && author->in_aside))
		return true;
	if (l->count == all && l->head[HEAD_PROVED].size == all)
		return true;
	snprintf(why, room, "%s holds %" PRIu64 " entries of %s (proved %" PRIu64 ", target %" PRIu64
		 ", seen %" PRIu64 "), which recorded %" PRIu64 " (published %" PRIu64 ")", n->name,
		 l->count, world_log_name(w, log), l->head[HEAD_PROVED].size,
		 l->head[HEAD_TARGET].size, l->head[HEAD_SEEN].size, all,
		 author->log[log].head[HEAD_PROVED].size);
	return false;
}

bool check_equal(struct world *w, char *why, size_t room)
{
	for (unsigned i = 0; i < w->count; i++) {
		const struct node *n = &w->node[i];

		if (!n->up || n->lies)
			continue;
		if (!check_log(w, n, MEMBERS_LOG, why, room))
			return false;
		if (!is_correct(n))
			continue;
		for (unsigned log = 1; log <= w->count; log++) {
			if (gossip_wants_log(n->core, &w->log_id[log]) &&
			    !check_log(w, n, log, why, room))
				return false;
		}
	}
	return true;
}
