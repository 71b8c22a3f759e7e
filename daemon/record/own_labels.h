/*
 * A label without a scope belongs to the author of its event (ident_owned()). A standalone workshop
 * may join a network under another name, so its events never spell out its name as a scope. Its
 * labels then follow it, and cannot be confused with those of a member that has the old name.
 */
#ifndef TRAC_RECORD_OWN_LABELS_H
#define TRAC_RECORD_OWN_LABELS_H

#include "daemon/node.h"
#include "proto/event/event.h"

/* Removes the node's standalone name from the scopes of labels. Returns true if e has changed. */
bool own_labels_unscope(const struct node *n, Trac__Event *e);

#endif
