/* The table of donors: the names by which lists and users refer to a SIRET or RNA. Names are
 * compared without case, accents, spaces and punctuation. */
#ifndef TRAC_PRIVATE_DONORS_H
#define TRAC_PRIVATE_DONORS_H

#include "store/private/db.h"

typedef void donor_visit(void *ctx, const char *number, const char *name);

/* Visits the donors with that name, the oldest first. */
int donors_select_by_name(struct private_db *db, const char *name, donor_visit *visit, void *ctx,
			  struct fault *f);
/* Visits the current names of a number, the oldest first. */
int donors_select_by_number(struct private_db *db, const char *number, donor_visit *visit,
			    void *ctx, struct fault *f);
/* Visits at most `limit` donors, the newest first. */
int donors_select_newest(struct private_db *db, unsigned limit, donor_visit *visit, void *ctx,
			 struct fault *f);

/* Adds a donor, unless the number already has that name. */
int donors_add(struct private_db *db, const char *number, const char *name, struct fault *f);
/* Makes this the only current name of the number. Its other names become old ones. */
int donors_rename(struct private_db *db, const char *number, const char *name, struct fault *f);
/* Visits this name of the number and its old names, except those that another number has too. */
int donors_select_own_names(struct private_db *db, const char *number, const char *name,
			    donor_visit *visit, void *ctx, struct fault *f);

/* The type is 0 if it is not known. */
int donors_get_type(struct private_db *db, const char *number, int *type, struct fault *f);
int donors_set_type(struct private_db *db, const char *number, int type, struct fault *f);

/* An alias is a text by which events name a donor of the address book: its former name, or a short
 * name. The visitor gets the donor's code instead of a number. */
int donors_add_alias(struct private_db *db, const char *code, const char *text, struct fault *f);
int donors_select_aliases(struct private_db *db, donor_visit *visit, void *ctx, struct fault *f);

#endif
