/*
 * A hand-back returns a repaired device to the user who already had it. It is a made_available
 * event with to_owner=yes. The fold ignores its other fields, but the event requires them, and
 * older nodes count them in place of those of the first hand-over.
 */
#ifndef TRAC_ACTIONS_HAND_BACK_H
#define TRAC_ACTIONS_HAND_BACK_H

#include "cli/device/query.h"

/* True if the fields state a hand-back. */
bool is_hand_back(const struct fields *event);
/* True if the fields state a hand-back, and lack one that the event requires. */
bool hand_back_is_incomplete(const struct fields *event);
/* Adds the required fields that are absent, as far as the history of the device provides them. */
int hand_back_fill(const struct life *l, struct fields *event, struct fault *f);
/* Calls hand_back_fill(). Fails if no user is waiting for the device. `l` may be NULL. */
int hand_back_complete(const struct life *l, const char *device, struct fields *event,
		       struct fault *f);

#endif
