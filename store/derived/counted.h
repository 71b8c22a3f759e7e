/*
 * What a figure counted, device by device: the contributions that are stored with each device
 * (device.h) and whose sums are the counters. So the list and the figure cannot disagree.
 */
#ifndef TRAC_DERIVED_COUNTED_H
#define TRAC_DERIVED_COUNTED_H

#include "store/derived/figures.h"

#define COUNTED_PLACE_MAX 17

/* How far a list is. Zeroed, it starts; size 0 again: all devices were seen. */
struct counted_place {
	size_t size;
	uint8_t key[COUNTED_PLACE_MAX];
};

struct counted_sink {
	/* value: as of figure_counts(); at: the event that decides. */
	void (*tell)(void *ctx, const struct contribution *c, struct position at, uint64_t value);
	void *ctx;
	/* If set, devices with events that lack details (kept.h) are folded by these rules. */
	struct figures *figures;
	const struct figures_rules *whole;
};

/* Goes through devices from a place on, and moves it behind them. It stops when `most` devices and
 * contributions were seen together; one device has as many as it has events. today: days since
 * 1970-01-01. -1: the rows are damaged. */
int figures_counted(struct txn *t, const struct figures_query *q, const struct figure *g,
		    int64_t today, unsigned most, struct counted_place *from,
		    const struct counted_sink *to, struct fault *f);
/* The same for what one event decides. The sink must have `figures` and `whole`. */
int figures_counted_at(struct txn *t, const struct figures_query *q, const struct figure *g,
		       int64_t today, struct position at, const struct counted_sink *to,
		       struct fault *f);

#endif
