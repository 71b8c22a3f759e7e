/*
 * The fields of an event as text: a list of names and values, in order. The command
 * line, JSON lines and CSV rows are all converted to it, and fields_event() builds
 * the event from it by the rules of proto/event/event.h.
 */
#ifndef TRAC_FIELDS_FIELDS_H
#define TRAC_FIELDS_FIELDS_H

#include "proto/event/event.h"
#include "proto/event/kind.h"

/* Enough for an announced lot of 512 devices, with one value per serial. */
#define FIELDS_MAX 2048

struct fields {
	unsigned count, room;
	struct field { char *name, *value; } *at;   /* owned */
	/* Owned, or NULL: the fields that the source names, but leaves without a value. */
	struct fields *empty;
};

void fields_clear(struct fields *l);   /* a zeroed struct is an empty list */
int fields_add(struct fields *l, const char *name, const char *value, struct fault *f);
/* The same for a value that was typed or pasted: see typed_text_clean(). */
int fields_add_text(struct fields *l, const char *name, const char *value, struct fault *f);
/* The same for the argument of a command, in which a day may be "yesterday". */
int fields_add_argument(struct fields *l, const char *name, const char *value, struct fault *f);
/* Adds the name to l->empty. */
void fields_mark_empty(struct fields *l, const char *name);
/* Appends all fields of `from`, and copies its marks of empty fields. */
int fields_copy(struct fields *to, const struct fields *from, struct fault *f);
/* Removes all fields after the first `count`. */
void fields_cut(struct fields *l, unsigned count);
/* Replaces the first value with that name, or adds it. */
int fields_set(struct fields *l, const char *name, const char *value, struct fault *f);
/* Removes all fields of that name. */
void fields_drop(struct fields *l, const char *name);
void fields_drop_at(struct fields *l, unsigned place);
/* Adds FIELD=VALUE as a person types it: the name may be the French one, see field_typed(). k: the
 * kind of the event; NULL: not known yet. */
int fields_add_typed(struct fields *l, const struct kind *k, const char *word, struct fault *f);
/* Reads the name in FIELD=VALUE. Returns false if the text has no known name. */
bool fields_read_name(const char *text, char name[FIELD_NAME_SIZE]);
/* Adds all words that a person typed for an event of kind k, or of the kind that one says. */
int fields_add_words(struct fields *l, const struct kind *k, char *const *word, int count,
		     struct fault *f);
/* Refuses what a person mistypes and no program does: two values for a field that takes one, a
 * SIREN or SIRET with a wrong digit, and the serials of several devices for that of one. k: the
 * kind of the event, unless a field says another. */
int fields_check_typed(const struct fields *l, const struct kind *k, struct fault *f);
/* The second part of it, for one field. */
int fields_check_structure(const char *name, const char *value, struct fault *f);
/* The third part of it. */
int fields_check_serial(const char *name, const char *value, struct fault *f);
/* Rejects a phrase or a look-alike letter as the serial number of a device or disk. Released
 * versions stored such serial numbers, so apply this only to one that the node does not know. */
int fields_check_new_serial(const char *name, const char *value, struct fault *f);
/* The first value with that name; NULL: none. */
const char *fields_value(const struct fields *l, const char *name);
/* The same, but "" if there is none. */
const char *fields_text(const struct fields *l, const char *name);
/* Adds fields: name, value, name, value, ..., NULL; those without a value are left out. */
int fields_say(struct fields *l, struct fault *f, ...) __attribute__((sentinel));
/* What names a device in these fields; NULL: nothing does. */
const char *fields_device(const struct fields *l);
/* The fields as JSON that fields_from_json() reads; a field with several values is a list. The
 * caller frees it. */
char *fields_row(const struct fields *l);
/* True for a factory reset. fields_event() gives it the fields for which reset_implies() is true,
 * unless it has them. */
bool fields_are_reset(const struct fields *l);
bool reset_implies(const char *field);
/* A reset may have this field, "yes" or "no", although its event has none. */
#define FIELD_ENCRYPTED "encrypted"
/* Any event may have this field, "yes" if its day is an estimate. */
#define FIELD_ESTIMATED "estimated"
/* Any event may have this field, with the codes of the warnings that are confirmed. It is not
 * signed. */
#define FIELD_CONFIRM "confirm"
/* Any event may have this field several times, with a note that a list has about its device. It is
 * not signed. */
#define FIELD_REMARK "imported_note"

/* Whether a person asks for a new one: "new" or "nouveau". */
bool says_new(const char *typed);

/* Whether this field names a person: who worked, carried or stood by, or a private donor. Events
 * have a code for each, from the address book of the workshop (cli/core/contacts/contacts.h). */
bool who_is_named(const struct fields *l, const struct field *at);
/* Whether the event is about what a private donor gave. */
bool who_is_private(const struct fields *l);

/* Gives people the codes by which events know them (cli/core/contacts/contacts.h). */
struct coder {
	/* The code of that name, or the text itself if a person said that it names nobody. It lives
	 * as long as book. NULL: a fault. */
	const char *(*code)(void *book, const char *name, struct fault *f);
	void *book;
};

/* Default values for fields that were not given. */
struct defaults {
	const char *commune;       /* NULL or "": none */
	int64_t now_ms;            /* time of recording */
	bool date_needed;          /* refuse an event without date; else its date is now_ms */
	bool keeps_hidden;         /* See draft_keep_hidden(). */
	bool needs_details;        /* An event that lacks a detail is refused. */
	bool is_copy;              /* The event comes from a log, so it may lack a mode. */
	uint8_t id[EVENT_ID_SIZE]; /* id of the event */
	const struct coder *coder; /* NULL: the event is only tried, and names nobody */
};


/*
 * Builds the event, checks it with event_checked() and appends it to out. The field
 * "kind" selects its type. "id", "date" and "commune" override the defaults; a date
 * without zone is in the local zone of that day. Names of people become codes. Sets id to the id
 * of the event. A detail that is not given stays unstated (proto/event/unstated.h).
 */
int fields_event(const struct fields *l, const struct defaults *d, struct buffer *out,
		 uint8_t id[EVENT_ID_SIZE], struct fault *f);

/*
 * Adds the fields of one JSON object: a nested object becomes "medium.serial", a
 * list one field per value, a list of objects "function:result". Texts are cleaned. A field
 * that is null, [] or {} is only marked as empty. Refuses duplicate names, numbers with a decimal
 * point (cents are written "12.34") and deeper nesting.
 */
int fields_from_json(struct fields *l, const char *text, size_t size, struct fault *f);

#endif
