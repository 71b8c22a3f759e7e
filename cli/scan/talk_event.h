/* The event that is being told, from the first answer to the next one. */
#ifndef TRAC_SCAN_TALK_EVENT_H
#define TRAC_SCAN_TALK_EVENT_H

#include "cli/scan/talk.h"

/* --- what is remembered --- */

/* An answer is named "kind.field". What the current event leaves goes with it, if that is taken
 * back. */
void talk_remember(struct talk *s, const char *name, const char *value);
const char *talk_recall(const struct talk *s, const char *name);       /* NULL: nothing */
/* The first count pending events are recorded: what they left stays. */
void talk_habit_keep(struct talk *s, unsigned count);
/* Forgets what the last pending event left. Call both after the event was removed. */
void talk_habit_drop(struct talk *s);

/* --- answers --- */

/* The last answer to that question, which = repeats; "": it was left out; NULL: none. What a person
 * must have seen is not repeated: that a disk is wiped or destroyed. */
const char *talk_last(const struct talk *s, const struct form_step *step);
/* What Enter stands for at a question; NULL: nothing. Besides what a person must have seen, that is
 * what only a person knows of each device. */
const char *talk_default(const struct talk *s, const struct form_step *step);
/* Adds the answer to a question to the event. After a refusal the caller removes the fields it
 * added. */
int talk_take(struct talk *s, const struct form_step *step, const char *line, bool skip,
	      struct fault *f);

/* --- the sequence of questions --- */

void talk_drop_event(struct talk *s);
void talk_drop_device(struct talk *s);
/* Proposes what comes next: talk_kind_next(). */
void talk_kind_propose(struct talk *s);
/* talk_kind_begin() starts the questions of a kind; talk_kind_same() repeats all answers of the
 * previous event, up to one that a person must give. talk_repeat() goes on after it. */
void talk_kind_begin(struct talk *s, const struct kind *k, const struct form_now *now,
		     struct buffer *out);
void talk_kind_same(struct talk *s, const struct form_now *now, struct buffer *out);
void talk_repeat(struct talk *s, const struct form_now *now, struct buffer *out);
/* Goes to the next question without an answer, or finishes the event. */
void talk_advance(struct talk *s, const struct form_now *now, struct buffer *out);
/* Adds the complete event to the pending ones, or asks for what is missing. */
void talk_finish(struct talk *s, const struct form_now *now, struct buffer *out);
/* The event about the device that is open is told to its end: says what follows for it. */
void talk_finished(struct talk *s, struct buffer *out);

#endif
