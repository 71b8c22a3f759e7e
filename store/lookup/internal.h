/*
 * The state and the steps of a search.
 *
 * An identifier of medium strength (a UUID, or an asset tag without scope) joins events if a link
 * names it, or if they share a second one. The identifier is thus looked up for links and for
 * events with such a pair. A UUID or a board serial also joins events that name nothing better.
 * Serials with the same value are looked up together, because one without a maker belongs to the
 * only maker. Contested identifiers are followed too, except a serial number that many phones share
 * (closure_phones.c).
 */
#ifndef TRAC_LOOKUP_INTERNAL_H
#define TRAC_LOOKUP_INTERNAL_H

#include "proto/event/mention.h"
#include "store/lookup/lookup.h"

struct wanted {
	struct ident ident;
	bool joins;           /* all its events belong to the closure; false: only its links */
	bool bare, bare_done; /* its events with no stronger identifier belong there too */
	bool is_shared;       /* a serial number of more than SHARED_PHONES_MAX phones */
	bool done, joined;    /* looked up; looked up with all its events */
	/* Bits of the wanted identifiers that occur in one event with it, and those that were
	 * considered in its last lookup. */
	uint64_t pairs, pairs_done;
};

/* An event of the closure. */
struct closure_event {
	struct position at;
	Trac__Event *event; /* owned */
	bool shown;         /* only shown because it announces the device; not followed */
	bool alone;         /* none of its own identifiers joins */
	uint64_t names;     /* wanted identifiers that it has, as bits */
	bool is_assigned;   /* closure_follow_shared() has nothing to add for it */
	bool is_foreign;    /* It was only shown when the device itself was complete. */
	bool followed, followed_shown; /* its ids were looked up; only while it was shown */
	uint8_t id[EVENT_ID_SIZE], target[EVENT_ID_SIZE]; /* zero: none */
};

/* Largest number of entries read for one closure: four times the largest history. It limits the
 * work if a log repeats one id in thousands of entries. */
#define CLOSURE_LOOKS_MAX (4 * LOOKUP_EVENTS_MAX)

/* The most phones with one serial number that form one closure. */
#define SHARED_PHONES_MAX 8

/* The last serial number shared by more than SHARED_PHONES_MAX phones. It outlives a reset. */
struct shared_serial {
	char value[TEXT_MAX + 1];  /* "": none */
	struct position sample[2]; /* arrivals or inventories of two of the phones; log 0: none */
	/* In that log, the first events that name one phone and a second one, or UINT64_MAX. */
	uint32_t log;
	uint64_t first, second;
};

struct closure_rules {
	bool without_announced;  /* skips mere announcements */
	bool with_own_announced; /* except those of a single device */
	bool without_repeats;    /* skips entries that the other branch of a forked log repeats */
	const struct contest *contest; /* skips entries that do not count; or NULL */
	/* Called before an identifier, or an event if id is NULL, is followed. Returning true ends
	 * the closure as if a limit were reached. May be NULL. */
	bool (*stop)(void *ctx, const struct ident *id, struct position at);
	void *stop_ctx;
};

struct closure {
	unsigned count, room;
	struct closure_event *tied;    /* owned */
	struct hashtable by_position;  /* of tied */
	struct hashtable followed_ids; /* hashes of the ids that were looked up, and how */
	unsigned wanted_count;
	struct wanted *wanted; /* owned; LOOKUP_IDENTIFIERS_MAX */
	unsigned looks;        /* number of entries that may still be read */
	bool cut;              /* a limit was reached: events may be missing */
	bool is_stopped;       /* `stop` has cut the closure, not a limit. */
	struct closure_rules rules;
	/* Numbers of events and identifiers of the device itself, 0: all; and of events with those
	 * that closure_add_disks() has added. */
	unsigned own, own_wanted, judged;
	/* Set by closure_add_media(): the first medium that led to more than the limits allow. */
	struct ident large; /* value "": none */
	/* The first id that very many events have or correct, in hex and without a kind. */
	struct ident crowded;        /* value "": none */
	struct shared_serial shared; /* zero it when the logs may have changed */
};

void closure_init(struct closure *c);
void closure_clear(struct closure *c); /* frees */
void closure_reset(struct closure *c); /* empties, keeps the memory */
/* Adds an event and its identifiers. The closure frees e, even if it does not keep the event. */
void closure_add(struct closure *c, struct txn *t, struct position at, Trac__Event *e);
/* Follows identifiers and ids until nothing is new or a limit is reached. */
void closure_run(struct closure *c, struct index *x, struct txn *t);
/*
 * Shows the events of the device's media, alone or in other devices, which decide whether the
 * device was erased. So that all nodes show the same events, a medium with more than
 * DISK_EVENTS_MAX events, such as a dock with a serial number, is skipped.
 */
void closure_add_disks(struct closure *c, struct index *x, struct txn *t);
/*
 * Adds the devices that have had the same media as those of the closure, because a disk's history
 * affects the verdict on the device that it left. The search makes one step only, so that a
 * workshop that moves disks between its devices does not join all of them. At a limit, the search
 * stops and sets `large`, not `cut`.
 */
void closure_add_media(struct closure *c, struct index *x, struct txn *t);
/* Number of events of the device itself. They come first. */
unsigned closure_own(const struct closure *c);
/* Returns the event at a position, or NULL if the closure skips it. Free it with unpack_free(). */
Trac__Event *closure_read(const struct closure *c, struct txn *t, struct position at);

/* Completes a closure that skips mere announcements, after closure_run(). Shows the announcements
 * that set terms for the device, and clears their other fields. */
void closure_add_terms(struct closure *c, struct index *x, struct txn *t, bool with_lists);
/* Returns a serial number of the device itself that many phones share, or NULL. */
const char *closure_shared_serial(const struct closure *c);

/* event_mentions() of an entry of that log, without weak identifiers, which join nothing. */
void entry_mentions(const Trac__Event *e, struct txn *t, uint32_t log, mention_visit *visit,
		    void *ctx);
/* Adds an event without following its identifiers. */
void closure_show(struct closure *c, struct position at, Trac__Event *e);
/* Adds all events in which an identifier of any kind has this normalised value. Of the phones that
 * share a serial number, it adds only as many as the limit on identifiers allows. */
void closure_add_value(struct closure *c, struct index *x, struct txn *t, const char *value);
/* Shows the events that have this value, unless there are more than most. */
void closure_show_value(struct closure *c, struct index *x, struct txn *t, const char *value,
			unsigned most);
/* Adds erasures that cite the same report as one in the closure and were not made by the same
 * author in the same run. They are only shown. */
void closure_add_reports(struct closure *c, struct index *x, struct txn *t);
/* Shows the registered announcements of the lots in which the devices arrived. */
void closure_add_lots(struct closure *c, struct index *x, struct txn *t);
/* Returns true if more than SHARED_PHONES_MAX phones have the serial number, and sets c->shared. */
bool closure_finds_shared(struct closure *c, struct index *x, struct txn *t, const char *serial);
/* Adds the events to which such a serial number leads from the event number n, which names it. */
void closure_follow_shared(struct closure *c, struct index *x, struct txn *t, const char *serial,
			   unsigned n);

struct lookup {
	enum lookup_purpose purpose;
	struct closure closure;
	struct lookup_event *event; /* owned; those of the last result */
	unsigned room;
};

/* Runs the passes of a purpose, starting from the events that the closure has. */
void closure_search(struct closure *c, enum lookup_purpose purpose, struct index *x, struct txn *t);

#endif
