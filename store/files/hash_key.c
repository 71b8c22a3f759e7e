/* Reads the hash key, and hashes and encrypts with it. */
#include "store/files/hash_key.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <sodium.h>

#include "store/files/keyfile.h"

/* Each row has its own key, which is derived from its nonce, so the cipher's nonce is constant. */
static const uint8_t cipher_nonce[crypto_secretbox_NONCEBYTES];
static_assert(HASH_KEY_OVERHEAD == HASH_KEY_INPUT_SIZE + crypto_secretbox_MACBYTES, "row format");

static int derive_key(const char *home, uint8_t key[HMAC_KEY_SIZE], struct fault *f)
{
	static const char use[] = "tracd key for hashes v1";
	char path[PATH_MAX + sizeof "/keys/sign.key"];
	uint8_t seed[HMAC_KEY_SIZE];
	snprintf(path, sizeof path, "%s/keys/sign.key", home);
	if (keyfile_read_copy(path, seed, f) < 0)
		return -1;
	secret_hmac(seed, use, sizeof use - 1, key);
	secret_wipe(seed, sizeof seed);
	return 0;
}

struct hmac_key *hash_key_open(const char *home, bool creates, struct fault *f)
{
	char path[PATH_MAX + sizeof "/" HASH_KEY_PATH];
	uint8_t bytes[HMAC_KEY_SIZE];
	snprintf(path, sizeof path, "%s/" HASH_KEY_PATH, home);
	const bool exists = access(path, F_OK) == 0;
	int rc = !exists   ? derive_key(home, bytes, f)
		 : creates ? keyfile_read(path, bytes, f)
			   : keyfile_read_copy(path, bytes, f);
	if (rc == 0 && !exists && creates)
		rc = keyfile_create(path, bytes, f);
	struct hmac_key *key = rc == 0 ? hmac_key_create(bytes) : NULL;
	secret_wipe(bytes, sizeof bytes);
	if (rc == 0 && !key)
		fault_set(f, FAULT_FULL, "not enough memory for keys");
	return key;
}

void hash_key_compute(const struct hmac_key *key, char use, const uint8_t in[HASH_KEY_INPUT_SIZE],
		      uint8_t out[HMAC_SIZE])
{
	uint8_t text[1 + HASH_KEY_INPUT_SIZE] = { (uint8_t)use };
	memcpy(text + 1, in, HASH_KEY_INPUT_SIZE);
	hmac_compute(key, text, sizeof text, out);
}

void hash_key_encrypt(const struct hmac_key *key, char use, struct span plain, uint8_t *out)
{
	uint8_t row_key[HMAC_SIZE];
	hash_key_compute(key, use, out, row_key);
	crypto_secretbox_easy(out + HASH_KEY_INPUT_SIZE, plain.data, plain.size, cipher_nonce,
			      row_key);
	secret_wipe(row_key, sizeof row_key);
}

bool hash_key_decrypt(const struct hmac_key *key, char use, struct span sealed, uint8_t *out)
{
	uint8_t row_key[HMAC_SIZE];
	if (sealed.size <= HASH_KEY_OVERHEAD)
		return false;
	hash_key_compute(key, use, sealed.data, row_key);
	const int rc = crypto_secretbox_open_easy(out, sealed.data + HASH_KEY_INPUT_SIZE,
						  sealed.size - HASH_KEY_INPUT_SIZE, cipher_nonce,
						  row_key);
	secret_wipe(row_key, sizeof row_key);
	return rc == 0;
}
