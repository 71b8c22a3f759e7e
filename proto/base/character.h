/* The characters of UTF-8 text. */
#ifndef TRAC_BASE_CHARACTER_H
#define TRAC_BASE_CHARACTER_H

#include <stddef.h>
#include <stdint.h>

#define NO_CHARACTER 0x80000000u
#define CHARACTER_BYTES_MAX 4

/* Decodes the first character of the text, and sets *size to its number of bytes. A byte that
 * begins no character is returned with NO_CHARACTER added. */
uint32_t character_at(const char *text, unsigned *size);
/* Encodes a character without a terminator, and returns its number of bytes. */
size_t character_put(char *to, uint32_t c);
/* Returns the last offset up to `at` where the text can be cut between two characters. */
size_t character_boundary(const char *text, size_t at);
/* Returns true for a control character, a direction mark, an invisible character, or a byte that
 * begins no character. */
bool character_is_hidden(uint32_t c);

static inline bool is_digit(char c)
{
	return c >= '0' && c <= '9';
}

#endif
