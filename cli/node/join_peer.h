/* trac join --peer and --remove: change the peer workshops in the settings. tracd must run. */
#ifndef TRAC_NODE_JOIN_PEER_H
#define TRAC_NODE_JOIN_PEER_H

#include "cli/terminal/verb.h"

/* Makes the named workshop a peer, listens for it, and prints the command that it must run.
 * `address` may be NULL if this node already has one. */
int join_peer_accept(struct context *c, const char *name, const char *address, struct fault *f);
int join_peer_remove(struct context *c, const char *name, struct fault *f);

#endif
