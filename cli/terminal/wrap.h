/* Lines for people, at most as wide as they are read with ease: text broken between words, and
 * cells of a fixed width. */
#ifndef TRAC_TERMINAL_WRAP_H
#define TRAC_TERMINAL_WRAP_H

#include <stdio.h>

#include "cli/core/output/observer.h"
#include "cli/core/output/table.h"

/* The columns of the terminal that out goes to, at most 100; 100 if it is none. */
unsigned wrap_columns(FILE *out);
/* Prints text, which begins in column `at`, and the end of the line. Further lines begin after
 * indent spaces. A word is broken only if no line can hold it. */
void wrap_print(FILE *out, const char *text, unsigned at, unsigned indent);
/* Prints as printf() does. On a terminal lines that are too long are broken, too, and go on two
 * columns further in. A last line that does not end stays open, as that of a question. */
void wrap_format(FILE *out, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* Prints text in exactly that many columns: filled with spaces, or cut, with "..." as its end. */
void wrap_cell(FILE *out, const char *text, unsigned columns);

/* Ends an answer by a faint line that says where more is told. */
void said_more(FILE *out, const char *where);
/* Prints label and text; wrapped lines are indented to the start of text. */
void said_print(FILE *out, const char *label, const char *text);

/* Prints the table, or nothing if it has no line, and frees it, also after a failure. */
int table_print(struct text_table *t, FILE *out, struct fault *f);

#endif
