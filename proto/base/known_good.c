/* A small table in which what comes later replaces another with the same place. */
#include "proto/base/known_good.h"

#include <assert.h>
#include <stdatomic.h>
#include <string.h>

/* 512 KiB: the texts of a thousand devices. A process that judges nothing never touches them. */
#define PLACE_BITS 13
/* Longer texts are rare, and are judged each time. */
#define ROOM 52

struct good {
	const void *rule;              /* NULL: the place is free */
	atomic_bool busy;              /* another thread reads or writes this place */
	uint8_t size;
	int16_t answer;
	uint8_t bytes[ROOM];
};

/* Multiplicative hashing, eight bytes at a time. A collision costs only a new evaluation. */
static size_t place_of(const void *rule, struct span what)
{
	const uint64_t odd = UINT64_C(0x9e3779b97f4a7c15);
	uint64_t hash = (uintptr_t)rule * odd, word = 0;
	for (size_t at = 0; at + sizeof word < what.size; at += sizeof word) {
		memcpy(&word, what.data + at, sizeof word);
		hash = (hash ^ word) * odd;
		hash ^= hash >> 32;
	}
	if (what.size >= sizeof word) {
		memcpy(&word, what.data + what.size - sizeof word, sizeof word);
	} else {
		for (size_t at = 0; at < what.size; at++)
			word = word << 8 | what.data[at];
	}
	return (hash ^ word) * odd >> (64 - PLACE_BITS);
}

/* Returns the place, which is then busy, or NULL: nobody waits for a memory aid. */
static inline struct good *take_place(const void *rule, struct span what)
{
	static alignas(64) struct good good[1 << PLACE_BITS];
	struct good *g;
	if (what.size > ROOM)
		return NULL;
	g = &good[place_of(rule, what)];
	return atomic_exchange_explicit(&g->busy, true, memory_order_acquire) ? NULL : g;
}

static void leave(struct good *g)
{
	atomic_store_explicit(&g->busy, false, memory_order_release);
}

bool known_answer(const void *rule, struct span what, int *answer)
{
	struct good *g = take_place(rule, what);
	bool good;
	if (!g)
		return false;
	good = g->rule == rule && g->size == what.size && !memcmp(g->bytes, what.data, what.size);
	*answer = g->answer;
	leave(g);
	return good;
}

void now_known_answer(const void *rule, struct span what, int answer)
{
	assert(answer >= INT16_MIN && answer <= INT16_MAX);
	struct good *g = take_place(rule, what);
	if (!g)
		return;
	g->rule = rule;
	g->answer = (int16_t)answer;
	g->size = (uint8_t)what.size;
	memcpy(g->bytes, what.data, what.size);
	leave(g);
}

bool is_known_good(const void *rule, struct span what)
{
	int ignored;
	return known_answer(rule, what, &ignored);
}

void now_known_good(const void *rule, struct span what)
{
	now_known_answer(rule, what, 0);
}
