/*
 * Switches the home of a standalone workshop to a network, and back. Only the settings and
 * authority.vkey change here; tracd renames the log (daemon/replication/standalone.c). After a
 * kill, the home is either standalone or joining, and both functions can be called again.
 */
#ifndef TRAC_NODE_STANDALONE_H
#define TRAC_NODE_STANDALONE_H

#include <stdint.h>

#include "cli/terminal/verb.h"

struct plan;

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

/* Shows what will leave the workshop, asks for confirmation unless yes, and switches the home to
 * the plan's network, name and peers. */
int standalone_join(struct context *c, const struct plan *p, bool yes, struct fault *f);

/* Makes a joining home standalone again, under its earlier name. */
int standalone_return(const char *home, struct fault *f);

/* After joining: in a terminal, asks for a directory and makes a backup with the keys there. */
void standalone_offer_backup(struct context *c);
/* Prints the command for that backup, unless it has been made. */
void standalone_advise_backup(const struct context *c);

#endif
