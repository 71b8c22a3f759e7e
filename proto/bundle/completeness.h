/* Compares a bundle with the attestations of hubs, by the rules of doc/spec/bundle.md. Pure. */
#ifndef TRAC_BUNDLE_COMPLETENESS_H
#define TRAC_BUNDLE_COMPLETENESS_H

#include "proto/bundle/attestation.h"
#include "proto/bundle/bundle.h"

/* What a file claims to answer. It is derived from the file, never from an attestation. */
struct claim {
	char donor[TEXT_MAX + 1]; /* all devices of this donor, as donor_number() gives it; or "" */
	bool *device;             /* owned; for each entry: whether it stands for a device */
	unsigned device_count;
	const char *signer; /* of a certificate, who cannot attest it; NULL: a bundle by itself */
	int64_t made_ms;
};

/* Why an attestation does not count. */
enum attestation_flaw {
	FLAW_NONE,
	FLAW_INVALID,  /* malformed, or not signed by a hub other than the certificate's signer */
	FLAW_QUESTION, /* about another donor, or fewer devices */
	FLAW_BEHIND,   /* the hub held less of a log than the bundle shows to exist */
	FLAW_FORKED,   /* an entry of the bundle is contested, so hubs may hold different ones */
};

struct missing_entry {
	char log[MEMBER_NAME_MAX + 4]; /* "alpha", or "alpha/2" in a later epoch */
	uint64_t index;
};

struct completeness {
	/* The hubs whose attestations count, in the order of admission, and what they cover. */
	unsigned hub_count;
	const struct member *hub[ATTESTATIONS_MAX]; /* borrowed from the bundle */
	int64_t time_ms;                            /* of the earliest one */
	unsigned days_old;                          /* when the file was made */
	bool is_lagging;                            /* all of them say so of themselves */
	char donor[TEXT_MAX + 1];                   /* "": only the devices that were named */
	unsigned covered, device_count;             /* devices of the claim */
	enum attestation_flaw flaw;                 /* of one that does not count */
	bool is_damaged; /* One is malformed, or has a false signature. */
	/* What any hub lists and the bundle lacks, ordered by log and index. */
	unsigned missing_count, missing_room;
	struct missing_entry *missing; /* owned */
	bool differs;                  /* a hub holds other entries under the same references */
};

/* How many entries of this log a hub must hold to attest the bundle. */
uint64_t completeness_size_needed(const struct opened_bundle *b, const struct proved_log *l);

/* all: attestations, one after another. Call completeness_clear(). */
void completeness_check(struct completeness *out, const struct opened_bundle *b, struct span all,
			const struct claim *claim);
/* The same with the attestations that the bundle carries. */
void completeness_read(struct completeness *out, const struct opened_bundle *b,
		       const struct claim *claim);
void completeness_clear(struct completeness *c);

static inline bool completeness_is_refuted(const struct completeness *c)
{
	return c->missing_count > 0 || c->differs;
}

#endif
