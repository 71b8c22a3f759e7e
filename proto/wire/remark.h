/*
 * Removes from tracd.conf what people and editors put there and libconfuse cannot read:
 * - comments: # and // to the end of the line, and those between slash-star and star-slash, after
 *   which libconfuse counts lines wrongly and which it refuses inside a list;
 * - the typographic quotes of word processors;
 * - the byte order mark that some editors write.
 * Every reader of the file calls these functions before it parses the text.
 */
#ifndef TRAC_WIRE_REMARK_H
#define TRAC_WIRE_REMARK_H

#include <stddef.h>

#include "proto/base/fault.h"

/* Overwrites all comments with spaces and replaces typographic quotes around values by plain ones.
 * Text inside quotes and the line numbers stay as they are. */
void remarks_blank(char *text);

/* Removes a byte order mark from text, which has size bytes and a NUL after them. -1: the text
 * contains a NUL, so it is not UTF-8 text. */
int text_unmark(char *text, size_t size, struct fault *f);

#endif
