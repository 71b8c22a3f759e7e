/*
 * What was typed here and no event says (store/private/texts.h), as tracd keeps it: a new event
 * gets codes for it, and whoever asks for a text finds the events with its code.
 */
#ifndef TRAC_RECORD_TYPED_H
#define TRAC_RECORD_TYPED_H

#include "daemon/node.h"
#include "proto/event/erases.h"

/* A call of stays_take(): leaves in the event what may leave, and keeps the rest. */
int typed_take(struct node *n, struct txn *reader, Trac__Event *e, unsigned no_names, bool *changed,
	       struct fault *f);

/* Finds the code under which events of this node have a text; false: none has one. */
bool typed_code(const struct node *n, const char *text, struct alias *out);
/* Gives a name at this workshop to a lot that events have under a code; lot: that, or its name so
 * far. Earlier names go on to find it. */
int typed_call_lot(struct node *n, const char *lot, const char *name, struct fault *f);

#endif
