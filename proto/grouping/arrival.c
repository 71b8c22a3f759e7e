/*
 * Matches the serials that a donor announced, mostly without makers. If two makers have a serial,
 * it belongs to the device that arrived with this serial in the lot of the announcement.
 */
#include <stdlib.h>
#include <string.h>

#include "proto/base/forest.h"
#include "proto/grouping/internal.h"

/* A serial with its maker, received in a lot. */
struct arrival {
	uint32_t token;           /* the node of the serial without its maker */
	uint32_t node;
	const char *lot;          /* borrowed from lots */
};

struct lots {
	char (*name)[TEXT_MAX + 1];   /* owned; lot of each entry, "": none */
	struct arrival *arrival;      /* owned; sorted */
	size_t count;
};

static bool may_meet(const struct grouping *g, const struct join *j)
{
	return j->how == MENTION_ANNOUNCED && g->node[j->node].bare_serial
	       && g->entry[j->entry].counted;
}

static bool has_announced(const struct grouping *g)
{
	for (size_t i = 0; i < g->join_count; i++) {
		if (may_meet(g, &g->join[i]))
			return true;
	}
	return false;
}

static int compare_arrivals(const void *left, const void *right)
{
	const struct arrival *a = left, *b = right;
	if (a->token != b->token)
		return a->token < b->token ? -1 : 1;
	return strcmp(a->lot, b->lot);
}

static void lots_fill(struct lots *l, const struct grouping *g)
{
	l->name = calloc((size_t)g->entry_count + 1, sizeof *l->name);
	l->arrival = calloc(g->join_count + 1, sizeof *l->arrival);
	for (uint32_t e = 0; e < g->entry_count; e++) {
		if (g->entry[e].event->lot)
			ident_scope(g->entry[e].event->lot, l->name[e]);
	}
	for (size_t i = 0; i < g->join_count; i++) {
		const struct join *j = &g->join[i];
		const struct node *n = &g->node[j->node];
		if (j->how != MENTION_DEVICE || !n->maker_serial || n->token == NO_NODE
		    || !g->entry[j->entry].counted || l->name[j->entry][0] == '\0')
			continue;
		l->arrival[l->count++] = (struct arrival){ n->token, j->node, l->name[j->entry] };
	}
	qsort(l->arrival, l->count, sizeof *l->arrival, compare_arrivals);
}

/* Keeps one arrival for each serial and lot. Its node is NO_NODE if several devices have arrived
 * with this serial. */
static void lots_reduce(struct lots *l, const struct grouping *g)
{
	size_t kept = 0;
	for (size_t i = 0; i < l->count; i++) {
		const struct arrival *a = &l->arrival[i];
		struct arrival *last = kept > 0 ? &l->arrival[kept - 1] : NULL;
		if (!last || compare_arrivals(last, a) != 0) {
			l->arrival[kept++] = *a;
			continue;
		}
		if (last->node != NO_NODE && forest_root(g->parent, last->node)
					     != forest_root(g->parent, a->node))
			last->node = NO_NODE;
		/* if a device has several names, keep the first, so that the result does not depend
		 * on the sort */
		if (last->node != NO_NODE && a->node < last->node)
			last->node = a->node;
	}
	l->count = kept;
}

void arrivals_find(struct grouping *g)
{
	struct lots l = { .count = 0 };
	if (!has_announced(g))
		return;
	lots_fill(&l, g);
	lots_reduce(&l, g);
	for (size_t i = 0; i < g->join_count; i++) {
		struct join *j = &g->join[i];
		struct arrival wanted = { .token = j->node, .lot = l.name[j->entry] };
		if (!may_meet(g, j) || l.count == 0)
			continue;
		const struct arrival *a = bsearch(&wanted, l.arrival, l.count,
						  sizeof *l.arrival, compare_arrivals);
		j->met = a ? a->node : NO_NODE;
	}
	free(l.name);
	free(l.arrival);
}
