/* Asks at a terminal for the fields that trac record lacks, with the questions of trac scan. */
#ifndef TRAC_RECORD_RECORD_ASK_H
#define TRAC_RECORD_RECORD_ASK_H

#include "cli/record/typed_event.h"
#include "cli/terminal/verb.h"

/* Adds the answers to t->event. t->form must be open, and is cleared. FAULT_USAGE: the user has
 * given up. */
int record_ask(struct context *c, struct typed_event *t, struct fault *f);

#endif
