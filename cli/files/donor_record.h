/*
 * A donor as one record, whether a user refers to it by its name or by its number. Events contain
 * the number; the private database links it to the name and the type (store/private/donors.h).
 */
#ifndef TRAC_FILES_DONOR_RECORD_H
#define TRAC_FILES_DONOR_RECORD_H

#include "cli/files/donors.h"

/* A text is "" and the type is 0 if it is not known. */
struct donor {
	char number[SIRET_SIZE + 1]; /* a SIRET, SIREN or RNA */
	char name[DONOR_NAME_SIZE];
	int type; /* enum DonorType */
};

/* Completes what a user typed or an event contains: a number, a name, or a code of the address
 * book. An unknown donor is no error. FAULT_USAGE: several donors have that name. */
int donor_find(const char *home, const char *text, struct donor *out, struct fault *f);
/* The same for a name and a number, either of which may be "". FAULT_INPUT: they are known to
 * belong to different donors. */
int donor_find_both(const char *home, const char *name, const char *number, struct donor *out,
		    struct fault *f);
/* Whether the donor field of an event refers to this donor. */
bool donor_matches(const char *home, const struct donor *d, const char *text);
/* The name, or else the number. */
const char *donor_title(const struct donor *d);

/* Stores the name and type of a donor that has a number. With `replace`, they replace the known
 * ones, and earlier names still find the donor. Otherwise only what is unknown is added. */
int donor_save(const char *home, const struct donor *d, bool replace, struct fault *f);

/* The names that refer to a donor and to no other, including earlier ones. */
struct donor_names {
	unsigned count;
	char name[DONORS_SAME_MAX][DONOR_NAME_SIZE];
};
int donor_list_names(const char *home, const struct donor *d, struct donor_names *out,
		     struct fault *f);

#endif
