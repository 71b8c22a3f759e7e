/* Bytes as text: hexadecimal, base64, and the UTF-8 that is accepted. */
#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

#include "proto/base/bytes.h"

/* --- hexadecimal --- */

void hex_write(char *to, const void *data, size_t size)
{
	sodium_bin2hex(to, 2 * size + 1, data, size);
}

int hex_read(void *to, size_t size, const char *text)
{
	const size_t length = strlen(text);
	return length == 2 * size ? sodium_hex2bin(to, size, text, length, NULL, NULL, NULL) : -1;
}

/* --- base64 --- */

size_t base64_write(char *to, const void *data, size_t size)
{
	const int variant = sodium_base64_VARIANT_ORIGINAL;
	const size_t room = sodium_base64_encoded_len(size, variant);
	sodium_bin2base64(to, room, data, size, variant);
	return room - 1;
}

static long read_variant(void *to, size_t room, const char *text, size_t length, int variant)
{
	size_t size;
	/* libsodium 1.0.18 takes a byte above 0x7f for a digit. */
	for (size_t i = 0; i < length; i++) {
		if (text[i] & 0x80)
			return -1;
	}
	if (sodium_base642bin(to, room, text, length, NULL, &size, NULL, variant) < 0)
		return -1;
	return (long)size;
}

long base64_read(void *to, size_t room, const char *text, size_t length)
{
	return read_variant(to, room, text, length, sodium_base64_VARIANT_ORIGINAL);
}

void base64_url_write(struct buffer *out, struct span bytes)
{
	const int variant = sodium_base64_VARIANT_URLSAFE_NO_PADDING;
	const size_t room = sodium_base64_encoded_len(bytes.size, variant);
	char *text = malloc(room);
	write_bytes(out, sodium_bin2base64(text, room, bytes.data, bytes.size, variant), room);
	free(text);
}

long base64_url_read(void *to, size_t room, const char *text)
{
	return read_variant(to, room, text, strlen(text), sodium_base64_VARIANT_URLSAFE_NO_PADDING);
}

/* --- UTF-8 --- */

/* Size of the clean character above ASCII at p, with left bytes available; 0 when there is none. */
static size_t clean_size(const uint8_t *p, size_t left)
{
	utf8proc_int32_t c;
	const utf8proc_ssize_t size = utf8proc_iterate(p, (utf8proc_ssize_t)left, &c);
	return size > 0 && c >= 0xa0 ? (size_t)size : 0;
}

/* True if all eight bytes are in U+0020 to U+007E. */
static bool is_plain(uint64_t bytes)
{
	const uint64_t one = 0x0101010101010101, top = 0x8080808080808080;
	uint64_t is_delete = bytes + one;                 /* 0x7f becomes 0x80 */
	uint64_t is_control = ~((bytes | top) - one * 0x20);  /* below 0x20 the top is lost */
	return ((bytes | is_delete | is_control) & top) == 0;
}

/* Packs 1 to 7 bytes into a word, padded with spaces. Their order may change and some may occur
 * twice, which does not matter to is_plain(). */
static uint64_t gather(const uint8_t *p, size_t size)
{
	uint32_t low, high = 0x20202020;
	if (size >= sizeof low) {
		memcpy(&low, p, sizeof low);
		memcpy(&high, p + size - sizeof high, sizeof high);
	} else {
		low = p[0] | (uint32_t)p[size / 2] << 8 | (uint32_t)p[size - 1] << 16 | 0x20000000;
	}
	return (uint64_t)high << 32 | low;
}

bool text_is_clean(const char *text, size_t size)
{
	const uint8_t *p = (const uint8_t *)text;
	for (;;) {
		uint64_t eight;
		for (; size >= sizeof eight; p += sizeof eight, size -= sizeof eight) {
			memcpy(&eight, p, sizeof eight);
			if (!is_plain(eight))
				break;
		}
		if (size == 0 || (size < sizeof eight && is_plain(gather(p, size))))
			return true;
		for (; size > 0 && *p >= 0x20 && *p < 0x7f; size--)
			p++;
		size_t n = size > 0 ? clean_size(p, size) : 0;
		if (n == 0)
			return false;
		p += n;
		size -= n;
	}
}

size_t text_mark_size(const void *text, size_t size)
{
	const size_t mark = strlen(BYTE_ORDER_MARK);
	return size >= mark && !memcmp(text, BYTE_ORDER_MARK, mark) ? mark : 0;
}

bool text_starts_with(const char *text, const char *start)
{
	return !strncmp(text, start, strlen(start));
}

bool text_ends_with(const char *text, const char *end)
{
	const size_t size = strlen(text), tail = strlen(end);
	return size >= tail && !strcmp(text + size - tail, end);
}
