/*
 * Watchlists: the devices and disks that need attention, by kind and in the order of their events.
 * lives_watch() decides them, and store/derived keeps them up to date. TABLE_WATCH has these rows:
 *
 *	kind, time, position of the event   -> nothing
 *	0, kind                             -> the number of those rows
 *	WATCH_MEMBER, member, position      -> nothing
 *	0, WATCH_MEMBER, member             -> the number of those rows
 */
#ifndef TRAC_STORE_WATCHLIST_H
#define TRAC_STORE_WATCHLIST_H

#include "proto/device/device.h"
#include "store/log/entries.h"

/* Returns the number of watches that concern a member, or of all for "". It reads one row. */
uint64_t watch_count(struct txn *t, enum watch_kind kind, const char *member);

struct watch_seed {
	struct position at;
	int64_t time_ms;
};
/* Reads the oldest watches from that time on, at most `room`. Returns their number. */
unsigned watch_seeds_from(struct txn *t, enum watch_kind kind, int64_t from_ms,
			  struct watch_seed *out, unsigned room);
/* Returns true if the watch of that event concerns the member. */
bool watch_concerns(struct txn *t, enum watch_kind kind, const char *member, struct position at);

/* --- updating the lists --- */

#define WATCH_KEY_SIZE 17
/* The first byte of a row that assigns a watch to a hash of its kind and a member's name. */
#define WATCH_MEMBER 0x80
#define WATCH_MEMBER_COUNT_SIZE 10

/* Reads the newest watches, at most room. The caller frees *out. *cut is set if there are more. */
unsigned watch_seeds(struct txn *t, enum watch_kind kind, unsigned room, struct watch_seed **out,
		     bool *cut);

/* The watches of one device as keys, ordered and without duplicates. */
struct watches {
	unsigned count, room;
	uint8_t (*key)[WATCH_KEY_SIZE]; /* owned */
};

void watches_clear(struct watches *w);
void watches_add(struct watches *w, enum watch_kind kind, int64_t time_ms, struct position at);
void watches_add_member(struct watches *w, enum watch_kind kind, const char *member,
			struct position at);
/* Adds the watches of one kind from another list, with the members that they concern. */
int watches_copy(struct watches *w, const struct watches *from, enum watch_kind kind);
bool watches_have(const struct watches *w, enum watch_kind kind);
void watches_sort(struct watches *w);
/* Adds the watches in a row of TABLE_DEVICES. false: it is damaged. */
bool watches_read(struct watches *w, struct span row);
struct span watches_span(const struct watches *w);
/* Removes the old watches and adds the new ones. */
void watches_replace(struct txn *t, const struct watches *old, const struct watches *now);
/* Removes obsolete watches, whose stored counts may be wrong or missing. */
void watches_discard(struct txn *t, const struct watches *old);
/* Reads the event from a key. false: the key is malformed. */
bool watch_read(struct span key, enum watch_kind *kind, struct watch_seed *out);

/* Returns the first inconsistency as FAULT_WORDS(), or NULL. */
const char *watchlist_check(struct txn *t);

#endif
