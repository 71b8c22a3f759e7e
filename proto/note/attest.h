/*
 * The signature under a donor's proof: a C2SP signed note by the key of the member's log. Its text
 * cannot be mistaken for a checkpoint, because the first line contains spaces and an origin cannot:
 *
 *	tracd proof of reuse v1
 *	<network>/<member>
 *	donor <SIRET, RNA or name>
 *	year <YYYY>
 *	document sha256:<hex of the PDF before this note>
 *	bundle sha256:<hex of the bundle>
 *	made <RFC 3339, UTC: 2026-03-02T10:04:11Z>
 */
#ifndef TRAC_NOTE_ATTEST_H
#define TRAC_NOTE_ATTEST_H

#include "proto/base/limits.h"
#include "proto/note/keys.h"
#include "proto/tree/tree.h"

struct attest {
	char origin[ORIGIN_MAX + 1];
	char donor[TEXT_MAX + 1];
	unsigned year;
	struct hash document, bundle;
	char made[30];
};

/* Appends the text to sign to out. FAULT_INPUT when a field is malformed. */
int attest_write(const struct attest *a, struct buffer *out, struct fault *f);
/* Reads the text without checking the signature, so that the caller can find the verifier of the
 * member named in it. FAULT_INPUT when note is not such a note. */
int attest_claim(struct span note, struct attest *out, struct fault *f);
/* Reads a note and checks its signature with the verifier of the member's log key. FAULT_INPUT,
 * FAULT_UNPROVED. */
int attest_open(struct span note, const struct verifier *v, struct attest *out,
		struct fault *f);

#endif
