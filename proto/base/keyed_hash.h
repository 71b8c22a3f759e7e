/*
 * The hash function for in-memory tables whose keys other members choose. With a public function,
 * a member could compute keys that all fall into one bucket, and make every insertion linear.
 * The values differ from one process to the next: never store or send them.
 */
#ifndef TRAC_BASE_KEYED_HASH_H
#define TRAC_BASE_KEYED_HASH_H

#include <stddef.h>
#include <stdint.h>

#define KEYED_HASH_SEED_SIZE 16

/* Sets the secret key of this process. Call it once, with random bytes, before any table exists. */
void keyed_hash_seed(const uint8_t seed[KEYED_HASH_SEED_SIZE]);

/* SipHash-2-4 under that key. */
uint64_t keyed_hash(const void *data, size_t size);
uint64_t keyed_hash_text(const char *text);

#endif
