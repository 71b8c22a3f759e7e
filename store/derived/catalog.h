/*
 * Derived: a summary of each full page of 256 entries of a log, for questions that no index key
 * answers: a word of a model, a part of a serial number, the list of lots.
 *	TABLE_DEVICES	'c' log, first index -> struct catalog_page, guard
 *			'v' log, first index -> the filter of a volume (grams.h), guard
 *
 * A volume is 64 pages. Its filter covers all their lists, so that a search skips most volumes.
 *
 * A summary only saves the work of opening events. Entries that have none yet are read one by one,
 * so answers never depend on how far the catalog is.
 */
#ifndef TRAC_DERIVED_CATALOG_H
#define TRAC_DERIVED_CATALOG_H

#include "store/derived/index.h"

#define CATALOG_PAGE 256
#define CATALOG_VOLUME ((uint64_t)64 * CATALOG_PAGE)

/* Borrowed from the transaction. A list holds distinct strings, each with its zero byte. */
struct catalog_page {
	struct position first;
	const uint8_t *line_of;   /* for each entry, the number of its line */
	struct span name_entries; /* offsets of the last entry of each lot, donor and announcer */
	struct span lines;        /* list: the folded description of an event */
	struct span codes;        /* list: the codes in these descriptions */
	struct span values;       /* list: the normalised identifiers */
	struct span words;        /* list: the folded words of all texts that may contain a name */
};
/* Removes the first string from a list. NULL: the list is empty. */
const char *catalog_next_string(struct span *list);

/* Like memmem(), but several times faster for the short texts that people type. */
const char *catalog_find_text(struct span list, const char *text);

/* The description of an event: its brand, model, donor, lot and makers. */
typedef void catalog_text_visit(void *ctx, const char *text);
void catalog_describe(const Trac__Event *e, catalog_text_visit *visit, void *ctx);

/* Summarises at most `most` pages. Returns 1 if more are due, 0 if not, or -1. */
int catalog_catch_up(struct index *x, unsigned most, struct fault *f);

/* Goes through the logs from the last to the first, and through each from its end. */
struct catalog_walk {
	struct txn *txn;
	struct position before; /* start beyond the end; log 0: all were seen */
	/* Whether to read a log; NULL: all. */
	bool (*wants_log)(void *ctx, uint32_t log);
	/* Whether a volume may have wanted entries; NULL: each may. */
	bool (*wants_volume)(void *ctx, struct position first, const uint8_t *filter);
	/* Marks the entries of a page that may be wanted. Returns false if there are none. */
	bool (*choose)(void *ctx, const struct catalog_page *page, bool chosen[CATALOG_PAGE]);
	void *ctx;
	/* The rest starts as zero. */
	unsigned work;
	struct position volume; /* the last one that was tested */
	struct position page;   /* to which `chosen` belongs */
	bool chosen[CATALOG_PAGE];
};
/* Finds the next entry to open. Returns false at the end, and after about 20 ms of work. */
bool catalog_previous(struct catalog_walk *w, struct position *at);

/* Returns the number of entries from `at` on that can be skipped, because none of their texts that
 * may contain a name has one of these folded words, even inside a longer word. */
uint64_t catalog_count_without(struct txn *t, struct position at, const char *const *word,
			       unsigned count);

/* --- used inside store/ only --- */

/* Visits the identifiers that contain a text, the newest first and some repeatedly, until visit()
 * returns false. Returns false, and visits none, if that would take too long for one request. */
typedef bool catalog_value_visit(void *ctx, const char *value);
bool catalog_find_values(struct index *x, struct txn *t, const char *text,
			 catalog_value_visit *visit, void *ctx);

/* Call this after an entry was emptied, so that none of its texts remains. */
void catalog_renew(const struct store *s, struct txn *t, struct position at);
/* Call this before a log is cut at that position. */
void catalog_forget(struct txn *t, struct position from);
bool catalog_is_whole(struct span key, struct span row);

#endif
