/* Characters, and escaping of text from others for a terminal. */
#include "cli/core/output/text.h"

#include <locale.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <wchar.h>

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
		/* a character is not cut in two */
		while (kept && kept < b->used && (b->data[kept] & 0xc0) == 0x80)
			kept--;
		b->used = kept;
		b->failed = false;
		write_bytes(b, dots, sizeof dots - 1);
	}
	write_u8(b, '\0');
	return b->failed ? "" : (const char *)b->data;
}

void text_capitals(struct buffer *b, const char *text)
{
	for (const char *at = text; *at; at++) {
		const uint8_t byte = (uint8_t)*at;
		const bool accent = at > text && (uint8_t)at[-1] == 0xc3 && byte >= 0xa0;
		write_u8(b, (byte >= 'a' && byte <= 'z') || accent ? byte - 0x20 : byte);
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

/* Characters of French text beyond its letters. */
#define NARROW_SPACE 0x202f
#define APOSTROPHE 0x2019
#define EURO 0x20ac

/* The columns of a character. Only letters that neither French nor English has need the locale:
 * loading it takes longer than a whole answer. */
static size_t columns_of(uint32_t c)
{
	static bool loaded;
	if (c < 0x300 || c == NARROW_SPACE || c == APOSTROPHE || c == EURO || c & NO_CHARACTER)
		return 1;
	if (!loaded)
		setlocale(LC_CTYPE, "C.UTF-8");
	loaded = true;
	int width = wcwidth((wchar_t)c);
	return width >= 0 ? (size_t)width : 1;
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

char title_next_letter(const char **at)
{
	static const char plain[] = "aaaaaaaceeeeiiiidnooooo-ouuuuyty";   /* U+00E0 to U+00FF */
	while (**at) {
		const unsigned char c = (unsigned char)*(*at)++;
		if (c >= 'A' && c <= 'Z')
			return (char)(c - 'A' + 'a');
		if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'))
			return (char)c;
		if (c == 0xc3 && **at)
			return plain[(unsigned char)*(*at)++ & 0x1f];
	}
	return 0;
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
