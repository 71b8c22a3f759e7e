/*
 * Writes a compact copy of a database file that nobody is changing, reading it only sequentially.
 * LMDB's own copy follows the trees, and so needs a disk request for each uncached page.
 */
#ifndef TRAC_DB_COMPACTION_H
#define TRAC_DB_COMPACTION_H

/* Writes the pages that are in use to the empty file `fd`, with zeros in their unused space. Does
 * not sync it. Returns 1, or -1 with errno set. Returns 0 and writes nothing if it cannot verify
 * that the tables use exactly the pages that are not listed as free. */
int compact_copy(const char *path, int fd);

#endif
