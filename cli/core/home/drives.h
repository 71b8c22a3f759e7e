/* The drives that a desktop has mounted below /media or /run/media. */
#ifndef TRAC_HOME_DRIVES_H
#define TRAC_HOME_DRIVES_H

#include <limits.h>

/* This is more than any computer of a workshop has sockets for. */
#define DRIVES_MAX 16

struct drives {
	struct drive {
		char path[PATH_MAX];
		/* A fixed disk that tracd has never used may be a donor's disk in a dock. */
		bool needs_confirmation;
	} drive[DRIVES_MAX];
	unsigned count;
};

/* Lists the drives that this user can read. A faulty drive makes this call slow. */
void drives_find(struct drives *out, bool with_unconfirmed);

/* The following functions read only the table of mounts, and never access a drive. */
unsigned drives_count(void);
bool drive_is_mounted(const char *mount_point);
/* Finds the mount point of the drive that holds a canonical path. */
bool drive_containing(const char *path, char mount_point[PATH_MAX]);

#endif
