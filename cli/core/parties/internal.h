/* The functions that only the files of this module share. */
#ifndef TRAC_PARTIES_INTERNAL_H
#define TRAC_PARTIES_INTERNAL_H

#include "cli/core/activity/activity.h"
#include "cli/core/parties/parties.h"

/* --- unnamed.c: arrivals of version 1.3.0 and earlier that do not identify their donor --- */

/* Writes the code or the name that was typed for such an arrival, or "". */
int unnamed_find_donor(const char *home, const struct life_input *arrival,
		       char out[DONOR_NAME_SIZE], struct fault *f);
/* Visits the unnamed arrivals of a donor, the oldest first. `known` has references as its keys; an
 * action that begins with one of them is skipped. */
int unnamed_each_arrival(const char *home, const char *name, const json_t *known,
			 activity_device_visit *visit, void *ctx, struct fault *f);
/* Adds the donors of unnamed arrivals, among the last `most` actions, with roster_add(). */
int unnamed_list_donors(const char *home, unsigned most, json_t *texts, struct fault *f);

/* --- roster.c --- */

/* Notes a gift in an object that maps the text of each donor to its latest time and its type. */
void roster_add(json_t *texts, const char *text, int type, int64_t time_ms);

#endif
