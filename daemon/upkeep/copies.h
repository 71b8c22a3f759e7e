/*
 * Has the copies of the own log confirmed by a hub (proto/event/erases.h), and records its word.
 * Each node that gets it empties the entries, this one too. Copies from before a restart are found
 * again.
 */
#ifndef TRAC_UPKEEP_COPIES_H
#define TRAC_UPKEEP_COPIES_H

#include "daemon/node.h"

int copies_create(struct node *n, struct fault *f);
void copies_destroy(struct node *n);
/* Copies were recorded. */
void copies_soon(struct node *n);
/* With the setting move_hand_overs: records copies of own events without their households
 * (proto/event/recipient.h), a run at a time. */
void copies_look(struct node *n);

#endif
