/* What the files of this module share. */
#ifndef TRAC_DERIVED_INTERNAL_H
#define TRAC_DERIVED_INTERNAL_H

#include "store/db/beside.h"
#include "store/derived/derived.h"
#include "store/fold/fold.h"
#include "store/stock/stock.h"

/* A thread that counts ahead, and what it leaves. */
struct ahead {
	struct beside beside;
	struct txn *txn;         /* NULL: nothing is left to be taken over */
	struct index *written;   /* owned; what the index has written */
	unsigned max;
	atomic_bool hurry;       /* somebody waits for it */
	bool refused;            /* it has met an entry that only figures_catch_up() may count */
	uint64_t mark;           /* of what was counted when it began */
	int64_t lack;            /* entries that were not counted then, with those in the tail */
	int64_t left;            /* of what it could count; -1: fault */
	struct fault fault;
};

struct figures {
	struct store *store;           /* borrowed */
	struct index *index;           /* borrowed */
	struct index *from;            /* finds events now: index or ahead.written */
	struct figures_rules rules;
	struct lookup *lookup;
	struct lookup_result closure;  /* of the last device */
	char divided[TEXT_MAX + 1];    /* a shared serial whose phones have their own rows, or "" */
	struct contest contest;        /* valid while contest_known */
	bool contest_known;
	struct hashtable done;         /* positions whose devices were counted */
	uint32_t fresh;                /* of these, the first one since the last new entry */
	uint64_t told;                 /* number of entries at that time */
	unsigned work;           /* number of events read for the current entry */
	bool renamed;            /* a device has lost an identifier: all are folded again */
	struct summaries summaries;
	struct ahead ahead;
};

/* Looks for new entries and changed forks. Call it before each transaction that counts. */
int count_look(struct figures *g, struct fault *f);
/* Folds at most max devices. Returns how many entries remain, or -1 on a fault. */
int64_t count_entries(struct figures *g, struct txn *t, unsigned max, struct fault *f);
/* Adds to `out` what the device of that event counts for by other rules, and leaves its events in
 * g->closure. Writes nothing. Returns 1, 0 if the device does not count, or -1. */
int count_device_of(struct figures *g, struct txn *t, const struct figures_rules *rules,
		    struct position at, struct tally *out, struct fault *f);
/* Forgets which devices were counted. */
void count_forget(struct figures *g);
/* The mark on which the figures rest, if they are right. */
uint64_t count_mark(const struct figures *g);

/* --- authors.c, kept.c --- */

/* Whether it is one of these rows, as it was written. */
bool authors_are_whole(struct span key, struct span row);
void authors_note(struct txn *t, const struct lookup_result *c);
/* Changes the stamps for a device that was counted, and whose contributions are now `row`. */
void kept_note_device(struct txn *t, const struct lookup_result *c, struct span row);
/* The same for contributions that are removed although not all events of the device are known. */
void kept_note_removed(struct txn *t, const struct tally *removed);

/*
 * --- device.c ---
 *
 * A device here is a closure: all lives that depend on each other. Its key is the place
 * of its first event (paths.c). Only devices with a row have ways to them. A device
 * that is too large to be folded never counts, but keeps its alarms and gets WATCH_LARGE. It is
 * marked, so that it is not read again for each new event. The same holds for a disk that leads to
 * too many devices.
 */

/* Folds the closure and applies the difference to the counters. */
int device_count(const struct lookup_result *c, struct index *x, struct txn *t,
		 const struct figures_rules *rules, struct summaries *summaries, struct fault *f);

/* Adds the stored contributions of the closure's device to `out`, with the sign -1. */
int device_subtract_stored(const struct lookup_result *c, struct index *x, struct txn *t,
			   struct tally *out, struct fault *f);

/* Removes the rows of the devices that have an identifier with this value. */
int device_forget_value(struct index *x, struct txn *t, const char *value,
			struct summaries *summaries, struct fault *f);

/*
 * --- paths.c ---
 *
 * A way begins at the first event that names one of the identifiers, and at each that names none.
 * The first way gives the device its key. So the rows of devices whose events came together lie
 * side by side: hashes would have each device change pages anywhere in the table.
 */

/* Keys of rows, in order and each once. */
struct paths {
	unsigned count, room;
	uint8_t (*key)[DEVICE_KEY];     /* owned */
};

/* The ways that lead to a device; -1: no memory. */
int paths_of(struct paths *p, const struct lookup_result *c);
/*
 * The ways that the store has to this device or to earlier parts of it, and the keys of those
 * parts. Of a device that was cut, they are looked for at all events with its identifiers. -1: no
 * memory.
 */
int paths_stored(struct paths *ways, struct paths *parts, const struct lookup_result *c,
		 struct index *x, struct txn *t);
/* The same for the ways at all events that have an identifier with this value. */
int paths_of_value(struct paths *ways, struct paths *parts, struct index *x, struct txn *t,
		   const char *value);
/* The same for all ways from that entry on, in its log. */
int paths_behind(struct paths *ways, struct paths *parts, struct txn *t, struct position from);
bool paths_equal(const struct paths *a, const struct paths *b);
void paths_clear(struct paths *p);

/* --- emptying.c: entries whose redaction a hub has approved --- */

struct emptying {
	struct store *store;
	struct txn *txn;
	const struct figures_rules *rules;
	uint32_t log;
	unsigned count;        /* entries that were emptied */
	bool renamed;          /* a device may not be found by its copy: all are counted anew */
};

/* Follows gap by gap what an event of that log confirms. What may not be emptied stays. */
void emptying_follow(struct emptying *w, const Trac__Event *confirmation);

#endif
