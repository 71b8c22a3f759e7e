/* What the dialogue says: questions, choices, events and help. */
#ifndef TRAC_SCAN_TALK_SAY_H
#define TRAC_SCAN_TALK_SAY_H

#include "cli/core/forms/forms.h"
#include "cli/scan/talk.h"

/* Appends the choices, if there are any, and the question, which ends in ": ". */
void talk_prompt(const struct talk *s, struct buffer *out);
/* Explains the open question to a person, else the dialogue. */
void talk_say_help(const struct talk *s, struct buffer *out);

void talk_say_kinds(bool all, bool french, struct buffer *out);
/* Appends a question about disks, with its choices. */
void talk_ask_disk(const struct form *form, enum disk_ask ask, struct buffer *out);

void talk_say_pending(const struct talk *s, struct buffer *out);

void talk_say_next(const struct talk *s, const struct kind *next, struct buffer *out);
/* Appends a line with the numbered choices of a question, if it has any. */
void talk_write_choices(const struct form *form, const struct form_step *step, struct buffer *out);

#endif
