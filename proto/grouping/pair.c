/*
 * Pairs of identifiers of medium strength. One alone proves nothing: two real machines have had the
 * same UUID. Two equal ones are sufficient. A serial with a maker equals the same serial without
 * one.
 */
#include <stdlib.h>

#include "proto/base/array.h"
#include "proto/grouping/internal.h"

/* Largest number of tokens used from one entry, which limits the pairs that a hostile entry can
 * create. Further tokens, in sort order, are ignored on all nodes alike. */
#define ENTRY_TOKENS_MAX 8

/* Two tokens in one entry. */
struct seen {
	uint32_t a, b, entry;
};

struct sightings {
	struct seen *item;        /* owned */
	size_t count;
	unsigned room;
};

static int compare_tokens(const void *left, const void *right)
{
	uint32_t a = *(const uint32_t *)left, b = *(const uint32_t *)right;
	return (a > b) - (a < b);
}

static bool joins_device(const struct grouping *g, size_t join)
{
	return g->join[join].how == MENTION_DEVICE
	       && g->entry[g->join[join].entry].counted;
}

/* Lists the tokens of an entry, sorted and without duplicates. */
static unsigned entry_tokens(const struct grouping *g, uint32_t e,
			     uint32_t out[2 * EVENT_IDENTIFIERS_MAX])
{
	unsigned count = 0, kept = 0;
	for (size_t i = g->first[e]; i < g->first[e + 1]; i++) {
		uint32_t token = g->node[g->join[i].node].token;
		if (joins_device(g, i) && token != NO_NODE && count < 2 * EVENT_IDENTIFIERS_MAX)
			out[count++] = token;
	}
	qsort(out, count, sizeof *out, compare_tokens);
	for (unsigned i = 0; i < count; i++) {
		if (kept == 0 || out[kept - 1] != out[i])
			out[kept++] = out[i];
	}
	return kept < ENTRY_TOKENS_MAX ? kept : ENTRY_TOKENS_MAX;
}

static void add_seen(struct sightings *s, uint32_t a, uint32_t b, uint32_t entry)
{
	ARRAY_MORE(s->item, s->count, s->room);
	s->item[s->count++] = (struct seen){ a, b, entry };
}

static void see_entry(const struct grouping *g, uint32_t e, struct sightings *s)
{
	uint32_t token[2 * EVENT_IDENTIFIERS_MAX];
	unsigned count = entry_tokens(g, e, token);
	for (unsigned i = 0; i < count; i++) {
		for (unsigned k = i + 1; k < count; k++)
			add_seen(s, token[i], token[k], e);
	}
}

static int compare_seen(const void *left, const void *right)
{
	const struct seen *x = left, *y = right;
	if (x->a != y->a)
		return x->a < y->a ? -1 : 1;
	if (x->b != y->b)
		return x->b < y->b ? -1 : 1;
	return (x->entry > y->entry) - (x->entry < y->entry);
}

static bool same_pair(const struct seen *x, const struct seen *y)
{
	return x->a == y->a && x->b == y->b;
}

/* Keeps the pairs that at least two entries share, and their ties. */
static void keep_shared(struct grouping *g, const struct sightings *s)
{
	for (size_t i = 0, end; i < s->count; i = end) {
		for (end = i + 1; end < s->count && same_pair(&s->item[i], &s->item[end]);)
			end++;
		if (end - i < 2)
			continue;
		uint32_t node = g->node_count + g->pair_count;
		g->pair[g->pair_count++] = (struct pair){ s->item[i].a, s->item[i].b };
		for (size_t k = i; k < end; k++)
			g->tie[g->tie_count++] = (struct tie){ node, s->item[k].entry };
	}
}

bool node_is_of_board(const struct node *n)
{
	return n->kind == TRAC__IDENTIFIER_KIND__UUID
	       || n->kind == TRAC__IDENTIFIER_KIND__BOARD_SERIAL;
}

/* True if an entry names neither a strong identifier nor a serial. */
static bool is_bare(const struct grouping *g, uint32_t e)
{
	for (size_t i = g->first[e]; i < g->first[e + 1]; i++) {
		const struct node *n = &g->node[g->join[i].node];
		if (joins_device(g, i) && (n->strength == STRONG || n->bare_serial))
			return false;
	}
	return true;
}

static void tie_nodes(struct grouping *g)
{
	for (size_t i = 0; i < g->join_count; i++) {
		const struct join *j = &g->join[i];
		const struct node *n = &g->node[j->node];
		if (joins_device(g, i)
		    && (n->joins || (node_is_of_board(n) && is_bare(g, j->entry))))
			g->tie[g->tie_count++] = (struct tie){ j->node, j->entry };
	}
}

static int compare_ties(const void *left, const void *right)
{
	const struct tie *a = left, *b = right;
	if (a->node != b->node)
		return a->node < b->node ? -1 : 1;
	return (a->entry > b->entry) - (a->entry < b->entry);
}

void ties_sort(struct grouping *g)
{
	g->tie_count = array_sort_unique(g->tie, g->tie_count, sizeof *g->tie, compare_ties);
}

void pairs_find(struct grouping *g)
{
	struct sightings s = { .item = NULL };
	for (uint32_t e = 0; e < g->entry_count; e++)
		see_entry(g, e, &s);
	if (s.count > 0)
		qsort(s.item, s.count, sizeof *s.item, compare_seen);
	g->pair = calloc(s.count + 1, sizeof *g->pair);
	g->tie = calloc(g->join_count + s.count + 1, sizeof *g->tie);
	tie_nodes(g);
	keep_shared(g, &s);
	ties_sort(g);
	free(s.item);
}
