/*
 * Producers of roots and proofs. Each walks down the recursion of RFC 6962 in a loop, from the top
 * of the tree, and reverses the order of the hashes at the end.
 */
#include "proto/tree/tree.h"

#include "proto/tree/nearby.h"
#include "proto/tree/split.h"

/*
 * Root of the leaves [lo, hi), which must be a subtree of the recursion: lo is
 * then a multiple of every perfect subtree that [lo, hi) is made of.
 */
static int subtree_root(const struct tree_reader *t, uint64_t lo, uint64_t hi, struct hash *out)
{
	const uint64_t size = hi - lo;
	struct hash left;
	bool begun = false;
	for (uint64_t rest = size; rest; rest &= rest - 1) {
		const unsigned level = (unsigned)__builtin_ctzll(rest);

		hi -= UINT64_C(1) << level;
		if (t->node(t->ctx, level, hi >> level, begun ? &left : out))
			return -1;
		if (begun)
			hash_node(&left, out, out);
		begun = true;
	}
	return 0;
}

static int push_subtree(const struct tree_reader *t, uint64_t lo, uint64_t hi, struct proof *p)
{
	assert(p->count < PROOF_HASHES_MAX);
	return subtree_root(t, lo, hi, &p->hash[p->count++]);
}

static void turn_round(struct proof *p, unsigned from)
{
	for (unsigned a = from, b = p->count; a + 1 < b; a++) {
		const struct hash h = p->hash[a];

		p->hash[a] = p->hash[--b];
		p->hash[b] = h;
	}
}

int tree_root(const struct tree_reader *t, uint64_t size, struct hash *out)
{
	if (size == 0) {
		hash_bytes("", 0, out);
		return 0;
	}
	return subtree_root(t, 0, size, out);
}

int tree_frontier(const struct tree_reader *t, uint64_t size, struct frontier *out)
{
	frontier_init(out);
	for (unsigned level = 0; level < 64; level++) {
		if (!(size >> level & 1))
			continue;
		/* the last perfect subtree of this level has index (size >> level) - 1 */
		if (t->node(t->ctx, level, (size >> level) - 1, &out->node[level]))
			return -1;
	}
	out->size = size;
	return 0;
}

int tree_inclusion_after(const struct tree_reader *t, uint64_t previous, uint64_t index,
			 uint64_t size, struct proof *proof)
{
	uint64_t lo = 0, hi = size;
	bool is_shared = proof->count > 0;
	turn_round(proof, 0);
	proof->count = 0;
	if (index >= size)
		return -1;
	/* RFC 6962 2.1.1: "PATH(m, D[n]) = PATH(m, D[0:k]) : MTH(D[k:n]) for
	 * m < k; and PATH(m, D[n]) = PATH(m - k, D[k:n]) : MTH(D[0:k]) for
	 * m >= k" */
	while (hi - lo > 1) {
		const uint64_t mid = lo + split_of(hi - lo);
		const bool is_left = index < mid;

		is_shared = is_shared && is_left == (previous < mid);
		if (is_shared)
			proof->count++;
		else if (push_subtree(t, is_left ? mid : lo, is_left ? hi : mid, proof))
			return -1;
		*(is_left ? &hi : &lo) = mid;
	}
	turn_round(proof, 0);
	return 0;
}

int tree_inclusion(const struct tree_reader *t, uint64_t index, uint64_t size, struct proof *out)
{
	out->count = 0;
	return tree_inclusion_after(t, 0, index, size, out);
}

int tree_consistency(const struct tree_reader *t, uint64_t from, uint64_t to, struct proof *out)
{
	uint64_t lo = 0, hi = to;
	out->count = 0;
	if (from > to)
		return -1;
	if (from == 0)
		return 0;
	/* RFC 6962 2.1.2: "SUBPROOF(m, D[n], b) = SUBPROOF(m, D[0:k], b) :
	 * MTH(D[k:n])" if m <= k, else "SUBPROOF(m - k, D[k:n], false) :
	 * MTH(D[0:k])" */
	while (hi != from) {
		const uint64_t mid = lo + split_of(hi - lo);

		if (from <= mid) {
			if (push_subtree(t, mid, hi, out))
				return -1;
			hi = mid;
		} else {
			if (push_subtree(t, lo, mid, out))
				return -1;
			lo = mid;
		}
	}
	/* "SUBPROOF(m, D[m], false) = {MTH(D[m])}"; with true the result is empty, because the
	 * verifier already has that root */
	if (lo > 0 && push_subtree(t, lo, hi, out))
		return -1;
	turn_round(out, 0);
	return 0;
}

int tree_range(const struct tree_reader *t, uint64_t start, uint64_t end,
	       uint64_t size, struct proof *out)
{
	uint64_t lo = 0, hi = size;
	unsigned left_count;
	out->count = 0;
	if (start >= end || end > size)
		return -1;
	for (unsigned level = 64; level-- > 0;) {
		if (!(start >> level & 1))
			continue;
		if (t->node(t->ctx, level, (start >> level) - 1, &out->hash[out->count++]))
			return -1;
	}
	left_count = out->count;
	while (hi != end) {
		const uint64_t mid = lo + split_of(hi - lo);

		if (end > mid) {
			lo = mid;
			continue;
		}
		if (push_subtree(t, mid, hi, out))
			return -1;
		hi = mid;
	}
	turn_round(out, left_count);
	return 0;
}

int inclusion_move(const struct proved_leaf *is, const struct proved_leaf *beside,
		   struct proof *out)
{
	const uint64_t by = beside->index, differ = is->index ^ by;
	const unsigned level = differ ? 63 - (unsigned)__builtin_clzll(differ) : 0;
	const uint64_t last = is->index | ((UINT64_C(1) << level) - 1);
	struct hash h = beside->leaf;
	unsigned used = 0;
	if (!differ) {
		*out = beside->proof;
		return 0;
	}
	if (last >= is->size || last >= beside->size)
		return -1;
	/* up to where both meet: there each is in the sibling of the other */
	for (unsigned k = 0; k < level; k++) {
		const uint64_t sibling = by >> k ^ 1;

		if (sibling << k >= beside->size)
			continue;
		assert(used < beside->proof.count);
		if (by >> k & 1)
			hash_node(&beside->proof.hash[used++], &h, &h);
		else
			hash_node(&h, &beside->proof.hash[used++], &h);
	}
	assert(level <= is->proof.count && used < beside->proof.count);
	*out = is->proof;
	out->hash[level] = h;
	out->count = level + 1;
	for (used++; used < beside->proof.count; used++)
		out->hash[out->count++] = beside->proof.hash[used];
	return 0;
}
