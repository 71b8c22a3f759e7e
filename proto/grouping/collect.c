/* Reads the entries: their identifiers become the nodes of grouping, and their links join nodes. */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/grouping/internal.h"

/* Kinds are stored as letters, so that keys contain no NUL and no tab except their own. */
#define KIND_LETTER 'A'

struct collecting {
	struct grouping *g;
	uint32_t entry;
};

static int add_join(void *ctx, const struct ident *id, enum mention how)
{
	const struct collecting *c = ctx;
	struct grouping *g = c->g;
	ARRAY_MORE(g->join, g->join_count, g->join_room);
	struct join *j = &g->join[g->join_count++];
	*j = (struct join){ .text = g->text.used, .entry = c->entry, .how = how, .met = NO_NODE };
	write_u8(&g->text, (uint8_t)(KIND_LETTER + id->kind));
	write_bytes(&g->text, id->value, strlen(id->value));
	write_u8(&g->text, '\t');
	write_bytes(&g->text, id->scope, strlen(id->scope) + 1);
	return 0;
}

/* --- nodes --- */

static const char *key_at(const struct grouping *g, size_t text)
{
	return (const char *)g->text.data + text;
}

const char *node_text(const struct grouping *g, uint32_t node)
{
	assert(node < g->node_count);
	return key_at(g, g->node[node].text);
}

bool node_same_value(const struct grouping *g, uint32_t a, uint32_t b)
{
	const char *x = node_text(g, a), *y = node_text(g, b);
	const char *tab = strchr(x, '\t');
	assert(tab);
	return strncmp(x, y, (size_t)(tab - x) + 1) == 0;
}

void node_ident(const struct grouping *g, uint32_t node, struct ident *out)
{
	const char *key = node_text(g, node);
	const char *tab = strchr(key, '\t');
	assert(tab);
	size_t size = (size_t)(tab - key) - 1;
	size_t scope = strlen(tab + 1);
	assert(size <= TEXT_MAX && scope <= TEXT_MAX);
	memset(out, 0, sizeof *out);
	out->kind = (Trac__IdentifierKind)(key[0] - KIND_LETTER);
	out->strength = g->node[node].is_shared ? WEAK : g->node[node].strength;
	memcpy(out->value, key + 1, size);
	memcpy(out->scope, tab + 1, scope);
}

struct keyed {
	const char *key; /* borrowed from grouping.text, which is complete */
	struct join *join;
};

static int compare_keys(const void *left, const void *right)
{
	const struct keyed *a = left, *b = right;
	return strcmp(a->key, b->key);
}

/* The strength of an identifier depends only on its kind and scope, so it is the same for all
 * entries with this key. */
static enum strength key_strength(Trac__IdentifierKind kind, bool scoped)
{
	Trac__Identifier i = TRAC__IDENTIFIER__INIT;
	struct ident id;
	i.kind = kind;
	i.value = "";
	i.maker = i.scope = scoped ? "x" : "";
	ident_normalise(&i, &id);
	return id.strength;
}

static void node_init(const struct grouping *g, struct node *n, size_t text)
{
	const char *key = key_at(g, text);
	Trac__IdentifierKind kind = (Trac__IdentifierKind)(key[0] - KIND_LETTER);
	bool scoped = key[strlen(key) - 1] != '\t';
	*n = (struct node){ .text = text, .kind = kind };
	n->strength = key_strength(kind, scoped);
	n->bare_serial = kind == TRAC__IDENTIFIER_KIND__SERIAL && !scoped;
	n->maker_serial = kind == TRAC__IDENTIFIER_KIND__SERIAL && scoped;
}

static void make_nodes(struct grouping *g)
{
	struct keyed *sorted = calloc(g->join_count + 1, sizeof *sorted);
	g->node = calloc(g->join_count + 1, sizeof *g->node);
	for (size_t i = 0; i < g->join_count; i++)
		sorted[i] = (struct keyed){ key_at(g, g->join[i].text), &g->join[i] };
	qsort(sorted, g->join_count, sizeof *sorted, compare_keys);
	for (size_t i = 0; i < g->join_count; i++) {
		if (i == 0 || compare_keys(&sorted[i - 1], &sorted[i]) != 0)
			node_init(g, &g->node[g->node_count++], sorted[i].join->text);
		sorted[i].join->node = g->node_count - 1;
	}
	free(sorted);
}

void grouping_collect(struct grouping *g)
{
	buffer_init(&g->text, SIZE_MAX);
	g->first = calloc((size_t)g->entry_count + 1, sizeof *g->first);
	for (uint32_t e = 0; e < g->entry_count; e++) {
		g->first[e] = g->join_count;
		/* A correction belongs to the devices of its target. */
		if (g->entry[e].target == NO_ENTRY)
			event_mentions(g->entry[e].event, g->entry[e].author, add_join,
				       &(struct collecting){ g, e });
	}
	g->first[g->entry_count] = g->join_count;
	make_nodes(g);
}

/* --- links --- */

/* A link or a split that counts. The last one for a pair of identifiers decides. */
struct link_event {
	struct identity_link link;
	bool is_link;
};

static int compare_links(const void *left, const void *right)
{
	const struct identity_link *a = &((const struct link_event *)left)->link;
	const struct identity_link *b = &((const struct link_event *)right)->link;
	if (a->low != b->low)
		return a->low < b->low ? -1 : 1;
	if (a->high != b->high)
		return a->high < b->high ? -1 : 1;
	return (a->entry > b->entry) - (a->entry < b->entry);
}

/* Reads both ends of a link. Returns false if the event does not count, or if one end cannot
 * identify a device. */
static bool read_link(const struct grouping *g, uint32_t entry, struct link_event *out)
{
	const struct group_entry *e = &g->entry[entry];
	const struct join *j = &g->join[g->first[entry]];
	if (!e->counted || e->event->body_case != TRAC__EVENT__BODY_IDENTITY_LINKED)
		return false;
	if (g->first[entry + 1] - g->first[entry] != 2)
		return false;
	if (g->node[j[0].node].strength == WEAK || g->node[j[1].node].strength == WEAK)
		return false;
	Trac__LinkDirection direction = e->event->identity_linked->direction;
	if (direction != TRAC__LINK_DIRECTION__LINK && direction != TRAC__LINK_DIRECTION__SPLIT)
		return false;
	bool ordered = j[0].node < j[1].node;
	out->link.low = j[ordered ? 0 : 1].node;
	out->link.high = j[ordered ? 1 : 0].node;
	out->link.entry = entry;
	out->is_link = direction == TRAC__LINK_DIRECTION__LINK;
	return true;
}

static bool same_pair(const struct link_event *a, const struct link_event *b)
{
	return a->link.low == b->link.low && a->link.high == b->link.high;
}

static void keep_last(struct grouping *g, struct link_event *all, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if ((i + 1 < count && same_pair(&all[i], &all[i + 1])) || !all[i].is_link)
			continue;
		g->link[g->link_count++] = all[i].link;
		g->node[all[i].link.low].joins = true;
		g->node[all[i].link.high].joins = true;
	}
}

void group_links_find(struct grouping *g)
{
	struct link_event one;
	size_t count = 0;
	for (uint32_t i = 0; i < g->entry_count; i++)
		count += read_link(g, i, &one);
	if (count == 0)
		return;
	struct link_event *all = calloc(count, sizeof *all);
	g->link = calloc(count, sizeof *g->link);
	count = 0;
	for (uint32_t i = 0; i < g->entry_count; i++)
		count += read_link(g, i, &all[count]);
	qsort(all, count, sizeof *all, compare_links);
	keep_last(g, all, count);
	free(all);
}

void grouping_clear(struct grouping *g)
{
	buffer_clear(&g->text);
	free(g->join);
	free(g->first);
	free(g->node);
	free(g->link);
	free(g->pair);
	free(g->tie);
	free(g->contested);
	free(g->agree);
	free(g->classes);
	free(g->parent);
}
