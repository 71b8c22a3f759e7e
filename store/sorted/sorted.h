/*
 * A set of short strings in TABLE_SORTED. A tree would have new strings change a page each,
 * anywhere in it. Here they are written in order, as a run of their own, and eight runs are merged
 * into a larger one, a few milliseconds at a time: a log-structured merge tree. So each string is
 * written some five times in all, and nothing else is read or written for it.
 *
 * The first 9 bytes of a string are its key, unless it is a name. A filter of each run tells most
 * keys that it does not have.
 */
#ifndef TRAC_SORTED_SORTED_H
#define TRAC_SORTED_SORTED_H

#include "store/db/db.h"

#define SORTED_MAX 320
#define SORTED_KEY 9
/* Strings that begin so are searched by what they begin with, and are in no filter. */
#define SORTED_NAME 'n'
/* Strings that begin so have the id of an event next, which begins with its time: its own, and that
 * of the event that it corrects. Most runs are of another time. */
#define SORTED_TIMED 0xe5
#define SORTED_TARGET 't'

struct run;

/* The runs, as of a transaction. Zeroed at first. */
struct runs {
	uint64_t version;
	unsigned count, room;
	struct run *run;               /* owned */
};
void runs_read(struct runs *r, struct txn *t);
void runs_clear(struct runs *r);

/* --- reading --- */

struct run_reader;
struct sorted_walk {
	unsigned count, room;
	struct run_reader *run;        /* owned */
	struct span prefix;            /* borrowed */
	bool damaged;                  /* a row was none, so strings are missing */
	size_t size;
	uint8_t string[SORTED_MAX];
};
/* Walks over the strings that begin with prefix and are not below from, in order, each once. The
 * table must not be written until sorted_end(). */
void sorted_begin(struct sorted_walk *w, struct runs *r, struct txn *t, struct span prefix,
		  struct span from);
/* The string is borrowed until the next call. */
bool sorted_next(struct sorted_walk *w, struct span *string);
void sorted_end(struct sorted_walk *w);

bool sorted_has(struct runs *r, struct txn *t, struct span string);
/* At least the number of events with this id, and one more if any corrects them; 2 stands for more.
 * This is far cheaper than to read them. */
unsigned sorted_mentions(struct runs *r, struct txn *t, uint64_t id);

/* --- changing --- */

/* Adds strings, which next() gives in order; keys: how many there are at most. */
typedef bool sorted_source(void *ctx, struct span *string);
void sorted_write(struct txn *t, uint64_t keys, sorted_source *next, void *ctx);
/* Takes a string out. A merge that goes on must be dropped before. */
void sorted_remove(struct runs *r, struct txn *t, struct span string);

/* --- merging --- */

struct merge;
/* The pages of a full step, which takes 5 to 20 ms. */
#define MERGE_STEP_PAGES 128
/* Writes about that many pages of a merge, in a transaction of its own. Returns 1: there is more to
 * do, 0: nothing, -1: fault. *m is NULL at first. */
int merge_step(struct merge **m, struct store *s, unsigned pages, struct fault *f);
/* Forgets a merge that has begun; what it has written is removed later. */
void merge_drop(struct merge **m);
/* With more runs than these lookups suffer. */
#define RUNS_MANY 20

#endif
