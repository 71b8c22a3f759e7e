/*
 * The store of a node that is or was standalone (proto/members/standalone.h).
 *
 * trac joins a network by replacing authority.vkey, and returns by putting it back. tracd then
 * gives its log the new origin. The entries keep their bytes and their indexes, so everything that
 * refers to them stays valid.
 */
#ifndef TRAC_GOSSIP_STANDALONE_H
#define TRAC_GOSSIP_STANDALONE_H

#include "daemon/node.h"

/* The code for node_stop() on which main() opens the node again. Any error takes precedence. */
#define NODE_REOPEN 1

/* Renames the logs to match the settings, in one transaction. Call it right after the store is
 * opened. */
int standalone_open(struct node *n, struct fault *f);

/* Replaces fence_check_store(): no peer can hold more of the log, so an old copy continues. */
int standalone_check_store(struct node *n, struct fault *f);

/* Renames the member in the private database. A failure is reported, and retried at the next
 * start. */
void standalone_rename_references(struct node *n);

/* Stops the node with NODE_REOPEN if the settings name another network or member. Returns true if
 * it did. */
bool standalone_look(struct node *n);

/*
 * Replaces entries of a standalone node's log, given by rising index, and signs the log again. No
 * other node holds that log, so a redaction needs neither a hub nor tombstones.
 */
int standalone_replace(struct node *n, const uint64_t *index, const struct span *entry,
		       unsigned count, struct fault *f);

#endif
