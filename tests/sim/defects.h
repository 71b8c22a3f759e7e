/* The invariants of a gossip node's internal tables. */
#ifndef TRAC_SIM_DEFECTS_H
#define TRAC_SIM_DEFECTS_H

struct gossip_node;

/* Returns the first broken invariant, or NULL. */
const char *gossip_find_defect(const struct gossip_node *n);

#endif
