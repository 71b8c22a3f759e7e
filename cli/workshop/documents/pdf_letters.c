/* The letters of a PDF document: conversion from UTF-8, and back from a file that we wrote. */
#include "cli/workshop/documents/pdf_letters.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/text.h"
#include "cli/workshop/documents/pdf.h"
#include "proto/base/character.h"

/* Unicode values of the WinAnsi bytes 0x80 to 0x9f. */
static const uint16_t winansi[32] = {
	0x20ac, 0,      0x201a, 0x192,  0x201e, 0x2026, 0x2020, 0x2021, 0x2c6,  0x2030, 0x160,
	0x2039, 0x152,  0,      0x17d,  0,      0,      0x2018, 0x2019, 0x201c, 0x201d, 0x2022,
	0x2013, 0x2014, 0x2dc,  0x2122, 0x161,  0x203a, 0x153,  0,      0x17e,  0x178,
};

/* Letters without their accents, from U+0100 and from U+1E00 on; ' ': no letter of ours. */
static const char extended[] = "AaAaAaCcCcCcCcDdDdEeEeEeEeEeGgGgGgGgHhHhIiIiIiIiIiIiJjKkkLlLlLlL"
			       "lLlNnNnNnnNnOoOoOoOoRrRrRrSsSsSsSsTtTtTtUuUuUuUuUuUuWwYyYZzZzZzs";
static const char additional[] = "AaBbBbBbCcDdDdDdDdDdEeEeEeEeEeFfGgHhHhHhHhHhIiIiKkKkKkLlLlLlLlMm"
				 "MmMmNnNnNnNnOoOoOoOoPpPpRrRrRrRrSsSsSsSsSsTtTtTtTtUuUuUuUuUuVvVv"
				 "WwWwWwWwWwXxXxYyZzZzZzhtwy      AaAaAaAaAaAaAaAaAaAaAaAaEeEeEeEe"
				 "EeEeEeEeIiIiOoOoOoOoOoOoOoOoOoOoOoOoUuUuUuUuUuUuUuYyYyYyYy      ";

static const struct {
	uint16_t character;
	char read[3];
} other[] = {
	{ 0x1a0, "O" },     { 0x1a1, "o" },   { 0x1af, "U" },
	{ 0x1b0, "u" },     { 0x218, "S" },   { 0x219, "s" },
	{ 0x21a, "T" },     { 0x21b, "t" },   { 0x3bc, "\xb5" }, /* mu, for micro */
	{ 0x2010, "-" },    { 0x2011, "-" },  { 0x2212, "-" },
	{ 0x2032, "'" },    { 0x2033, "\"" }, /* feet and inches */
	{ 0x2007, "\xa0" }, { 0x2009, " " },  { 0x202f, "\xa0" },
	{ 0x2192, "->" },   { 0x2264, "<=" }, { 0x2265, ">=" },
	{ 0xfb01, "fi" },   { 0xfb02, "fl" }, /* in text that was copied from a PDF */
};

/* The byte of a character; '\0': the fonts lack it. */
static char byte_of(uint32_t c)
{
	if (c == '\n' || (c >= ' ' && c < 0x7f) || (c >= 0xa0 && c <= 0xff))
		return (char)c;
	for (unsigned i = 0; i < 32; i++) {
		if (winansi[i] && winansi[i] == c)
			return (char)(0x80 + i);
	}
	return '\0';
}

uint32_t pdf_character(uint16_t letter)
{
	const bool is_own = letter >= 0x80 && letter < 0xa0 && winansi[letter - 0x80];
	return is_own ? winansi[letter - 0x80] : letter;
}

static bool is_accent(uint32_t c)
{
	return c >= 0x300 && c < 0x370;
}

/* Scripts that the Unicode font covers, and that are written from left to right without shaping. */
static bool is_wide(uint32_t c)
{
	static const struct {
		uint16_t first, last;
	} range[] = {
		{ 0x100, 0x2e9 }, { 0x300, 0x34f },   { 0x384, 0x525 },
		{ 0x531, 0x587 }, { 0x10a0, 0x10fc }, { 0x1e00, 0x1ffe },
	};
	for (size_t i = 0; i < sizeof range / sizeof *range; i++) {
		if (c >= range[i].first && c <= range[i].last)
			return true;
	}
	return false;
}

/* The Latin letter without its accents; ' ' if there is none. */
static char base_letter(uint32_t c)
{
	if (c >= 0x100 && c < 0x180)
		return extended[c - 0x100];
	return c >= 0x1e00 && c < 0x1f00 ? additional[c - 0x1e00] : ' ';
}

uint8_t pdf_similar_byte(uint16_t letter)
{
	const bool is_capital = (letter >= 0x386 && letter <= 0x3ab)
				|| (letter >= 0x400 && letter <= 0x42f)
				|| (letter >= 0x531 && letter <= 0x556);
	if (is_accent(letter))
		return 0;
	return base_letter(letter) != ' ' ? base_letter(letter) : is_capital ? 'N' : 'n';
}

#define SPELLING_SIZE sizeof "[U+10FFFF]"

/* Spells a character that WinAnsi lacks. */
static void spell(uint32_t c, enum pdf_alphabet alphabet, char out[SPELLING_SIZE])
{
	for (size_t i = 0; i < sizeof other / sizeof *other; i++) {
		if (other[i].character == c) {
			memcpy(out, other[i].read, sizeof other[i].read);
			return;
		}
	}
	if (base_letter(c) != ' ')
		snprintf(out, SPELLING_SIZE, "%c", base_letter(c));
	else if (alphabet == PDF_LATIN_SHORT || c > 0x10ffff)
		snprintf(out, SPELLING_SIZE, "?");
	else
		snprintf(out, SPELLING_SIZE, "[U+%04X]", (unsigned)c);
}

/* The letter with that accent, or without if the fonts lack it. */
static char with_accent(char letter, uint32_t accent)
{
	/* the bytes from 0xc0 on; those of small letters are 32 higher */
	static const char letters[] = "AAAAAA CEEEEIIII NOOOOO  UUUUY";
	static const char accents[] = "`'^~:o ,`'^:`'^: ~`'^~:  `'^:'";
	static const char from_0x300[] = "`'^~    : o";
	const char sign = accent == 0x327   ? ','
			  : accent <= 0x30a ? from_0x300[accent - 0x300]
					    : ' ';
	for (unsigned i = 0; sign != ' ' && letters[i]; i++) {
		if (accents[i] == sign && letters[i] == toupper((unsigned char)letter))
			return (char)(0xc0 + i + (islower((unsigned char)letter) ? 32 : 0));
	}
	return letter;
}

/* Whether no line may end at this space: before : ; ! ? % », after « and n°, and in "dept. 82". */
static bool is_bound(uint16_t last, const unsigned char *after)
{
	return (*after && strchr(":;!?%", *after)) || (after[0] == 0xc2 && after[1] == 0xbb)
	       || last == 0xab || last == 0xb0 || (last == '.' && *after >= '0' && *after <= '9');
}

/* Joins a separate accent, as macOS writes it, to the last of the letters. Returns their number. */
static size_t add_accent(uint16_t *out, size_t used, uint32_t accent, enum pdf_alphabet alphabet)
{
	if (!used)
		return 0;
	const uint16_t last = out[used - 1];
	if (last < 0x80)
		out[used - 1] = (uint8_t)with_accent((char)last, accent);
	if (out[used - 1] == last && alphabet == PDF_UNICODE && is_wide(accent))
		out[used++] = (uint16_t)accent;
	return used;
}

size_t pdf_letters(const char *text, enum pdf_alphabet alphabet, uint16_t *out, size_t room)
{
	size_t used = 0;
	unsigned size;
	for (; *text && used + 2 < room; text += size) {
		const uint32_t c = character_at(text, &size);
		const uint16_t last = used ? out[used - 1] : ' ';
		const uint8_t byte = (uint8_t)byte_of(c);
		char spelling[SPELLING_SIZE];
		if (c == ' ' && is_bound(last, (const unsigned char *)text + size)) {
			out[used++] = 0xa0;
		} else if (c == '\'' && last < 0x80 && isalpha(last)) {
			out[used++] = 0x92; /* the typographic apostrophe */
		} else if (byte) {
			out[used++] = byte;
		} else if (is_accent(c)) {
			used = add_accent(out, used, c, alphabet);
		} else if (alphabet == PDF_UNICODE && is_wide(c)) {
			out[used++] = (uint16_t)c;
		} else {
			spell(c, alphabet, spelling);
			for (const char *at = spelling; *at && used + 1 < room; at++)
				out[used++] = (uint8_t)*at;
		}
	}
	out[used] = 0;
	return used;
}

bool pdf_can_print(const char *text, bool unicode)
{
	for (unsigned size; *text; text += size) {
		const uint32_t c = character_at(text, &size);
		char spelling[SPELLING_SIZE];
		spell(c, PDF_LATIN_SHORT, spelling);
		if (*spelling == '?' && !byte_of(c) && !is_accent(c) && !(unicode && is_wide(c)))
			return false;
	}
	return true;
}

void pdf_encode(const char *text, char *out, size_t room)
{
	enum { LETTERS_MAX = 2048 };
	uint16_t letter[LETTERS_MAX];
	const size_t count = pdf_letters(text, PDF_LATIN_SHORT, letter,
					 room < LETTERS_MAX ? room : LETTERS_MAX);
	for (size_t i = 0; i <= count; i++)
		out[i] = (char)letter[i];
}

/* --- our own files read back: "(Mairie ) Tj", or "<04160020> Tj" in the Unicode font --- */

static bool is_at(const struct span *s, size_t at, const char *word)
{
	const size_t size = strlen(word);
	return s->size - at >= size && !memcmp(s->data + at, word, size);
}

/* A byte of a string, which may be written as a backslash and an octal number or a character. */
static uint8_t take_byte(struct span s, size_t *at)
{
	unsigned value = 0, digits = 0;
	if (s.data[*at] != '\\' || *at + 1 >= s.size)
		return s.data[(*at)++];
	for (++*at; digits < 3 && *at < s.size && (s.data[*at] & ~7) == '0'; digits++)
		value = value * 8 + (unsigned)(s.data[(*at)++] - '0');
	return digits ? (uint8_t)value : s.data[(*at)++];
}

static void put_character(uint32_t c, struct buffer *out)
{
	char bytes[CHARACTER_BYTES_MAX];
	write_bytes(out, bytes, character_put(bytes, c));
}

/* Appends the string that begins at *at, behind its parenthesis, as UTF-8. */
static void take_string(struct span s, size_t *at, struct buffer *out)
{
	/* other bytes are written as a backslash and a number, so that pixels are no strings */
	while (*at < s.size && s.data[*at] >= ' ' && s.data[*at] < 0x7f && s.data[*at] != '('
	       && s.data[*at] != ')') {
		const uint8_t byte = take_byte(s, at);
		/* as people type it */
		put_character(byte == 0x92 ? '\'' : pdf_character(byte), out);
	}
}

/* The same for a string of the Unicode font, after its '<'. */
static void take_wide_string(struct span s, size_t *at, struct buffer *out)
{
	for (char digits[5] = ""; s.size - *at >= 4; *at += 4) {
		memcpy(digits, s.data + *at, 4);
		if (strspn(digits, "0123456789ABCDEF") < 4)
			return;
		put_character((uint32_t)strtoul(digits, NULL, 16), out);
	}
}

/* Appends the string at *at as a line, if the file draws it. */
static void take_drawn(struct span file, size_t *at, struct buffer *out)
{
	const size_t before = out->used;
	const bool is_hex = file.data[(*at)++] == '<';
	(is_hex ? take_wide_string : take_string)(file, at, out);
	if (!is_at(&file, *at, is_hex ? "> Tj" : ") Tj")) {
		out->used = before;
		return;
	}
	if (out->used > before && out->data[out->used - 1] == ' ')
		out->used--;
	write_u8(out, '\n');
}

void pdf_words(struct span file, struct buffer *out)
{
	size_t page_start = out->used;
	for (size_t at = 0; at < file.size;) {
		if (file.data[at] == '(' || file.data[at] == '<') {
			take_drawn(file, &at, out);
		} else if (out->used > page_start && is_at(&file, at, "endstream")) {
			write_u8(out, '\f');
			page_start = out->used;
		} else {
			at++;
		}
	}
}
