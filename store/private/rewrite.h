/* Copies a private database of an earlier format into a file with the current schema. */
#ifndef TRAC_PRIVATE_REWRITE_H
#define TRAC_PRIVATE_REWRITE_H

#include "store/private/db.h"

/* Completes a database that has the current schema, and the rows of an earlier one in the columns
 * of the same names. It runs in the transaction that has copied them. */
typedef int private_conversion(struct private_db *db, struct fault *f);

/* Writes a durable copy to a new file. The copy keeps the history of its source, so older backups
 * are still recognised as its ancestors. After a failure, the file does not exist. */
int private_rewrite(struct private_db *from, const char *path, private_conversion *convert,
		    struct fault *f);
/* Replaces the file of an open database with such a copy, in one atomic step. FAULT_BUSY: another
 * process is using it. */
int private_rewrite_in_place(struct private_db *db, private_conversion *convert, struct fault *f);

#endif
