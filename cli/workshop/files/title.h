/* What the titles of columns mean: conf/data/columns.tsv, and the names of fields. */
#ifndef TRAC_FILES_TITLE_H
#define TRAC_FILES_TITLE_H

#include "proto/event/kind.h"

/* How the cells of a column are read. */
enum how {
	HOW_PLAIN,
	HOW_EUROS,        /* 15 is 15 EUR */
	HOW_NUMBER,       /* only numbers are taken */
	HOW_GIB,          /* 8 is 8 GiB */
	HOW_LOOSE,        /* another column of that field says it better */
	HOW_LABEL,        /* free labels, which are types of devices only if some cell is one */
	HOW_NOTE,         /* kept at the workshop, and in no event */
	HOW_RESET,        /* Its cells state whether a phone was reset. */
	HOW_RESULT,          /* Its cells state whether a wipe succeeded. */
	HOW_DISK,            /* Its cells describe a disk, as "disk2.type" does. */
	HOW_PART,            /* Its cells show further devices: see list_parts.c. */
	HOW_ADDED,           /* Version 1.2.0 did not read it, so older ids lack its field. */
	HOW_LATER,           /* Version 2.0.0 did not read it, so older ids lack its field. */
	HOW_LOCK,         /* Its cells state whether a device has a lock. */
};

struct meaning {
	char field[FIELD_NAME_SIZE];  /* a field of an event; "": nothing is recorded of it */
	enum how how;
	int lock;                     /* This is the Trac__LockType for HOW_LOCK. */
	bool is_mapped;               /* A person has chosen the field. */
	bool exact;                   /* the title is the name of the field, letter by letter */
};

/* Whether the title is the word of an identifier, in any case: programs write "Serial", too. */
bool title_is_identifier(const char *title);

/* false: nobody knows the title. */
bool title_find(const char *title, struct meaning *out);
/* The same for a list that no program wrote: "type" is the type of device there, and not the field
 * `type` of a training. */
bool title_find_typed(const char *title, struct meaning *out);
/* Whether any kind of event has a field of that name. */
bool is_field(const char *name);
/* Whether all kinds of events have it: date, serial, maker ... */
bool is_field_of_all(const char *name);
/* True if a text has one of the words, which are in lower case, without accents, between spaces. */
bool title_has_word(const char *title, const char *words);
#define TITLE_PLANS " prevu prevue prevus prevues previsionnelle souhaitee planned expected due "
/* True if a title contains a word that is only English, or only French. */
bool title_is_english(const char *title);
bool title_is_french(const char *title);
/* The number of letters to change, add or leave out to make one title of the other. Only the first
 * 40 are compared. */
unsigned title_distance(const char *a, const char *b);
/* The title or field that this one may be a misspelling of; NULL: none. */
const char *title_like(const char *title);

/* Returns the field that a title stands for in conf/data/register_columns.tsv, or NULL. With
 * `is_field`, the title must be the name of that field. */
const char *title_in_register(const char *title, bool is_field);

#endif
