/*
 * Event ids that a user or a program chooses, so that a retry is recorded only once.
 *
 * 32 hexadecimal digits are the id itself. Any other text, such as "ERP-2026-000123", is hashed
 * with a secret of this node, so that the log does not reveal it.
 */
#ifndef TRAC_ACTIONS_GIVEN_ID_H
#define TRAC_ACTIONS_GIVEN_ID_H

#include "cli/actions/batch.h"

#define GIVEN_ID_MAX 128

/*
 * Call this on fields from outside before any other use of their id. Replaces a text in "id" with
 * the event id. In the fields that cite events, it replaces such texts and references ("member/12")
 * likewise. Sets d->given, so that tracd refuses the event if its id belongs to a different one
 * (proto/event/id.h).
 */
int given_id_resolve(struct batch *b, struct fields *l, struct defaults *d, struct fault *f);
/* Returns true if the field cites another event. */
bool given_id_is_citing(const char *field);
/* Prepares fields that are only validated: checks and removes the id, and replaces each citation
 * with a placeholder, because the cited event may not be recorded yet. */
int given_id_validate(struct fields *l, struct fault *f);

/* Writes the reference of the event that this node has recorded with that id. Returns 1, 0 if there
 * is none, or -1. */
int given_id_find(struct batch *b, const char *text, char reference[REFERENCE_MAX],
		  struct fault *f);
/* Whether the fields, once resolved, have the id of a recorded event. */
bool given_id_is_recorded(struct client *c, const struct fields *l);

#endif
