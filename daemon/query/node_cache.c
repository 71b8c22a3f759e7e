/*
 * Remembers the nodes of Merkle trees that take longest to compute. The store keeps only every
 * fourth level, and most proofs share their upper nodes.
 *
 * An entry belongs to the root of one checkpoint, which determines the whole tree. The cache
 * therefore never has to be invalidated, even if a log is cut or rewritten.
 */
#include <stdlib.h>

#include "daemon/query/internal.h"

#define CACHE_ENTRIES 8192
/* A node of a lower level is rarely needed twice. */
#define LEVEL_MIN 6

struct cached_node {
	uint64_t root, position;
	struct hash hash;
};

static int read_node(void *tree, unsigned level, uint64_t index, struct hash *out)
{
	const struct cached_tree *t = tree;
	/* The two levels above a stored one need at most one hash. */
	if (level < LEVEL_MIN || level % 4 < 2)
		return t->stored.node(t->stored.ctx, level, index, out);
	const uint64_t position = (2 * index + 1) << (level - LEVEL_MIN);
	struct cached_node *n = &t->cache[(position + t->root) % CACHE_ENTRIES];
	if (n->root != t->root || n->position != position) {
		if (t->stored.node(t->stored.ctx, level, index, out) < 0)
			return -1;
		*n = (struct cached_node){ t->root, position, *out };
	}
	*out = n->hash;
	return 0;
}

void node_cache_wrap(struct queries *self, const struct checkpoint *c, struct cached_tree *t,
		     struct tree_reader *reader)
{
	if (!self->nodes && self->replication)
		self->nodes = calloc(CACHE_ENTRIES, sizeof *self->nodes);
	if (!self->nodes)
		return;
	*t = (struct cached_tree){ self->nodes, get_u64(c->root.b), *reader };
	*reader = (struct tree_reader){ .node = read_node, .ctx = t };
}

void node_cache_clear(struct queries *self)
{
	free(self->nodes);
	self->nodes = NULL;
}
