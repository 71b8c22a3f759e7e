/* Whether a workshop is standalone, and what joining a network would share. */
#ifndef TRAC_NODE_STANDALONE_STATE_H
#define TRAC_NODE_STANDALONE_STATE_H

#include <stdint.h>

#include "proto/base/fault.h"

enum standalone_state {
	STANDALONE_NO, /* no home, or that of a member of a network */
	STANDALONE_ALONE,
	STANDALONE_JOINING, /* was standalone, and has not received a member log since */
};

enum standalone_state standalone_state(const char *home);

/* What the members of a network can read, and what stays at the workshop. The texts are N_(), and
 * a NULL title ends each list. */
struct standalone_data {
	const char *title, *details;
};
enum { SHARED_DEVICES = 0, SHARED_HAND_OVERS = 2 };
extern const struct standalone_data standalone_shared[], standalone_kept[];

/* Above the tag of every kind of event. */
#define STANDALONE_TAGS 256
struct standalone_history {
	uint64_t events, of_tag[STANDALONE_TAGS];
	int64_t first_ms, last_ms;
};
/* Adds the events that joining would share to all. It needs no access to the keys. */
int standalone_read_history(const char *home, struct standalone_history *all, struct fault *f);

#endif
