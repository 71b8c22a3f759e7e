/* The table of donors: the names by which lists and users refer to a SIRET or RNA. Names are
 * compared without case, accents, spaces and punctuation. */
#ifndef TRAC_PRIVATE_DONORS_H
#define TRAC_PRIVATE_DONORS_H

#include "store/private/db.h"

typedef void donor_visit(void *ctx, const char *number, const char *name);

/* Visits the donors with that name, the oldest first. */
int donors_select_by_name(struct private_db *db, const char *name, donor_visit *visit, void *ctx,
			  struct fault *f);
/* Visits the different names of a number, the oldest first. */
int donors_select_by_number(struct private_db *db, const char *number, donor_visit *visit,
			    void *ctx, struct fault *f);
/* Visits at most `limit` donors, the newest first. */
int donors_select_newest(struct private_db *db, unsigned limit, donor_visit *visit, void *ctx,
			 struct fault *f);

/* Adds a donor, unless the number already has that name. */
int donors_add(struct private_db *db, const char *number, const char *name, struct fault *f);

#endif
