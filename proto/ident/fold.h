/* Letters without accents, for comparing what people type in French. */
#ifndef TRAC_IDENT_FOLD_H
#define TRAC_IDENT_FOLD_H

#include "proto/base/limits.h"

/* A character outside ASCII, folded. Letters of other alphabets match nothing. */
struct folded {
	char c;                        /* a small letter, ' ' for a space, '?' for a sign, or '~' */
	unsigned size;                 /* bytes that it takes */
	bool is_letter, is_capital;
};
/* at points to a byte that is not ASCII; it may be malformed. */
struct folded fold_wide(const unsigned char *at);

/*
 * Compares two words as people write them: in upper or lower case, with or without accents and
 * ligatures, and joined by '_', '-', a space or an apostrophe. "Mise à disposition" is
 * "mise_a_disposition".
 */
bool fold_is_same(const char *a, const char *b);

/* Copies a text of at most TEXT_MAX bytes in capitals, without accents and ligatures. */
void fold_capitals(const char *from, char to[TEXT_MAX + 1]);

#endif
