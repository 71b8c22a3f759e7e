/* Prints the dialogue of talk.h at a terminal. */
#ifndef TRAC_SCAN_SCAN_H
#define TRAC_SCAN_SCAN_H

#include <stdio.h>

#include "proto/base/bytes.h"

/* Prints the text and empties the buffer. Lines are broken at the width of the terminal, and a
 * question at the end stays open for the answer. */
void scan_print(FILE *out, struct buffer *text);

#endif
