/*
 * Replaces Ed25519 with a hash in large simulations, where real signatures would take minutes. The
 * linker redirects two functions of libsodium here (--wrap). All their callers are the product's.
 */
#include <string.h>

#include "proto/tree/digest.h"
#include "tests/sim/world.h"

int real_sign(uint8_t *signature, unsigned long long *signature_size, const uint8_t *message,
	      unsigned long long size,
	      const uint8_t *secret) __asm__("__real_crypto_sign_detached");
int wrap_sign(uint8_t *signature, unsigned long long *signature_size, const uint8_t *message,
	      unsigned long long size,
	      const uint8_t *secret) __asm__("__wrap_crypto_sign_detached");
int real_verify(const uint8_t *signature, const uint8_t *message, unsigned long long size,
		const uint8_t *key) __asm__("__real_crypto_sign_verify_detached");
int wrap_verify(const uint8_t *signature, const uint8_t *message, unsigned long long size,
		const uint8_t *key) __asm__("__wrap_crypto_sign_verify_detached");

static bool are_fake;

void signatures_set_fake(bool fake)
{
	are_fake = fake;
}

static void sign_with_hash(uint8_t signature[SIGNATURE_SIZE], const uint8_t *message, size_t size,
			   const uint8_t key[KEY_SIZE])
{
	struct digest d;
	struct hash h;
	digest_init(&d);
	digest_add(&d, key, KEY_SIZE);
	digest_add(&d, message, size);
	digest_end(&d, &h);
	memcpy(signature, h.b, HASH_SIZE);
	memcpy(signature + HASH_SIZE, h.b, HASH_SIZE);
}

int wrap_sign(uint8_t *signature, unsigned long long *signature_size, const uint8_t *message,
	      unsigned long long size, const uint8_t *secret)
{
	if (!are_fake)
		return real_sign(signature, signature_size, message, size, secret);
	/* A secret key of libsodium is the seed followed by the public key. */
	sign_with_hash(signature, message, size, secret + KEY_SEED_SIZE);
	return 0;
}

int wrap_verify(const uint8_t *signature, const uint8_t *message, unsigned long long size,
		const uint8_t *key)
{
	uint8_t expected[SIGNATURE_SIZE];
	if (!are_fake)
		return real_verify(signature, message, size, key);
	sign_with_hash(expected, message, size, key);
	return memcmp(signature, expected, SIGNATURE_SIZE) ? -1 : 0;
}
