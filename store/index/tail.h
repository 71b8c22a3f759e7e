/*
 * The tail of the index: keys that are not written yet, in a hash table by type and first 8 bytes.
 * Its size is limited. Used only inside store/.
 */
#ifndef TRAC_INDEX_TAIL_H
#define TRAC_INDEX_TAIL_H

#include "proto/event/keys.h"
#include "store/index/index.h"

/* Five keys for each of INDEX_TAIL_MAX events. This is also enough for a single entry of 64 KiB,
 * whose smallest identifiers take 6 bytes each. */
#define TAIL_ROWS_MAX (5 * INDEX_TAIL_MAX)
#define INDEX_KEY_LOG 12            /* type, prefix and log; the index follows */

struct tail_row {
	uint64_t prefix;        /* first 8 bytes of the hashed key, or of the event id */
	uint64_t index;
	uint32_t type_log;      /* tail_type_log() */
};

struct tail {
	unsigned used, room;
	struct tail_row *row;      /* owned */
	struct hashtable by_key;   /* rows, by type and prefix */
};

/*
 * Puts the type into the top byte. Event ids come last, as the index expects (SORTED_TIMED).
 */
static inline uint32_t tail_type_log(enum event_key type, uint32_t log)
{
	uint32_t top = type == KEY_EVENT ? 0x80u | (uint32_t)type : (uint32_t)type;

	return top << 24 | log;
}

void tail_clear(struct tail *q);         /* frees, and leaves it empty */
/* Fills an empty tail with the keys of another. */
void tail_copy(struct tail *to, const struct tail *from);
/* Adds a key. false: the tail is full. */
bool tail_put(struct tail *q, enum event_key type, uint64_t prefix, struct position at);
/* Removes the rows from number `used` on. */
void tail_cut(struct tail *q, unsigned used);
/* Sorts the rows like their strings in the index. They cannot be found until tail_link(). */
void tail_sort(struct tail *q);
/* Makes sorted rows findable again. */
void tail_link(struct tail *q);
/* Finds the newest `most` positions of a key, ordered and without duplicates; log is 0 for all
 * logs. Returns their number. The caller frees *out. */
long tail_find(const struct tail *q, enum event_key type, uint64_t prefix, uint32_t log,
	       unsigned most, struct position **out);
/* The number of positions with a key, up to `most`; log is 0 for all logs. */
unsigned tail_count(const struct tail *q, enum event_key type, uint64_t prefix, uint32_t log,
		    unsigned most);
/* Writes the string of a row in the index. */
void tail_key(const struct tail_row *r, uint8_t to[INDEX_KEY_SIZE]);

#endif
