/*
 * Keeps the removals in the private database (store/private/removals.h) and those in the node's log
 * equal. After a restore, one of the two is older, and the removals that it lacks are repeated.
 */
#ifndef TRAC_ANSWER_REPLAY_H
#define TRAC_ANSWER_REPLAY_H

#include "daemon/node.h"

/* Call it regularly, and after a removal. It is cheap if nothing has changed. No transaction may be
 * open. */
void replay_look(struct node *n);

#endif
