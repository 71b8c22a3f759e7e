/* HMAC as in RFC 2104, with the precomputation of its section 4. */
#include "proto/note/hmac.h"

#include <string.h>

#include "proto/tree/digest.h"

#define BLOCK_SIZE 64
#define INNER_PAD 0x36
#define OUTER_PAD 0x5c

struct hmac_key {
	struct digest inner, outer;
};

static void start_digest(struct digest *d, const uint8_t key[HMAC_KEY_SIZE], uint8_t pad)
{
	uint8_t block[BLOCK_SIZE];
	memset(block, pad, sizeof block);
	for (size_t i = 0; i < HMAC_KEY_SIZE; i++)
		block[i] ^= key[i];
	digest_init(d);
	digest_add(d, block, sizeof block);
	secret_wipe(block, sizeof block);
}

struct hmac_key *hmac_key_create(const uint8_t key[HMAC_KEY_SIZE])
{
	struct hmac_key prepared;
	start_digest(&prepared.inner, key, INNER_PAD);
	start_digest(&prepared.outer, key, OUTER_PAD);
	void *locked = secret_copy((const uint8_t *)&prepared, sizeof prepared);
	secret_wipe(&prepared, sizeof prepared);
	return locked;
}

void hmac_key_free(struct hmac_key *key)
{
	secret_free((uint8_t *)key);
}

void hmac_compute(const struct hmac_key *key, const void *data, size_t size, uint8_t out[HMAC_SIZE])
{
	struct digest d = key->inner;
	struct hash h;
	digest_add(&d, data, size);
	digest_end(&d, &h);
	d = key->outer;
	digest_add(&d, h.b, HASH_SIZE);
	digest_end(&d, &h);
	memcpy(out, h.b, HMAC_SIZE);
	secret_wipe(&h, sizeof h);
}
