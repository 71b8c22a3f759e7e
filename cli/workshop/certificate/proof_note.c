/*
 * The signed note of a certificate, as PDF comments. The signature covers the pages, their trailer
 * (from "startxref" on), and the parameter block, in this order. Versions up to 1.1.0 stored them
 * so, followed by the note with "% " before each line.
 *
 * PDF readers need the trailer at the end, so it is now moved after the note, whose lines begin
 * with "%# ". Older versions do not find that note, and so do not mistake it for a damaged one.
 */
#include "cli/workshop/certificate/proof.h"

#include <string.h>

#define MARK "tracd proof of reuse v1\n"
#define OLD_PREFIX "% "
#define MOVED_PREFIX "%# "
#define TRAILER_MAX 64

/* Returns the size of the trailer at the end of these bytes, or 0. */
static size_t trailer_size(struct span bytes)
{
	static const char keyword[] = "\nstartxref\n", end[] = "\n%%EOF\n";
	const size_t fixed = strlen(keyword) + strlen(end);
	if (bytes.size <= fixed || memcmp(bytes.data + bytes.size - strlen(end), end, strlen(end)))
		return 0;
	const uint8_t *offset = bytes.data + bytes.size - strlen(end);
	size_t size = fixed;
	for (; size < bytes.size && size < TRAILER_MAX && offset[-1] >= '0' && offset[-1] <= '9';
	     size++)
		offset--;
	return memcmp(offset - strlen(keyword), keyword, strlen(keyword)) ? 0 : size - 1;
}

void proof_note_add(struct buffer *pdf, struct span note)
{
	uint8_t trailer[TRAILER_MAX];
	struct span line;
	const size_t pages = proof_shape_offset((struct span){ pdf->data, pdf->used });
	const size_t size = trailer_size((struct span){ pdf->data, pages });
	if (size == 0) {
		pdf->failed = true;
		return;
	}
	memcpy(trailer, pdf->data + pages - size, size);
	memmove(pdf->data + pages - size, pdf->data + pages, pdf->used - pages);
	pdf->used -= size;
	while (span_take_line(&note, &line))
		write_format(pdf, "%s%.*s\n", MOVED_PREFIX, (int)line.size,
			     (const char *)line.data);
	write_bytes(pdf, trailer, size);
}

/* Finds the last line that can start the note; NULL: none. */
static const uint8_t *find_mark(struct span file, const char *mark)
{
	const size_t size = strlen(mark);
	for (size_t i = file.size; i-- > 0;) {
		if (file.size - i >= size && file.data[i] == '%' && (!i || file.data[i - 1] == '\n')
		    && !memcmp(file.data + i, mark, size))
			return file.data + i;
		if (file.size - i > 2 * NOTE_BYTES_MAX)
			return NULL;
	}
	return NULL;
}

/* Writes the signed bytes in their original order. */
static int restore_order(struct span body, struct span trailer, struct buffer *out, struct fault *f)
{
	const size_t pages = proof_shape_offset(body);
	write_bytes(out, body.data, pages);
	write_bytes(out, trailer.data, trailer.size);
	write_bytes(out, body.data + pages, body.size - pages);
	return buffer_check(out, FAULT_WORDS("the document"), f);
}

int proof_note_find(struct span file, struct buffer *document, struct buffer *note,
		    struct fault *f)
{
	const size_t trailer = trailer_size(file);
	const uint8_t *moved = find_mark(file, MOVED_PREFIX MARK);
	const uint8_t *at = moved ? moved : find_mark(file, OLD_PREFIX MARK);
	const uint8_t *end = file.data + file.size - (moved ? trailer : 0);
	const char *prefix = moved ? MOVED_PREFIX : OLD_PREFIX;
	if (!at)
		return fault_set(f, FAULT_INPUT, "the file does not end with a tracd signature. "
						 "Either it is not a certificate, or another "
						 "program removed the signature when saving it. "
						 "Ask for the original file that trac certificate wrote");
	const struct span body = { file.data, (size_t)(at - file.data) };
	const struct span last = { end, (size_t)(file.data + file.size - end) };
	if (restore_order(body, last, document, f) < 0)
		return -1;
	while (at < end) {
		const uint8_t *newline = memchr(at, '\n', (size_t)(end - at));
		const size_t size = strlen(prefix);
		if (!newline || (size_t)(newline - at) < size || memcmp(at, prefix, size) != 0)
			return fault_set(f, FAULT_INPUT,
				"the signature is damaged or truncated. Ask for the file again");
		write_bytes(note, at + size, (size_t)(newline + 1 - at) - size);
		at = newline + 1;
	}
	return note->failed ? fault_set(f, FAULT_INPUT, "the signature is too long") : 0;
}
