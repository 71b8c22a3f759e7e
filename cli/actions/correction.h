/* Builds the event that withdraws or replaces an earlier one. */
#ifndef TRAC_ACTIONS_CORRECTION_H
#define TRAC_ACTIONS_CORRECTION_H

#include "cli/actions/batch.h"

/* Adds a correction with that id. `replacement` is NULL if the target did not occur. */
int correction_add(struct batch *b, const uint8_t id[EVENT_ID_SIZE],
		   const uint8_t target[EVENT_ID_SIZE], const uint8_t *replacement,
		   struct fault *f);
/* Returns the id of the copy with which that event replaces its target, or NULL. */
const uint8_t *correction_copy(const Trac__Event *e);

#endif
