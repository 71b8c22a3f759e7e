/*
 * A temporary directory for the unencrypted files of a backup that is being made or read. It is on
 * this machine, never on the backup's drive.
 */
#ifndef TRAC_HOME_STAGING_H
#define TRAC_HOME_STAGING_H

#include <limits.h>
#include <stdint.h>

#include "proto/base/fault.h"

#define STAGING_PREFIX "tracd-staging-"

struct staging {
	char path[PATH_MAX]; /* "" while there is no directory. */
	int lock;
};

/* Creates the directory in the first place that has room for so many bytes: the home, TMPDIR or
 * /var/tmp, and /dev/shm. */
int staging_open(struct staging *s, const char *home, uint64_t bytes, struct fault *f);
/* Removes the directory. Accepts a zeroed struct. */
void staging_close(struct staging *s);
/* Removes the directories that interrupted commands have left in these places. */
void staging_sweep(const char *home);

/* Removes a file, or a directory with all its contents, as its owner. */
void staging_remove_tree(const char *path);

#endif
