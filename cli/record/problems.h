/* Lists everything that prevents a typed event from being recorded. */
#ifndef TRAC_RECORD_PROBLEMS_H
#define TRAC_RECORD_PROBLEMS_H

#include "cli/core/actions/actions.h"

#define PROBLEMS_MAX 16
/* The event needs a device, and names none. */
#define PROBLEM_DEVICE "device"

struct problem {
	char field[FIELD_NAME_SIZE]; /* empty if the problem involves several fields */
	bool is_missing;
	bool is_unknown;      /* The kind of event has no such field. */
	bool has_typed_value; /* Only the name was mistyped, so `example` is the user's value. */
	struct fault why;
	char suggestion[FIELD_NAME_SIZE]; /* The user may have meant this value. */
	char example[FORM_LINE_MAX + 1];  /* The field would be valid with this value. */
	char example_field[FIELD_NAME_SIZE];
};

struct problems {
	unsigned count, missing;
	bool is_example_valid; /* The event is valid with the examples in place of the problems. */
	struct problem at[PROBLEMS_MAX];
};

/* Finds everything that prevents the event from being recorded. The rules are those of
 * event_checked(), which reports one problem at a time: each problem is repaired with an example
 * value, and the event is checked again. Never record an example, and show it only with
 * `has_typed_value`: the others are invented. */
void problems_find(const struct action *a, const struct form *form, const struct batch *b,
		   struct problems *out);

#endif
