/* Arrays that grow. */
#include "proto/base/array.h"

#include <assert.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#define ROOM_FIRST 8u

void array_grow(void *array, unsigned *room, size_t item_size)
{
	const unsigned more = *room > 0 ? 2 * *room : ROOM_FIRST;
	void *items;
	assert(*room <= UINT_MAX / 2);
	/* copied, since a pointer to any type may lie there */
	memcpy(&items, array, sizeof items);
	items = reallocarray(items, more, item_size);
	memcpy(array, &items, sizeof items);
	*room = more;
}

void array_extend(void *array, unsigned *count, unsigned new_count, size_t item_size)
{
	char *items;
	memcpy(&items, array, sizeof items);
	items = reallocarray(items, new_count, item_size);
	memset(items + *count * item_size, 0, (new_count - *count) * item_size);
	memcpy(array, &items, sizeof items);
	*count = new_count;
}

unsigned array_sort_unique(void *items, size_t count, size_t item_size,
			   int (*compare)(const void *, const void *))
{
	char *item = items;
	unsigned kept = 0;
	if (count > 1)
		qsort(items, count, item_size, compare);
	for (size_t i = 0; i < count; i++) {
		if (kept == 0 || compare(item + (kept - 1) * item_size, item + i * item_size) != 0)
			memmove(item + kept++ * item_size, item + i * item_size, item_size);
	}
	return kept;
}
