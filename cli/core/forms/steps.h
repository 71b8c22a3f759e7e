/* What a person is asked, as a table; and what is typed: words that are no answers, and answers. */
#ifndef TRAC_FORMS_STEPS_H
#define TRAC_FORMS_STEPS_H

#include "cli/core/fields/fields.h"
#include "proto/event/kind.h"

/* Maximum length of an input line. */
#define FORM_LINE_MAX 1024

/*
 * One question about a field: a row of the table in steps.c. All that a person is asked stands
 * there, and terminals and pages only print it. A row is asked of an event of a kind, or else of
 * what lacks something: "wipe", "certificate", "file" and "row" wait for trac review, "list" is
 * being imported.
 */
struct form_step {
	const char *of, *field;
	const char *ask;                   /* the question, N_() */
	const char *value;                 /* default; NULL: none */
	bool optional;
	const char *when;                  /* ask only after "field" or "field=word" */
	const char *help;                  /* what ? explains; NULL: the question says it */
	/* What only a person knows of each device: who presses Enter by habit would say something
	 * false, so that value is for programs. */
	bool is_spoken;
	/* A person must choose, and a terminal then proposes that answer for the next device.
	 * `value` is for programs. */
	bool is_chosen;
	/* The answer FORM_NOT_STATED, or an emptied text, leaves the field out of the event. */
	bool may_be_unstated;
};
#define FORM_NOT_STATED "-"

/* Returns question i of such a thing, or of a kind by its name; false past the last. */
bool form_step_of(const char *of, unsigned i, struct form_step *out);
/* The question about that field, by what is known already; false: there is none. */
bool form_step_about(const char *of, const char *field, const struct fields *known,
		     struct form_step *out);
/* Whether the question is asked after these answers, which are words or values by field. */
bool form_step_applies(const struct form_step *step, const struct fields *answers);
/* The kinds in the usual order of work; NULL past the last. */
const struct kind *form_kind_at(unsigned i);
/* The descriptor of a field such as "medium.type"; NULL: the kind has no such field. */
const ProtobufCFieldDescriptor *form_field(const struct kind *k, const char *name);
/* Like form_field(), but also for the destination of the disk that a fitting takes out. */
const ProtobufCFieldDescriptor *form_answer_field(const struct kind *k, const char *name);
/* The event that these fields make with one more, which may be NULL; nothing is required yet. The
 * caller frees it with unpack_free(). */
Trac__Event *form_event_open(const struct fields *l, const char *name, const char *value,
			     struct fault *f);
/* Checks one value; required fields may still be missing. */
int form_check_value(const struct fields *l, const char *name, const char *value, struct fault *f);
/* The functions in the test grid of a device type ("power", ...); NULL past the last. */
const char *form_grid_at(Trac__DeviceType type, unsigned i);

/* --- kinds in words --- */

/* Finds a kind by its name in English or French, or by its participle ("sold"). Returns NULL if
 * the word names no kind, or two. */
const struct kind *form_kind_named(const char *word);
/* Whether the line may name two kinds; says so. */
bool form_ask_kind(const char *line, bool french, struct buffer *out);

/* --- answers --- */

struct form;
/* Turns an answer into a value of the field: numbers of words into words, "15" into 15 euros.
 * A refusal is in the language of the session. */
int form_read(const struct form *s, const char *field, const char *line,
	      char out[FORM_LINE_MAX + 1], struct fault *f);
/* form_read() takes a bare weight for kilograms. This adds the unit to one that a program or a
 * field gives in grams, and returns other values as they are. */
const char *form_keep_grams(const char *field, const char *value, char out[FORM_LINE_MAX + 1]);
/* Refuses "3" as a name: who types that believes that there is a list. */
int form_refuse_number(const char *field, const char *line, struct fault *f);
/* The same for words: "2, clavier" becomes "display,keyboard". */
int form_read_words(const struct form *s, const char *field, const ProtobufCEnumDescriptor *e,
		    const char *line, char *out, size_t room, struct fault *f);

/* Whether the answer to a question about s->kind is a workshop. */
bool form_asks_member(const struct form *s, const char *field);
/* Returns the i-th other member to which a device can be sent, or NULL after the last. */
const struct member *form_member_at(const struct form *s, unsigned i);
/* Returns the member's title, or its name if it has none. */
const char *form_member_title(const struct member *m);
/* More workshops are no list that anybody reads; their names are still understood. */
#define FORM_MEMBERS_SHOWN 30

#endif
