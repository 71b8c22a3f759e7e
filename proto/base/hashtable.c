/* A hash table with chains: the newest item of each bucket first. */
#include "proto/base/hashtable.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* A power of two. */
#define ROOM_FIRST 64u

struct hashtable_item {
	uint64_t hash;
	uint32_t next;                 /* number of an older item of the bucket + 1; 0: none */
};

void hashtable_clear(struct hashtable *h)
{
	free(h->item);
	free(h->bucket);
	*h = (struct hashtable){ 0 };
}

static uint32_t *bucket_of(const struct hashtable *h, uint64_t hash)
{
	return &h->bucket[hash & (h->room - 1)];
}

static void link_item(struct hashtable *h, uint32_t item)
{
	uint32_t *bucket = bucket_of(h, h->item[item].hash);
	h->item[item].next = *bucket;
	*bucket = item + 1;
}

void hashtable_cut(struct hashtable *h, unsigned count)
{
	assert(count <= h->count);
	if (count == 0 && h->count > 0) {
		memset(h->bucket, 0, h->room * sizeof *h->bucket);
		h->count = 0;
	}
	/* the newest first, so that each bucket is left as it was before that item */
	while (h->count > count) {
		const struct hashtable_item *i = &h->item[--h->count];

		*bucket_of(h, i->hash) = i->next;
	}
}

static void grow(struct hashtable *h)
{
	const unsigned room = h->room > 0 ? 2 * h->room : ROOM_FIRST;
	struct hashtable_item *item = reallocarray(h->item, room, sizeof *item);
	uint32_t *bucket = calloc(room, sizeof *bucket);
	h->item = item;
	free(h->bucket);
	h->bucket = bucket;
	h->room = room;
	for (uint32_t i = 0; i < h->count; i++)
		link_item(h, i);
}

void hashtable_add(struct hashtable *h, uint64_t hash)
{
	if (h->count == h->room)
		grow(h);
	h->item[h->count].hash = hash;
	link_item(h, h->count++);
}

/* From item number at - 1 on, along the bucket. */
static uint32_t seek(const struct hashtable *h, uint32_t at, uint64_t hash)
{
	while (at > 0 && h->item[at - 1].hash != hash)
		at = h->item[at - 1].next;
	return at > 0 ? at - 1 : HASHTABLE_END;
}

uint32_t hashtable_find(const struct hashtable *h, uint64_t hash)
{
	return h->count > 0 ? seek(h, *bucket_of(h, hash), hash) : HASHTABLE_END;
}

uint32_t hashtable_next(const struct hashtable *h, uint32_t item)
{
	return seek(h, h->item[item].next, h->item[item].hash);
}

/* The finaliser of SplitMix64: each step can be undone, so no two numbers meet. */
uint64_t hash_number(uint64_t n)
{
	n = (n ^ n >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
	n = (n ^ n >> 27) * UINT64_C(0x94d049bb133111eb);
	return n ^ n >> 31;
}

/* FNV-1a, then mixed, since the lowest bits choose the bucket. */
uint64_t hash_data(const uint8_t *data, size_t size)
{
	uint64_t h = UINT64_C(14695981039346656037);
	for (size_t i = 0; i < size; i++)
		h = (h ^ data[i]) * UINT64_C(1099511628211);
	return hash_number(h);
}

uint64_t hash_text(const char *text)
{
	return hash_data((const uint8_t *)text, strlen(text));
}
