/*
 * Lookups find all events of a device, of a lot or of a donor, and decide which of them count.
 *
 * A closure is the set of events that can affect the history of a device. It contains at least what
 * proto/grouping would join, with repetitions, corrections and events that do not count. Each of
 * its events leads to the same set, so lookups and counters see the same history at every node.
 * Its size is limited, and a result that reaches a limit says so.
 */
#ifndef TRAC_STORE_LOOKUP_H
#define TRAC_STORE_LOOKUP_H

#include "store/index/index.h"
#include "store/watchlist/watchlist.h"

/* --- lookups --- */

struct found {
	unsigned count;
	struct position *at; /* ordered; free() it */
	bool cut;            /* a limit was reached, so events may be missing */
	int64_t until_ms;    /* with wide_query.oldest: the time of the next watch, or 0 */
};

/* Finds the closure of an identifier, or the event of a reference such as "lac/12" with its
 * corrections. The result has at most LOOKUP_EVENTS_MAX events. */
int index_lookup(struct index *x, struct txn *t, const char *query, struct found *out,
		 struct fault *f);
/* The same for the device of an entry. Free out->at also after a failure. */
int index_lookup_entry(struct index *x, struct txn *t, struct position at, struct found *out,
		       struct fault *f);

/*
 * Finds the events of all devices of a lot, of a donor or under a watch, each device as
 * index_lookup() would find it. A donor is matched as events name it, or as the announcer of their
 * lot; a SIREN matches all its SIRETs. The newest devices come first, and only complete ones. The
 * result has at most LOOKUP_WIDE_EVENTS_MAX events, which take at most bytes_max bytes in a bundle.
 */
struct wide_query {
	enum wide_scope { WIDE_LOT, WIDE_DONOR, WIDE_WATCH, WIDE_DEVICES } scope;
	const char *name;            /* name of the lot or donor */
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

int index_lookup_wide(struct index *x, struct txn *t, const struct wide_query *q, struct found *out,
		      struct fault *f);

/* --- which entries count --- */

/* The size and root at which the member log closed a log. */
struct log_end {
	uint64_t size;
	struct hash root;
};

/* The membership and the private data by which events count. Only `author` is required. */
struct figures_rules {
	/* Returns true if the entry counts, and writes its author (MEMBER_NAME_MAX + 1 bytes). */
	bool (*author)(void *ctx, const char *origin, uint64_t index, char *name);
	void *ctx;
	bool (*is_hub)(void *ctx, const char *member);
	bool (*is_revoked)(void *ctx, const char *member);
	bool (*closed)(void *ctx, const char *origin, struct log_end *end);
	/* Returns true if a hub has approved that redaction. */
	bool (*confirmed)(void *ctx, const char *origin, const Trac__Gap *gap);
	/* Returns the event with the details that this node can decrypt, for unpack_free(), or
	 * NULL. The counting thread may call it. */
	Trac__Event *(*whole)(void *whole_ctx, const Trac__Event *e);
	void *whole_ctx;
	const char *self; /* the member whose stock is kept */
};

struct standing {
	const struct registry *registry;
	const char *self; /* this node, whose entries count before it is admitted */
};

/* Returns the rules of a registry. They borrow `s`. */
struct figures_rules standing_rules(struct standing *s);
/* Adds entry `index` of the log with that origin to a history, as a bundle would describe it.
 * Returns -1 if memory runs out. */
int standing_add_event(struct history *h, const struct figures_rules *rules, const char *origin,
		       uint64_t index, const Trac__Event *e);

/* Returns true if the author of the event at that position has undone or replaced it, by the rule
 * of proto/history: a correction counts unless it is itself corrected. */
bool index_is_withdrawn(struct index *x, struct txn *t, const struct registry *registry,
			struct position at, const Trac__Event *e);

struct counting_range {
	uint64_t from, to;
};
/* Sets out[1] to out[log_last()] to the entries of each log that are neither void nor contested. */
int standing_ranges(struct standing *s, struct txn *t, struct counting_range *out, struct fault *f);

/*
 * --- forked logs ---
 *
 * The entries that both branches share count. The others count nowhere until the member log closes
 * the log; then those of the chosen branch do. It does not matter which branch arrived first.
 */

/* In a log or in the other branch of one, the entries [from, to) count. */
struct contested {
	uint32_t log;
	uint64_t from, to;
};

struct contest {
	unsigned count, room;
	bool waits;            /* The result may change when a log grows. */
	bool only;             /* logs without a row do not count, as in a snapshot */
	struct contested *row; /* owned; ordered by log */
	uint64_t mark;         /* hash of all rows; 0: no log is forked. Figures computed
	                                * under another mark are out of date */
};

/*
 * Updates c, which must be zero the first time. The result depends only on the evidence, on the
 * registry and, if waits is set, on the held entries. -1: no memory, or FAULT_UNPROVED when damaged
 * evidence or a damaged tree makes a decision impossible.
 */
int contest_read(struct contest *c, struct txn *t, const struct figures_rules *rules,
		 struct fault *f);
void contest_clear(struct contest *c);
/* Orders the rows, as contest_counts() needs them. */
void contest_sort(struct contest *c);
/* The row of a log; NULL: none. */
const struct contested *contest_row(const struct contest *c, uint32_t log);
/* True unless the entry is excluded because of a fork. */
bool contest_counts(const struct contest *c, struct txn *t, struct position at);
/* True if an excluded entry still counts in the stock and the alarms (proto/event/wipe.h). It stays
 * out of the indicators, which must be reproducible from a snapshot of log sizes. */
bool contest_spares(const struct contest *c, struct txn *t, struct position at);

/* --- closures --- */

struct wanted {
	struct ident ident;
	bool joins;           /* all events with it belong here; false: only its links */
	bool bare, bare_done; /* events with it that name nothing better belong here, too */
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
	bool followed, followed_shown; /* its ids were looked up; only while it was shown */
	uint8_t id[EVENT_ID_SIZE], target[EVENT_ID_SIZE]; /* zero: none */
};

/* Largest number of entries read for one closure: four times the largest life. It limits the work
 * if somebody repeats one id in thousands of entries. */
#define CLOSURE_LOOKS_MAX (4 * LOOKUP_EVENTS_MAX)

/* Largest number of devices that are counted again because one that shared a disk with them has
 * changed. */
#define NEIGHBOURS_MAX 16

/* The most phones with one serial number that form one closure. */
#define SHARED_PHONES_MAX 8

/* The last serial number that more phones were found to share. It outlives closure_reset(). */
struct shared_serial {
	char value[TEXT_MAX + 1];  /* "": none */
	struct position sample[2]; /* arrivals or inventories of two of the phones; log 0: none */
	/* In that log, the first events that name one phone and a second one, or UINT64_MAX. */
	uint32_t log;
	uint64_t first, second;
	bool is_divided; /* the stored rows already have a device for each phone */
};

struct closure {
	unsigned count, room;
	struct closure_event *tied;    /* owned */
	struct hashtable by_position;  /* of tied */
	struct hashtable followed_ids; /* hashes of the ids that were looked up, and how */
	unsigned wanted_count;
	struct wanted *wanted;   /* owned; LOOKUP_IDENTIFIERS_MAX */
	unsigned looks;          /* number of entries that may still be read */
	bool cut;                /* a limit was reached: events may be missing */
	bool is_stopped;         /* It was cut by `stop`, not by a limit. */
	bool failed;             /* no memory */
	bool without_announced;  /* skips mere announcements */
	bool with_own_announced; /* but those that are about the device alone */
	bool without_repeats;    /* skips entries that the other branch of a forked log repeats */
	const struct contest *contest; /* skips entries that do not count; or NULL */
	/* Numbers of events and identifiers of the device itself, 0: all; and of events with those
	 * that closure_add_disks() has added. */
	unsigned own, own_wanted, judged;
	/* Set by closure_add_media(): the first medium that led to more than the limits allow. */
	struct ident large; /* value "": none */
	/* The first id that very many events have or correct, in hex and without a kind. */
	struct ident crowded;        /* value "": none */
	struct shared_serial shared; /* zero it when the logs may have changed */
	/* Called before an identifier, or an event if id is NULL, is followed. Returning true ends
	 * the closure as if a limit were reached. May be NULL. */
	bool (*stop)(void *ctx, const struct ident *id, struct position at);
	void *stop_ctx;
};

int closure_init(struct closure *c);   /* -1: no memory */
void closure_clear(struct closure *c); /* frees */
void closure_reset(struct closure *c); /* empties, keeps the memory */
/* Adds an event and its identifiers. The closure frees e, also if it does not keep it. */
void closure_add(struct closure *c, struct txn *t, struct position at, Trac__Event *e);
/* Follows identifiers and ids until nothing is new or a limit is reached. */
void closure_run(struct closure *c, struct index *x, struct txn *t);
/*
 * Shows what was recorded of its media by themselves or in other devices, which decides whether the
 * device was erased. All nodes show the same: of a medium that is named more often than devices can
 * be counted again, such as a dock with a serial, they show nothing.
 */
void closure_add_disks(struct closure *c, struct index *x, struct txn *t);
/*
 * Adds the devices that have had the same media as those of the closure, because what happened to a
 * disk affects the judgement of the device that it left. It makes one step only, so that a workshop
 * that moves disks between its devices does not join all of them. If it reaches a limit it stops
 * and sets large, not cut.
 */
void closure_add_media(struct closure *c, struct index *x, struct txn *t);
/* Number of events of the device itself. They come first. */
unsigned closure_own(const struct closure *c);
/* Returns the event at a position, or NULL if the closure skips it. Free it with unpack_free(). */
Trac__Event *closure_read(const struct closure *c, struct txn *t, struct position at);

/* --- lists that set terms for their devices --- */

/* Returns true for a mere announcement that sets an agreement or a raised sensitivity. */
bool list_has_terms(const Trac__Event *e);
/* Writes the rows by which closures find such a list. Returns true if any of them is new. */
bool terms_register(const struct index *x, struct txn *t, const Trac__Event *list,
		    struct position at);
/* Returns true once a list is registered. Until then, closures need not search for one. */
bool terms_exist(struct txn *t);
/* Completes a closure that skips mere announcements, after closure_run(). It shows those that set
 * terms for the device, and clears all else that they state. */
void closure_add_terms(struct closure *c, struct index *x, struct txn *t, bool with_lists);
/* Returns such a list if the entry is one or corrects one, and sets `at` to its position; or NULL.
 * Free it with unpack_free(). */
Trac__Event *terms_find(struct index *x, struct txn *t, struct position *at);
/* Visits events of each device of a list in that log. Returns the first result that is not 0. */
typedef int listed_visit(void *ctx, struct position at);
int terms_visit(struct index *x, struct txn *t, const Trac__Event *list, uint32_t log,
		listed_visit *visit, void *ctx);

/* --- phones that share a serial number --- */

/* The distinct phones that events name together with one serial number. Start with zeros. */
struct phone_count {
	unsigned count; /* stops at SHARED_PHONES_MAX + 1 */
	uint64_t hash[SHARED_PHONES_MAX + 1];
};

/* Counts the phone that an event of that log names with the serial number. True if it is new. */
bool phone_count_add(struct phone_count *p, const char *serial, const Trac__Event *e, struct txn *t,
		     uint32_t log);
/* Returns such a serial number of the device itself, or NULL. */
const char *closure_shared_serial(const struct closure *c);

#endif
