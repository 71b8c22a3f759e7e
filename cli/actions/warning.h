/*
 * The risks of a departure, or of declaring a device refurbished. Every entrance reports the same
 * ones. People confirm them, and programs receive their codes, which must therefore never change.
 */
#ifndef TRAC_ACTIONS_WARNING_H
#define TRAC_ACTIONS_WARNING_H

#include "cli/actions/form_known.h"

/* The order is that in which they are shown. */
enum warning {
	WARNING_ALREADY_GONE,
	WARNING_HELD_ELSEWHERE,
	WARNING_NEVER_RECEIVED,
	WARNING_NOT_ERASED,
	WARNING_BELOW_LEVEL, /* erased less thoroughly than its donor requires */
	WARNING_LOCKED,
	WARNING_NOT_COUNTED, /* another member keeps the device or the disk */
	WARNING_DISPUTED,
	WARNING_NOT_CHECKED, /* the history of the device could not be read */
	WARNING_COUNT,
};

struct warnings {
	const char *text[WARNING_COUNT]; /* an untranslated reason, or NULL if it does not apply */
};

const char *warning_code(enum warning w);
/* Returns true if an event of this kind can have warnings. Other events need no history. */
bool warnings_concern(const struct kind *k);
/* `hand_over` is read only for that kind, and needs only its mode and to_owner. */
struct warnings warnings_find(const struct form_known *device, const char *member,
			      const struct kind *k, const Trac__MadeAvailable *hand_over);
/* Returns true if an event of this kind can contradict another member's record. */
bool warnings_may_dispute(const struct kind *k);
/* Adds the warnings that follow from the notes of the new event in the history. */
void warnings_add_disputes(struct warnings *w, unsigned notes);
/* Returns the first warning that applies, or WARNING_COUNT. */
enum warning warnings_first(const struct warnings *w);
/* Appends the translated reasons, separated by semicolons. */
void warnings_describe(const struct warnings *w, struct buffer *out);
/* Appends the codes, separated by commas. */
void warnings_write_codes(const struct warnings *w, struct buffer *out);

#endif
