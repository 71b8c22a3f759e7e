/* The steps of trac member revoke for a workshop that closes (doc/spec/members.md). */
#ifndef TRAC_NODE_RETIRE_H
#define TRAC_NODE_RETIRE_H

#include <stdint.h>

#include "cli/terminal/verb.h"

/* Prints the workshop's stock, the shipments to it, and its unreported hand-overs. In a terminal,
 * it then asks for confirmation, unless `is_confirmed` is set. */
int retire_review(struct context *c, const char *name, bool is_confirmed, struct fault *f);

/* Asks the workshop for its last report, and sets `end` to the size of its log. Fails if a
 * revocation at that size could lose events or households. If the only risk is that the workshop
 * has not answered, `is_confirmed` or a confirmation in the terminal accepts it. */
int retire_find_end(struct context *c, const char *name, bool is_confirmed, uint64_t *end,
		    struct fault *f);

#endif
