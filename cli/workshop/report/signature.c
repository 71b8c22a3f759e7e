/* Adds the signature to the PDF of a report, and separates the two again. */
#include "cli/workshop/report/signature.h"

#include <string.h>

#include "cli/workshop/certificate/proof.h"
#include "proto/publication/publication.h"

/* The signature precedes this keyword, which is in the last bytes of a PDF. */
#define END_KEYWORD "startxref"
#define END_BYTES 64

static struct span span_of(const struct buffer *b)
{
	return (struct span){ b->data, b->used };
}

void report_signature_add(struct buffer *pdf, struct span note, struct span members)
{
	struct buffer both = { .max = PDF_BYTES_MAX };
	write_bytes(&both, note.data, note.size);
	write_u8(&both, 0);
	write_bytes(&both, members.data, members.size);
	proof_embed_bundle(pdf, span_of(&both));
	pdf->failed |= both.failed;
	buffer_clear(&both);
}

bool report_is_signed(struct span file)
{
	struct buffer both = { .max = PDF_BYTES_MAX };
	proof_extract_bundle(file, &both);
	const bool is_signed = both.used > 0 && publication_is(span_of(&both));
	buffer_clear(&both);
	return is_signed;
}

/* The hash counts only if adding the signature again gives exactly the file, so that no byte of
 * the file escapes the check. */
static void hash_pages(struct span file, struct span signature, struct hash *out)
{
	if (file.size < END_BYTES)
		return;
	const uint8_t *tail = file.data + file.size - END_BYTES;
	const uint8_t *end = memmem(tail, END_BYTES, END_KEYWORD, strlen(END_KEYWORD));
	struct buffer b = { .max = PDF_BYTES_MAX };
	struct hash h;
	write_bytes(&b, tail, END_BYTES);
	proof_embed_bundle(&b, signature);
	const size_t added = b.used - END_BYTES;
	if (end && !b.failed && added <= (size_t)(end - file.data)) {
		buffer_reset(&b);
		write_bytes(&b, file.data, (size_t)(end - file.data) - added);
		write_bytes(&b, end, (size_t)(tail + END_BYTES - end));
		hash_bytes(b.data, b.used, &h);
		proof_embed_bundle(&b, signature);
		if (!b.failed && b.used == file.size && !memcmp(b.data, file.data, file.size))
			*out = h;
	}
	buffer_clear(&b);
}

void report_signature_read(struct report_signature *s, struct span file)
{
	*s = (struct report_signature){ .bytes.max = PDF_BYTES_MAX };
	proof_extract_bundle(file, &s->bytes);
	const uint8_t *separator = s->bytes.used ? memchr(s->bytes.data, 0, s->bytes.used) : NULL;
	if (!separator)
		return;
	s->note = (struct span){ s->bytes.data, (size_t)(separator - s->bytes.data) };
	s->members = (struct span){ separator + 1, s->bytes.used - s->note.size - 1 };
	hash_pages(file, span_of(&s->bytes), &s->pages);
}

void report_signature_clear(struct report_signature *s)
{
	buffer_clear(&s->bytes);
}
