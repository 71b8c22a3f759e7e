/* Adds a signature or a bundle to a PDF, and separates the two again. */
#include "cli/workshop/documents/signature.h"

#include <string.h>
#include <zlib.h>

#include "cli/workshop/documents/pdf.h"

/* The signature precedes this keyword, which is in the last bytes of a PDF. */
#define END_KEYWORD "startxref"
#define END_BYTES 64
#define LINE_BYTES 57
#define LINE_DIGITS 76

static const char *const mark[] = {
	[EMBEDDED_PLAIN] = "% tracd bundle v1\n",
	[EMBEDDED_COMPRESSED] = "% tracd bundle v1 zlib\n",
};

void pdf_embed_bundle(struct buffer *pdf, struct span bundle, enum embedding form)
{
	if (bundle.size == 0 || pdf->used < END_BYTES)
		return;
	uint8_t tail[END_BYTES];
	memcpy(tail, pdf->data + pdf->used - END_BYTES, END_BYTES);
	const uint8_t *end = memmem(tail, END_BYTES, END_KEYWORD, strlen(END_KEYWORD));
	if (!end)
		return;
	const size_t end_size = (size_t)(tail + END_BYTES - end);
	pdf->used -= end_size;
	write_bytes(pdf, mark[form], strlen(mark[form]));
	for (size_t at = 0; at < bundle.size; at += LINE_BYTES) {
		char line[LINE_DIGITS + 1];
		const size_t left = bundle.size - at;
		base64_write(line, bundle.data + at, left < LINE_BYTES ? left : LINE_BYTES);
		write_format(pdf, "%% %s\n", line);
	}
	write_bytes(pdf, end, end_size);
}

size_t pdf_embedded_size(size_t bundle_size)
{
	return (bundle_size / LINE_BYTES + 1) * (LINE_DIGITS + strlen("% \n"));
}

bool pdf_extract_bundle(struct span document, enum embedding form, struct buffer *out)
{
	const uint8_t *at = memmem(document.data, document.size, mark[form], strlen(mark[form]));
	if (!at)
		return false;
	at += strlen(mark[form]);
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

bool pdf_compress_bundle(struct span bundle, struct buffer *out)
{
	const size_t start = out->used;
	uLongf size = compressBound(bundle.size);
	uint8_t *to = buffer_grow(out, size);
	if (!to || compress(to, &size, bundle.data, bundle.size) != Z_OK)
		return false;
	out->used = start + size;
	return true;
}

bool pdf_expand_bundle(struct span compressed, struct buffer *out)
{
	z_stream z = { .next_in = (Bytef *)compressed.data, .avail_in = (uInt)compressed.size };
	int status = inflateInit(&z);
	while (status == Z_OK && !out->failed) {
		uint8_t piece[32768];
		z.next_out = piece;
		z.avail_out = sizeof piece;
		status = inflate(&z, Z_NO_FLUSH);
		write_bytes(out, piece, sizeof piece - z.avail_out);
	}
	inflateEnd(&z);
	return status == Z_STREAM_END && z.avail_in == 0 && !out->failed;
}

static struct span span_of(const struct buffer *b)
{
	return (struct span){ b->data, b->used };
}

void pdf_signature_add(struct buffer *pdf, struct span note, struct span members)
{
	struct buffer both = { .max = PDF_BYTES_MAX };
	write_bytes(&both, note.data, note.size);
	write_u8(&both, 0);
	write_bytes(&both, members.data, members.size);
	pdf_embed_bundle(pdf, span_of(&both), EMBEDDED_PLAIN);
	pdf->failed |= both.failed;
	buffer_clear(&both);
}

bool pdf_is_signed(struct span file, const char *first_line)
{
	struct buffer both = { .max = PDF_BYTES_MAX };
	pdf_extract_bundle(file, EMBEDDED_PLAIN, &both);
	struct span note = span_of(&both);
	const bool is_signed = both.used > 0 && span_take_word(&note, first_line);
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
	pdf_embed_bundle(&b, signature, EMBEDDED_PLAIN);
	const size_t added = b.used - END_BYTES;
	if (end && !b.failed && added <= (size_t)(end - file.data)) {
		buffer_reset(&b);
		write_bytes(&b, file.data, (size_t)(end - file.data) - added);
		write_bytes(&b, end, (size_t)(tail + END_BYTES - end));
		hash_bytes(b.data, b.used, &h);
		pdf_embed_bundle(&b, signature, EMBEDDED_PLAIN);
		if (!b.failed && b.used == file.size && !memcmp(b.data, file.data, file.size))
			*out = h;
	}
	buffer_clear(&b);
}

void pdf_signature_read(struct pdf_signature *s, struct span file)
{
	*s = (struct pdf_signature){ .bytes.max = PDF_BYTES_MAX };
	pdf_extract_bundle(file, EMBEDDED_PLAIN, &s->bytes);
	const uint8_t *separator = s->bytes.used ? memchr(s->bytes.data, 0, s->bytes.used) : NULL;
	if (!separator)
		return;
	s->note = (struct span){ s->bytes.data, (size_t)(separator - s->bytes.data) };
	s->members = (struct span){ separator + 1, s->bytes.used - s->note.size - 1 };
	hash_pages(file, span_of(&s->bytes), &s->pages);
}

void pdf_signature_clear(struct pdf_signature *s)
{
	buffer_clear(&s->bytes);
}
