/*
 * Finds everything that prevents a typed event from being recorded. The rules are those of
 * event_check(), which reports one problem at a time: each problem is repaired with an example
 * value, and the event is checked again. An example is invented, so never show or record it.
 */
#ifndef TRAC_ACTIONS_PROBLEMS_H
#define TRAC_ACTIONS_PROBLEMS_H

#include "cli/core/actions/typed_event.h"

#define PROBLEMS_MAX 16
/* The event needs a device, and names none. */
#define PROBLEM_DEVICE "device"

struct problem {
	char field[FIELD_NAME_SIZE]; /* It is empty if the problem involves several fields. */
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

/* Sets out->count to 0 if the event is valid. */
void problems_find(const struct typed_event *t, struct problems *out);

#endif
