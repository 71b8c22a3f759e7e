/* What the events of a device come to. Writes nothing to the store. Used only inside store/. */
#ifndef TRAC_DERIVED_DEVICE_FOLD_H
#define TRAC_DERIVED_DEVICE_FOLD_H

#include "store/derived/closure.h"
#include "store/derived/figures.h"
#include "store/derived/tally.h"
#include "store/derived/watch.h"

/* Where to add it; borrowed. */
struct folded {
	struct tally *tally;           /* contributions to the figures */
	struct watches *watches;
	struct buffer *held;           /* the row of what is held (held.h) */
};
/* -1: no memory. */
int device_fold(const struct closure *c, struct txn *t, const struct figures_rules *rules,
		const struct folded *out);

/* The contributions alone. */
int device_contribute(const struct closure *c, struct txn *t, const struct figures_rules *rules,
		      struct tally *out, struct fault *f);
/* Adds WATCH_LARGE for a closure that was cut. It concerns each author of its events. */
int device_watch_large(const struct closure *c, struct txn *t, const struct figures_rules *rules,
		       struct watches *out);

#endif
