/*
 * The address book of a workshop maps the codes in its events to names: p-482193 is Aline Chérif.
 * It is stored in the private database (store/private/people.h). Codes are random, so that nothing
 * follows from them. An entry can also declare that a text is a role or a structure, which events
 * then contain unchanged. The book leaves the workshop only in its backups.
 */
#ifndef TRAC_HOME_PEOPLE_H
#define TRAC_HOME_PEOPLE_H

#include <limits.h>
#include <stdbool.h>
#include <stdio.h>

#include "proto/base/bytes.h"
#include "proto/base/fault.h"

/* The code of what names nobody. */
#define PEOPLE_NOBODY "-"

struct people_row {
	char *code, *name;             /* valid until people_close() */
};

struct people {
	char home[PATH_MAX];
	struct people_cache *cache;    /* owned; the connection, and the entries that were read */
	unsigned count, room;
	struct people_row *at;         /* owned; the result of people_list() or people_search() */
	FILE *tell;                    /* who joins is told there; NULL: nowhere */
};

/* Only notes where the book is: it is opened when it is needed. people_close() is due. */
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
/* Sets `at` to the entries for which people_is_meant() is true. */
int people_search(struct people *p, const char *question, struct fault *f);

/* The code of a person, who joins the book if need be; a role or a structure stays as it is. The
 * signature is that of struct coder (cli/output/fields.h), book a struct people. */
const char *people_code(void *book, const char *name, struct fault *f);
/* Notes that a text names nobody. */
int people_add_role(struct people *p, const char *text, struct fault *f);
/* Gives a code this name, in place of any other. Refuses the name of another entry. */
int people_set_name(struct people *p, const char *code, const char *name, struct fault *f);
/* Removes an entry for good; text as for people_get(). FAULT_ABSENT. */
int people_remove(struct people *p, const char *text, struct fault *f);

/* The size of the code that begins here, "p-482193"; 0: none does. */
size_t people_code_size(const char *at);
/* Appends a text, with the name behind each code: "p-482193 (Aline Chérif)". For screens of this
 * workshop only. */
void people_write(struct people *p, const char *text, struct buffer *out);
/* Tells by which code events know somebody who just joined. */
void people_say_new(const struct people_row *one, FILE *out);

#endif
