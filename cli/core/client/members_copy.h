/*
 * The copy of the member log that trac keeps in the home, so that tracd need not send the log with
 * every lookup. It is only a cache: the completed bundle is verified like any other.
 */
#ifndef TRAC_CLIENT_MEMBERS_COPY_H
#define TRAC_CLIENT_MEMBERS_COPY_H

#include "proto/base/bytes.h"
#include "store/private/db.h"

#define MEMBERS_COPY PRIVATE_DIRECTORY "/members.cache"

struct members_copy {
	struct buffer file;
	struct span root, entries; /* These borrow from file, and are empty without a copy. */
};

/* A missing or damaged file gives an empty copy. */
void members_copy_read(struct members_copy *c, const char *home);
/* Puts the copy's entries into a packed bundle that has none. If the bundle has a different member
 * log, saves that as the new copy, as far as this user can. */
void members_copy_apply(const struct members_copy *c, const char *home, struct buffer *bundle);
void members_copy_clear(struct members_copy *c);

#endif
