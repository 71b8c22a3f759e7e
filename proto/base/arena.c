/* Memory of one message, freed in one call. */
#include "proto/base/arena.h"

#include <stdlib.h>

struct chunk {
	struct chunk *next;       /* the one allocated before */
};

struct arena *arena_create(size_t block, size_t budget)
{
	block = arena_round(block);
	if (block > budget)
		block = budget;
	struct arena *a = malloc(sizeof *a + block);
	*a = (struct arena){
		.at = (uint8_t *)(a + 1),
		.left = block,
		.budget = budget - block,
		.block = block,
	};
	ASAN_POISON_MEMORY_REGION(a->at, block);
	return a;
}

bool arena_extend(struct arena *a, size_t size)
{
	size_t block = 2 * a->block;
	if (block < size)
		block = size;
	if (block > a->budget)
		block = a->budget;
	if (block < size)
		return false;
	struct chunk *c = malloc(sizeof *c + block);
	c->next = a->more;
	a->more = c;
	a->at = (uint8_t *)(c + 1);
	a->left = block;
	a->block = block;
	a->budget -= block;
	ASAN_POISON_MEMORY_REGION(a->at, block);
	return true;
}

void arena_destroy(struct arena *a)
{
	struct chunk *c = a->more;
	while (c) {
		struct chunk *next = c->next;
		free(c);
		c = next;
	}
	free(a);
}
