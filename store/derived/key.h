/* Keys of the index and its internal state. Used only inside store/. */
#ifndef TRAC_DERIVED_KEY_H
#define TRAC_DERIVED_KEY_H

#include "proto/event/keys.h"
#include "store/derived/names.h"
#include "store/derived/tail.h"
#include "store/sorted/sorted.h"

/*
 * The 8 bytes under which a key is filed: its hash under the salt of the store, so that nobody can
 * choose keys that collide. An event id keeps its first 4 bytes, followed by 4 bytes of the hash.
 * Most ids begin with their time, so a search can skip the runs of other periods.
 */
uint64_t key_prefix(const struct store *s, enum event_key type, const void *key, size_t size);

/* True for member logs. They contain no events and are not indexed. */
bool origin_is_members(const char *origin);

struct store *index_store(const struct index *x);
/* Number of entries of a log that can be found by their keys. */
uint64_t index_told(const struct index *x, uint32_t log);
const struct tail *index_tail_rows(const struct index *x);
struct names_tail *index_names(struct index *x);
struct runs *index_runs(struct index *x);

/*
 * The positions filed under a key, merged from tail and runs, ordered and without duplicates. Keys
 * may collide: check with event_has_key().
 */
struct candidates {
	struct sorted_walk walk;
	uint8_t prefix[INDEX_KEY_SIZE];
	bool has_row;
	struct position row;       /* next one of the runs */
	struct position *tail;     /* owned */
	long tail_count, tail_at;
	unsigned left;             /* number of positions that may still be read */
	bool cut;                  /* the limit was reached */
};

/* log is 0 for all logs. */
void candidates_begin(struct candidates *c, struct index *x, struct txn *t,
		      enum event_key type, uint64_t prefix, uint32_t log);
/* The same, with only the newest tail_most positions of the tail, which must otherwise all be
 * sorted first. */
void candidates_begin_some(struct candidates *c, struct index *x, struct txn *t,
			   enum event_key type, uint64_t prefix, uint32_t log, unsigned tail_most);
/* Continues at this position, which must not be before one that was returned. */
void candidates_skip(struct candidates *c, struct index *x, struct txn *t, struct position to);
bool candidates_next(struct candidates *c, struct position *at);
void candidates_end(struct candidates *c);

/* False if no other event has the id of this one, and none corrects it. */
bool event_is_mentioned(struct index *x, struct txn *t, const uint8_t id[EVENT_ID_SIZE]);

/* True if the event is filed under that key. */
bool event_has_key(const Trac__Event *e, enum event_key type, const void *key, size_t size);
/* Reads the event at a position. Free it with unpack_free(). NULL: there is none. */
Trac__Event *event_at(struct txn *t, struct position at);

#endif
