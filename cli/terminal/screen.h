/*
 * The terminal that standard output goes to: its width, its colours, and a pager
 * for output that is longer than it.
 */
#ifndef TRAC_TERMINAL_SCREEN_H
#define TRAC_TERMINAL_SCREEN_H

#include <stdio.h>

/* The columns of the terminal that out goes to; 0: it is none, and lines need no end. A pager
 * that was started counts as the terminal behind it. */
unsigned screen_columns(FILE *out);

enum ink { INK_PLAIN, INK_STRONG, INK_ALARM, INK_GOOD, INK_FAINT };

/* The sequence that switches a terminal to this ink; "" where out shows no colours: no terminal,
 * NO_COLOR is set, or TERM is "dumb". */
const char *ink(FILE *out, enum ink i);

/*
 * Sends standard output through TRAC_PAGER, else PAGER, else less, which ends at once when all
 * fits on the screen. Does nothing if standard output is no terminal, or if the pager is "" or
 * cat.
 */
void pager_start(void);
/* Waits until the reader has closed the pager. Output goes to the terminal again. */
void pager_end(void);

#endif
