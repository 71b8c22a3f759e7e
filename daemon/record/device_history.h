/* Folds the device of an event that is about to be recorded. */
#ifndef TRAC_RECORD_DEVICE_HISTORY_H
#define TRAC_RECORD_DEVICE_HISTORY_H

#include "daemon/node.h"
#include "proto/device/part.h"

struct recorded_history {
	unsigned count;
	struct life_input *input;            /* It owns all events except the new one. */
	char (*author)[MEMBER_NAME_MAX + 1]; /* It is owned. */
	struct lives lives;
	struct parts parts;
	/* These are the new event, and its device or NULL. */
	const struct life_input *added;
	const struct life *life;
};

/* Folds the stored events, those that wait for the same commit, and the new one.
 * recorded_history_clear() is due also after a failure. */
int recorded_history_fold(struct node *n, struct txn *t, const Trac__Event *e,
			  struct recorded_history *out, struct fault *f);
void recorded_history_clear(struct recorded_history *h);

#endif
