/* Finds the actions that recorded or undid an event. */
#ifndef TRAC_PRIVATE_ACTION_OF_EVENT_H
#define TRAC_PRIVATE_ACTION_OF_EVENT_H

#include "proto/base/limits.h"
#include "store/private/actions.h"

/* Visits the actions of that period that may have recorded the event: the one that lists its id,
 * and those of older versions, which list only entries. The time, the sequence number, the
 * hand-over and the pending state of a row are not set. */
int actions_of_event(struct private_db *db, const uint8_t event[EVENT_ID_SIZE], int64_t from_ms,
		     int64_t to_ms, action_visit *visit, void *ctx, struct fault *f);
/* Returns 1 if a single entry in that range was ever undone, 0 if none was, or -1. `log` is the
 * start of their references, "alpha/". */
int actions_undo_entry(struct private_db *db, struct span log, int64_t first, int64_t last,
		       struct fault *f);

#endif
