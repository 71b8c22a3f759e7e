/* Converts the files in which versions up to 0.3.0 kept private data. Only this module parses
 * them. */
#ifndef TRAC_PRIVATE_MIGRATE_H
#define TRAC_PRIVATE_MIGRATE_H

#include "store/private/db.h"

enum migrate_layout { MIGRATE_HOME, MIGRATE_BACKUP };

/* Whether the home has such files. */
bool migrate_is_due(const char *home);

/* Adds the content of the files that this user may read to a database, in one transaction. The
 * directory is not changed. */
int migrate_read(struct private_db *db, const char *directory, enum migrate_layout layout,
		 struct fault *f);

#endif
