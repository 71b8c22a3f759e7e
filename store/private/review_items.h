/* The table behind trac review. */
#ifndef TRAC_PRIVATE_REVIEW_ITEMS_H
#define TRAC_PRIVATE_REVIEW_ITEMS_H

#include "proto/tree/tree.h"
#include "store/private/db.h"

/* The fields are those of struct waiting_item (cli/core/review/review.h). */
struct review_row {
	int64_t number;
	const char *state; /* "waits", "accepted" or "dismissed" */
	struct hash sha256, kept;
	int64_t line, ms;
	const char *file, *format, *what, *why;
	const char *what_parts, *why_parts, *likely, *reason, *event, *row_json; /* may be NULL */
	/* The data of the reason (struct refusal). `codes` has their names, with commas between
	 * them. */
	const char *codes, *field;
	int64_t causes;
};

typedef int review_visit(void *ctx, const struct review_row *row, struct fault *f);
/* Visits all items, in the order of their numbers. */
int review_items_select(struct private_db *db, bool only_waiting, review_visit *visit, void *ctx,
			struct fault *f);
/* Returns the highest number, 0 if there is no item, or -1. */
int64_t review_items_last(struct private_db *db, struct fault *f);
/* Returns 1 if the item with that number has that state, 0 if not, or -1. */
int review_items_have_state(struct private_db *db, int64_t number, const char *state,
			    struct fault *f);
/* Adds the item, unless one has its number, or its hash and line. */
int review_items_add(struct private_db *db, const struct review_row *row, struct fault *f);
/* Stores the decision about an item, and its reason if that is new. Unless the item is accepted,
 * this changes nothing if it no longer has the former state. A stored row stays, or is deleted. */
int review_items_update(struct private_db *db, const struct review_row *row, const char *former,
			bool has_new_reason, struct fault *f);
/* Dismisses the rows that have waited since before that time, because they may name a household. */
int review_items_expire(struct private_db *db, int64_t before_ms, struct fault *f);
/* Deletes accepted and dismissed items, except the `keep` with the highest numbers. */
int review_items_prune(struct private_db *db, unsigned keep, struct fault *f);

#endif
