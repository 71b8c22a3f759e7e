/*
 * Folders and their files, accessed by descriptor. Attachments, petitions and private keys are in
 * folders of the home that only the daemon's user can read. They are not in the store, because
 * deleted data must not survive in database pages or backups.
 */
#ifndef TRAC_FILES_FOLDER_H
#define TRAC_FILES_FOLDER_H

#include <stddef.h>

#include "proto/base/bytes.h"
#include "proto/base/fault.h"

/* Opens HOME/NAME, and creates it with mode 0700 if necessary. Refuses a folder that others can
 * read. Returns a descriptor, which the caller must close, or -1. */
int folder_open(const char *home, const char *name, struct fault *f);
/* Makes created and removed files in a folder durable. folder_sync_path() does the same for a
 * path. */
int folder_sync(int folder, const char *name, struct fault *f);
int folder_sync_path(const char *path, struct fault *f);

/* Writes all bytes at offset. -1 with errno. */
int folder_write(int fd, struct span bytes, size_t offset);
/* Reads at most room bytes from offset. Returns their number, or -1 with errno. */
long folder_read(int fd, void *to, size_t room, size_t offset);

/* Replaces a file with mode 0600 atomically and durably: after a crash either the old or the new
 * file exists. -1 with errno. It is written as .new first, so only one writer at a time is
 * allowed. */
int folder_put(int folder, const char *name, struct span bytes);

/* Calls each() with the name of every file until it returns a value other than 0, which is
 * returned. -1 with errno when the folder cannot be read. */
int folder_each(int folder, int (*each)(void *ctx, const char *name), void *ctx);

/* Sets a fault from errno: a full disk, or another failure. */
int folder_fault(struct fault *f, const char *folder, const char *what);

#endif
