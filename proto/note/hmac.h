/*
 * HMAC-SHA-256 for a key that is used many times. The key is hashed once, which halves the work for
 * a short message, and digest.h uses the processor's SHA instructions. The results equal those of
 * secret_hmac().
 */
#ifndef TRAC_NOTE_HMAC_H
#define TRAC_NOTE_HMAC_H

#include "proto/note/secret.h"

struct hmac_key;

/* Prepares a key in locked memory. Returns NULL if there is no memory. */
struct hmac_key *hmac_key_create(const uint8_t key[HMAC_KEY_SIZE]);
void hmac_key_free(struct hmac_key *key); /* wipes it; accepts NULL */

void hmac_compute(const struct hmac_key *key, const void *data, size_t size,
		  uint8_t out[HMAC_SIZE]);

#endif
