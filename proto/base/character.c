/* Decodes and classifies the characters of UTF-8 text. */
#include "proto/base/character.h"

uint32_t character_at(const char *text, unsigned *size)
{
	const unsigned char *t = (const unsigned char *)text;
	const unsigned more = t[0] < 0x80 ? 0 : t[0] >= 0xf0 ? 3 : t[0] >= 0xe0 ? 2 : 1;
	uint32_t c = more == 0 ? t[0] : t[0] & (0x3fu >> more);
	bool broken = t[0] >= 0xf8 || (t[0] >= 0x80 && t[0] < 0xc2);
	for (unsigned i = 1; i <= more && !broken; i++) {
		broken = (t[i] & 0xc0) != 0x80;
		c = c << 6 | (t[i] & 0x3f);
	}
	*size = broken ? 1 : more + 1;
	return broken ? NO_CHARACTER | t[0] : c;
}

bool character_is_hidden(uint32_t c)
{
	return c < 0x20 || (c >= 0x7f && c < 0xa0)
	       || (c >= 0x200b && c <= 0x200f) /* zero width, direction marks */
	       || (c >= 0x2028 && c <= 0x202e) /* separators, direction overrides */
	       || (c >= 0x2060 && c <= 0x206f) /* invisible, direction isolates */
	       || c == 0xfeff || (c >= 0xfff9 && c <= 0xfffb) || c >= 0xe0000;
}
