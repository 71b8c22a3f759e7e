/* Decodes and classifies the characters of UTF-8 text. */
#include "proto/base/character.h"

#include <utf8proc.h>

uint32_t character_at(const char *text, unsigned *size)
{
	utf8proc_int32_t c;
	const utf8proc_ssize_t bytes = utf8proc_iterate((const uint8_t *)text, -1, &c);
	*size = bytes > 0 ? (unsigned)bytes : 1;
	return bytes > 0 ? (uint32_t)c : NO_CHARACTER | (uint8_t)*text;
}

size_t character_put(char *to, uint32_t c)
{
	return (size_t)utf8proc_encode_char((utf8proc_int32_t)c, (uint8_t *)to);
}

size_t character_boundary(const char *text, size_t at)
{
	while (at > 0 && ((uint8_t)text[at] & 0xc0) == 0x80)
		at--;
	return at;
}

bool character_is_hidden(uint32_t c)
{
	return c < 0x20 || (c >= 0x7f && c < 0xa0)
	       || (c >= 0x200b && c <= 0x200f) /* zero width, direction marks */
	       || (c >= 0x2028 && c <= 0x202e) /* separators, direction overrides */
	       || (c >= 0x2060 && c <= 0x206f) /* invisible, direction isolates */
	       || c == 0xfeff || (c >= 0xfff9 && c <= 0xfffb) || c >= 0xe0000;
}
