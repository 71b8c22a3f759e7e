/*
 * An event as it is typed on a command line: a kind or an action, perhaps a device, and FIELD=VALUE
 * words.
 *
 * A kind with fields alone means exactly those fields, as in all released versions. An action, or a
 * device given as a plain word, is completed as the application would complete it: with the answers
 * that the action implies, and with facts from the device's history. The usual answer to a question
 * is never assumed, because the user would not have seen it.
 */
#ifndef TRAC_RECORD_TYPED_EVENT_H
#define TRAC_RECORD_TYPED_EVENT_H

#include "cli/core/actions/actions.h"

/* This word is not a field of a test. It lists the functions that do not work, as the form asks. */
#define TYPED_FAILED "failed"
/* This word is no field either. It answers the question "which disk?". */
#define TYPED_DISK "disk"

struct typed_event {
	const char *word; /* The user typed this kind or action. */
	const struct kind *kind;
	const struct action *action; /* NULL if the word is the name of a kind */
	const char *device;          /* NULL unless the device is a plain word */
	struct fields typed;         /* The FIELD=VALUE words are kept in their order. */
	struct fields event;
	bool lacks_disk;   /* The event must specify which of several disks it concerns. */
	bool is_ambiguous; /* The event would count for none of several disks. */
	bool lacks_old_disk, lacks_destination; /* of a change of disks */
	struct selection act;                   /* Its only device is `form`. */
	struct form form;
};

/* Finds the kind that a word names, or else its action, which is stored in *action. Returns NULL
 * and suggests another word if there is neither. */
const struct kind *typed_event_kind(const char *word, const struct action **action,
				    struct fault *f);

/* Writes the placeholder for a field's value in a proposed command: RESULT for result. Returns
 * `out`. typed_event_read() refuses that word. */
const char *typed_placeholder(const char *field, char out[FIELD_NAME_SIZE]);

/* Parses the words, which are borrowed, and makes the event without any lookup. Call
 * typed_event_clear() also after a failure. */
int typed_event_read(struct typed_event *t, const struct action_context *by, const char *word,
		     char *const *words, int count, struct fault *f);
/* Completes the event of an action or of a plain device. The event may still lack fields. */
int typed_event_complete(struct typed_event *t, struct fault *f);
/* Looks up the device for t->form, unless it is already looked up. Returns 1 if the form is open, 0
 * if the event names no single device, or -1. */
int typed_event_open_form(struct typed_event *t, struct fault *f);
/* Moves the words about the old disk of a change to a new event, which the caller must clear. */
int typed_event_split_removal(struct typed_event *t, struct typed_event *out, struct fault *f);
void typed_event_clear(struct typed_event *t);

/* --- problems --- */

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
 * event_check(), which reports one problem at a time: each problem is repaired with an example
 * value, and the event is checked again. Never record an example, and show it only with
 * `has_typed_value`: the others are invented. */
void problems_find(const struct typed_event *t, struct problems *out);

#endif
