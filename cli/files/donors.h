/*
 * The SIRETs of donors that lists call by name. No event has the name, which may be that of a
 * person: it stays in the private database, so that people can use it again.
 */
#ifndef TRAC_FILES_DONORS_H
#define TRAC_FILES_DONORS_H

#include "proto/base/fault.h"
#include "proto/ident/ident.h"

/* Towns may share a name; further ones are not told. */
#define DONORS_SAME_MAX 8

/* Longer names are not told. */
#define DONOR_NAME_SIZE 256

struct donor_numbers {
	unsigned count;
	char number[DONORS_SAME_MAX][SIRET_SIZE + 1];    /* a SIRET, or the RNA of an association */
};

int donors_keep(const char *home, const char *name, const char *number, struct fault *f);
/* Finds the numbers of all donors of that name, but for case, accents and punctuation. */
int donors_find(const char *home, const char *name, struct donor_numbers *out, struct fault *f);
/* Finds the name of the donor with that number. false: none is known, or several, of which one is
 * that of somebody else. */
bool donors_name(const char *home, const char *number, char out[DONOR_NAME_SIZE]);
/* Tells each number with its name, the newest first; at most DONORS_TOLD_MAX. */
#define DONORS_TOLD_MAX 500
void donors_each(const char *home, void (*tell)(void *ctx, const char *number, const char *name),
		 void *ctx);
/* Takes a number as it stands on paper, or what events may have as their donor. Returns 1 for a
 * name, of which out is the number that a list gave with it. */
int donors_typed(const char *home, const char *typed, char out[TEXT_MAX + 1], struct fault *f);

#endif
