/*
 * The folder of a store and the claim on it: a local file system, one writer on this machine, and a
 * single opening by this process. Used by db.c, and by the repair, which only locks it.
 */
#ifndef TRAC_DB_PLACE_H
#define TRAC_DB_PLACE_H

#include <limits.h>
#include <sys/types.h>

#include "proto/base/fault.h"

struct place {
	char path[PATH_MAX];
	int folder_fd;
	int lock_fd;             /* writer.lock; -1 when only reading */
	bool write;
	bool file;               /* path is a file, which needs no claim */
	dev_t device;
	ino_t inode;
	ino_t data;              /* of the open data.mdb, if it has to stay in its place; else 0 */
	struct place *next;      /* next claimed place of this process */
};

/* Claims a folder. p must not move until place_release(). */
int place_claim(struct place *p, const char *path, bool write, struct fault *f);
/* Uses a file that nobody writes, on any file system. */
int place_file(struct place *p, const char *path, struct fault *f);
void place_release(struct place *p);
/* Remembers the open data.mdb, and tells whether that is still the one at this path. */
void place_settle(struct place *p);
bool place_is_kept(const struct place *p);
/* Lets the group read the store if this user owns it, so that everyone who may ask tracd may also
 * make a backup. lock.mdb must be writable for readers. */
void place_share(const struct place *p);
/* Syncs the folder, which makes new files in it durable. */
int place_sync(const struct place *p, struct fault *f);
/* True if this error of a write means a full disk. */
bool place_is_full(const struct place *p, int error);
/* Refuses a read-only file system with a message that says what to do. Returns -1. */
int place_read_only(const char *path, struct fault *f);

/* Locks writer.lock in that folder, so that nobody else writes to the store. Returns a descriptor,
 * which holds the lock until it is closed. FAULT_BUSY: it is in use. */
int writer_lock(int folder, const char *path, struct fault *f);

#endif
