/* Details that nobody stated. Most are absent from the event. Where released versions would misread
 * an absent field, it has the value that already means "unknown". */
#ifndef TRAC_EVENT_UNSTATED_H
#define TRAC_EVENT_UNSTATED_H

#include "proto/event/event.h"

struct unstated {
	Trac__Medium medium;
	Trac__LockType lock;
};

/* Sets those values, and returns true if the event changed. It may then point into `storage`. */
bool event_mark_unstated(Trac__Event *e, struct unstated *storage);

/* Returns true for a sale without a price. */
bool event_lacks_price(const Trac__Event *e);

#endif
