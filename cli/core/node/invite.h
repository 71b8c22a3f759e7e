/* Creates invitations, for trac invite and for the application. */
#ifndef TRAC_NODE_INVITE_H
#define TRAC_NODE_INVITE_H

#include "proto/base/fault.h"
#include "proto/wire/control.pb-c.h"

struct invite_request {
	const char *home, *name;
	const char *title, *commune; /* defaults for the new member; may be NULL */
	bool is_hub;
	bool rejoins; /* The member was restored from a backup older than its admission. */
};

/* Creates, lists or revokes invitations. Returns NULL, or a reply for unpack_free(). */
Trac__Reply *invite_ask(const char *home, Trac__InviteRequest *q, struct fault *f);
/* Returns NULL, or a reply for unpack_free() whose `invite` has one invitation and its line. */
Trac__Reply *invite_create(const struct invite_request *q, struct fault *f);

#endif
