/* Arrays that grow, for the items that each owner keeps with a count and a room. */
#ifndef TRAC_BASE_ARRAY_H
#define TRAC_BASE_ARRAY_H

#include <stddef.h>

/* Makes room for one item behind the `count` that are there; the array may move. */
#define ARRAY_MORE(array, count, room) \
	((count) < (room) ? (void)0 : array_grow(&(array), &(room), sizeof *(array)))

/* Doubles the room. array: the address of the pointer. */
void array_grow(void *array, unsigned *room, size_t item_size);

/* Extends an array of `count` items to `new_count` items, unless it is that long already. The new
 * items are zero. */
#define ARRAY_EXTEND(array, count, new_count) \
	((new_count) <= (count) ? (void)0 \
				: array_extend(&(array), &(count), new_count, sizeof *(array)))

void array_extend(void *array, unsigned *count, unsigned new_count, size_t item_size);

/* Sorts the items, and keeps one of those that compare equal. Returns how many are left. items may
 * be NULL if count is 0. */
unsigned array_sort_unique(void *items, size_t count, size_t item_size,
			   int (*compare)(const void *, const void *));

#endif
