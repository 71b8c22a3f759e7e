/* The steps of the search for a person. Used only in this directory. */
#ifndef TRAC_PRIVACY_PERSON_H
#define TRAC_PRIVACY_PERSON_H

#include <jansson.h>

#include "cli/core/privacy/privacy.h"
#include "proto/redaction/name.h"

/* --- who is meant --- */

struct subject {
	char query[NAME_FOLDED_SIZE]; /* what is searched for: folded, without titles */
	char name[TEXT_MAX + 1];      /* as it is stored, or else as it was typed */
	bool is_known;                /* the address book or a hand-over has this name */
	bool is_ambiguous;            /* several people match, and the name selects none of them */
	unsigned matches;             /* the number of people who match */
	json_t *people;               /* owned; [{"name", "code"}]: entries with a similar name */
	json_t *codes;                /* owned; the codes of the person */
};

/* Resolves a name, a part of one, or a code. Call subject_clear() also after a failure. */
int subject_find(struct subject *s, const char *home, const char *typed, struct fault *f);
void subject_clear(struct subject *s);
/* Whether this is the person's whole name. */
bool subject_is_named(const struct subject *s, const char *name);
/* Whether a text contains one of the person's codes. */
bool subject_has_code(const struct subject *s, const char *text);
/* Whether a text may be shown to the person: it has their code or their whole name, and nowhere
 * only a part of the name, which could belong to somebody else. */
bool subject_owns(const struct subject *s, const char *text);

/* --- the records --- */

enum section {
	SECTION_BOOK,
	SECTION_GAVE,
	SECTION_RECEIVED,
	SECTION_EVENTS,
	SECTION_TYPED,
	SECTION_NOTES,
	SECTION_ROWS,
	SECTION_OTHER,
	SECTION_FILES,
	SECTION_MEMBERS,
	SECTION_COUNT,
};

/* For each section, an object whose keys are its lines. Each line therefore appears once. */
struct person_lines {
	json_t *section[SECTION_COUNT];
};

size_t person_line_count(const struct person_lines *lines);

/* These append the lines of PERSONAL_PAGE and PERSONAL_OTHERS. */
int person_write_page(struct personal_data *out, const struct personal_request *q, const char *name,
		      const struct person_lines *own, unsigned unsearched_files, struct fault *f);
void person_write_others(struct personal_data *out, const struct person_lines *others);

#endif
