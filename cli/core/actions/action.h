/*
 * Every entrance fills a struct action, and passes it to batch_add_action(): a command, a stream,
 * the API, a list, a report, a form and the dialogue. That function completes the action from the
 * history of its devices, builds its events, and adds them to a batch, which judges them. The
 * private data of an action travel with it, and tracd records it whole or not at all.
 *
 * A statement is an action in the words of a person or a program: "wiped 5CG8123ABC failed", or the
 * same as a JSON object or a row. Reading it resolves synonyms, and performs no I/O. A kind of
 * event with all its fields, and without a plain device, is literal: the history adds nothing to
 * it.
 */
#ifndef TRAC_ACTIONS_ACTION_H
#define TRAC_ACTIONS_ACTION_H

#include "cli/core/fields/fields.h"
#include "cli/core/forms/forms.h"
#include "cli/core/recording/recording.h"
#include "proto/base/hashtable.h"

/* A statement may have these fields, although no event has them. */
#define STATED_DEVICE "device" /* an identifier of any kind */
#define STATED_DISK ANSWER_DISK
#define STATED_FAILED "failed" /* the functions that do not work, or 0 */
#define STATED_NOTE "note"
#define STATED_UNIT_PRICE "unit_price"

/* A statement has at most this many events for one device. */
#define ACTION_EVENTS_MAX 5
/* The events of this many devices fit one batch. */
#define STATED_DEVICES_MAX 200

/* A list may have this many actions for one device. More are a cell that was copied down. */
#define DEVICE_ACTIONS_MAX 200

/* What the fields of an action are. */
enum action_source {
	FROM_WORDS,    /* a statement, which gets the facts of the history, but no usual answer */
	FROM_FORM,     /* the answers to a form, on which the user has seen the usual ones */
	FROM_DIALOGUE, /* the answers to all questions, to which only a request adds something */
	FROM_EVENT,    /* the fields of one event, which is recorded as it is */
};

struct action {
	enum action_source source;
	const struct action_type *type; /* NULL if only the kind of event is named */
	struct fields fields;           /* They begin with the kind, except in a form. */
	uint64_t confirmed;             /* warnings; the field FIELD_CONFIRM adds to them */
	unsigned line;                  /* its position in the input, from 1, or 0 */
	/* The id of its first event, unless the fields have one. Zeros stand for a new one. */
	uint8_t id[EVENT_ID_SIZE];
	struct made_id made; /* If it has a hash, tracd derives the id from it. */

	/* The devices, if the entrance has looked them up. Otherwise the batch does that. */
	struct selection *selection;
	const struct placement *placement; /* for FROM_EVENT; may be NULL */
	const char *worker;                /* for the history of actions; may be NULL */

	bool continues;        /* It is recorded only together with the action before it. */
	bool knows_old_disk;   /* The user has stated which disk came out, or that none did. */
	bool is_report;        /* A tool has read the device's number, which nobody has typed. */
	bool is_copy;          /* It comes from a log: see struct defaults. */
	bool needs_date;       /* The present time does not replace a missing date. */
	bool has_assumed_date; /* A retry with the same id may have another date. */

	/* Reading a statement sets these members. */
	char word[FIELD_NAME_SIZE]; /* the action or the kind, as it was written */
	const struct kind *kind;
	struct fields devices;
	struct fields description, grade; /* the fields that need an event of their own */
	struct fields inventory;          /* the number of disks at an arrival */
	struct fields private;            /* the note, the shelf and the due date */
	bool has_unit_price;
};

/* Completes an action, builds its events, and adds all of them to the batch, or none. A full batch
 * is sent first, and result.stopped_at tells if that is what has failed. */
int batch_add_action(struct batch *b, const struct action *a, struct fault *f);

/* Call it for a row or a statement that is refused. If it states a failed wipe, that is signed in a
 * batch of its own, with as much of the row as is valid. Returns 1 if so, 0 if not, or -1. */
int action_sign_failure(const char *home, const struct fields *row, struct fault *f);

/* --- for an entrance that asks or shows something first --- */

/* One event of a completed action. */
struct planned_event {
	unsigned device; /* in the selection */
	bool is_main;    /* It is not a detail, such as the removal of the old disk. */
	uint8_t id[EVENT_ID_SIZE];
	struct fields fields;
	struct private_data data;
};

/* Fills the forms and the plan of a->selection, as batch_add_action() otherwise does. The events of
 * a statement may still lack fields: see action_validate(). */
int action_complete(struct batch *b, const struct action *a, struct fault *f);
/* Refuses what people mistype or omit in the events of one device. */
int action_validate(struct batch *b, const struct selection *s, unsigned device, struct fault *f);
/* Returns the event that the fields would make, without storing a name, a file or a token, or NULL.
 * It is not resolved, and only serves to describe or validate them. */
Trac__Event *action_try_event(const struct batch *b, const struct fields *event, struct fault *f);
/* Returns 0 if that function makes an event of them, or they depend on a history. */
int action_check_event(const struct batch *b, const struct fields *event, struct fault *f);
/* Returns the name of the next question about disks that a statement must answer, or NULL. `why`
 * receives the reason. */
const char *action_find_disk_question(const struct form *form, struct fault *why);
/* Returns the name of the next question about disks that a person must answer, or NULL. A script
 * is not asked, and gets a warning instead. */
const char *action_find_disk_prompt(const struct action *a, const struct form *form);

/* --- statements --- */

/* The grid of a passed test, if the type of the device has none. */
#define GRID_GENERAL "general"

/* Finds the kind that a word names, or else its action, which is stored in *action. Returns NULL
 * and suggests another word if there is neither. */
const struct kind *statement_find_kind(const char *word, const struct action_type **action,
				       struct fault *f);
/* Returns true if some action has a field of this name. */
bool statement_is_field(const char *name);
/* Returns true for a name of the field "result", such as "outcome". */
bool statement_is_result(const char *name);
bool statement_is_failure(const char *word);
/* Stores the first two fields of the kind that list the value, and returns how many it stored. An
 * outcome is that of the action itself. */
unsigned statement_find_listing(const struct kind *k, const char *value, const char *field[2]);
/* Returns "type" or "maker" if the word is a value of that field, or else NULL. Such a word is
 * never accepted alone: in "dismantled DEVICE screen", it is not the type of the device. */
const char *statement_find_device_field(const char *word);
/* Writes the placeholder for a field's value in a proposed command: RESULT for result. Returns
 * `out`. action_read_words() refuses that word. */
const char *statement_placeholder(const char *field, char out[FIELD_NAME_SIZE]);

/* Reads the words that follow the action: devices, listed values, and FIELD=VALUE. `s` may already
 * have a line and a random id. Call action_clear() also after a failure. */
int action_read_words(struct action *s, const char *action, char *const *words, int count,
		      struct fault *f);
/* The same for named fields, among which "kind" or "action" is the action. */
int action_read_fields(struct action *s, const struct fields *fields, struct fault *f);
/* Makes an action of the answers of a dialogue, which it borrows. They have their kind and id. */
struct action action_from_dialogue(const struct fields *answers, unsigned line);
const char *statement_action_key(const struct fields *fields);
int action_add_field(struct action *s, const char *name, const char *value, struct fault *f);
void action_clear(struct action *s);

/* Returns true if the history adds nothing to the fields of the action. */
bool action_is_literal(const struct action *a);
/* Returns true if a statement need not give this field. `type` is NULL for the name of a kind. */
bool action_implies(const struct kind *k, const struct action_type *type, const char *field);
/* Counts a row of a list for its device, and refuses more than DEVICE_ACTIONS_MAX. */
int action_count_row(struct hashtable *devices, const struct fields *row, struct fault *f);

/* Looks up the devices of a statement. Call selection_clear() also after a failure. */
int action_select_stated(struct selection *a, const struct action *s, struct batch *b,
			 struct fault *f);

struct lot_selection {
	const char *name;
	const char *const *except; /* typed identifiers, followed by NULL */
	/* For each life of the selection's lookup, the untranslated reason why it is left out, or
	 * NULL. The caller frees the array. */
	const char **reason;
	unsigned left_out;
};
/* The same for the devices of a lot that suit the statement. Their ids depend on the statement and
 * on the day, so repeating it on that day records nothing. */
int action_select_lot(struct selection *a, const struct action *s, struct batch *b,
		      struct lot_selection *lot, struct fault *f);

#endif
