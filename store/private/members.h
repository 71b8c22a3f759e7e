/* What tracd remembers about other members. The writes are bookkeeping, like sql_note(). */
#ifndef TRAC_PRIVATE_MEMBERS_H
#define TRAC_PRIVATE_MEMBERS_H

#include "proto/base/bytes.h"
#include "store/private/db.h"

/* Each reader returns 1, 0 if nothing is stored, or -1. An absent number is 0. */

int member_listing_get(struct private_db *db, const char *member, struct buffer *out,
		       struct fault *f);
int member_listing_set(struct private_db *db, const char *member, struct span listing,
		       struct fault *f);

int member_contact_get(struct private_db *db, const char *member, int64_t *time_ms,
		       struct fault *f);
int member_contact_set(struct private_db *db, const char *member, int64_t time_ms, struct fault *f);

int delivery_position_get(struct private_db *db, const char *origin, int64_t *entries,
			  struct fault *f);
int delivery_position_set(struct private_db *db, const char *origin, int64_t entries,
			  struct fault *f);

#endif
