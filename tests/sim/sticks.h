/*
 * Sticks in the simulator: what trac sync and tracd do (cli/core/node/sync.c, daemon/usb/usb.c), on
 * logs in memory. Whether a node signs is decided by the rule of the daemon, proto/note/apart.h.
 */
#ifndef TRAC_SIM_STICKS_H
#define TRAC_SIM_STICKS_H

#include "proto/note/apart.h"
#include "tests/sim/world.h"

#define STICK_FILES 8          /* more than there are nodes in such a world */

/* The file of a node, which all copies of that node share. */
struct stick_file {
	bool used;
	bool asks;                     /* hubs, with its number */
	uint64_t number;
	struct ram_log *log;           /* owned; what is published of each log; NULL: nothing */
	struct seen answer[STICK_FILES];
	unsigned answers;
};

struct stick {
	unsigned logs;
	struct stick_file file[STICK_FILES];
};

enum stick_pull {
	PULL_NEVER,
	PULL_EARLY,                    /* before the node may sign */
	PULL_LATE,                     /* when it has signed, before its new file is there */
};

struct stick_visit {
	enum stick_pull pull;
	bool confirm;                  /* trac sync --sign */
	uint64_t now_s;
};

/* Returns whether trac asks for --sign: entries wait, and this stick will not have them signed. */
bool stick_visit(struct node *n, struct stick *s, const struct stick_visit *v);

void stick_clear(struct stick *s);
void stick_copy(struct stick *to, const struct stick *from);

#endif
