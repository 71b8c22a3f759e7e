/* SipHash under a key of the process. */
#include "proto/base/keyed_hash.h"

#include <assert.h>
#include <sodium.h>
#include <string.h>

static uint8_t key[KEYED_HASH_SEED_SIZE];

void keyed_hash_seed(const uint8_t seed[KEYED_HASH_SEED_SIZE])
{
	memcpy(key, seed, sizeof key);
}

uint64_t keyed_hash(const void *data, size_t size)
{
	uint64_t hash;
	static_assert(sizeof key == crypto_shorthash_KEYBYTES, "SipHash key");
	static_assert(sizeof hash == crypto_shorthash_BYTES, "SipHash value");
	crypto_shorthash((uint8_t *)&hash, data, size, key);
	return hash;
}

uint64_t keyed_hash_text(const char *text)
{
	return keyed_hash(text, strlen(text));
}
