/*
 * The other branch of a forked log. It is stored beside the branch that came first, as a log named
 * "<origin>/branch", which is fetched, proved and looked up like any log. store/lookup/lookup.h
 * decides which of its entries count. A log has only these two branches: the one to fetch is a head
 * of the evidence, and it does not change once entries of it are held.
 */
#ifndef TRAC_LOG_BRANCH_H
#define TRAC_LOG_BRANCH_H

#include "store/log/evidence.h"

/* True if this log is the other branch of one. */
bool branch_is(struct txn *t, uint32_t log);
/* The other branch of a log, and the log of a branch; 0: none. */
uint32_t branch_find(struct txn *t, uint32_t log);
uint32_t branch_beside(struct txn *t, uint32_t branch);
/* True if both branches have the same entry at this index, so that the branch adds nothing
 * there. */
bool branch_repeats(struct txn *t, uint32_t branch, uint64_t index);

#endif
