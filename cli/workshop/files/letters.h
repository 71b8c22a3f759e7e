/* The character set of a text that a spreadsheet saved. */
#ifndef TRAC_FILES_LETTERS_H
#define TRAC_FILES_LETTERS_H

#include <stdio.h>

#include "proto/base/fault.h"

/*
 * Returns the text in UTF-8: `in` itself, or a temporary file with the converted text, and
 * then *set is the name of its character set, else NULL. The set is UTF-16 with a byte
 * order mark, else UTF-8 when all bytes fit, else Windows-1252, as Excel saves "CSV" in
 * France. NULL: refused; `in` stays open.
 */
FILE *letters_open(FILE *in, const char **set, struct fault *f);

#endif
