/*
 * Finds out which entries are about which device, with a forest of identifiers, pairs of
 * identifiers, and entries. grouping.h has the rules.
 *
 * An entry that counts (valid, not corrected, not repeated) joins its identifiers. An entry that
 * does not count is only shown with the device that it names, or with each if it was corrected.
 * Weak identifiers never join. Those of medium strength join in pairs, or when a link names them.
 */
#include "proto/grouping/internal.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/forest.h"

static void mark_nodes(struct grouping *g)
{
	uint32_t bare = NO_NODE;
	for (size_t i = 0; i < g->join_count; i++) {
		const struct join *j = &g->join[i];
		struct node *n = &g->node[j->node];
		n->counted |= g->entry[j->entry].counted;
		n->known |= j->how != MENTION_ANNOUNCED;
	}
	for (uint32_t i = 0; i < g->node_count; i++) {
		struct node *n = &g->node[i];
		n->joins = n->strength == STRONG || n->bare_serial;
		n->token = n->strength == MEDIUM ? i : NO_NODE;
		/* the nodes are sorted: a serial without maker comes before the same one with a
		 * maker */
		if (n->bare_serial)
			bare = i;
		if (n->maker_serial && bare != NO_NODE && node_same_value(g, bare, i))
			n->token = bare;
	}
}

/* --- joining --- */

/* Rank of a contested identifier; the lowest one identifies an entry best. */
static unsigned contested_rank(const struct grouping *g, uint32_t node)
{
	if (node >= g->node_count)
		return 6;
	switch (g->node[node].kind) {
	case TRAC__IDENTIFIER_KIND__IMEI:
		return 0;
	case TRAC__IDENTIFIER_KIND__GS1:
		return 1;
	case TRAC__IDENTIFIER_KIND__ASSET_TAG:
		return 2;
	case TRAC__IDENTIFIER_KIND__LABEL:
		return 3;
	case TRAC__IDENTIFIER_KIND__SERIAL:
		return 4;
	case TRAC__IDENTIFIER_KIND__BOARD_SERIAL:
	case TRAC__IDENTIFIER_KIND__CHASSIS_SERIAL:
	case TRAC__IDENTIFIER_KIND__UUID:
	case TRAC__IDENTIFIER_KIND__MAC:
	case TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL:
	case TRAC__IDENTIFIER_KIND__WWN:
	case TRAC__IDENTIFIER_KIND__PART_SERIAL:
	case TRAC__IDENTIFIER_KIND__IDENTIFIER_UNSPECIFIED:
	case _TRAC__IDENTIFIER_KIND_IS_INT_SIZE:
		break;
	}
	return 5;
}

static bool is_better(const struct grouping *g, uint32_t node, uint32_t than)
{
	if (than == NO_NODE)
		return true;
	unsigned a = contested_rank(g, node), b = contested_rank(g, than);
	return a != b ? a < b : node < than;
}

void ties_join(const struct grouping *g, uint32_t *parent)
{
	/* for each entry: the contested node it belongs to if it has no others, or NO_NODE */
	uint32_t *last = calloc((size_t)g->entry_count + 1, sizeof *last);
	bool *settled = calloc((size_t)g->entry_count + 1, sizeof *settled);
	memset(last, 0xff, ((size_t)g->entry_count + 1) * sizeof *last);
	for (size_t i = 0; i < g->link_count; i++)
		forest_unite(parent, g->link[i].low, g->link[i].high);
	for (size_t i = 0; i < g->tie_count; i++) {
		const struct tie *t = &g->tie[i];
		if (!g->contested[t->node]) {
			forest_unite(parent, t->node, entry_node(g, t->entry));
			settled[t->entry] = true;
		} else if (is_better(g, t->node, last[t->entry])) {
			last[t->entry] = t->node;
		}
	}
	for (uint32_t e = 0; e < g->entry_count; e++) {
		if (!settled[e] && last[e] != NO_NODE)
			forest_unite(parent, last[e], entry_node(g, e));
	}
	free(last);
	free(settled);
}

/*
 * Finds the device of a serial without maker: the only one that has this serial with a maker. Such
 * nodes follow directly in the sorted list.
 */
static uint32_t only_maker(struct grouping *g, uint32_t bare)
{
	uint32_t found = NO_NODE;
	for (uint32_t i = bare + 1; i < g->node_count && node_same_value(g, bare, i); i++) {
		if (!g->node[i].counted)
			continue;
		uint32_t root = forest_root(g->parent, i);
		if (found != NO_NODE && found != root)
			return NO_NODE;
		found = root;
	}
	return found;
}

static void unite_owners(const struct grouping *g, const uint32_t *owner, uint32_t *parent)
{
	for (uint32_t i = 0; i < g->node_count; i++) {
		if (owner[i] != NO_NODE)
			forest_unite(parent, i, owner[i]);
	}
}

/* Removes owners that would join contradicting devices if all were joined. */
static void refuse_owners(const struct grouping *g, uint32_t *owner)
{
	uint32_t *trial = forest_create(forest_size(g));
	bool *clash = NULL;
	memcpy(trial, g->parent, forest_size(g) * sizeof *trial);
	unite_owners(g, owner, trial);
	clash = clashes_find(g, trial);
	for (uint32_t i = 0; i < g->node_count; i++) {
		if (owner[i] != NO_NODE && clash[forest_root(trial, i)])
			owner[i] = NO_NODE;
	}
	free(trial);
	free(clash);
}

/* All owners are determined before any is joined, so that no decision depends on another. */
static void join_bare_serials(struct grouping *g)
{
	uint32_t *owner = calloc((size_t)g->node_count + 1, sizeof *owner);
	bool any = false;
	for (uint32_t i = 0; i < g->node_count; i++) {
		bool asks = g->node[i].bare_serial && !g->contested[i];
		owner[i] = asks ? only_maker(g, i) : NO_NODE;
		any |= owner[i] != NO_NODE;
	}
	if (any) {
		refuse_owners(g, owner);
		unite_owners(g, owner, g->parent);
	}
	free(owner);
}

/* --- devices of entries that do not count --- */

/* Largest number of announced devices without any other entry that are shown. The limit prevents a
 * hostile list from using much more memory than its own size. */
#define ANNOUNCED_ALONE_MAX 4096

static void drop_announced(struct grouping *g)
{
	uint32_t alone = 0;
	bool *known = calloc((size_t)forest_size(g) + 1, sizeof *known);
	for (uint32_t i = 0; i < g->node_count; i++) {
		if (g->node[i].known)
			known[forest_root(g->parent, i)] = true;
	}
	for (uint32_t i = 0; i < g->node_count; i++) {
		if (!known[forest_root(g->parent, i)] && ++alone > ANNOUNCED_ALONE_MAX)
			g->node[i].dropped = true;
	}
	free(known);
}

/* The device with which an entry that does not count is shown: one that it names and that other
 * entries also name, else the first one that it names, else a device of its own. */
static uint32_t shown_root(struct grouping *g, uint32_t e)
{
	uint32_t best = NO_NODE, first = NO_NODE;
	for (size_t i = g->first[e]; i < g->first[e + 1]; i++) {
		uint32_t node = g->join[i].node;
		if (g->join[i].how != MENTION_DEVICE || !g->node[node].joins)
			continue;
		if (g->node[node].counted && !g->contested[node])
			return forest_root(g->parent, node);
		if (g->node[node].counted && is_better(g, node, best))
			best = node;
		if (first == NO_NODE)
			first = node;
	}
	if (best == NO_NODE)
		best = first == NO_NODE ? entry_node(g, e) : first;
	return forest_root(g->parent, best);
}

/* An event that its author took back joins nothing: it is shown with each device that it names. */
static bool stands_alone(const struct grouping *g, const struct join *j)
{
	return g->entry[j->entry].is_corrected && g->node[j->node].joins
	       && !g->contested[j->node];
}

static void set_roots(struct grouping *g)
{
	for (uint32_t e = 0; e < g->entry_count; e++) {
		uint32_t root = g->entry[e].counted ? forest_root(g->parent, entry_node(g, e))
						    : shown_root(g, e);
		for (size_t i = g->first[e]; i < g->first[e + 1]; i++) {
			struct join *j = &g->join[i];
			const bool is_of_entry = j->how == MENTION_DEVICE
				|| (j->how == MENTION_ANNOUNCED && g->node[j->node].is_shared
				    && g->join[g->first[e]].how == MENTION_DEVICE);
			if (is_of_entry && !stands_alone(g, j))
				j->root = root;
			else if (j->met != NO_NODE)
				j->root = forest_root(g->parent, j->met);
			else if (j->how == MENTION_ANNOUNCED && g->node[j->node].dropped)
				j->root = NO_NODE;
			else
				j->root = forest_root(g->parent, j->node);
		}
	}
}

/* --- all stages --- */

static void join_all(struct grouping *g)
{
	group_links_find(g);
	pairs_find(g);
	conflicts_find(g);
	g->parent = forest_create(forest_size(g));
	ties_join(g, g->parent);
	join_bare_serials(g);
}

static void find_groups(struct grouping *g, struct groups *out)
{
	grouping_collect(g);
	mark_nodes(g);
	join_all(g);
	arrivals_find(g);
	drop_announced(g);
	set_roots(g);
	members_list(g, out);
	idents_list(g, out);
}

void groups_find(const struct group_entry *entry, unsigned count, struct groups *out)
{
	struct grouping g = { .entry = entry, .entry_count = count };
	memset(out, 0, sizeof *out);
	find_groups(&g, out);
	grouping_clear(&g);
}

void groups_clear(struct groups *g)
{
	free(g->member);
	free(g->named);
	free(g->reason);
	memset(g, 0, sizeof *g);
}

size_t group_end(const struct groups *g, size_t first)
{
	size_t end = first;
	while (end < g->member_count && g->member[end].group == g->member[first].group)
		end++;
	return end;
}
