/* Which household details other members can read in this node's log. */
#ifndef TRAC_DEVICE_EXPOSURE_H
#define TRAC_DEVICE_EXPOSURE_H

#include <stdbool.h>
#include <stdint.h>

#include "cli/output/said.h"

struct exposure {
	bool stays;        /* the details of new hand-overs stay at this node */
	unsigned readable; /* recorded events that contain such details */
};

/* Asks tracd, which reads the whole log. Fails if tracd does not run, or is too old. */
int exposure_ask(const char *home, struct exposure *out, struct fault *f);
/* True if other members can read no details, of past or of new hand-overs. */
bool exposure_is_none(const struct exposure *e);
/* Describes the state in the user's language. Returns out. */
const char *exposure_text(const struct exposure *e, char out[SAID_ROOM]);
/* What to do about it, translated; "" if exposure_is_none(). */
const char *exposure_advice(const struct exposure *e);

#endif
