/*
 * Derived: finds the events with an identifier or an event id, and the corrections of an event.
 * The index is written in bulk. The unwritten part (the tail) is kept in memory and rebuilt at
 * start, so that a lookup never misses a committed entry.
 */
#ifndef TRAC_DERIVED_INDEX_H
#define TRAC_DERIVED_INDEX_H

#include "proto/base/hashtable.h"
#include "proto/device/device.h"
#include "proto/event/keys.h"
#include "store/log/log.h"

/* Largest number of events in the tail, with 3 keys each: 16 MiB of memory. Fewer events would have
 * the same pages written more often, and more would keep a lookup waiting for longer. */
#define INDEX_TAIL_MAX 65536

struct position {
	uint32_t log;
	uint64_t index;
};

/* Of two positions it is never the same. */
static inline uint64_t position_hash(struct position at)
{
	return hash_number((uint64_t)at.log << 40 | at.index);
}

struct index;
struct registry;

/* Opens the index and reads the entries that are not indexed yet. After a crash these are at most
 * the tail; more are written in slices. */
struct index *index_create(struct store *s, struct fault *f);
void index_destroy(struct index *x);

/* Adds a committed entry. Entries of a log must be added in order, and those of member logs not at
 * all. */
int index_add(struct index *x, struct position at, struct span entry, struct fault *f);
/* The same for an entry that is already unpacked; e is NULL when it is not an event. */
int index_add_event(struct index *x, struct position at, const Trac__Event *e, struct fault *f);
/* The same, given its keys as event_keys_write() has them. */
int index_add_keys(struct index *x, struct position at, struct span keys, struct fault *f);
/* Number of entries in the tail. */
unsigned index_tail(const struct index *x);
/* Writes the tail in one transaction. */
int index_flush(struct index *x, struct fault *f);
/* An index that finds only what x has written, for another thread. was: an earlier one, which is
 * brought up to date; or NULL. NULL: no memory, and was is gone. */
struct index *index_written(struct index *was, const struct index *x);
/* An index for lookups in another thread. With a transaction that begins now, it finds all that x
 * finds now, except names. NULL: no memory. */
struct index *index_snapshot(const struct index *x);
/* Puts the index in order for some milliseconds. Lookups stay fast if this is done after each
 * index_flush() until nothing is left. Returns 1: there is more, 0: nothing, -1: fault. */
int index_merge(struct index *x, struct fault *f);
/* The same if there are so many runs that lookups suffer: for who writes on and is never idle. */
int index_merge_late(struct index *x, struct fault *f);
/* Forgets what was merged halfway, which may hold what is removed now. */
void index_unmerge(struct index *x);

/* The same if it says that entries may be emptied: their keys are removed from the table only. */
int index_settle(struct index *x, struct fault *f);

/* Removes the keys of one entry, which was this event, and the names that nobody else says. The
 * tail must have been written since the entry came, and index_unmerge() been called. */
void index_forget_event(struct store *s, struct txn *t, struct position at, const Trac__Event *e);

/*
 * Call this before log_cut(), in the same transaction. It removes the keys of the entries of a log
 * from size on, and sets the progress of index and figures back to size. Devices that began there
 * count again once the same events return in any log; if they may not, call figures_drop(). Flush
 * an open index before, and recreate it after the commit (index_destroy(), index_create()), because
 * it caches its progress.
 */
int index_forget(struct store *s, struct txn *t, uint32_t log, uint64_t size);

/* Finds at most room positions with a key, ordered by log number and index. Returns the number
 * found; more than room means that the list was cut. Entries with a colliding key are left out. */
unsigned index_find(struct index *x, struct txn *t, enum event_key type,
		    const void *key, size_t size, struct position *out, unsigned room);
/* Finds the position of an event id in this log only. false: none. */
bool index_event(struct index *x, struct txn *t, uint32_t log, const uint8_t *id, uint64_t *index);

/*
 * Finds all events that may be about the device that query names: those with this identifier, those
 * that share a strong identifier with them, and so on, and the corrections of all of these. query
 * may also be a reference to one event ("envie-strasbourg/1042"), which comes with its corrections.
 * The result is ordered by position and has at most LOOKUP_EVENTS_MAX events.
 */
struct found {
	unsigned count;
	struct position *at;      /* owned; free() */
	bool cut;                 /* a limit was reached: events may be missing */
	int64_t until_ms;         /* with wide_query.oldest: when the next watch is; 0: none is */
};
int index_lookup(struct index *x, struct txn *t, const char *query, struct found *out,
		 struct fault *f);

/*
 * Finds the events of all devices of a lot, of a donor or under a watch, each device as
 * index_lookup() would find it. A donor is matched as events name it, or as the announcer of their
 * lot; a SIREN matches all its SIRETs. The newest devices come first, and only complete ones. The
 * result has at most LOOKUP_WIDE_EVENTS_MAX events, which take at most bytes_max bytes in a bundle.
 */
struct wide_query {
	enum wide_scope { WIDE_LOT, WIDE_DONOR, WIDE_WATCH, WIDE_DEVICES } scope;
	const char *name;         /* name of the lot or donor */
	const struct found *devices;   /* also the devices of these entries; NULL: none */
	enum watch_kind watch;
	const struct member *recipient;   /* of WATCH_LIMBO: only what was sent to it; NULL: all */
	/* of WIDE_WATCH: only the newest watches that events of this member cause; 0: all */
	unsigned newest;
	const char *author;
	const struct registry *registry;
	/* of WIDE_WATCH: only so many watches, the oldest from that time on; 0: all */
	unsigned oldest;
	int64_t from_ms;
	size_t bytes_max;
};
int index_lookup_wide(struct index *x, struct txn *t, const struct wide_query *q,
		      struct found *out, struct fault *f);

#endif
