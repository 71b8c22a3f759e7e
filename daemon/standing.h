/* What the registry says about this node. */
#ifndef TRAC_DAEMON_STANDING_H
#define TRAC_DAEMON_STANDING_H

#include "daemon/node.h"

bool node_is_standalone(const struct node *n);
/* True if this node is listed with its present key and not revoked. */
bool node_is_admitted(const struct node *n);
/* True if the authority has revoked this node, according to the local member log or to a peer. A
 * peer with a longer member log may close the link before that log arrives. */
bool node_is_revoked(const struct node *n);

/* True for the own log, and for those of this member's earlier epochs. */
bool node_is_author(const struct node *n, struct txn *t, uint32_t log);

/* Returns the rules by which entries count in the figures. Valid as long as the node. */
struct figures_rules node_figures_rules(struct node *n);

#endif
