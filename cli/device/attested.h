/* Obtains the attestations of hubs for a bundle, and reports what they establish. */
#ifndef TRAC_DEVICE_ATTESTED_H
#define TRAC_DEVICE_ATTESTED_H

#include "cli/device/query.h"
#include "proto/bundle/completeness.h"
#include "proto/donation/donation.h"

/* --- attested_claim.c: free(out->device) is due, also after a failure --- */

/* The claim of a bundle by itself: the devices that its query names. */
int claim_of_bundle(struct claim *out, const struct view *v, struct fault *f);
/* The claim of a certificate: the devices in p, which were selected from v by choice. */
int claim_of_certificate(struct claim *out, const struct view *v, const struct donation *p,
			 const struct donor_choice *choice, struct fault *f);

/* --- attested_fetch.c --- */

/* How often a caller repeats its lookup because a hub lists entries that the result lacks. */
#define ATTESTED_LOOKUPS_MAX 3

/*
 * Asks hubs to attest the claim, and adds the attestations that count to k->bytes. Having none is
 * not an error. Returns 1, and adds nothing, if the caller should repeat its lookup and this call;
 * attempt counts these calls from 1. After the last one, such a hub is left out with a warning on
 * err. Call completeness_clear() in any case.
 */
int attested_fetch(struct completeness *out, struct query *k, const struct claim *claim,
		   unsigned attempt, FILE *err, struct fault *f);

/* --- attested_text.c --- */

#define ATTESTED_TEXT 1024
/* "complete as of DATE, according to hubs A and B", or why it is not attested. The result depends
 * only on c and the language, so that a certificate can print it. Returns out. */
const char *attested_sentence(const struct completeness *c, bool french, char out[ATTESTED_TEXT]);
/* Prints that sentence after its label, and the reference of each missing entry. */
void attested_print(const struct completeness *c, bool french, FILE *out);
json_t *attested_json(const struct completeness *c);
#define ATTESTED_JSON \
	"\"attestation\": {\"state\": \"complete\", \"incomplete\" or \"none\", \"hubs\": [name],\n" \
	" \"time\": time or null, \"days_old\": N, \"lagging\": bool (no attesting hub was up to date),\n" \
	" \"donor\": string or null (the named devices only),\n" \
	" \"devices\": N, \"devices_covered\": N, \"missing\": [reference], \"differs\": bool}"
/* Fails with FAULT_UNPROVED if a hub contradicts the bundle at path. */
int attested_refuse(const struct completeness *c, const char *path, struct fault *f);

#endif
