/*
 * Entries that this node signed but never sent. A peer may hold their checkpoint without them.
 * After a restore, no peer can return such entries, but the backup may hold them as unsigned
 * entries, which quarantine has moved to the holding log (recovery.h).
 */
#ifndef TRAC_GOSSIP_UNSENT_H
#define TRAC_GOSSIP_UNSENT_H

#include "daemon/node.h"

/* True if entries of the holding log reproduce the root of the checkpoint that is being fetched for
 * this node's log. They are then the signed history. Commits the open transaction first. */
bool unsent_is_aside(struct node *n);

/* Returns those entries to this node's log; later ones stay in the holding log. Fails like
 * recovery_aside(), which also completes an interrupted call. */
int unsent_restore(struct node *n, struct fault *f);

#endif
