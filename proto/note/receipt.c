/* Formats and parses the code and the signed text of a receipt. */
#include "proto/note/receipt.h"

#include <string.h>

#define CODE_DIGITS 16

static const char digits[] = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

void receipt_format_code(const uint8_t secret[RECEIPT_SECRET_SIZE], char out[RECEIPT_CODE_SIZE])
{
	for (size_t i = 0; i < CODE_DIGITS; i++) {
		if (i && i % 4 == 0)
			*out++ = '-';
		const uint64_t half = i < 8 ? get_u64(secret) >> 24 : get_u64(secret + 2);
		*out++ = digits[half >> (35 - i % 8 * 5) & 31];
	}
	*out = '\0';
}

bool receipt_derive_id(const char *code, uint8_t id[EVENT_ID_SIZE])
{
	char text[sizeof RECEIPT_FIRST_LINE - 1 + CODE_DIGITS] = RECEIPT_FIRST_LINE;
	size_t used = strlen(text);
	struct hash hash;
	for (; *code; code++) {
		char c = (char)(*code >= 'a' && *code <= 'z' ? *code - 'a' + 'A' : *code);
		if (c == '-')
			continue;
		if (strchr("OIL", c))
			c = c == 'O' ? '0' : '1';
		if (used == sizeof text || !strchr(digits, c))
			return false;
		text[used++] = c;
	}
	hash_bytes((const uint8_t *)text, used, &hash);
	memcpy(id, hash.b, EVENT_ID_SIZE);
	/* A UUID of version 4 is never mistaken for the id of a corrected copy. */
	id[6] = (id[6] & 0x0f) | 0x40;
	id[8] = (id[8] & 0x3f) | 0x80;
	return used == sizeof text;
}

void receipt_note_write(const struct receipt_note *r, struct buffer *out)
{
	char hex[2 * HASH_SIZE + 1];
	hex_write(hex, r->document.b, HASH_SIZE);
	write_format(out, RECEIPT_FIRST_LINE "%s\nmade %s\ndocument sha256:%s\n", r->origin,
		     r->made, hex);
}

int receipt_note_parse(struct span note, struct receipt_note *out, struct fault *f)
{
	char hex[2 * HASH_SIZE + 1];
	struct note n;
	if (note_parse(&n, note, f) < 0)
		return -1;
	if (span_take_word(&n.text, RECEIPT_FIRST_LINE)
	    && span_take_field(&n.text, "", '\n', out->origin, sizeof out->origin)
	    && span_take_field(&n.text, "made ", '\n', out->made, sizeof out->made)
	    && span_take_field(&n.text, "document sha256:", '\n', hex, sizeof hex)
	    && hex_read(out->document.b, HASH_SIZE, hex) >= 0 && n.text.size == 0)
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "the signature is damaged or truncated. Ask for the file again");
}

int receipt_note_check(struct span note, const struct verifier *key, struct fault *f)
{
	struct note n;
	const int known = note_parse(&n, note, f) < 0 ? -1 : note_check(&n, key, f);
	if (known == 0)
		fault_set(f, FAULT_UNPROVED,
			  "the receipt is not signed by the key of \"%s\". Do not trust the sender",
			  key->name);
	return known > 0 ? 0 : -1;
}
