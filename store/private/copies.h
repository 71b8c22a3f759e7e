/* Copies of private data that are kept in the home, next to the database. */
#ifndef TRAC_PRIVATE_COPIES_H
#define TRAC_PRIVATE_COPIES_H

#include "proto/base/bytes.h"
#include "store/private/db.h"

/* Damaged originals. They may hold the only copy of some data, so only the user deletes them. */
#define COPIES_DAMAGED PRIVATE_DIRECTORY "/damaged"

/* Copies a file to COPIES_DAMAGED, durably. Its name there ends with a hash of its content. */
int copies_set_aside(const char *home, const char *path, struct fault *f);
/* Whether damaged originals are kept. An erasure does not reach them, and must report that. */
bool copies_has_damaged(const char *home);

/* Maps a regular file. A symbolic link is followed only to a file that others can read too.
 * Returns -1 with errno. */
int copies_map(const char *path, struct span *out);
void copies_unmap(struct span file);
/* Writes a new file that the group of the directory can read, durably. Returns -1 with errno. */
int copies_write(int directory, const char *name, struct span content);
/* Replaces such a file if possible, without a flush. Its readers must verify the content, because
 * they may see any part of it. */
void copies_put_cache(const char *path, struct span content);

#endif
