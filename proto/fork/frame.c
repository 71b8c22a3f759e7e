/* Verifies received entries with their Merkle range proof. */
#include "proto/fork/frame.h"

#include <string.h>

#include "proto/members/confirmed.h"
#include "proto/wire/unpack.h"

/* A tombstone that a hub has confirmed has the hash of the entry that it replaces. Returns false if
 * the frame has a tombstone that no known hub has confirmed. */
static bool hash_entries(const struct gossip *g, const struct registry *registry,
			 const char *origin, struct hash leaf[FRAME_ENTRIES_MAX])
{
	bool confirmed = true;
	for (uint32_t i = 0; i < g->frame.count; i++) {
		const struct span entry = g->frame.entry[i];
		Trac__Event *e = gap_read(entry);
		const bool good = e && e->gap[0]->index == g->frame.start + i
				  && gap_is_confirmed(registry, origin, e->gap[0]);

		hash_leaf(entry.data, entry.size, &leaf[i]);
		if (good)
			memcpy(leaf[i].b, e->gap[0]->hash.data, HASH_SIZE);
		confirmed = confirmed && (!e || good);
		unpack_free(e);
	}
	return confirmed;
}

enum frame_verdict frame_verify(const struct gossip *g, const struct frame_receiver *receiver,
				const struct registry *registry, struct frame_hashes *out,
				struct fault *f)
{
	const struct checkpoint *c = &receiver->target;
	const uint64_t start = g->frame.start, count = g->frame.count;
	const unsigned long long end = start + count;
	bool confirmed;
	if (g->frame.tree_size != c->size || start != receiver->held.size)
		return FRAME_STALE;
	if (end > c->size) {
		fault_set(f, FAULT_UNPROVED,
			  "a peer sent entries %llu to %llu of a log, but the "
			  "log has only %llu entries",
			  (unsigned long long)start, end, (unsigned long long)c->size);
		return FRAME_FORGED;
	}
	confirmed = hash_entries(g, registry, c->origin, out->leaf);
	out->proof.count = g->frame.proof_count;
	if (out->proof.count > 0)
		memcpy(out->proof.hash, g->frame.proof, (size_t)out->proof.count * HASH_SIZE);
	out->range = (struct range_taken){ start, count, c->size, out->leaf, &out->proof };
	if (!range_verify(start, count, c->size, out->leaf, &out->proof, &c->root, &receiver->held))
		return FRAME_VALID;
	if (!range_verify(start, count, c->size, out->leaf, &out->proof, &c->root, NULL))
		return FRAME_DIVERGES;
	/* The frame may belong to the other branch, and have been requested before the target
	 * changed. Or the sender may know a hub that was admitted recently. */
	if (receiver->is_forked || !confirmed)
		return FRAME_STALE;
	fault_set(f, FAULT_UNPROVED,
		  "a peer sent entries %llu to %llu of the log %s, but "
		  "they do not match that log's signed checkpoint of "
		  "%llu entries",
		  (unsigned long long)start, end, c->origin, (unsigned long long)c->size);
	return FRAME_FORGED;
}
