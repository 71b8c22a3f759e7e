/* The event that is being told, from the first answer to the next one; and all its questions at
 * once, for a page. */
#ifndef TRAC_ACTIONS_TALK_EVENT_H
#define TRAC_ACTIONS_TALK_EVENT_H

#include "cli/actions/talk.h"

/* Removes all fields after the first count. */
void talk_fields_cut(struct fields *l, unsigned count);
bool talk_fields_copy(struct fields *to, const struct fields *from);   /* false: no memory */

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

/* A person answers, at a terminal or on a page, and no program, whose lines mean what they ever
 * did. */
bool talk_is_by_person(const struct talk *s);
/* Whether each device has its own: its disk, its sticker, the day on which it came. */
bool talk_is_single(const char *field);
/* The last answer to that question, which = repeats; "": it was left out; NULL: none. What a person
 * must have seen is not repeated: that a disk is wiped or destroyed. */
const char *talk_last(const struct talk *s, const struct talk_step *step);
/* What Enter stands for at a question; NULL: nothing. Besides what a person must have seen, that is
 * what only a person knows of each device, unless lines come from a program. */
const char *talk_default(const struct talk *s, const struct talk_step *step);
/* Adds the answer to a question to the event. After a refusal the caller removes the fields it
 * added. */
int talk_take(struct talk *s, const struct talk_step *step, const char *line, bool skip,
	      struct fault *f);

/* --- the sequence of questions --- */

void talk_drop_event(struct talk *s);
void talk_drop_device(struct talk *s);
/* Proposes what comes next: talk_kind_next(). */
void talk_kind_propose(struct talk *s);
/* talk_kind_begin() starts the questions of a kind; talk_kind_same() repeats all answers of the
 * previous event, up to one that a person must give. talk_repeat() goes on after it. */
void talk_kind_begin(struct talk *s, const struct kind *k, const struct talk_now *now,
		     struct buffer *out);
void talk_kind_same(struct talk *s, const struct talk_now *now, struct buffer *out);
void talk_repeat(struct talk *s, const struct talk_now *now, struct buffer *out);
/* Goes to the next question without an answer, or finishes the event. */
void talk_advance(struct talk *s, const struct talk_now *now, struct buffer *out);
/* Adds the complete event to the pending ones, or asks for what is missing. */
void talk_finish(struct talk *s, const struct talk_now *now, struct buffer *out);
/* The event about the device that is open is told to its end: says what follows for it. */
void talk_finished(struct talk *s, const struct fields *event, struct buffer *out);

/* --- all questions at once --- */

/* Questions of one kind, with that about the owner. */
#define TALK_QUESTIONS_MAX 12

struct talk_question {
	struct talk_step step;
	bool is_asked;                     /* after the answers to those before it */
	char value[TALK_LINE_MAX + 1];     /* the answer or what is proposed; "": none */
};

/* Opens the form of a kind for the device that was looked up. */
void talk_form_open(struct talk *s, const struct kind *k, struct buffer *out);
/* Whether a device waits for its form. */
bool talk_form_is_open(const struct talk *s);
/*
 * Writes the questions of the open form and returns their number. answers: by field, as they were
 * typed; one without a field there is answered by what is proposed, "" leaves it out.
 */
unsigned talk_form(const struct talk *s, const struct fields *answers,
		   struct talk_question out[TALK_QUESTIONS_MAX]);
/* Takes the answers. false: something was refused, which was said, and the form is still open.
 * true: the event is pending, and the next device may come. */
bool talk_form_take(struct talk *s, const struct fields *answers, const struct talk_now *now,
		    struct buffer *out);

#endif
