/* Checks that a new correction is about the device of its target. */
#ifndef TRAC_RECORD_CORRECTIONS_H
#define TRAC_RECORD_CORRECTIONS_H

#include "daemon/node.h"

/*
 * After a restore, a stored reference such as "alpha/12" can name another event, and a correction
 * that cites it would cancel that one. FAULT_INPUT: the event is a correction that has identifiers,
 * and none of them belongs to the device of its target. Call it after stays_take(), so that
 * identifiers have the codes that the log has.
 */
int corrections_check(struct node *n, struct txn *t, const Trac__Event *e, struct fault *f);

#endif
