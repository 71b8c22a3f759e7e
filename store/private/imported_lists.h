/* The table of lists that were imported, so that a repeated import asks no questions. */
#ifndef TRAC_PRIVATE_IMPORTED_LISTS_H
#define TRAC_PRIVATE_IMPORTED_LISTS_H

#include "proto/base/bytes.h"
#include "store/private/db.h"

struct imported_list {
	const char *sha256;      /* of the text of the list, in hexadecimal */
	const char *first_entry; /* "alpha/12" */
	int64_t row_count;
	const char *answers; /* hashes of the values given for all rows, each followed by a tab */
};

typedef int imported_list_visit(void *ctx, const struct imported_list *row, struct fault *f);
/* Visits the imports of the list with that hash, the newest first. */
int imported_lists_select(struct private_db *db, const char *sha256, imported_list_visit *visit,
			  void *ctx, struct fault *f);
int imported_lists_add(struct private_db *db, const struct imported_list *row, struct fault *f);

/* Appends the hashes of a row of a register. Returns 1, 0 if it has none, or -1. */
int imported_row_get(struct private_db *db, const char *arrival, struct buffer *hashes,
		     struct fault *f);
int imported_row_set(struct private_db *db, const char *arrival, const char *hashes,
		     struct fault *f);

#endif
