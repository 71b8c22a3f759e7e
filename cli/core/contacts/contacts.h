/*
 * Contacts are the names that a workshop knows, and that no event may contain.
 *
 * An event names an organisation by its public number, and a person or a donor without a number by
 * a random code such as p-482193. This module converts between those and the names, which are in
 * the private database and leave the workshop only in its backups.
 */
#ifndef TRAC_CLI_CONTACTS_H
#define TRAC_CLI_CONTACTS_H

#include <limits.h>

#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "proto/ident/ident.h"
#include "proto/redaction/name.h"
#include "store/private/saved_answers.h"

/* --- the address book (store/private/people.h) --- */

/* The code of an entry that is a role or an organisation. */
#define PEOPLE_NOBODY "-"
#define PEOPLE_CODE_SIZE sizeof "p-482193"

struct people_row {
	char *code, *name; /* valid until people_close() */
};

struct people {
	char home[PATH_MAX];
	struct people_cache *cache; /* owned; the connection, and the entries that were read */
	unsigned count, room;
	struct people_row *at; /* owned; the result of people_list() or people_search() */
};

/* The database is opened on first use. Call people_close() in any case. */
void people_open(struct people *p, const char *home);
void people_close(struct people *p);

/* Finds an entry by code or by the whole name, whatever the order of its words. Returns 1, 0 if
 * there is none, or -1. */
int people_get(const struct people *p, const char *text, const struct people_row **out,
	       struct fault *f);
/* The same for display, where a failure only leaves a code unexplained. NULL: none. */
const struct people_row *people_find(const struct people *p, const char *text);
/* Sets `at` to the entries with this code or with this text in their name. NULL selects all. */
int people_list(struct people *p, const char *text, struct fault *f);
/* Whether a question such as "où est l'ordinateur de Mme Benali ?" names somebody of that name. */
bool people_is_meant(const char *name, const char *question);
/* Writes the longest word of such a question that can be part of a name, or "". */
void people_search_word(const char *question, char out[NAME_FOLDED_SIZE]);
/* Sets `at` to the entries for which people_is_meant() is true. */
int people_search(struct people *p, const char *question, struct fault *f);

/* Returns the code of a person, who is added if necessary, or the unchanged name of a role or an
 * organisation. `book` is a struct people; the signature is that of struct coder. */
const char *people_code(void *book, const char *name, struct fault *f);
/* The same, but a role or an organisation gets a code too. */
const char *people_code_any(struct people *p, const char *name, struct fault *f);
/* Tells the observer whose code this is. */
void people_say_new(const struct people *p, const char *code);
/* Removes an entry that was added for an event which is not recorded after all. */
int people_discard(struct people *p, const char *code, struct fault *f);
/* Declares that a text is a role or an organisation. */
int people_add_role(struct people *p, const char *text, struct fault *f);
/* Gives a code this name, in place of any other. Refuses the name of another entry. */
int people_set_name(struct people *p, const char *code, const char *name, struct fault *f);
/* Deletes the entry that people_get() finds, or fails with FAULT_ABSENT. */
int people_remove(struct people *p, const char *text, struct fault *f);

/* Returns the length of the code at the start of a text, or 0. */
size_t people_code_size(const char *at);
/* Appends a text with the name after each code, as in "p-482193 (Aline Chérif)". Only the screens
 * of this workshop may show the result. */
void people_write(struct people *p, const char *text, struct buffer *out);

/* --- donors (store/private/donors.h) --- */

/* The most donors with one name that are found. Towns may share a name. */
#define DONORS_SAME_MAX 8

#define DONOR_NAME_SIZE 256

struct donor_numbers {
	unsigned count;
	char number[DONORS_SAME_MAX][SIRET_SIZE + 1]; /* a SIRET, or the RNA of an association */
};

int donors_keep(const char *home, const char *name, const char *number, struct fault *f);
/* Finds the numbers of all donors with that name, ignoring case, accents and punctuation. */
int donors_find(const char *home, const char *name, struct donor_numbers *out, struct fault *f);
/* Finds the name of the donor with that number. Returns false if it is unknown or ambiguous. */
bool donors_name(const char *home, const char *number, char out[DONOR_NAME_SIZE]);
/* Calls tell() for the newest donors. */
#define DONORS_TOLD_MAX 500
void donors_each(const char *home, void (*tell)(void *ctx, const char *number, const char *name),
		 void *ctx);
/* Converts a typed number or name to the value that events have. Returns 1 if a name was replaced
 * with its number. */
int donors_typed(const char *home, const char *typed, char out[TEXT_MAX + 1], struct fault *f);

/* Returns the SIRET, SIREN or RNA that a text consists of, without its spaces, or else "". */
const char *donor_read_number(const char *text, char out[SIRET_SIZE + 2]);

/* A text is "" and the type is 0 if it is not known. */
struct donor {
	char number[SIRET_SIZE + 1]; /* a SIRET, SIREN or RNA */
	char name[DONOR_NAME_SIZE];
	int type;                    /* enum DonorType */
	char code[PEOPLE_CODE_SIZE]; /* its entry in the address book, unless it has a number */
};

/* Completes what a user typed or an event contains: a number, a name, or a code of the address
 * book. An unknown donor is no error. FAULT_USAGE: several donors have that name. */
int donor_find(const char *home, const char *text, struct donor *out, struct fault *f);
/* The same for a name and a number, either of which may be "". FAULT_INPUT: they are known to
 * belong to different donors. */
int donor_find_both(const char *home, const char *name, const char *number, struct donor *out,
		    struct fault *f);
/* Converts a typed number or name to the SIRET or RNA of a donor. */
int donor_typed(const char *home, const char *typed, char out[SIRET_SIZE + 1], struct fault *f);
/* Whether the donor field of an event refers to this donor. */
bool donor_matches(const char *home, const struct donor *d, const char *text);
/* The name, or else the number. */
const char *donor_title(const struct donor *d);

/* Stores the name and type of a donor that has a number. With `replace`, they replace the known
 * ones, and earlier names still find the donor. Otherwise only what is unknown is added. Of a donor
 * with a code, only the type is stored. */
int donor_save(const char *home, const struct donor *d, bool replace, struct fault *f);
/* Notes that events also name the donor with that code by this text, unless the text is known. */
int donor_add_alias(const char *home, const char *code, const char *text, struct fault *f);

/* The names that refer to a donor and to no other, including earlier ones and aliases. */
struct donor_names {
	unsigned count;
	char name[DONORS_SAME_MAX][DONOR_NAME_SIZE];
};
int donor_list_names(const char *home, const struct donor *d, struct donor_names *out,
		     struct fault *f);

/* --- answers that are proposed again (store/private/saved_answers.h) --- */

/* Appends the answer to `out`, if there is one. */
int answer_recall(const char *home, const char *topic, const char *key, struct buffer *out,
		  struct fault *f);
int answer_save(const char *home, const char *topic, const char *key, const char *value,
		struct fault *f);

#endif
