/* What an action changes of a device's placement (store/private/placements.h). */
#ifndef TRAC_ACTIONS_ACT_PLACEMENT_H
#define TRAC_ACTIONS_ACT_PLACEMENT_H

#include "cli/core/actions/act_kind.h"
#include "store/private/placements.h"

/* The names of the answers. */
#define ACT_SHELF "shelf"
#define ACT_DUE "due"
#define ACT_RESERVED_FOR "reserved_for"

/* Whether the action takes that answer. */
bool act_takes_placement(const struct act_kind *k, const char *name);

/* Refuses a loan that ends before it begins. Both days have the form 2027-01-15. */
int act_check_due(const char *due, const char *lent_on, struct fault *f);

/* Reads the current placement of a device that was looked up. */
int act_placement_read(const char *home, const struct form *s, struct placement *out,
		       struct fault *f);
/* The same for a history, or for the typed identifier if the history is NULL. */
int act_placement_find(const char *home, const struct life *l, const char *typed,
		       struct placement *out, struct fault *f);
/* Computes the placement after the action. out->device is "" if the action does not change it. */
int act_placement_after(const char *home, const struct form *s, const struct act_kind *k,
			const struct fields *answers, struct placement *out, struct fault *f);
/* Stores the placements for the pending events of these devices, or removes them again. */
int act_placements_store(const char *home, const struct form *device, const struct placement *p,
			 unsigned count, bool remove, struct fault *f);
/* Applies recorded corrections. `pairs` has the id of each target, then that of its correction. */
int act_placements_correct(const char *home, struct span pairs, struct fault *f);

#endif
