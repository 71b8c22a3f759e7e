/*
 * Stores a certificate's bundle in its PDF, as comment lines in base64. The lines precede the last
 * "startxref", so that no object moves and PDF readers still find that keyword near the end.
 */
#include <string.h>

#include "cli/workshop/certificate/proof.h"

#define MARK "% tracd bundle v1\n"
#define LINE_BYTES 57
#define LINE_DIGITS 76
/* The end of a PDF has "startxref", an offset and the end marker. */
#define TAIL_BYTES 64

void proof_embed_bundle(struct buffer *pdf, struct span bundle)
{
	if (bundle.size == 0 || pdf->used < TAIL_BYTES)
		return;
	uint8_t tail[TAIL_BYTES];
	memcpy(tail, pdf->data + pdf->used - TAIL_BYTES, TAIL_BYTES);
	const uint8_t *end = memmem(tail, TAIL_BYTES, "startxref", strlen("startxref"));
	if (!end)
		return;
	const size_t end_size = (size_t)(tail + TAIL_BYTES - end);
	pdf->used -= end_size;
	write_bytes(pdf, MARK, strlen(MARK));
	for (size_t at = 0; at < bundle.size; at += LINE_BYTES) {
		char line[LINE_DIGITS + 1];
		const size_t left = bundle.size - at;
		base64_write(line, bundle.data + at, left < LINE_BYTES ? left : LINE_BYTES);
		write_format(pdf, "%% %s\n", line);
	}
	write_bytes(pdf, end, end_size);
}

bool proof_extract_bundle(struct span document, struct buffer *out)
{
	const uint8_t *at = memmem(document.data, document.size, MARK, strlen(MARK));
	if (!at)
		return false;
	at += strlen(MARK);
	struct span rest = { at, (size_t)(document.data + document.size - at) }, line;
	while (span_take_line(&rest, &line) && span_take_word(&line, "% ")) {
		uint8_t bytes[LINE_BYTES];
		const long size = base64_read(bytes, sizeof bytes, (const char *)line.data,
					      line.size);
		if (size <= 0)
			return false;
		write_bytes(out, bytes, (size_t)size);
	}
	return out->used > 0 && !out->failed;
}
