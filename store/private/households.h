/* Renames and erases a person in all of their requests for equipment (requests.h). */
#ifndef TRAC_PRIVATE_HOUSEHOLDS_H
#define TRAC_PRIVATE_HOUSEHOLDS_H

#include "store/private/requests.h"

/* Returns true if an erasure has left nothing of this name but a title. */
bool household_is_erased(const char *name);
/* Returns true if the erasure of `erased` would leave that little of the request's name. */
bool household_loses_name(const struct request *r, const char *erased);

/* Finds the request that a hand-over has met. Returns 1, 0 if there is none, or -1. */
int household_find_met(struct private_db *db, const uint8_t hand_over[EVENT_ID_SIZE],
		       struct request *out, struct fault *f);
/* Appends the requests, open or closed, in whose name this text occurs. */
int household_list(struct private_db *db, const char *text, struct requests *out, struct fault *f);

/* These need an open transaction. */
/* Changes the name in a request, and in the reservation of its device. */
int household_rename(struct private_db *db, const struct request *r, const char *name,
		     struct fault *f);
/* Precedes mentions_erase(). Removes the contact and the note of the requests that have the name.
 * A request that loses its whole name is withdrawn, unless a partner has its device. */
int household_erase(struct private_db *db, const char *name, int64_t now_ms, struct fault *f);
/* Erases the household from the request that a hand-over has met, if that has another name. */
int household_erase_met(struct private_db *db, const uint8_t hand_over[EVENT_ID_SIZE],
			const char *name, struct fault *f);

#endif
