/* Writes the files of a backup or restore, as the owner of the target folder. Existing files stay
 * unchanged. After a failure, made_undo() removes everything written. Where a function takes a
 * struct made, NULL means that nothing will be undone. */
#ifndef TRAC_BACKUP_BACKUP_MADE_H
#define TRAC_BACKUP_BACKUP_MADE_H

#include <jansson.h>
#include <limits.h>
#include <stdio.h>
#include <sys/types.h>

#include "proto/base/bytes.h"
#include "proto/base/fault.h"

struct made {
	char **path;                /* owned */
	size_t count;
	unsigned room;
	json_t *stayed;             /* borrowed; existing files that differ; may be NULL */
};

/* FOLDER/NAME. */
int made_path(const char *folder, const char *name, char out[PATH_MAX], struct fault *f);
/* Returns true if FOLDER/NAME is a regular file. */
bool made_exists(const char *folder, const char *name);
/* Returns the space that FOLDER/NAME takes on its disk, or 0 if it is missing. */
uint64_t made_size(const char *folder, const char *name);
/* Opens a file as the owner of its folder, without following a link. A new one gets mode 0600. */
FILE *made_open(const char *path, int flags, struct fault *f);
/* Appends to a temporary file, which is not flushed to disk. */
int made_append(const char *path, struct span bytes, struct fault *f);
/* Creates a folder with mode 0700; an existing one stays as it is. */
int made_folder(struct made *m, const char *path, struct fault *f);
int made_file(struct made *m, const char *path, struct span bytes, mode_t mode, struct fault *f);
int made_link(const char *path, const char *target, struct fault *f);
/* Sets the permissions. Of the special bits, only the set-group-ID bit of a directory is kept. */
int made_mode(const char *path, mode_t mode, struct fault *f);
/* Replaces a file of a backup at once. A crash can leave only the temporary file ".new". */
int made_replace(const char *path, struct span bytes, struct fault *f);
/* Like made_file(), with the content of a file of at most max bytes. */
int made_copy(struct made *m, const char *from, const char *path, size_t max, mode_t mode,
	      struct fault *f);

/* Registers a new file that the caller writes itself. */
void made_note(struct made *m, const char *path);

/* Allows one backup at a time: another process would treat the new files as leftovers of a
 * crash. If the folder cannot be locked, as on NFS, there is no protection. Returns a descriptor,
 * which the caller must close, or -1. */
int made_lock(const char *path, struct fault *f);

void made_undo(struct made *m);
void made_keep(struct made *m);

#endif
