/*
 * Computes what one device contributes to the counters, the stock and the watchlists, from the
 * events that a lookup has found. The current rows and those of a snapshot are both computed here.
 */
#ifndef TRAC_STORE_FOLD_H
#define TRAC_STORE_FOLD_H

#include "store/counters/counters.h"
#include "store/lookup/lookup.h"
#include "store/stock/stock.h"

/* --- folding, which writes nothing to the store --- */

/* Where to add it; borrowed. */
struct folded {
	struct tally *tally; /* contributions to the figures */
	struct watches *watches;
	struct buffer *held; /* the row of what is held (stock.h) */
};
void device_fold(const struct lookup_result *c, struct txn *t, const struct figures_rules *rules,
		 const struct folded *out);

/* The contributions alone. */
void device_contribute(const struct lookup_result *c, struct txn *t,
		       const struct figures_rules *rules, struct tally *out);
/* Adds WATCH_LARGE for a closure that was cut. It concerns each author of its events. */
void device_watch_large(const struct lookup_result *c, struct txn *t,
			const struct figures_rules *rules, struct watches *out);

/* --- devices that are too large to fold --- */

/* True if this identifier, or the event at this position when id is NULL, leads to a device that is
 * too large. */
bool device_is_large(struct txn *t, const struct ident *id, struct position at);
/* The same as the callback of a struct lookup_query. */
bool stop_at_large(void *txn, const struct ident *id, struct position at);
/* Remembers a device that was cut, so that it is not read again for each of its events. */
void device_mark_large(const struct lookup_result *c, struct txn *t);
/* The same for a medium that leads to too many devices. */
void medium_mark_large(const struct ident *id, struct txn *t);

/* Writes the key of the row that leads from an event to its device, or marks that device. */
struct span way_key(uint8_t to[DEVICE_KEY], struct position at);

/* --- the devices that a change to an entry concerns --- */

struct concerned {
	struct index *index;
	struct txn *from, *to; /* Events are read in the first, and queued in the second. */
	unsigned work;         /* the events that were read or queued */
	/* A device was too large to find all its events, so only a full recount is right. */
	bool is_unbounded;
	/* The remaining members avoid repetitions. */
	struct lookup *lookup;
	struct hashtable queued, searched;
	char serial[TEXT_MAX + 1];
};

/* With `reads_apart`, events are read in a transaction of their own. A damaged one then causes a
 * full recount, instead of failing the transaction `to`. */
void concerned_begin(struct concerned *c, struct index *x, struct txn *to, bool reads_apart);
/* Adds all events whose devices may depend on that entry to the queue of store/db/stale.h. */
void concerned_queue(struct concerned *c, struct position at);
/* Begins a full recount if the queue may lack an event. */
void concerned_end(struct concerned *c);

#endif
