/* Lists the events of a range of months through the index, without reading any others. */
#ifndef TRAC_DERIVED_PERIOD_H
#define TRAC_DERIVED_PERIOD_H

#include "store/derived/index.h"

/* A place in the order of the list: by month, then by log and index. */
struct period_place {
	unsigned month; /* year * 12 + month - 1 */
	struct position at;
};

struct period_visitor {
	bool (*wants_log)(void *ctx, uint32_t log);
	/* false: stop before this event. */
	bool (*visit)(void *ctx, struct position at);
	void *ctx;
};

/* Visits the events from *place to the end of last_month. Returns true if the visitor stopped; the
 * list then continues at *place. Keys may collide, so an event may be of another month. */
bool period_visit(struct index *x, struct txn *t, struct period_place *place, unsigned last_month,
		  const struct period_visitor *v);

/* Copies the normalised identifier that best finds the event's device; for a correction, the
 * device of the corrected event. false: the event is about no single device. */
bool period_device(struct index *x, struct txn *t, struct position at, char value[TEXT_MAX + 1]);

#endif
