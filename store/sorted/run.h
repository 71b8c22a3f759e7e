/*
 * Sorted runs: strings in order, in rows of TABLE_SORTED that fill one page each. A run never
 * grows: what is new begins another one (sorted.h). Used only inside store/sorted/.
 *
 *	0, 0                 number of the next run (u32), and of the last change of this list (u64)
 *	0, run               what struct run holds, and a guard; a run without this row is not there
 *	run, first string    the strings of a page, each as: length shared with the one before it,
 *	                     length of the rest, the rest
 *	run, 255, number     a page of the filter, and a guard
 *
 * Runs are numbered from 1 on (u32), and no string begins with 255. Rows with a key of 4 bytes say
 * how far logs are indexed (store/db/progress.h).
 */
#ifndef TRAC_SORTED_RUN_H
#define TRAC_SORTED_RUN_H

#include "store/db/db.h"
#include "store/db/guard.h"
#include "store/sorted/sorted.h"

/* One page of LMDB holds so much, after its own header. */
#define RUN_PAGE 4080
#define RUN_FILTER 255
#define FILTER_PAGE (RUN_PAGE - GUARD_SIZE)

struct run {
	uint32_t id, filters;          /* filters: pages of the filter */
	uint8_t level;                 /* it holds the strings of 8^level writes */
	uint64_t keys;                 /* different ones, in the filter */
	const uint8_t **filter;        /* owned; where its pages are; NULL: not looked up yet */
	unsigned map;                  /* txn_map() for which this is true */
	uint64_t low, high;            /* the first and last id in it, 8 bytes of each */
};

/* The key of a row: a run, then a string. Returns it as a span of to. */
struct span run_row(uint8_t to[4 + SORTED_MAX], uint32_t id, struct span string);

/* --- the list of runs (runs.c) --- */

/* Takes a number that no run had before. */
uint32_t run_number(struct txn *t);
void run_publish(struct txn *t, const struct run *r);
void run_retire(struct txn *t, uint32_t id);
/* Deletes at most so many rows that belong to no run of the list: of merged ones, and of one whose
 * writing was cut short. Returns whether there may be more. */
bool run_sweep(struct txn *t, unsigned most);

/* --- the filter (filter.c) --- */

/* Only in filters: an id that two events of the run have. */
#define SORTED_TWICE 0xe6

struct filter_key {
	uint8_t type;
	uint64_t value, line;          /* what follows the type; where it is */
};
struct filter_key filter_key(uint8_t type, uint64_t value);
uint32_t filter_pages(uint64_t keys);
/* Of a filter of so many pages, the one for a key. */
uint32_t filter_page(const struct filter_key *k, uint32_t pages);
void filter_set(uint8_t page[FILTER_PAGE], const struct filter_key *k);
/* false: the run has no string with this key. */
bool filter_may_have(struct txn *t, struct run *r, const struct filter_key *k);
/* What sorted_mentions() tells, of this run; 3 stands for more. */
unsigned filter_mentions(struct txn *t, struct run *r, const struct filter_key *event);
/* Requests the lines of these filters together, because a large store waits mostly for memory. */
void filters_prefetch(struct txn *t, struct run *run, unsigned count, const struct filter_key *k);

/* --- reading one (run_read.c) --- */

struct run_reader {
	struct txn *txn;
	uint32_t id;
	bool has;                      /* string is there */
	bool is_next;                  /* it is the least of all runs */
	bool damaged;                  /* a row is none */
	size_t size, row_size, at;
	size_t same;                   /* bytes that string shares with the one before it */
	struct span page;              /* borrowed from the transaction */
	uint8_t string[SORTED_MAX];
	uint8_t row[4 + SORTED_MAX];   /* key of the page */
};
/* Goes to the first string that is not below from. */
void run_seek(struct run_reader *r, struct txn *t, uint32_t id, struct span from);
void run_next(struct run_reader *r);

/* --- writing one (run_write.c) --- */

struct run_writer {
	struct txn *txn;               /* may change between two strings */
	struct run run;
	unsigned pages;                /* written so far */
	uint8_t *filter;               /* owned */
	uint32_t filtered;             /* pages of it that are written */
	size_t used, first_size, last_size;
	uint8_t page[RUN_PAGE], first[SORTED_MAX], last[SORTED_MAX];
};
/* keys: how many different ones there are at most. */
void run_begin(struct run_writer *w, struct txn *t, unsigned level, uint64_t keys);
/* Strings come in order; one that comes twice is written once. */
void run_add(struct run_writer *w, struct span string);
/* Writes at most so many pages of what is left, then the run is there. Returns whether it is. */
bool run_end(struct run_writer *w, unsigned most);
void run_drop(struct run_writer *w);   /* frees memory; harmless after run_end() */

/* sorted_begin() over some runs of the list. */
void sorted_begin_over(struct sorted_walk *w, struct run *run, unsigned count,
		       struct txn *t, struct span prefix, struct span from);

/* Writes the page of a reader anew without its present string. */
void run_remove(struct run_reader *r);

#endif
