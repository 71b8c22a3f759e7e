/*
 * SHA-256 of data that arrives in pieces, such as files too large to hold in memory. hash_bytes()
 * of tree.h hashes a single buffer.
 */
#ifndef TRAC_TREE_DIGEST_H
#define TRAC_TREE_DIGEST_H

#include "proto/tree/tree.h"

/* Opaque; large enough for the state of the hash library. */
struct digest {
	alignas(16) uint8_t state[128];
};

void digest_init(struct digest *d);
void digest_add(struct digest *d, const void *data, size_t size);
/* Writes the hash of everything added. The digest must not be used afterwards. */
void digest_end(struct digest *d, struct hash *out);

#endif
