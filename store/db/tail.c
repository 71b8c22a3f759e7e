/* Keeps the groups of the tail alive for as long as the store or a reader needs them. */
#include "store/db/tail.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "store/db/db_internal.h"

struct tail_group *tail_group_create(const struct span *entry, unsigned count)
{
	size_t size = sizeof(struct tail_group) + count * sizeof *entry;
	for (unsigned i = 0; i < count; i++)
		size += entry[i].size;
	struct tail_group *g = malloc(size);
	*g = (struct tail_group){ .users = 1, .count = count };
	uint8_t *to = (uint8_t *)(g->entry + count);
	for (unsigned i = 0; i < count; to += entry[i++].size)
		g->entry[i] = (struct span){ memcpy(to, entry[i].data, entry[i].size),
					     entry[i].size };
	return g;
}

void store_add_to_tail(struct store *s, struct tail_group *g)
{
	g->previous = s->tail;
	s->tail = g;
}

bool store_has_tail(const struct store *s)
{
	return s->tail != NULL;
}

const struct tail_group *txn_tail(const struct txn *t)
{
	return t->write ? NULL : t->tail;
}

void tail_release(struct tail_group *g)
{
	while (g && atomic_fetch_sub(&g->users, 1) == 1) {
		struct tail_group *previous = g->previous;
		free(g);
		g = previous;
	}
}

/* The journal limits the number of groups, and with it the depth of this recursion. */
static void store_groups(struct txn *t, const struct tail_group *g)
{
	if (g == t->tail)
		return;
	store_groups(t, g->previous);
	g->store(t, g);
}

void tail_follow(struct txn *t, const struct store *s)
{
	struct tail_group *newest = s->tail;
	if (newest == t->tail)
		return;
	if (t->write) {
		store_groups(t, newest);
		identity_note_journal(t, newest->sequence);
	}
	atomic_fetch_add(&newest->users, 1);
	tail_release(t->tail);
	t->tail = newest;
}
