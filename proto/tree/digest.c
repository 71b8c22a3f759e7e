/*
 * SHA-256 by nettle, which uses the SHA instructions of the processor; libsodium does not. Hashing
 * dominates every profile of tracd: 0.12 us a node instead of 0.67.
 */
#include "proto/tree/digest.h"

#include <assert.h>
#include <nettle/sha2.h>
#include <nettle/version.h>

static_assert(sizeof(struct sha256_ctx) <= sizeof(struct digest), "the state fits");

void digest_init(struct digest *d)
{
	sha256_init((void *)d->state);
}

void digest_add(struct digest *d, const void *data, size_t size)
{
	sha256_update((void *)d->state, size, data);
}

void digest_end(struct digest *d, struct hash *out)
{
#if NETTLE_VERSION_MAJOR >= 4
	sha256_digest((void *)d->state, out->b);
#else
	sha256_digest((void *)d->state, HASH_SIZE, out->b);
#endif
}
