/*
 * Lookups find all events of a device, of a lot or of a donor.
 *
 * The closure of a device is the set of events that can affect its history. It contains at least
 * the events that proto/grouping joins, with repetitions, corrections and events that do not count.
 * Each of its events leads to the same set, so lookups and counters see the same history at every
 * node. The size of a closure is limited, and a result reports that it has reached a limit.
 */
#ifndef TRAC_STORE_LOOKUP_H
#define TRAC_STORE_LOOKUP_H

#include "store/validity/validity.h"

/* --- the events of one device --- */

enum lookup_purpose {
	LOOKUP_TO_SHOW,     /* with announcements, other devices of its disks, and reused reports */
	LOOKUP_TO_COUNT,    /* with the terms of its lists, and other devices of its disks */
	LOOKUP_AT_SNAPSHOT, /* with those terms, and only the events of its disks */
};

/* A lookup reuses its memory, and remembers the last serial number that many phones share. */
struct lookup;

/* Entries that `forks` excludes are skipped. `forks` is borrowed, and may be NULL. */
struct lookup *lookup_open(enum lookup_purpose purpose, const struct contest *forks);
void lookup_close(struct lookup *l);
/* Must be called whenever the logs may have changed. */
void lookup_forget(struct lookup *l);

struct lookup_query {
	struct position at;
	Trac__Event *event; /* the event of that entry, which the lookup frees */
	/* Returns true for an identifier, or an event if `id` is NULL, of a device that is known to
	 * be too large. The search then ends. The function may be NULL. */
	bool (*is_too_large)(void *context, const struct ident *id, struct position at);
	void *context;
};

struct lookup_event {
	struct position at;
	const Trac__Event *event;
	bool is_context;      /* The event is about another device, or only announces this one. */
	bool is_unjoined;     /* None of its identifiers joins events by itself. */
	uint64_t identifiers; /* a bit for each identifier of the device that it has */
};

enum lookup_limit {
	LOOKUP_COMPLETE,
	LOOKUP_CUT,         /* The search has reached a limit, so events may be missing. */
	LOOKUP_KNOWN_LARGE, /* is_too_large() has ended the search. */
};

/* The identifiers of the device itself. */
struct lookup_identifiers {
	uint64_t joining; /* a bit for each that joins events by itself */
	unsigned count;   /* Those that join, and that no other phone shares, are in `at`. */
	const struct ident *at[LOOKUP_IDENTIFIERS_MAX];
	const char *shared_serial; /* a serial number that many phones share, or NULL */
};

/* All pointers are valid until the next search of that lookup. */
struct lookup_result {
	/* The events of the device come first, then those of its disks, then those of other devices
	 * that have had these disks. Each count includes the earlier groups. */
	const struct lookup_event *event;
	unsigned own_count, disk_count, count;
	enum lookup_limit limit;
	struct lookup_identifiers identifiers;
	const struct ident *large_disk; /* the first disk that led to too many events, or NULL */
	const struct ident *crowded_id; /* an id, in hex, that very many events name, or NULL */
	const struct contest *forks;
	unsigned reads; /* the number of entries that were read */
};

/* The transaction reports damage. */
void lookup_run(struct lookup *l, struct index *x, struct txn *t, const struct lookup_query *q,
		struct lookup_result *out);

/* Largest number of devices that are counted again because one that shared a disk with them has
 * changed. */
#define NEIGHBOURS_MAX 16

/* --- the positions for an answer --- */

struct found {
	unsigned count;
	struct position *at; /* ordered; free() it */
	bool cut;            /* a limit was reached, so events may be missing */
	int64_t until_ms;    /* with wide_query.oldest: the time of the next watch, or 0 */
};

/* Finds the closure of an identifier, or the event of a reference such as "lac/12" with its
 * corrections. The result has at most LOOKUP_EVENTS_MAX events. */
int lookup_text(struct index *x, struct txn *t, const char *query, struct found *out,
		struct fault *f);
/* The same for the device of an entry. Free out->at also after a failure. */
void lookup_entry(struct index *x, struct txn *t, struct position at, struct found *out);

enum wide_scope { WIDE_LOT, WIDE_DONOR, WIDE_WATCH, WIDE_DEVICES };

/*
 * Finds the events of all devices of a lot, of a donor or under a watch, each device as
 * lookup_text() would find it. A donor is matched as events name it, or as the announcer of their
 * lot; a SIREN matches all its SIRETs. The newest devices come first, and only complete ones. The
 * result has at most LOOKUP_WIDE_EVENTS_MAX events, which take at most bytes_max bytes in a bundle.
 */
struct wide_query {
	enum wide_scope scope;
	const char *name; /* name of the lot or donor */
	/* of WIDE_DONOR: only the devices with an event within a year of this one; 0: all */
	unsigned year;
	const struct found *devices; /* also the devices of these entries; NULL: none */
	enum watch_kind watch;
	const struct member *recipient; /* of WATCH_LIMBO: only what was sent to it; NULL: all */
	/* of WIDE_WATCH: only the newest watches that events of this member cause; 0: all */
	unsigned newest;
	const char *author;
	const struct registry *registry;
	/* of WIDE_WATCH: only this many watches, the oldest from that time on; 0: all */
	unsigned oldest;
	int64_t from_ms;
	size_t bytes_max;
};

int lookup_wide(struct index *x, struct txn *t, const struct wide_query *q, struct found *out,
		struct fault *f);

/* Finds the events with a serial number that is_counted() accepts, in no order. Returns 0, or -1,
 * or 1 and no events if they name more than SHARED_PHONES_MAX phones. */
int lookup_phones(const struct lookup *l, struct index *x, struct txn *t, const char *serial,
		  bool (*is_counted)(void *context, struct txn *t, struct position at),
		  void *context, struct found *out);

/* --- lists that set terms for their devices --- */

/* Returns true for a mere announcement that sets an agreement or a raised sensitivity. */
bool lookup_is_list_with_terms(const Trac__Event *e);
/* Writes the rows by which closures find such a list. Returns true if any of them is new. */
bool lookup_terms_register(const struct index *x, struct txn *t, const Trac__Event *list,
			   struct position at);
/* Returns true once a list is registered. Until then, closures need not search for one. */
bool lookup_terms_exist(struct txn *t);
/* Returns the list with terms that the entry is or corrects, and sets `at` to its position; or
 * returns NULL. Free the list with unpack_free(). */
Trac__Event *lookup_terms_find(struct index *x, struct txn *t, struct position *at);
/* Visits events of each device of a list in that log. Returns the first result that is not 0. */
typedef int listed_visit(void *ctx, struct position at);
int lookup_terms_visit(struct index *x, struct txn *t, const Trac__Event *list, uint32_t log,
		       listed_visit *visit, void *ctx);

#endif
