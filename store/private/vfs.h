/*
 * A layer between SQLite and the file system, with four tasks:
 *
 * - Every page ends with a checksum, which is written and verified here. SQLite has none, and would
 *   return a value that contains a zeroed block. A mismatch is reported as SQLITE_IOERR_DATA.
 * - The unused part of a page is cleared, so that no copy of a deleted row survives there.
 * - A journal, a WAL and its index get the group of their database. Otherwise tracd could not
 *   open those that the trac of another user has created.
 * - A WAL from an earlier copy of the directory is not applied. It is recognised because the
 *   database no longer uses a WAL, or has a later generation than the WAL's copies of its first
 *   page. The generation is SQLite's application id, which each purge raises (wal.c).
 *
 * The first two also apply to the pages in the WAL.
 */
#ifndef TRAC_PRIVATE_VFS_H
#define TRAC_PRIVATE_VFS_H

#include <stdint.h>
#include <sys/stat.h>

#include <sqlite3.h>

#define VFS_PAGE_SIZE 4096
#define VFS_CHECKSUM_SIZE 8

/* Registers the layer if necessary, and returns its name. */
const char *vfs_name(void);

/* Write and verify the checksum of the page at that offset of a database. */
void vfs_seal(uint8_t *page, int64_t offset);
bool vfs_is_intact(const uint8_t *page, int64_t offset);

/* Returns the WAL that the connection has open, or NULL if it uses a rollback journal. */
sqlite3_file *vfs_wal(sqlite3 *sqlite);
/* Sets is_in_wal[i] if the WAL has a version of page first + i. Pages count from 0. */
void vfs_list_wal_pages(sqlite3_file *wal, uint32_t first, uint32_t count, bool *is_in_wal);

/* Gives a new file exactly that mode, and as far as permitted the owner and group of another. */
int vfs_share(int fd, mode_t mode, const struct stat *like);
/* Creates such a file, empty. Returns -1 with errno, also if the file exists. */
int vfs_create_file(const char *path, mode_t mode, const char *like);
/* Renames a file, or deletes it if the other name exists. Returns -1 with errno. */
int vfs_rename_new(const char *from, const char *to);

#endif
