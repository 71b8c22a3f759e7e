/*
 * The contributions of each device, stored in TABLE_DEVICES so that they can be subtracted later:
 *	'd' key -> its contributions (tally.h)
 *	'w' key -> its watches (watch.h)
 *	's' key -> its lives that somebody holds (held.h)
 *	'l' hash -> the announcements of a lot (closure_lists.c)
 *
 * A device here is a closure (closure.h): all lives that depend on each other. Its key is the place
 * of its first event (paths.h). Only devices with one of these rows have ways to them. A device
 * that is too large to be folded never counts, but keeps its alarms and gets WATCH_LARGE. It is
 * marked, so that it is not read again for each new event. The same holds for a disk that leads to
 * too many devices. Used only inside store/.
 */
#ifndef TRAC_DERIVED_DEVICE_H
#define TRAC_DERIVED_DEVICE_H

#include "store/derived/figures.h"
#include "store/derived/paths.h"
#include "store/derived/tally.h"
#include "store/derived/watch.h"

/* Folds the closure and applies the difference to the counters. */
int device_count(const struct closure *c, struct index *x, struct txn *t,
		 const struct figures_rules *rules, struct fault *f);

/* Adds the stored contributions of the closure's device to `out`, with the sign -1. */
int device_subtract_stored(const struct closure *c, struct index *x, struct txn *t,
			   struct tally *out, struct fault *f);

/* Call this before log_cut(), in the same transaction: takes back what the devices count that have
 * ways from these entries on. They count again once the same events return in any log. */
int device_forget(struct txn *t, uint32_t log, uint64_t from, struct fault *f);
/* Does the same for the devices that have an identifier with this value. */
int device_forget_value(struct index *x, struct txn *t, const char *value, struct fault *f);

#endif
