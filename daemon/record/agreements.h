/* An arrival inherits the agreement of its announcement. tracd writes that agreement into the
 * event, so it counts at every entrance, and for nodes of every version. */
#ifndef TRAC_RECORD_AGREEMENTS_H
#define TRAC_RECORD_AGREEMENTS_H

#include "daemon/node.h"
#include "proto/event/event.h"

/* Returns true if the event could pass an agreement on, or could inherit one. */
bool agreement_is_announced(const Trac__Event *e);
bool agreement_is_awaited(const Trac__Event *e);

/* Returns 1 if the event has inherited an agreement, 0 if not, or -1. The text is valid until the
 * next call. */
int agreement_inherit(struct node *n, struct txn *t, Trac__Event *e, struct fault *f);

#endif
