/* The parts of store_check(). Used only inside store/. */
#ifndef TRAC_UPKEEP_CHECKER_H
#define TRAC_UPKEEP_CHECKER_H

#include <stdarg.h>

#include "proto/event/keys.h"
#include "store/index/index.h"
#include "store/upkeep/check.h"

/* Number of entries that a thread reads at a time. */
#define PART_MAX 2000

/* What follows from entries of a log, computed by a thread of its own. */
struct part {
	struct txn *txn;              /* borrowed */
	struct walk walk;             /* over the entries */
	uint8_t at[8];                /* key of the last one */
	struct index_check *index;    /* borrowed */
	unsigned thread;
	uint32_t log;
	uint64_t from, indexed;
	unsigned count;
	struct leaf {
		struct hash hash;
		size_t size;
		unsigned nameless;    /* number of its values that the names lack */
		uint64_t arrival;
		bool has_run, held;
	} leaf[PART_MAX];
};

struct checker {
	struct store *store;          /* borrowed */
	struct check_report *report;  /* borrowed */
	uint32_t logs;
	uint64_t *indexed;            /* owned; number of indexed entries of each log */
	uint64_t arrivals;            /* number of entry rows when the check began */
	uint8_t *claimed;             /* owned; one bit for each: it belongs to an entry */
	struct part part[2];
	uint64_t names_missing;
};

/* Puts ": NEXT" behind the message. */
void check_join(struct fault *f, const struct fault *next);

/* Checks entries, tree, frontier and heads of a log. -1: it could not continue. */
int check_log(struct checker *c, uint32_t log, struct fault *f);

/* Fills the leaves of a part, up to the first entry that is not there; for beside_both(). */
void part_read(void *part);

/* Checks id, salt and progress. */
int check_self(struct checker *c, struct fault *f);

/*
 * Checks a row that no other data can restore. -1: it is damaged or filed under the wrong key. f
 * gives the reason in a sentence without a full stop; t may have failed.
 */
typedef int check_row(const struct check_report *r, struct txn *t, struct span key,
		      struct span value, struct fault *f);
/* For rows of TABLE_COSIGNED. */
check_row check_cosigned_row;
/* For rows of TABLE_EVIDENCE. */
check_row check_evidence_row;
/* Checks each row of a table. */
int check_each(struct checker *c, enum table table, check_row *row, struct fault *f);

#endif
