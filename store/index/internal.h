/* What the files of the index share. tail.h and names.h describe its parts in memory. */
#ifndef TRAC_INDEX_INTERNAL_H
#define TRAC_INDEX_INTERNAL_H

#include "store/index/index.h"
#include "store/index/names.h"
#include "store/index/tail.h"

const struct tail *index_tail_rows(const struct index *x);
struct names_tail *index_names(struct index *x);
struct runs *index_runs(struct index *x);
/* Continues at this position, which must not be before one that was returned. */
void candidates_skip(struct candidates *c, struct index *x, struct txn *t, struct position to);
/* Call this before a log is cut at that position. */
void catalog_forget(struct txn *t, struct position from);
/* Visits the identifiers that contain a text, the newest first and some repeatedly, until visit()
 * returns false. Returns false, and visits none, if that would take too long for one request. */
typedef bool catalog_value_visit(void *ctx, const char *value);
bool catalog_find_values(struct index *x, struct txn *t, const char *text,
			 catalog_value_visit *visit, void *ctx);

void grams_add(uint8_t filter[GRAMS_SIZE], const char *string);

/* --- the check --- */

/* The key_prefix() of each searchable identifier. */
struct name_set {
	uint64_t count;
	size_t room;    /* a power of two */
	uint64_t *slot; /* owned */
};

struct index_check {
	struct store *store;
	struct check_report *report;
	uint32_t logs;
	const uint64_t *indexed;
	struct key_set *set[2]; /* one for each thread */
	struct name_set names;
	uint64_t names_bad;
};

int names_collect(struct index_check *c, struct fault *f);
bool names_have(const struct name_set *n, uint64_t hash);
/* Marks a name for which the index has a key. names_judge() reports the unmarked ones. */
void names_mark(struct name_set *n, uint64_t hash);
int names_judge(struct index_check *c, struct fault *f);

#endif
