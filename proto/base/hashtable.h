/*
 * Finds the items of an array by the hash of their key. The items stay with their owner, who
 * numbers them 0, 1, 2... as they are added here; several may have the same key.
 */
#ifndef TRAC_BASE_HASHTABLE_H
#define TRAC_BASE_HASHTABLE_H

#include <stddef.h>
#include <stdint.h>

#define HASHTABLE_END UINT32_MAX

struct hashtable {
	unsigned count, room;
	struct hashtable_item *item;   /* owned; by number */
	uint32_t *bucket;              /* owned; room of them, each the number of its newest + 1 */
};

void hashtable_clear(struct hashtable *h);    /* frees */
/* Forgets the items from number count on. */
void hashtable_cut(struct hashtable *h, unsigned count);

/* Adds item number h->count. */
void hashtable_add(struct hashtable *h, uint64_t hash);
/* The newest item of that hash, then the next older one; HASHTABLE_END behind the last. */
uint32_t hashtable_find(const struct hashtable *h, uint64_t hash);
uint32_t hashtable_next(const struct hashtable *h, uint32_t item);

/* Hashes. Two numbers never have the same one; two texts may. For keys that other members choose,
 * use keyed_hash.h. */
uint64_t hash_number(uint64_t n);
uint64_t hash_text(const char *text);
uint64_t hash_data(const uint8_t *data, size_t size);

#endif
