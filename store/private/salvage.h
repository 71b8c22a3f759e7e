/* Repairs the private database by copying what is readable into a new file. */
#ifndef TRAC_PRIVATE_SALVAGE_H
#define TRAC_PRIVATE_SALVAGE_H

#include "store/private/rewrite.h"

struct salvage {
	uint64_t rows;        /* that were copied */
	char incomplete[300]; /* the tables that may have lost rows, separated by commas */
};

/* Replaces the database of a home, and keeps the old file in COPIES_DAMAGED. tracd must be stopped.
 * The new database has a new history, so older backups are not replaced by backups of it.
 * `convert` is applied to the rows of an earlier format. */
int salvage_home(const char *home, private_conversion *convert, struct salvage *out,
		 struct fault *f);

#endif
