/*
 * A member log that several bundles share, so that a process verifies it only once.
 * bundle_open_own() verifies it. Pure, and not for use by several threads.
 */
#ifndef TRAC_BUNDLE_MEMBER_LOG_H
#define TRAC_BUNDLE_MEMBER_LOG_H

#include "proto/members/cosign.h"
#include "proto/members/registry.h"
#include "proto/wire/bundle.pb-c.h"

struct member_log {
	unsigned users;
	struct buffer packed;     /* a ProvedLog with a checkpoint and all entries */
	Trac__ProvedLog *message; /* points into `packed` */
	struct hash root;         /* as that checkpoint states it */

	/* These members are set when the log is verified. */
	struct registry *registry;
	uint8_t authority_key[KEY_SIZE];
	struct buffer checkpoint; /* the last one that was verified; hubs keep adding their lines */
	struct vouches vouches;   /* of that checkpoint */
};

/* Takes over a packed log, and verifies nothing. Returns NULL if the log or its checkpoint is
 * malformed. */
struct member_log *member_log_read(struct buffer *packed, struct fault *f);
/* Adds a user, and returns the log. Both functions accept NULL. */
struct member_log *member_log_share(struct member_log *log);
/* Removes a user. The last one frees the log. */
void member_log_release(struct member_log *log);

#endif
