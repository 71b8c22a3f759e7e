/* Characters, and escaping of text from others for a terminal. */
#include "cli/core/output/text.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <utf8proc.h>

#define RING 16
#define ROOM 256
#define SENTENCES 4
#define SENTENCE_ROOM 2048
/* Escaped, a character takes at most so many bytes. */
#define ESCAPED_MAX 16

static const char *escape(const char *text, char *to, size_t room)
{
	const char *t = text ? text : "";
	size_t used = 0;
	while (*t && used < room - ESCAPED_MAX) {
		unsigned size;
		uint32_t c = character_at(t, &size);
		if (character_is_hidden(c)) {
			used += (size_t)snprintf(to + used, ESCAPED_MAX, "\\u{%X}",
						 c & ~NO_CHARACTER);
		} else {
			memcpy(to + used, t, size);
			used += size;
		}
		t += size;
	}
	snprintf(to + used, ESCAPED_MAX, "%s", *t ? "..." : "");
	return to;
}

const char *safe(const char *text)
{
	static char ring[RING][ROOM];
	static unsigned turn;
	return escape(text, ring[turn++ % RING], ROOM);
}

const char *safe_sentence(const char *text)
{
	static char ring[SENTENCES][SENTENCE_ROOM];
	static unsigned turn;
	return escape(text, ring[turn++ % SENTENCES], SENTENCE_ROOM);
}

const char *safe_log(const char *origin)
{
	const char *slash = origin ? strchr(origin, '/') : NULL;
	return safe(slash ? slash + 1 : origin);
}

const char *text_end(struct buffer *b)
{
	static const char dots[] = "...";
	if (b->failed || b->used == b->max) {
		size_t most = b->max > sizeof dots ? b->max - sizeof dots : 0;
		size_t kept = b->used < most ? b->used : most;
		if (kept < b->used)
			b->used = character_boundary((const char *)b->data, kept);
		b->failed = false;
		write_bytes(b, dots, sizeof dots - 1);
	}
	write_u8(b, '\0');
	return b->failed ? "" : (const char *)b->data;
}

void text_capitals(struct buffer *b, const char *text)
{
	for (unsigned size; *text; text += size) {
		char capital[CHARACTER_BYTES_MAX];
		const utf8proc_int32_t c = (utf8proc_int32_t)character_at(text, &size);
		write_bytes(b, capital, character_put(capital, (uint32_t)utf8proc_toupper(c)));
	}
}

void text_url(struct buffer *b, const char *text)
{
	static const char plain[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
		"0123456789-_.~";
	for (; *text; text++) {
		if (strchr(plain, *text))
			write_u8(b, (uint8_t)*text);
		else
			write_format(b, "%%%02X", (unsigned char)*text);
	}
}

static size_t columns_of(uint32_t c)
{
	/* Below the combining accents, every character has one column. */
	return c < 0x300 || c & NO_CHARACTER ? 1 : (size_t)utf8proc_charwidth((utf8proc_int32_t)c);
}

size_t text_fit(const char *text, size_t size, size_t columns, size_t *width)
{
	unsigned bytes;
	size_t at = 0;
	*width = 0;
	while (at < size) {
		size_t more = columns_of(character_at(text + at, &bytes));
		if (*width + more > columns)
			break;
		*width += more;
		at += bytes;
	}
	return at;
}

size_t text_width(const char *text, size_t size)
{
	size_t width;
	text_fit(text, size, SIZE_MAX / 2, &width);
	return width;
}

char text_take_plain(const char **at)
{
	unsigned size = 1;
	utf8proc_int32_t part[4] = { (uint8_t)**at };
	if (part[0] >= 0x80)
		part[0] = (utf8proc_int32_t)character_at(*at, &size);
	*at += size;
	if (size > 1)
		utf8proc_decompose_char(part[0], part, 4, UTF8PROC_DECOMPOSE, NULL);
	return part[0] > 0 && part[0] < 0x80 && isalnum(part[0]) ? (char)tolower(part[0]) : '\0';
}

bool text_begins_with(const char *text, const char *letters)
{
	const char first = text_take_plain(&text);
	return first && strchr(letters, first);
}

char title_next_letter(const char **at)
{
	char letter = '\0';
	while (**at && !letter)
		letter = text_take_plain(at);
	return letter;
}

bool title_equal(const char *a, const char *b)
{
	char x, y;
	do {
		x = title_next_letter(&a);
		y = title_next_letter(&b);
	} while (x && x == y);
	return x == y;
}
