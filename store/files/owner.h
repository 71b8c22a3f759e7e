/*
 * Makes root create files as the owner of their folder. Files of root in the home of a node would
 * lock its tracd out. For any other user these functions do nothing.
 */
#ifndef TRAC_FILES_OWNER_H
#define TRAC_FILES_OWNER_H

#include <sys/types.h>

#include "proto/base/fault.h"

struct owner {
	bool changed;
	gid_t group;           /* the group to restore */
};

/* Makes root act as the owner of the folder that path is in, unless that user has no access to it.
 * End it with owner_leave(); calls may be nested. */
void owner_enter(struct owner *was, const char *path);
void owner_leave(const struct owner *was);

/* Makes root the owner of that folder for the rest of this process, for programs that look for what
 * belongs to their user. */
int owner_become(const char *folder, struct fault *f);

#endif
