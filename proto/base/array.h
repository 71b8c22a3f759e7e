/* Arrays that grow, for the items that each owner keeps with a count and a room. */
#ifndef TRAC_BASE_ARRAY_H
#define TRAC_BASE_ARRAY_H

#include <stdbool.h>
#include <stddef.h>

/* Makes room for one item behind the `count` that are there; the array may move. false: there is
 * no memory, and nothing has changed. */
#define ARRAY_MORE(array, count, room) \
	((count) < (room) || array_grow(&(array), &(room), sizeof *(array)))

/* Doubles the room. array: the address of the pointer. */
bool array_grow(void *array, unsigned *room, size_t item_size);

/* Extends an array of `count` items to `new_count` items, unless it is that long already. The new
 * items are zero. Returns false, and changes nothing, if memory is short. */
#define ARRAY_EXTEND(array, count, new_count) \
	((new_count) <= (count) || array_extend(&(array), &(count), new_count, sizeof *(array)))

bool array_extend(void *array, unsigned *count, unsigned new_count, size_t item_size);

#endif
