/*
 * A temporary copy of a private database that cannot be opened in its place. After a crash, SQLite
 * must write before it can read, which a full or read-only disk prevents.
 */
#ifndef TRAC_PRIVATE_STAND_IN_H
#define TRAC_PRIVATE_STAND_IN_H

#include "store/private/db.h"

/* Copies the files of such a database to a directory, and recovers them there. private_open() then
 * returns the copy. Returns NULL if no copy is needed, or if none can be made. */
struct private_db *stand_in_open(const char *home, const char *directory);
/* Closes and deletes the copy, which must have no other user. Accepts NULL. */
void stand_in_close(struct private_db *db);

#endif
