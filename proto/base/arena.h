/*
 * The memory of one message, which is freed in one call. When the first block is full, further
 * blocks are allocated up to a budget.
 */
#ifndef TRAC_BASE_ARENA_H
#define TRAC_BASE_ARENA_H

#include <stddef.h>
#include <stdint.h>
#include <string.h>

/* AddressSanitizer reports any access to the part of a block that is not handed out. A gap after
 * each allocation also reveals an overflow into the next one. */
#ifdef __SANITIZE_ADDRESS__
#include <sanitizer/asan_interface.h>
#define ARENA_GAP 8
#else
#define ASAN_POISON_MEMORY_REGION(at, size) ((void)0)
#define ASAN_UNPOISON_MEMORY_REGION(at, size) ((void)0)
#define ARENA_GAP 0
#endif

struct chunk;

/* Stands at the start of the first block. */
struct arena {
	struct chunk *more;       /* further blocks, the newest first */
	uint8_t *at;              /* free part of the newest block */
	size_t left;              /* size of that part */
	size_t budget;            /* bytes that further blocks may take */
	size_t block;             /* size of the newest block */
};

/* Creates an arena with a first block of this size, but at most budget. budget limits all blocks
 * together. */
struct arena *arena_create(size_t block, size_t budget);
void arena_destroy(struct arena *a);

/* Starts a further block of at least this size. false: over budget. */
bool arena_extend(struct arena *a, size_t size);

#define ARENA_ALIGNMENT sizeof(uint64_t)

static inline size_t arena_round(size_t size)
{
	return (size + ARENA_ALIGNMENT - 1) & ~(ARENA_ALIGNMENT - 1);
}

/* Returns memory aligned for every type of a message. NULL: over budget. */
static inline void *arena_alloc(struct arena *a, size_t size)
{
	if (size > SIZE_MAX - ARENA_ALIGNMENT - ARENA_GAP)
		return NULL;
	const size_t padded = arena_round(size) + ARENA_GAP;
	if (padded > a->left && !arena_extend(a, padded))
		return NULL;
	void *at = a->at;
	a->at += padded;
	a->left -= padded;
	ASAN_UNPOISON_MEMORY_REGION(at, size);
	return at;
}

/* The same, filled with zeros. */
static inline void *arena_calloc(struct arena *a, size_t size)
{
	void *at = arena_alloc(a, size);
	return at ? memset(at, 0, size) : NULL;
}

#endif
