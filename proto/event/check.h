/*
 * The parts of event_checked(): the rules for texts, for messages, and for single kinds. Used by
 * event.c. Code that writes other texts into a log also uses the rules for texts.
 */
#ifndef TRAC_EVENT_CHECK_H
#define TRAC_EVENT_CHECK_H

#include "proto/event/kind.h"

/*
 * Returns why a text field of this name refuses this text, as the end of a sentence, or NULL when
 * it accepts it. The text must be clean UTF-8.
 */
const char *text_refusal(const char *field, const char *text);
/* Whether a field of this name can hold words that somebody chose, and so the name of a person. */
bool text_may_name(const char *field);
/* Whether it has the form in which numbers of associations are given out: W751234567; in Corsica
 * the second digit is a letter. */
bool rna_is_valid(const char *text);

/* Checks a message and all nested ones by their rules. where is its path, such as "collected". */
int message_check(const ProtobufCMessage *m, const struct field_rule *rules,
		  const char *where, bool needs_details, struct fault *f);

/* Checks the details that a complete event has because of another field's value. */
int kind_check_details(const Trac__Event *e, struct fault *f);

/* Checks the rules of a kind that involve more than one field. */
int kind_check(const Trac__Event *e, const struct kind *k, struct fault *f);

/* Text for quoting in a message: at most 40 bytes, cut between characters. */
struct quote {
	char text[48];
};
struct quote quote_text(const char *text);

#endif
