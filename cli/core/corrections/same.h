/* Says of two records whether they are of one device, for the terminal and for pages. */
#ifndef TRAC_CORRECTIONS_SAME_H
#define TRAC_CORRECTIONS_SAME_H

#include "cli/core/recording/recording.h"
#include "proto/ident/ident.h"

/* Two devices as somebody named them, and the identifiers that were tied or parted. */
struct same {
	const char *typed[2];
	bool one;                      /* false: they are two */
	struct ident ident[2];         /* result */
};

/* Records it. Refuses names that no device here has, and what is recorded already. */
int same_record(const char *home, struct same *s, struct fault *f);

/* Adds the event that says of two identifiers whether they are of one device: at any time in its
 * life, and it changes nothing else in that. */
int same_add(struct batch *b, const struct ident *a, const struct ident *other, bool one,
	     struct fault *f);

/* Adds the fields of the event that declares two identifiers to be of one device, or of two. */
int identity_add_link(struct fields *l, const struct ident *a, const struct ident *b, bool is_one,
		      struct fault *f);

#endif
