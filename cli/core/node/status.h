/* What trac status says to people. */
#ifndef TRAC_NODE_STATUS_H
#define TRAC_NODE_STATUS_H

#include "cli/core/output/said.h"
#include "proto/wire/control.pb-c.h"

bool status_is_standalone(const Trac__StatusReply *s);
/* True if no hub has been reached for more than a few minutes. */
bool status_is_hubless(const Trac__StatusReply *s);
/* The number of this node's events that no other node is known to hold. */
uint64_t status_unsent(const Trac__StatusReply *s);
/* It was made anew from its keys, and does not know the members yet. */
bool status_is_restored(const Trac__StatusReply *s);
/* Writes what the operator of an authority without the member log must do. Returns out. */
const char *status_regain_members(const char *home, char out[SAID_ROOM]);

#endif
