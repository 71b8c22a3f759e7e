/* The queue of a batch, and the functions that only the files of this module share. */
#ifndef TRAC_RECORDING_INTERNAL_H
#define TRAC_RECORDING_INTERNAL_H

#include "cli/core/recording/amounts.h"
#include "cli/core/recording/event_set.h"
#include "cli/core/recording/recording.h"

struct queued_event {
	size_t end;              /* its end in the bytes of the queue */
	unsigned line;           /* its position in the input, or 0 */
	uint8_t given;           /* the field of AppendRequest */
	const struct kind *kind; /* NULL if no warnings are looked for */
	bool is_retry;           /* An earlier event has its id. */
	struct warnings warnings;
};

struct batch_queue {
	struct buffer bytes;
	struct queued_event event[BATCH_EVENTS];
	uint8_t id[BATCH_EVENTS][EVENT_ID_SIZE];
	struct made_id made[BATCH_EVENTS]; /* the hashes of the ids that tracd has yet to derive */
	struct event_set events;           /* In a dry run, it keeps all events that were sent. */
	size_t tried_bytes;                /* its size before the waiting events were added */
	uint64_t size_before;              /* the size of the log when the batch was opened */
	unsigned texts_before;             /* the number of private texts at that time */
	struct private_db *private_db;     /* It stays open, because opening it is slow. */
	bool has_id_secret;
	uint8_t id_secret[EVENT_ID_SIZE];
	struct amounts amounts;
	unsigned sends;
};

/* --- batch_warnings.c and warning.c --- */

/* Sets the warnings of the waiting events. Each is judged by what precedes it in time, among the
 * recorded events and those that were added before it. */
int batch_find_warnings(struct batch *b, struct fault *f);
/* Reports the warnings of the waiting event at that position. */
void batch_report_warnings(struct batch *b, unsigned position);
/* Sets the fault with which a strict batch refuses that event, and returns -1. */
int batch_refuse_warned(const struct batch *b, unsigned position, struct fault *f);
/* Returns true if an event of this kind can contradict another member's record. */
bool warnings_may_dispute(const struct kind *k);
/* Adds the warnings that follow from the notes of the new event in the history. */
void warnings_add_disputes(struct warnings *w, unsigned notes);

/* --- made_id.c and given_id.c --- */

/* Finds the position of an event in this node's log. Returns 1, 0 if it is not recorded, or -1. */
int made_id_find(struct client *c, const uint8_t id[EVENT_ID_SIZE], uint64_t *index,
		 struct fault *f);
bool made_id_is_recorded(struct client *c, const uint8_t id[EVENT_ID_SIZE]);
/* Whether the fields, once resolved, have the id of a recorded event. */
bool given_id_is_recorded(struct client *c, const struct fields *l);

/* --- hand_back.c --- */

/*
 * A hand-back returns a repaired device to the user who already had it. It is a made_available
 * event with to_owner=yes. The fold ignores its other fields, but the event requires them, and
 * older nodes count them in place of those of the first hand-over.
 */
/* True if the fields state a hand-back, and lack one that the event requires. */
bool hand_back_is_incomplete(const struct fields *event);
/* Calls hand_back_fill(). Fails if no user is waiting for the device. `l` may be NULL. */
int hand_back_complete(const struct life *l, const char *device, struct fields *event,
		       struct fault *f);

#endif
