/* Characters of UTF-8, and text from others made safe for a terminal. */
#ifndef TRAC_OUTPUT_TEXT_H
#define TRAC_OUTPUT_TEXT_H

#include "proto/base/bytes.h"
#include "proto/base/character.h"

/*
 * Escapes text from others: control characters, direction marks and invisible
 * characters become \u{...}. The result lies in a ring of buffers, so several calls may
 * be used in one printf(); it is cut at 255 bytes. NULL gives "".
 */
const char *safe(const char *text);
/* The same for a whole message of the program, which ends with what to do: it is cut at 2047 bytes,
 * in a ring of 4. What it quotes from others has its limit already. */
const char *safe_sentence(const char *text);
/* The display name of a log, from its origin: MEMBER, or MEMBER/EPOCH for a later epoch. */
const char *safe_log(const char *origin);
/* Ends the text that was written to b and returns it. What did not fit is replaced by "...". */
const char *text_end(struct buffer *b);
/* Appends valid UTF-8 in capitals. */
void text_capitals(struct buffer *b, const char *text);
/* Appends text as a part of an address, with %20 for a space. */
void text_url(struct buffer *b, const char *text);

/* The columns that size bytes of text take on a terminal. */
size_t text_width(const char *text, size_t size);
/* Returns the number of bytes that fit in these columns, and sets *width to their columns. */
size_t text_fit(const char *text, size_t size, size_t columns, size_t *width);

/* Takes one character. Returns it in lower case and without its accent, or 0 if that is no letter
 * or digit of ASCII. */
char text_take_plain(const char **at);
/* Whether the text begins with one of these small letters, apart from case and accent. */
bool text_begins_with(const char *text, const char *letters);
/* Takes the next letter or digit, in lower case and without its accent. Returns 0 at the end. */
char title_next_letter(const char **at);
/* Whether two titles are equal but for case, accents, blanks and punctuation. */
bool title_equal(const char *a, const char *b);

#endif
