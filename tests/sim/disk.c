/* Logs in memory. */
#include "tests/sim/disk.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Makes room for one more element than count. */
void *ram_grow(void *old, uint64_t count, uint64_t *room, size_t size)
{
	void *more;

	if (count < *room)
		return old;
	*room = *room ? 2 * *room : 8;
	more = realloc(old, *room * size);
	if (!more) {
		perror("the simulator");
		exit(70);
	}
	return more;
}

static uint8_t *copy_of(struct span s)
{
	uint64_t room = 0;
	uint8_t *copy = ram_grow(NULL, 0, &room, s.size / 8 + 1);

	if (s.size > 0)
		memcpy(copy, s.data, s.size);
	return copy;
}

void ram_replace(struct span *owned, struct span bytes)
{
	const struct span copy = { bytes.data ? copy_of(bytes) : NULL, bytes.size };

	free((void *)owned->data);
	*owned = copy;
}

static void keep_node(void *ctx, unsigned level, uint64_t index, const struct hash *hash)
{
	struct ram_level *v = &((struct ram_log *)ctx)->level[level];

	v->hash = ram_grow(v->hash, index, &v->room, sizeof *v->hash);
	v->hash[index] = *hash;
	v->count = index + 1;
}

void ram_append(struct ram_log *l, struct span entry)
{
	struct hash leaf;

	if (l->count == 0)
		frontier_init(&l->frontier);
	l->entry = ram_grow(l->entry, l->count, &l->room, sizeof *l->entry);
	l->entry[l->count++] = (struct span){ copy_of(entry), entry.size };
	hash_leaf(entry.data, entry.size, &leaf);
	frontier_append(&l->frontier, &leaf, keep_node, l);
}

void ram_clear(struct ram_log *l)
{
	for (uint64_t i = 0; i < l->count; i++)
		free((void *)l->entry[i].data);
	free(l->entry);
	for (unsigned i = 0; i < RAM_LEVELS; i++)
		free(l->level[i].hash);
	for (unsigned i = 0; i < HEAD_KINDS; i++)
		free(l->head[i].note);
	free((void *)l->evidence.data);
	free((void *)l->cosigned_note.data);
	memset(l, 0, sizeof *l);
}

void ram_cut(struct ram_log *l, uint64_t size)
{
	const struct tree_reader reader = ram_reader(l);
	struct frontier at;

	if (size >= l->count || tree_frontier(&reader, size, &at))
		return;
	while (l->count > size)
		free((void *)l->entry[--l->count].data);
	for (unsigned i = 0; i < RAM_LEVELS; i++) {
		if (l->level[i].count > size >> i)
			l->level[i].count = size >> i;
	}
	l->frontier = at;
}

bool ram_has(const struct ram_log *l, struct span entry)
{
	struct hash leaf;

	hash_leaf(entry.data, entry.size, &leaf);
	for (uint64_t i = 0; i < l->count; i++) {
		if (hash_equal(&l->level[0].hash[i], &leaf))
			return true;
	}
	return false;
}

void ram_copy(struct ram_log *to, const struct ram_log *from)
{
	ram_clear(to);
	for (uint64_t i = 0; i < from->count; i++)
		ram_append(to, from->entry[i]);
	for (unsigned i = 0; i < HEAD_KINDS; i++) {
		to->head[i] = from->head[i];
		if (from->head[i].note)
			to->head[i].note = copy_of((struct span){ from->head[i].note,
								  from->head[i].note_size });
	}
	to->cosigned = from->cosigned;
	to->fork_level = from->fork_level;
	ram_replace(&to->cosigned_note, from->cosigned_note);
	ram_replace(&to->evidence, from->evidence);
}

static int read_node(void *ctx, unsigned level, uint64_t index, struct hash *out)
{
	const struct ram_log *l = ctx;

	if (level >= RAM_LEVELS || index >= l->level[level].count)
		return -1;
	*out = l->level[level].hash[index];
	return 0;
}

struct tree_reader ram_reader(const struct ram_log *l)
{
	return (struct tree_reader){ .node = read_node, .ctx = (void *)l };
}

void ram_head_set(struct ram_log *l, enum head_kind kind, const struct checkpoint *c,
		  struct span note)
{
	struct ram_head *h = &l->head[kind];
	uint8_t *old = h->note;

	*h = c ? (struct ram_head){ c->size, c->root, copy_of(note), note.size } :
		(struct ram_head){ 0 };
	free(old);
}
