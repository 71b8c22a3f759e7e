/* What the files of this module share. */
#ifndef TRAC_DERIVED_INTERNAL_H
#define TRAC_DERIVED_INTERNAL_H

#include <stdatomic.h>

#include "store/db/stale.h"
#include "store/derived/derived.h"
#include "store/fold/fold.h"

/* --- figures_count.c: counts entries, in one thread --- */

/* The cost of counting a device, besides 1 for each event that is read for it. */
#define WORK_OF_DEVICE 16

/* Everything that one thread changes while it counts. */
struct pass {
	struct index *index;
	const struct figures_rules *rules;
	const struct contest *forks;
	atomic_bool must_stop;         /* Another thread may set this. */
	struct lookup *lookup;
	struct lookup_result closure;  /* of the last device */
	char divided[TEXT_MAX + 1];    /* a shared serial whose phones have their own rows, or "" */
	struct hashtable done;         /* positions whose devices were counted */
	uint32_t fresh;                /* of these, the first one since the last new entry */
	uint64_t told;                 /* number of entries at that time */
	unsigned work;                 /* number of events read for the current entry */
	bool has_met_large;            /* A device was too large, since pass_begin(). */
	struct summaries summaries;
};

/* The arguments are borrowed. */
void pass_open(struct pass *p, struct index *x, const struct figures_rules *rules,
	       const struct contest *forks);
void pass_close(struct pass *p);
/* Forgets which devices were counted. Call it when their rows are lost or removed. */
void pass_forget(struct pass *p);
/* Counts new entries, for about that many devices. Returns how many entries remain, or -1. */
int64_t pass_count_new(struct pass *p, struct txn *t, unsigned devices, struct fault *f);
/* To count other entries, call pass_begin() first, and write p->summaries at the end. */
void pass_begin(struct pass *p, struct txn *t);
int pass_count_entry(struct pass *p, struct txn *t, struct position at, struct fault *f);
/* Returns the cost of the last entry. */
unsigned pass_take_work(struct pass *p);
/* Finds the events of a device, in p->closure. Returns false if it is gone or too large. */
bool pass_find_device(struct pass *p, struct txn *t, struct position at);

/* --- derived.c: the state of the first thread --- */

struct figures {
	struct store *store;           /* borrowed */
	struct index *index;           /* borrowed */
	struct figures_rules rules;
	struct contest forks;          /* These change only while the second thread does not run. */
	struct {
		bool is_checked;       /* The stored basis agrees with the rules and the forks. */
		uint32_t logs;         /* the numbers of logs and of entries at that check */
		uint64_t indexed;
	} basis;
	/* If has_caught_up is set, this many entries were indexed, all were counted, and nothing
	 * has been counted since. A question then need not read the progress of every log. */
	bool has_caught_up;
	uint64_t caught_up;
	struct pass pass;
	struct background *background;
};

/* --- background.c: the second thread --- */

struct background *background_create(struct store *s, const struct figures_rules *rules,
				     const struct contest *forks);
void background_destroy(struct background *b);

enum background_start {
	BACKGROUND_FAILED = -1,
	BACKGROUND_STARTED,
	BACKGROUND_AWAITS_INDEX,       /* All uncounted entries are in the tail of the index. */
	BACKGROUND_UNAVAILABLE,        /* The first thread must count for now. */
};
/* Starts a run. The last one must be stored or cancelled, and the queue must be empty. */
enum background_start background_start(struct background *b, const struct index *x,
				       struct fault *f);
/* Returns false if the thread still runs after that time. */
bool background_wait(const struct background *b, int wait_ms);
/* Returns true from the start of a run until it is stored or cancelled. */
bool background_has_results(const struct background *b);
/* These end the run after its current entry, and store or discard its rows. */
int background_store(struct background *b, struct fault *f);
void background_cancel(struct background *b);
/* This is pass_forget(), between two runs. */
void background_forget(struct background *b);

/* --- basis.c: the revocations and forks that the rows include --- */

/* Queues the entries that count differently now, and stores the present basis. */
void basis_update(const struct figures *g, struct txn *t);
/* Returns the number of entries that basis_update() would queue. */
uint64_t basis_count_changed(const struct figures *g, struct txn *t);
bool basis_is_whole(struct span key, struct span row);

/* --- recount.c, discard.c --- */

/* Works on the queue, up to that step, for about that many devices. It may make all rows
 * obsolete. */
int recount_slice(struct pass *p, struct txn *t, enum stale_step last, unsigned devices,
		  struct fault *f);
/* Deletes some obsolete rows. Returns true if none is left. */
bool discard_slice(struct txn *t);
bool discard_has_rows(struct txn *t);

/* --- authors.c, kept.c --- */

/* Whether it is one of these rows, as it was written. */
bool authors_are_whole(struct span key, struct span row);
void authors_note(struct txn *t, const struct lookup_result *c);
/* Changes the stamps for a device that was counted, and whose contributions are now `row`. */
void kept_note_device(struct txn *t, const struct lookup_result *c, struct span row);
/* The same for contributions that are removed although not all events of the device are known. */
void kept_note_removed(struct txn *t, const struct tally *removed);
/* Adds to `out` what the device of that event counts for by other rules, and leaves its events in
 * g->pass.closure. Writes nothing. Returns false if the device does not count. */
bool count_device_of(struct figures *g, struct txn *t, const struct figures_rules *rules,
		     struct position at, struct tally *out);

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
/* The same for the device with a way at this event. Returns 1, 0 if there is no way, or -1. */
int device_forget_at(struct txn *t, struct position at, struct summaries *summaries,
		     struct fault *f);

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

/* The ways that lead to a device; */
void paths_of(struct paths *p, const struct lookup_result *c);
/*
 * The ways that the store has to this device or to earlier parts of it, and the keys of those
 * parts. Of a device that was cut, they are looked for at all events with its identifiers.
 */
void paths_stored(struct paths *ways, struct paths *parts, const struct lookup_result *c,
		  struct index *x, struct txn *t);
/* The same for the ways at all events that have an identifier with this value. */
void paths_of_value(struct paths *ways, struct paths *parts, struct index *x, struct txn *t,
		    const char *value);
/* The same for the way at one event, if there is one. */
void paths_at(struct paths *ways, struct paths *parts, struct txn *t, struct position at);
/* The same for all ways from that entry on, in its log. */
void paths_behind(struct paths *ways, struct paths *parts, struct txn *t, struct position from);
bool paths_equal(const struct paths *a, const struct paths *b);
void paths_clear(struct paths *p);

#endif
