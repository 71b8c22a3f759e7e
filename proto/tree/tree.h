/*
 * The RFC 6962 Merkle tree over the entries of a log, with SHA-256.
 *
 * leaf = SHA-256(0x00 || entry), node = SHA-256(0x01 || left || right). The root of the empty tree
 * is SHA-256(""). A tree of n leaves splits at the largest power of two below n. Pure: nodes are
 * read through a struct tree_reader.
 *
 * The perfect subtree (level, index) covers the leaves [index << level, (index + 1) << level).
 */
#ifndef TRAC_TREE_TREE_H
#define TRAC_TREE_TREE_H

#include <stddef.h>
#include <stdint.h>

#include "proto/base/limits.h"

#define HASH_SIZE 32

struct hash {
	uint8_t b[HASH_SIZE];
};

void hash_bytes(const void *data, size_t size, struct hash *out);   /* plain SHA-256 */
void hash_leaf(const void *entry, size_t size, struct hash *out);
void hash_node(const struct hash *left, const struct hash *right, struct hash *out);
bool hash_equal(const struct hash *a, const struct hash *b);

/*
 * The frontier (compact range) of [0, size): node[k] is the root of the rightmost perfect subtree
 * of 2^k leaves, for each bit k that is set in size. It is all the state that appending and
 * computing the root need.
 */
struct frontier {
	uint64_t size;
	struct hash node[64];
};

void frontier_init(struct frontier *f);
/* Appends a leaf. done() is called for each perfect subtree that the leaf completes, level 0 first;
 * done may be NULL. */
void frontier_append(struct frontier *f, const struct hash *leaf,
		     void (*done)(void *ctx, unsigned level, uint64_t index,
				  const struct hash *hash), void *ctx);
void frontier_root(const struct frontier *f, struct hash *out);

/* Callback that reads the root of a perfect subtree. Returns 0, or -1 when it is missing. */
struct tree_reader {
	int (*node)(void *ctx, unsigned level, uint64_t index, struct hash *out);
	void *ctx;
};

struct proof {
	unsigned count;
	struct hash hash[PROOF_HASHES_MAX];
};

/* Producers return -1 when the arguments are out of order or a node cannot be read. */
int tree_root(const struct tree_reader *t, uint64_t size, struct hash *out);
int tree_frontier(const struct tree_reader *t, uint64_t size, struct frontier *out);
/* Audit path of RFC 6962 2.1.1 for leaf index in a tree of size leaves, the leaf's sibling
 * first. */
int tree_inclusion(const struct tree_reader *t, uint64_t index, uint64_t size, struct proof *out);
/* Consistency proof of RFC 6962 2.1.2; empty when from is 0 or equal to to. */
int tree_consistency(const struct tree_reader *t, uint64_t from, uint64_t to, struct proof *out);
/*
 * Range proof of the leaves [start, end) in a tree of size leaves. It holds the perfect subtrees
 * that cover [0, start), left to right (these are the nodes of frontier(start), highest level
 * first), then the subtrees that cover [end, size), left to right. Each maximal subtree of the RFC
 * 6962 recursion that lies wholly right of end is one hash.
 */
int tree_range(const struct tree_reader *t, uint64_t start, uint64_t end,
	       uint64_t size, struct proof *out);

/* Verifiers are pure and return 0 when the proof holds, else -1. */
int inclusion_verify(uint64_t index, uint64_t size, const struct hash *leaf,
		     const struct proof *proof, const struct hash *root);
int consistency_verify(uint64_t from, uint64_t to, const struct hash *from_root,
		       const struct hash *to_root, const struct proof *proof);
/*
 * Moves an inclusion proof to another tree of the same log, with what that tree proves of a second
 * leaf, beside. out needs to be verified. -1: this one does not tell enough: the largest subtree
 * that has the leaf and not the other one must be perfect in both trees.
 */
struct proved_leaf {
	uint64_t index, size;           /* of the tree */
	struct hash leaf;
	struct proof proof;
};
int inclusion_move(const struct proved_leaf *is, const struct proved_leaf *beside,
		   struct proof *out);
/*
 * Proves that leaf[0..count) are the leaves [start, start + count) of the tree with this size and
 * root. before is the caller's frontier of [0, start): the proof must continue it, so that new
 * entries follow the stored ones. NULL skips this comparison.
 */
int range_verify(uint64_t start, uint64_t count, uint64_t size,
		 const struct hash *leaf, const struct proof *proof,
		 const struct hash *root, const struct frontier *before);

#endif
