/*
 * What stays at the workshop. Before a new event is recorded, tracd takes out of it what others
 * have no need to know, and keeps that in the private database. So it holds for every door, and for
 * older programs that record here.
 */
#ifndef TRAC_RECORD_STAYS_H
#define TRAC_RECORD_STAYS_H

#include "daemon/node.h"
#include "proto/event/event.h"

/*
 * Changes an event that nobody has recorded yet, so that it says only what may leave the workshop,
 * and writes the rest to the private database; private_data_commit() must follow.
 * changed: whether it did; the event is packed anew then.
 * What it puts into the event is valid until the next call. The same event may come again, after a
 * commit that failed: it gets the same codes, and its new row of recipients replaces
 * the earlier one. no_names: as recorder_add() has it.
 * Returns 1 if a recipient was taken out, otherwise 0, or -1.
 */
int stays_take(struct node *n, struct txn *reader, Trac__Event *e, unsigned no_names, bool *changed,
	       struct fault *f);

#endif
