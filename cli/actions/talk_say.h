/* What the dialogue says: questions, choices, events and help. */
#ifndef TRAC_ACTIONS_TALK_SAY_H
#define TRAC_ACTIONS_TALK_SAY_H

#include "cli/actions/talk.h"

/* Appends the choices, if there are any, and the question, which ends in ": ". */
void talk_prompt(const struct talk *s, struct buffer *out);
/* Explains the open question to a person, else the dialogue. */
void talk_say_help(const struct talk *s, struct buffer *out);
/* A sentence in a line, and a reason. */
void talk_say_line(struct buffer *out, const char *sentence);
void talk_say_fault(const struct fault *f, struct buffer *out);

/* Appends a numbered choice, after a comma unless it is the first: no line ends within it. */
void talk_say_choice(unsigned number, const char *label, struct buffer *out);
/* Appends the numbered values of an enumeration: "1 external, 2 network". */
void talk_say_words(const ProtobufCEnumDescriptor *e, bool french, struct buffer *out);
void talk_say_kinds(bool all, bool french, struct buffer *out);
/* Appends the known disks and the question which one is meant. */
void talk_ask_disk(const struct talk *s, struct buffer *out);

/* Appends a value as people read it. */
void talk_say_value(const ProtobufCFieldDescriptor *d, const char *value, bool french,
		    struct buffer *out);
/* Appends ", all works" or ", does not work: keyboard": that it was tested says nothing of the result.
 * results: as the event has them. */
void talk_say_results(const char *results, bool french, struct buffer *out);
/* Appends the names of functions: "keyboard, battery". */
void talk_say_functions(uint32_t functions, bool french, struct buffer *out);
/* Appends a pending event and its answers: "5CG8123ABC, received (external, company, laptop)". */
void talk_say_event(const struct fields *l, bool french, struct buffer *out);
void talk_say_pending(const struct talk *s, struct buffer *out);

/* What comes next for a device; what makes the wipe of its disks doubtful; what was found broken
 * and not repaired. Nothing if there is none. */
void talk_say_next(const struct talk *s, const struct kind *next, struct buffer *out);
void talk_say_doubt(const struct talk *s, struct buffer *out);
void talk_say_broken(const struct talk *s, struct buffer *out);

#endif
