/* The questions of trac record at a terminal. No question has a default answer. */
#ifndef TRAC_RECORD_RECORD_ASK_H
#define TRAC_RECORD_RECORD_ASK_H

#include "cli/core/actions/actions.h"
#include "cli/terminal/verb.h"

/* Asks for a field, and adds the answer to the statement. Returns 1, 0 if there is no such question
 * or an optional one was skipped, or -1. */
int record_ask(struct context *c, const struct form *device, const char *field, bool is_optional,
	       struct action *s, struct fault *f);

#endif
