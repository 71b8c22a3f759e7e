/*
 * The signature inside the PDF of a report. It consists of a signed note (proto/publication/
 * publication.h), a NUL, and a bundle with the member log. It is stored like the bundle of a
 * certificate, and the note has the hash of all other bytes of the file.
 */
#ifndef TRAC_REPORT_SIGNATURE_H
#define TRAC_REPORT_SIGNATURE_H

#include "proto/base/bytes.h"
#include "proto/tree/tree.h"

/* Sets pdf->failed if memory is short. */
void report_signature_add(struct buffer *pdf, struct span note, struct span members);
/* Whether a PDF has such a signature, valid or not. */
bool report_is_signed(struct span file);

struct report_signature {
	struct buffer bytes;       /* owned */
	struct span note, members; /* in bytes; empty if they are missing */
	struct hash pages;         /* of the file without its signature; zeros if it is malformed */
};
/* Accepts any bytes. report_signature_clear() is due. */
void report_signature_read(struct report_signature *s, struct span file);
void report_signature_clear(struct report_signature *s);

#endif
