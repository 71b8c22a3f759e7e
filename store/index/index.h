/*
 * The index finds events by an identifier, an event id, the target of a correction, a month or a
 * word. It is derived from the logs, and can be rebuilt at any time.
 *
 * Keys are written in bulk, as sorted runs. The newest keys, called the tail, are in memory and are
 * read again at a start, so that a search never misses a committed entry.
 *
 * Threads: an index belongs to one thread. index_snapshot() and index_written() serve another one.
 */
#ifndef TRAC_STORE_INDEX_H
#define TRAC_STORE_INDEX_H

#include "proto/event/keys.h"
#include "store/db/findings.h"
#include "store/log/entries.h"
#include "store/sorted/sorted.h"

/* The most events in the tail, which then takes 16 MiB. With fewer, the same pages are written more
 * often; with more, a lookup waits longer for a write. */
#define INDEX_TAIL_MAX 65536
#define INDEX_KEY_SIZE 17

/* --- maintenance --- */

/* Opens the index, and adds the entries that it lacks. */
struct index *index_create(struct store *s, struct fault *f);
void index_destroy(struct index *x);
struct store *index_store(const struct index *x);
/* These add a committed entry, given its bytes, its event (NULL if it has none), or the result of
 * event_keys_write(). Add the entries of a log in order, and omit the member log. */
int index_add(struct index *x, struct position at, struct span entry, struct fault *f);
int index_add_event(struct index *x, struct position at, const Trac__Event *e, struct fault *f);
int index_add_keys(struct index *x, struct position at, struct span keys, struct fault *f);
/* These return the number of entries in the tail, and that of the indexed entries of a log. */
unsigned index_tail(const struct index *x);
uint64_t index_told(const struct index *x, uint32_t log);
/* Writes the tail in one transaction. */
int index_flush(struct index *x, struct fault *f);
/* Merges runs for a few milliseconds. Returns 1 if more are due, 0 if not, or -1. A busy writer
 * calls index_merge_late(), which merges only when lookups would become slow. */
int index_merge(struct index *x, struct fault *f);
int index_merge_late(struct index *x, struct fault *f);
/* Abandons the current merge, which may contain keys that are about to be removed. */
void index_unmerge(struct index *x);
/* Removes the keys of an event. It must not be in the tail, and no merge may be in progress. */
void index_forget_event(struct store *s, struct txn *t, struct position at, const Trac__Event *e);
/* Removes the keys of the entries of a log from `size` on, for derived_forget(). */
int index_forget(struct store *s, struct txn *t, uint32_t log, uint64_t size);

/* Returns an index that finds all that x finds now, except with index_search(), in a transaction
 * that begins now. */
struct index *index_snapshot(const struct index *x);
/* Does the same without the tail. It reuses or frees `was`, an earlier result or NULL. */
struct index *index_written(struct index *was, const struct index *x);

/* --- keys --- */

/* Finds at most room positions with a key, ordered by log number and index. Returns the number
 * found; more than room means that the list was cut. Entries with a colliding key are left out. */
unsigned index_find(struct index *x, struct txn *t, enum event_key type, const void *key,
		    size_t size, struct position *out, unsigned room);
/* Finds the position of an event id in this log only. false: none. */
bool index_event(struct index *x, struct txn *t, uint32_t log, const uint8_t *id, uint64_t *index);
/* False if no other event has the id of this one, and none corrects it. */
bool event_is_mentioned(struct index *x, struct txn *t, const uint8_t id[EVENT_ID_SIZE]);
/* True if the event is filed under that key. */
bool event_has_key(const Trac__Event *e, enum event_key type, const void *key, size_t size);
/* Returns true if the author has recorded the event again without a name. */
bool event_is_copied(struct index *x, struct txn *t, struct position at);
/*
 * The 8 bytes under which a key is filed: its hash under the salt of the store, so that nobody can
 * choose keys that collide. An event id keeps its first 4 bytes, followed by 4 bytes of the hash.
 * Most ids begin with their time, so a search can skip the runs of other periods.
 */
uint64_t key_prefix(const struct store *s, enum event_key type, const void *key, size_t size);

/*
 * The positions filed under a key, merged from tail and runs, ordered and without duplicates. Keys
 * may collide: check with event_has_key().
 */
struct candidates {
	struct sorted_walk walk;
	uint8_t prefix[INDEX_KEY_SIZE];
	bool has_row;
	struct position row;   /* next one of the runs */
	struct position *tail; /* owned */
	long tail_count, tail_at;
	unsigned left; /* number of positions that may still be read */
	bool cut;      /* the limit was reached */
};

/* log is 0 for all logs. */
void candidates_begin(struct candidates *c, struct index *x, struct txn *t, enum event_key type,
		      uint64_t prefix, uint32_t log);
/* The same, with only the newest tail_most positions of the tail, which must otherwise all be
 * sorted first. */
void candidates_begin_some(struct candidates *c, struct index *x, struct txn *t,
			   enum event_key type, uint64_t prefix, uint32_t log, unsigned tail_most);
bool candidates_next(struct candidates *c, struct position *at);
void candidates_end(struct candidates *c);

/* --- identifiers that are incomplete or misread --- */

/* A search for values that begin with text, or that look like it, or that have it inside. */
struct names_query {
	const char *text;  /* as typed */
	const char *after; /* last value of the previous page, normalised; "": none */
	bool look_alikes;
	bool inside; /* scans the values, a limited number in each call */
};

struct names_found {
	unsigned count;
	bool more;                                   /* there are further values */
	char value[SEARCH_VALUES_MAX][TEXT_MAX + 1]; /* in the order of the table */
	char looked[TEXT_MAX + 1]; /* if there is more: the last value that was scanned */
};

/* FAULT_INPUT when text has no letter or digit. */
int index_search(struct index *x, struct txn *t, const struct names_query *q,
		 struct names_found *out, struct fault *f);

/* --- the events of a range of months --- */

/* A place in the order of the list: by month, then by log and index. */
struct period_place {
	unsigned month; /* MONTH_NUMBER() */
	struct position at;
};

struct period_visitor {
	bool (*wants_log)(void *ctx, uint32_t log);
	/* false: stop before this event. */
	bool (*visit)(void *ctx, struct position at);
	void *ctx;
};

/* Visits the events from *place to the end of last_month. Returns true if the visitor stopped; the
 * list then continues at *place. Keys may collide, so an event may be of another month. */
bool period_visit(struct index *x, struct txn *t, struct period_place *place, unsigned last_month,
		  const struct period_visitor *v);

/* Copies the normalised identifier that best finds the event's device; for a correction, the
 * device of the corrected event. false: the event is about no single device. */
bool period_device(struct index *x, struct txn *t, struct position at, char value[TEXT_MAX + 1]);

/*
 * --- the catalog, for a word of a model, a part of a serial number, or the list of lots ---
 *
 * It summarises each full page of entries. A volume of pages has a filter, so that a search skips
 * most volumes. Entries without a summary are read one by one, so answers never depend on how far
 * the catalog has got.
 */

/* A filter has one bit for each run of three and of five bytes, in either case. The texts of a
 * volume set about a quarter of the bits. */
#define GRAMS_SIZE 32768
/* Returns false only if no string that was added contains the text. */
bool grams_may_have(const uint8_t filter[GRAMS_SIZE], const char *text);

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

/* Call this after an entry was emptied, so that none of its texts remains. */
void catalog_renew(const struct store *s, struct txn *t, struct position at);

/* --- the check --- */

/* Begins to check the first indexed[log] entries of the logs 1 to `logs`. Returns NULL on
 * failure. */
struct index_check *index_check_begin(struct store *s, struct check_report *report, uint32_t logs,
				      const uint64_t *indexed, struct fault *f);
/* Notes the keys of one such entry, in thread 0 or 1. Returns the number of its identifiers that
 * index_search() would miss. */
unsigned index_check_entry(struct index_check *c, unsigned thread, struct position at,
			   struct span entry);
/* Compares the index with the keys that were noted. */
int index_check_finish(struct index_check *c, struct fault *f);
void index_check_destroy(struct index_check *c);
bool catalog_is_whole(struct span key, struct span row);

#endif
