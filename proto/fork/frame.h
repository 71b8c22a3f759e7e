/*
 * Verifies a frame, a batch of entries from a peer or a USB drive, against a signed checkpoint and
 * the entries that the node already holds.
 */
#ifndef TRAC_FORK_FRAME_H
#define TRAC_FORK_FRAME_H

#include "proto/fork/evidence.h"

/* The receiver's state of the log that a frame belongs to. */
struct frame_receiver {
	struct checkpoint target; /* verified; for a branch, the origin is that of the forked log */
	struct frontier held;
	bool is_forked;
};

enum frame_verdict {
	FRAME_VALID,    /* proved, and continues the held entries */
	FRAME_STALE,    /* unusable, but an honest peer may have sent it */
	FRAME_DIVERGES, /* proved, but its tree contradicts the held entries */
	FRAME_FORGED,   /* not part of the target's tree */
};

struct frame_hashes {
	struct hash leaf[FRAME_ENTRIES_MAX];
	struct proof proof;
	struct range_taken range; /* points to the two other fields */
};

/* Sets out for FRAME_VALID and FRAME_DIVERGES, and f for FRAME_FORGED. */
enum frame_verdict frame_verify(const struct gossip *g, const struct frame_receiver *receiver,
				const struct registry *registry, struct frame_hashes *out,
				struct fault *f);

#endif
