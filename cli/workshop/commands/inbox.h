/* The part of trac inbox that trac review shows too. */
#ifndef TRAC_COMMANDS_INBOX_H
#define TRAC_COMMANDS_INBOX_H

#include "cli/terminal/verb.h"
#include "cli/workshop/import/import.h"

/* [{"bench", "reports", "wipes", "failures", "last"}] */
json_t *inbox_benches_json(const struct inbox *in);
/* Prints the same as a table, and how to record the reports. Prints nothing for an empty inbox. */
int inbox_print_benches(struct context *c, const struct inbox *in, struct fault *f);

#endif
