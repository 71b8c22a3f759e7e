/*
 * The compact form of a bundle's entries, in which a hub answers a large lookup. It leaves out what
 * the asker can supply: the entries that it stores, and every hash that it can compute. The asker
 * expands it to an ordinary bundle, which it must then verify. doc/spec/protocol.md specifies the
 * format. Pure.
 */
#ifndef TRAC_BUNDLE_COMPACT_H
#define TRAC_BUNDLE_COMPACT_H

#include "proto/base/arena.h"
#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "proto/tree/tree.h"
#include "proto/wire/bundle.pb-c.h"

/* The asker stores the first `held` entries of each of these logs. */
struct held_logs {
	Trac__KnownHead *const *log;
	size_t count;
};

/* Counts the entries of the bundle that the asker does not store. */
size_t compact_count_lacking(const Trac__Bundle *b, struct held_logs held);
/* Writes the entries of a bundle that this node has made, and removes them from the bundle. An
 * outline has the content of no entry. The caller checks out->failed. */
void compact_write(Trac__Bundle *b, struct held_logs held, bool is_outline, struct buffer *out);

/* What the asker supplies. */
struct compact_source {
	/* Selects a stored log for the calls that follow. Returns false if there is none. */
	bool (*select)(void *ctx, const char *origin, struct tree_reader *tree);
	bool (*read)(void *ctx, uint64_t index, struct span *entry);
	void *ctx;
	const Trac__Bundle *other; /* The entries of an outline are taken from it. May be NULL. */
};

struct compact_answer {
	const Trac__Bundle *bundle; /* without entries */
	struct span bytes;
	bool is_outline;
};

/* The bundle borrows from the answer and from the source. */
struct expanded_bundle {
	Trac__Bundle bundle;
	struct arena *arena; /* owned */
	/* These flags are also set after a failure. If either is set, an invalid proof is no
	 * evidence against the hub, because the hub did not supply all of it. */
	bool uses_stored, uses_other;
};

/* FAULT_INPUT: the answer is malformed. FAULT_ABSENT: the source lacks an entry or a hash. Call
 * compact_clear() in either case. */
int compact_expand(struct expanded_bundle *out, const struct compact_answer *answer,
		   const struct compact_source *source, struct fault *f);
void compact_clear(struct expanded_bundle *e);

#endif
