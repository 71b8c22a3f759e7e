/*
 * The findings of a certificate as data, for the page /verify, which cannot recompute them. The
 * summary is one of the signed comment lines after the last page (proof_shape.c):
 *
 *	% reports devices=116 reused=95 claimed=120 left=3 failed=1
 *
 * claimed is the number of devices that an attestation must cover (struct claim).
 * A finding that concerns no device is omitted.
 */
#ifndef TRAC_CERTIFICATE_PROOF_SUMMARY_H
#define TRAC_CERTIFICATE_PROOF_SUMMARY_H

#include "proto/base/bytes.h"
#include "proto/donation/donation.h"

#define SUMMARY_BYTES_MAX 1024

void proof_summary_write(const struct donation *p, unsigned claimed, struct buffer *out);
/* Returns false if the comment lines contain a summary other than that of p. */
bool proof_summary_matches(const struct donation *p, unsigned claimed, struct span lines);

#endif
