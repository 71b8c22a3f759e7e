/*
 * Makes an action and its events durable together, although they are in different databases.
 *
 * 1. Before events are sent, the action's row is committed as pending, with the ids of the events.
 *    If that fails, nothing is sent.
 * 2. tracd appends the events. It records each id only once.
 * 3. The row gets the entries of the events, and is no longer pending.
 *
 * If the process dies after step 1, the next reader asks tracd which of the ids are recorded, and
 * performs step 3. A row without a recorded event is never shown. Readers do not delete it either,
 * because its events may still be on their way, from a killed trac or from a peer after a restore.
 *
 * An import may be large, so its pending row has the entries of its earlier batches, and the ids of
 * the last one only. Its `answers` are the lowest index of a new event in that batch.
 */
#ifndef TRAC_ACTIONS_ACT_COMMIT_H
#define TRAC_ACTIONS_ACT_COMMIT_H

#include "cli/core/recording/recording.h"
#include "store/private/actions.h"

/* Bounds the memory for one action. It is enough to undo an import of four million events. */
#define ACT_BYTES_MAX ((size_t)64 << 20)

struct act_commit {
	/* Set by the caller. Of the row, only id, worker, kind, subject and answers are used. */
	struct action_row row;
	const char *donor; /* a name for the address book, or NULL */
	bool is_structure; /* the donor is not a person */
	bool is_hand_over; /* tracd stores the recipient */

	struct batch *batch;
	struct buffer events;  /* the ids in the row */
	size_t earlier_size;   /* the part of them from an earlier attempt */
	struct buffer indexes; /* of the acknowledged events, as uint64_t */
	bool is_staged;
	bool is_new_donor; /* staging added the donor to the address book */
};

/* Attaches to an open batch: all events that it sends from now on belong to the action. */
void act_commit_begin(struct act_commit *c, struct batch *b);
/* Call it after the last send, whatever the result. It cannot fail: the next reader makes up for
 * whatever is left undone. */
void act_commit_end(struct act_commit *c);

/* Asks tracd about the events of a pending row, appends the entries of the recorded ones to
 * `entries`, and updates the row if the database can be written. */
int act_commit_recover(const char *home, const struct action_row *row, struct buffer *entries,
		       struct fault *f);

/* Whether the list of event ids contains that one. */
bool act_has_event(struct span events, const uint8_t id[EVENT_ID_SIZE]);

#endif
