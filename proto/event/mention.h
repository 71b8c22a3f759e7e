/*
 * The identifiers by which an event belongs to devices. Both proto/grouping and the lookup of
 * a node (store/lookup/lookup.h) ask here, so that they agree on which events are about one
 * device.
 */
#ifndef TRAC_EVENT_MENTION_H
#define TRAC_EVENT_MENTION_H

#include "proto/ident/ident.h"
#include "proto/wire/event.pb-c.h"

enum mention {
	MENTION_DEVICE,    /* of the device that the event is about */
	MENTION_ANNOUNCED, /* of one of many devices announced by a donation */
	MENTION_LINKED,    /* one end of a link */
};

/* 0: go on; else event_mentions() ends and returns that. */
typedef int mention_visit(void *ctx, const struct ident *id, enum mention how);

/* Visits them in the order of the event, normalised and without junk. author: the member that
 * recorded the event; its labels without a scope belong to it. */
int event_mentions(const Trac__Event *e, const char *author, mention_visit *visit, void *ctx);

#endif
