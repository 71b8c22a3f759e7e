/*
 * The verdict on a bundle whose proofs are valid. trac verify refuses a file that has a defect, and
 * every writer of such a file must report it. The page /verify has the same rule in isSure(). Pure.
 */
#ifndef TRAC_BUNDLE_DEFECT_H
#define TRAC_BUNDLE_DEFECT_H

#include "proto/bundle/completeness.h"

enum bundle_defect {
	DEFECT_NONE,
	DEFECT_SIGNER_REVOKED,
	DEFECT_ATTESTATION_DAMAGED,
	DEFECT_INCOMPLETE, /* A hub has attested entries that the bundle lacks. */
	DEFECT_MEMBERS_FORKED,
	DEFECT_CONTESTED,
	DEFECT_UNSIGNED,
	DEFECT_VOID, /* A certificate may have void entries, because it does not rely on them. */
};

/* Returns the first defect in that order. `attested` is NULL for a bundle without attestations.
 * `signer` is the member that issues a certificate, or NULL for a bundle by itself. */
enum bundle_defect bundle_find_defect(const struct opened_bundle *b,
				      const struct completeness *attested, const char *signer);

#endif
