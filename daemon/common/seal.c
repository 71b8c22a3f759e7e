/* Sealed boxes, and secret boxes with a key for each. */
#include "daemon/common/seal.h"

#include <assert.h>
#include <sodium.h>

static_assert(SEAL_BYTES == crypto_box_SEALBYTES, "the seal");
static_assert(LINK_KEY_SIZE == crypto_box_PUBLICKEYBYTES, "CURVE keys are those of crypto_box");
static_assert(LOCK_KEY_SIZE == crypto_secretbox_KEYBYTES, "the key of a lock");
static_assert(LOCK_BYTES == crypto_secretbox_MACBYTES, "the lock");

/* A key is used only once, so the nonce may be the same for all. */
static const uint8_t nonce[crypto_secretbox_NONCEBYTES];

int seal_make(const uint8_t to[LINK_KEY_SIZE], struct span bytes, uint8_t *out)
{
	return sodium_init() < 0 ? -1 : crypto_box_seal(out, bytes.data, bytes.size, to);
}

int seal_open(const uint8_t public[LINK_KEY_SIZE], const uint8_t secret[LINK_KEY_SIZE],
	      struct span sealed, uint8_t *out)
{
	if (sealed.size < SEAL_BYTES || sodium_init() < 0)
		return -1;
	return crypto_box_seal_open(out, sealed.data, sealed.size, public, secret);
}

void lock_make(const uint8_t key[LOCK_KEY_SIZE], struct span bytes, uint8_t *out)
{
	crypto_secretbox_easy(out, bytes.data, bytes.size, nonce, key);
}

int lock_open(const uint8_t key[LOCK_KEY_SIZE], struct span locked, uint8_t *out)
{
	if (locked.size < LOCK_BYTES)
		return -1;
	return crypto_secretbox_open_easy(out, locked.data, locked.size, nonce, key);
}
