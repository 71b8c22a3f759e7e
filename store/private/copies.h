/* Copies of private data that are kept in the home, next to the database. */
#ifndef TRAC_PRIVATE_COPIES_H
#define TRAC_PRIVATE_COPIES_H

#include "store/private/db.h"

/* The backup that the migration takes, which the previous version can restore. */
#define COPIES_BEFORE PRIVATE_DIRECTORY "/before-database"
#define COPIES_BEFORE_DAYS 30
/* Damaged originals. They may hold the only copy of some data, so only the user deletes them. */
#define COPIES_DAMAGED PRIVATE_DIRECTORY "/damaged"

/* Removes the migration's backup, if there is one. Call it when personal data is erased. */
int copies_remove_before(const char *home, struct fault *f);
/* Whether damaged originals are kept. An erasure does not reach them, and must report that. */
bool copies_has_damaged(const char *home);

#endif
