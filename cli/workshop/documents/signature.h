/*
 * Signatures and bundles inside a PDF. They are stored as comment lines in base64 before the last
 * "startxref", so that no object moves and PDF readers still find that keyword near the end.
 *
 * A signature consists of a signed note, a NUL, and a bundle with the member log. The note has the
 * hash of all other bytes of the file.
 */
#ifndef TRAC_DOCUMENTS_SIGNATURE_H
#define TRAC_DOCUMENTS_SIGNATURE_H

#include "proto/base/bytes.h"
#include "proto/tree/tree.h"

enum embedding { EMBEDDED_PLAIN, EMBEDDED_COMPRESSED };

/* Adds a bundle to a finished PDF. It must already be in that form. */
void pdf_embed_bundle(struct buffer *pdf, struct span bundle, enum embedding form);
/* Returns about how many bytes this adds to the PDF. */
size_t pdf_embedded_size(size_t bundle_size);
/* Appends the embedded bundle to out, without expanding it. Returns false if it is missing,
 * malformed, or in another form. */
bool pdf_extract_bundle(struct span document, enum embedding form, struct buffer *out);
/* These append a bundle in the other form, and return false if it exceeds out->max. The second one
 * also does if the input is not exactly one zlib stream. */
bool pdf_compress_bundle(struct span bundle, struct buffer *out);
bool pdf_expand_bundle(struct span compressed, struct buffer *out);

void pdf_signature_add(struct buffer *pdf, struct span note, struct span members);
/* Whether a PDF has a signature, valid or not, whose note begins with first_line. That line names
 * the kind of document, and includes its line end. */
bool pdf_is_signed(struct span file, const char *first_line);

struct pdf_signature {
	struct buffer bytes;       /* owned */
	struct span note, members; /* in bytes; empty if they are missing */
	struct hash pages;         /* of the file without its signature; zeros if it is malformed */
};
/* Accepts any bytes. pdf_signature_clear() is due. */
void pdf_signature_read(struct pdf_signature *s, struct span file);
void pdf_signature_clear(struct pdf_signature *s);

#endif
