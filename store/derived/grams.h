/*
 * A filter that recognises most texts that occur in none of a set of strings. It sets one bit for
 * each run of three and of five bytes (n-gram), and ignores the case of ASCII letters.
 */
#ifndef TRAC_DERIVED_GRAMS_H
#define TRAC_DERIVED_GRAMS_H

#include <stdbool.h>
#include <stdint.h>

/* The strings of 16,384 events set about a quarter of the bits. */
#define GRAMS_SIZE 32768

void grams_add(uint8_t filter[GRAMS_SIZE], const char *string);
/* Returns false only if no string that was added contains the text. */
bool grams_may_have(const uint8_t filter[GRAMS_SIZE], const char *text);

#endif
