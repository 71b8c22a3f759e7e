/*
 * Labels that a workshop sticks on devices without an identifier, and the check character that may
 * be typed after any identifier. Pure: the caller supplies the random bits.
 *
 * A label is 8 characters and a check character in base 32 without I, L, O and U, which are easily
 * misread: "K7QX3M9TC", printed as K7QX-3M9T-C. The first character is a letter other than S, so
 * that the rules for makers' bar codes (only digits, or a leading S) never match.
 *
 * The check character follows ISO 7064 MOD 37-2 over digits and letters. It detects every single
 * wrong character and every exchange of two neighbours.
 */
#ifndef TRAC_IDENT_LABEL_H
#define TRAC_IDENT_LABEL_H

#include <stdint.h>

#include "proto/base/limits.h"

#define LABEL_SIZE 9
#define LABEL_SHOWN_SIZE (LABEL_SIZE + 2)

/*
 * Makes a label from 40 random bits. Returns false for almost half of the values; then draw again.
 * There are 2^38 labels: if the largest workshop draws 300,000 in a year, two are equal with a
 * probability of one in six, and a label is valid only within its workshop.
 */
bool label_make(uint64_t random, char out[LABEL_SIZE + 1]);

/* Reads a typed or scanned label: hyphens and spaces are ignored, o is read as 0, i and l as 1.
 * false: not a label, or the check character is wrong. */
bool label_read(const char *typed, char out[LABEL_SIZE + 1]);

/* Writes a label as it is printed: K7QX-3M9T-C. */
void label_show(const char label[LABEL_SIZE + 1], char out[LABEL_SHOWN_SIZE + 1]);

/* The check character (0-9, A-Z or '*') of any value. Only digits and letters count, in either
 * case. */
char label_check(const char *value);

enum label_typed {
	TYPED_PLAIN,       /* no check character was typed */
	TYPED_CHECKED,     /* the check character is right */
	TYPED_WRONG,       /* the check character is wrong: something was mistyped */
};

/* Reads a scanned code, or an identifier that may have "/" and a check character at its end, such
 * as "5CG7XK2/Q". value is set to the identifier alone, cut to TEXT_MAX bytes. */
enum label_typed label_typed(const char *typed, char value[TEXT_MAX + 1]);

#endif
