/*
 * The hash key, keys/hash.key. It makes identifiers that others cannot guess, and encrypts rows of
 * the private database. It is derived from the node's first signing key, so a node that has
 * replaced its signing key cannot derive it again.
 */
#ifndef TRAC_FILES_HASH_KEY_H
#define TRAC_FILES_HASH_KEY_H

#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "proto/note/hmac.h"

#define HASH_KEY_PATH "keys/hash.key"
#define HASH_KEY_INPUT_SIZE 16
/* An encrypted row begins with a nonce of that size, and has an authenticator. */
#define HASH_KEY_OVERHEAD (HASH_KEY_INPUT_SIZE + 16)

/* Reads the key of a data directory, for hmac_key_free(). If the file is missing, the key is
 * derived from keys/sign.key, and with `creates` it is also written. Returns NULL on failure. */
struct hmac_key *hash_key_open(const char *home, bool creates, struct fault *f);

/* Hashes an input for one purpose, so that no purpose reveals the results of another: 'a' aliases,
 * 'b' receipts of tokens, 'c' commitments, 'f' files, 'g' gifts, 'h' household sums, 'i' ids, 'k'
 * search keys, 'l' links, 'm' and 's' monthly reports, 'r' recipients, 't' texts in the journal,
 * 'v' the key's check value, 'x' removals, 'R' the first recovery code, 'T' keys of totals. */
void hash_key_compute(const struct hmac_key *key, char use, const uint8_t in[HASH_KEY_INPUT_SIZE],
		      uint8_t out[HMAC_SIZE]);

/* Writes plain.size + HASH_KEY_OVERHEAD bytes. `out` must begin with a new random nonce. */
void hash_key_encrypt(const struct hmac_key *key, char use, struct span plain, uint8_t *out);
/* Writes sealed.size - HASH_KEY_OVERHEAD bytes. Returns false for another key or damaged bytes. */
bool hash_key_decrypt(const struct hmac_key *key, char use, struct span sealed, uint8_t *out);

#endif
