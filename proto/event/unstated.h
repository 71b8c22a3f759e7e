/* Details that nobody stated. Most are absent from the event. Where an absent field has another
 * meaning, it gets the value that means "unknown". */
#ifndef TRAC_EVENT_UNSTATED_H
#define TRAC_EVENT_UNSTATED_H

#include "proto/event/event.h"

/* Sets those values, and returns true if the event changed. It may then point into `storage`. */
bool event_mark_unstated(Trac__Event *e, Trac__LockType *storage);

/* Returns true for a sale without a price. */
bool event_lacks_price(const Trac__Event *e);

#endif
