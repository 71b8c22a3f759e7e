/*
 * Makes and verifies the inclusion proofs of many leaves of one tree. The paths of nearby leaves
 * differ only at their lower end, so the rest is not computed again. The results are those of
 * tree_inclusion() and inclusion_verify().
 */
#ifndef TRAC_TREE_NEARBY_H
#define TRAC_TREE_NEARBY_H

#include "proto/tree/tree.h"

/* Replaces the proof of leaf `previous` with that of leaf `index` in the same tree. A proof without
 * hashes is computed from the start. */
int tree_inclusion_after(const struct tree_reader *t, uint64_t previous, uint64_t index,
			 uint64_t size, struct proof *proof);

/* The nodes of the last path that was hashed, from the root down. Start with a zeroed one. */
struct path_cache {
	struct cached_node {
		bool is_set;
		struct hash left, right, hash;
	} node[PROOF_HASHES_MAX];
};

/* cache may be NULL. */
int inclusion_verify_cached(uint64_t index, uint64_t size, const struct hash *leaf,
			    const struct proof *proof, const struct hash *root,
			    struct path_cache *cache);

#endif
