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

/* Finds the private code under which events of this node have a text; false: none has one. */
bool typed_code(const struct node *n, const char *text, struct alias *out);
/* The same for what a user looks up, which rarely has a code. It then makes no query. */
bool typed_query_code(struct node *n, const char *text, struct alias *out);
/* Whether this node has recorded the text as a serial number with a shared code. */
bool typed_is_shared(const struct node *n, const char *text);
/* Whether an event on this node has the code or normalised value as an identifier. */
bool typed_is_recorded(struct node *n, struct txn *t, const char *value);
/* Stores the text of a code, unless the code has one. Returns the code, which is valid until
 * texts_release(), or NULL on failure. private_data_commit() must follow. */
const char *typed_keep(struct node *n, const struct alias *code, const char *text, struct fault *f);
/* Gives a name at this workshop to a lot that events have under a code; lot: that, or its name so
 * far. Earlier names go on to find it. */
int typed_call_lot(struct node *n, const char *lot, const char *name, struct fault *f);

#endif
