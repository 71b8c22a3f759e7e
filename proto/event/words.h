/* Takes texts apart that people write in many ways: "DUPONT-Jean", "jean dupont". */
#ifndef TRAC_EVENT_WORDS_H
#define TRAC_EVENT_WORDS_H

#include <stddef.h>

#include "proto/base/limits.h"
#include "proto/ident/data.h"

/* More words than any field may have. Words after them are ignored. */
#define WORDS_MAX 24

/* A run of letters and digits. "JeanDupont" is two. */
struct word {
	unsigned char start, size;     /* place in low */
};

/* A text in small letters without accents, and its words. */
struct words {
	char low[TEXT_MAX + 1];
	unsigned count, digits;
	struct word word[WORDS_MAX];
};

/* Splits a text of at most TEXT_MAX bytes of clean UTF-8. */
void words_split(const char *text, struct words *out);

/* Whether a sorted table has the word in its first column. */
bool data_has_word(const struct data_table *sorted, const char *at, size_t size);

#endif
