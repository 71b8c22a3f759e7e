/*
 * Distinguishes a retry from another event that reuses the id of a recorded one.
 *
 * The bytes cannot be compared. The recorded event has a salt, codes in the place of private texts
 * and no household, and it may have been redacted since. The retry has a new time of recording and
 * new defaults. No hash of the original content is stored, because it would outlive a redaction.
 * Data that this node has erased can therefore no longer cause a conflict.
 */
#ifndef TRAC_RECORD_RETRY_H
#define TRAC_RECORD_RETRY_H

#include "daemon/node.h"
#include "proto/event/event.h"

/*
 * Returns 0 if `sent` repeats the entry with the same id, whose position in this node's log is
 * `index`. Otherwise fails with event_id_reused (proto/event/id.h). `given` is a set of Given bits
 * (control.proto). The texts of `sent` may be modified.
 */
int retry_check(struct node *n, Trac__Event *sent, unsigned given, struct span entry,
		uint64_t index, struct fault *f);

#endif
