/* Whether a wipe succeeded, and the one kind of event that a fork cannot discount. */
#ifndef TRAC_EVENT_WIPE_H
#define TRAC_EVENT_WIPE_H

#include "proto/event/kind.h"

/* True if an erasure succeeded. Remaining hidden areas or a failed verification mean failure,
 * whatever the tool reports (doc/erasure.md). */
bool erasure_succeeded(const Trac__DataErased *b);

/*
 * True if the event counts in the state of a device even when it is disputed in a forked log. That
 * holds for a failed wipe or destruction: its author signed it, whichever branch is kept, and
 * ignoring it would let an earlier success show the device as erased.
 */
bool event_counts_despite_fork(const Trac__Event *e);

#endif
