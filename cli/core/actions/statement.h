/*
 * A statement is an action in the words of a person or a program: "wiped 5CG8123ABC failed", or the
 * same as a JSON object or a row. Reading it resolves synonyms, and performs no I/O.
 */
#ifndef TRAC_ACTIONS_STATEMENT_H
#define TRAC_ACTIONS_STATEMENT_H

#include "cli/core/fields/fields.h"
#include "cli/core/forms/forms.h"

/* A statement may have these fields, although no event has them. */
#define STATED_DEVICE "device" /* an identifier of any kind */
#define STATED_DISK ANSWER_DISK
#define STATED_FAILED "failed" /* the functions that do not work, or 0 */
#define STATED_NOTE "note"
#define STATED_UNIT_PRICE "unit_price"

/* The events of this many devices fit one batch. */
#define STATED_DEVICES_MAX 200

struct statement {
	const char *word; /* borrowed; the action or the kind, as it was written */
	const struct kind *kind;
	const struct action *action; /* NULL if the word names a kind */
	struct fields devices;
	struct fields event;              /* begins with the kind */
	struct fields description, grade; /* the fields that need an event of their own */
	struct fields inventory;          /* the number of disks at an arrival */
	struct fields private;            /* the note, the shelf and the due date */
	const char *commune;              /* the default of a complete event; borrowed */
	uint64_t confirmed;               /* the warnings of the field FIELD_CONFIRM */
	bool has_unit_price;
	bool is_complete;    /* The event has all its details, so the history adds none. */
	bool knows_old_disk; /* The user has stated which disk came out, or that none did. */
};

/* The refusal of an action whose source has a place for the result, and leaves it empty. */
extern const char statement_empty_result[];

/* Finds the kind that a word names, or else its action, which is stored in *action. Returns NULL
 * and suggests another word if there is neither. */
const struct kind *statement_find_kind(const char *word, const struct action **action,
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
 * `out`. statement_read_words() refuses that word. */
const char *statement_placeholder(const char *field, char out[FIELD_NAME_SIZE]);

/* Reads the words that follow the action: devices, listed values, and FIELD=VALUE. Call
 * statement_clear() also after a failure. */
int statement_read_words(struct statement *s, const char *action, char *const *words, int count,
			 struct fault *f);
/* The same for named fields, among which "kind" or "action" is the action. */
int statement_read_fields(struct statement *s, const struct fields *fields, struct fault *f);
const char *statement_action_key(const struct fields *fields);
int statement_add(struct statement *s, const char *name, const char *value, struct fault *f);
void statement_clear(struct statement *s);

#endif
