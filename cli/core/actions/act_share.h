/* Turns the event of a form into those that are recorded, when its answers are totals: the weight
 * of several devices, or a repair of several functions. */
#ifndef TRAC_ACTIONS_ACT_SHARE_H
#define TRAC_ACTIONS_ACT_SHARE_H

#include "cli/core/actions/act.h"

/* Works like form_fill(), but a repair may have several functions, which form->event then lists. */
int act_share_fill(struct form *form, struct fields *answers, const struct form_now *now,
		   struct fields *errors);
/* Adds the events of one device of the action to the batch, and advances d->now_ms for each. */
int act_share_add(const struct act *a, unsigned device, const uint8_t act[EVENT_ID_SIZE],
		  struct batch *b, struct defaults *d, struct fault *f);

#endif
