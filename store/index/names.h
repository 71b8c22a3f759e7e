/*
 * Derived: the normalised value of every identifier that occurs in an indexed event. It helps users
 * who know how a serial begins, or who misread it. Key: 'n', look-alike form, 0, exact value.
 * Values that begin alike and values that look alike are therefore adjacent, and one order serves
 * both searches. The names are written together with the index and kept in memory until then.
 */
#ifndef TRAC_INDEX_NAMES_H
#define TRAC_INDEX_NAMES_H

#include "store/index/index.h"

#define NAME_KEY_MAX (2 * TEXT_MAX + 2)

/* Size of the names in memory. 16 MiB are more than INDEX_TAIL_MAX events with ten values need, and
 * also enough for a single entry of 64 KiB. */
#define NAMES_TAIL_MAX (16 * 1024 * 1024)

struct names_tail {
	struct buffer rows;        /* u16 size and key, in order of arrival; may repeat */
	size_t ordered;            /* of rows, which order has */
	unsigned count, room;
	uint32_t *order;           /* owned; where each begins, in the order of keys */
};

void names_init(struct names_tail *n);
void names_clear(struct names_tail *n);
/* Adds a value. false: full. */
bool names_put(struct names_tail *n, const void *value, size_t size);
/* Removes the values added since rows.used had this value. */
void names_cut(struct names_tail *n, size_t used);
struct names_list {
	unsigned count;
	struct span *key;          /* owned; borrowed from the tail */
};
/* The keys in the tail that begin with prefix, and whose value has the text inside, ascending and
 * without duplicates. */
void names_find(struct names_tail *n, struct span prefix, const char *inside,
		struct names_list *out);

/* Writes the key of a value, a string of the index (SORTED_NAME). Returns its size; 0: the value
 * cannot have a key. */
size_t name_key(uint8_t to[NAME_KEY_MAX], const void *value, size_t size);
/* Reads the value from a key. false: the row is damaged. */
bool name_value(struct span key, char value[TEXT_MAX + 1]);

#endif
