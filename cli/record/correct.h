/* The forms of trac record that are edits. */
#ifndef TRAC_RECORD_CORRECT_H
#define TRAC_RECORD_CORRECT_H

#include "cli/terminal/verb.h"

/* Runs "trac record edited", and "trac record corrected" with fields of the target. Returns 1 if it
 * has handled the command, 0 if that records an ordinary event, or -1. */
int record_as_edit(struct context *c, const char *kind, const struct arguments *a, struct fault *f);

#endif
