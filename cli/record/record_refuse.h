/* The error of trac record for an event with missing or invalid fields. */
#ifndef TRAC_RECORD_RECORD_REFUSE_H
#define TRAC_RECORD_RECORD_REFUSE_H

#include "cli/record/problems.h"
#include "cli/terminal/verb.h"

/* Sets the fault, and c->details to a line for each problem and a corrected command. `a` holds the
 * options, and the operands that follow the kind. Returns -1. */
int record_refuse(struct context *c, const struct arguments *a, const struct action *s,
		  const struct form *form, const struct problems *problems, struct fault *f);
/* Appends the typed command on an indented line, with the field that confirms these codes. */
struct typed_action;
void record_write_confirmed(const struct typed_action *t, const char *codes, struct buffer *out);

#endif
