/*
 * Opens a bundle and checks every proof in it with nothing but the authority's public key. A bundle
 * with an invalid proof is refused as a whole. Only entries marked pending need no proof; they are
 * returned as pending. Pure.
 */
#ifndef TRAC_BUNDLE_BUNDLE_H
#define TRAC_BUNDLE_BUNDLE_H

#include "proto/bundle/member_log.h"
#include "proto/fork/evidence.h"
#include "proto/members/cosign.h"
#include "proto/members/registry.h"
#include "proto/wire/bundle.pb-c.h"

#define BUNDLE_VERSION 1

enum line_proof {
	LINE_PROVED,       /* in the signed checkpoint of its author */
	LINE_PENDING,      /* recorded, but not yet in a signed checkpoint */
	LINE_REVOKED,      /* void, because its author was revoked from this or an earlier index;
	                    * proved unless tree_size is 0 */
	LINE_ORPHAN,       /* proved, in a closed log, but not shown to lead to the end at which it
	                    * was closed. It still counts, once for each event id, unless it is
	                    * forked. In a revoked member's log, only forked entries are orphans. */
};

struct proved_entry {
	const struct member *author;    /* in opened_bundle.registry */
	uint64_t index;
	uint64_t tree_size;             /* size of the checkpoint; 0: pending */
	enum line_proof proof;
	const struct closed_log *closed;   /* its log; NULL: the author's current log */
	bool branch;                    /* in the other branch of a forked log, which the node
	                                 * stores beside the first one */
	bool is_forked;                 /* The other branch is not proved to have this entry. */
	bool contested;                 /* The same, and the authority has chosen no branch yet. */
	bool counts;                    /* in states and figures. Forked ones do if they are in
	                                 * the final version of their log. Other forked ones, and
	                                 * void ones, do only if they report a failed wipe
	                                 * (proto/event/wipe.h). */
	struct span bytes;              /* borrowed from the bundle */
};

/* The epoch of its log. */
unsigned bundle_epoch(const struct proved_entry *e);
/* Writes its name for people, as member_reference() does. */
const char *bundle_reference(const struct proved_entry *e, char out[REFERENCE_MAX]);

/* A log of the bundle, with the hubs whose cosignatures on its checkpoint were verified. */
/* Returns true if the authority has ended a fork, and the entry is not proved to be in its
 * choice. */
static inline bool entry_is_discarded(const struct proved_entry *e)
{
	return e->is_forked && e->proof == LINE_ORPHAN;
}

struct proved_log {
	const char *origin;             /* borrowed from the bundle */
	bool branch;                    /* the other branch of that log */
	const struct member *author;    /* NULL: the authority's member log */
	const struct verifier *key;     /* signed the checkpoint; NULL: there is none */
	struct span text;               /* borrowed from the bundle: of the checkpoint, or empty */
	uint64_t size;                  /* of the checkpoint; 0: there is none */
	struct hash root;
	bool has_end;                   /* The checkpoint begins with the log's final version. */
	unsigned first, count;          /* its range in entry[]; empty for the member log */
	uint64_t vouched_size;          /* size that the hubs vouch for: that of the checkpoint, or
	                                 * a smaller one that covers all proved entries */
	struct vouches vouches;
};

/* A log that is proved to have been signed in two histories. */
struct proved_fork {
	const char *origin;             /* borrowed from the bundle */
	const struct member *author;    /* NULL: the authority's member log */
	const char *from;               /* who showed the other branch, by the node's word; or "" */
	struct fork_evidence evidence;
};

struct opened_bundle {
	const struct registry *registry;   /* of its member log, or as given */
	struct registry *folded;        /* owned; NULL: registry is borrowed */
	struct member_log *shared;      /* set by bundle_open_own(), which borrows from it */
	Trac__Bundle *message;          /* owned */
	unsigned count;
	struct proved_entry *entry;     /* owned; grouped by log, ordered by index */
	unsigned log_count;
	struct proved_log *log;         /* owned; the member log first */
	unsigned fork_count;
	struct proved_fork *fork;       /* owned */
};

/*
 * Opens a bundle. authority_key is the configured key of the network's authority. FAULT_INPUT:
 * bytes is not a bundle. FAULT_UNPROVED: a proof is invalid; the message names log and index. Free
 * b with bundle_clear().
 */
int bundle_open(struct opened_bundle *b, struct span bytes,
		const uint8_t authority_key[KEY_SIZE], struct fault *f);
/* The same without copying the entries and proofs: bytes must outlive b. */
int bundle_open_in_place(struct opened_bundle *b, struct span bytes,
			 const uint8_t authority_key[KEY_SIZE], struct fault *f);
/*
 * Like bundle_open_in_place(), for an answer of this node's tracd. With `trusts_node`, the hubs'
 * signatures in admissions are not verified again.
 *
 * *kept is NULL, or the member log of an earlier answer. If it has the root that the bundle states,
 * it takes the place of the bundle's own entries, which may be missing. Otherwise it is released
 * and replaced. It becomes NULL if the member log is invalid.
 */
int bundle_open_own(struct opened_bundle *b, struct span bytes,
		    const uint8_t authority_key[KEY_SIZE], bool trusts_node,
		    struct member_log **kept, struct fault *f);
/* The same as bundle_open() for an answer to somebody who has the member log: it holds only its
 * checkpoint, and members, which must outlive b, is the rest. */
int bundle_open_among(struct opened_bundle *b, struct span bytes, const struct registry *members,
		      struct fault *f);
void bundle_clear(struct opened_bundle *b);

/* True if the member log is forked, so that members and revocations are in doubt. */
bool bundle_members_forked(const struct opened_bundle *b);

/* Counts the entries that no checkpoint covers, including void ones. Anyone can invent them. */
unsigned bundle_count_unsigned(const struct opened_bundle *b);

/* Converts hashes to a proof. -1: they are too many or have the wrong size. */
int bundle_proof(struct proof *p, const ProtobufCBinaryData *hash, size_t count);

/* Verifies the forks of a bundle whose logs and entries are verified. Used only by bundle.c. */
int bundle_forks(struct opened_bundle *b, struct fault *f);

/* Whether this log of the bundle has a copy that says the same as an entry without a name
 * (proto/redaction/erases.h). The entry may be of another bundle. */
bool bundle_has_copy(const struct opened_bundle *b, const struct proved_log *l,
		     const struct proved_entry *e);

#endif
