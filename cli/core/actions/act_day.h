/*
 * The day of an action. The event of an earlier day gets no time of day, and the fold orders it
 * among the other events of that day (proto/history/day_order.c).
 */
#ifndef TRAC_ACTIONS_ACT_DAY_H
#define TRAC_ACTIONS_ACT_DAY_H

#include "cli/core/actions/act_kind.h"

/* The name of the answer. If it is empty or absent, the action is recorded as of now. */
#define ACT_DAY "day"

/* Writes the date at the workshop, "2026-03-02", and returns out. */
const char *act_today(const struct form *s, char out[TIME_TEXT]);
/* Reads a day as people type it, and writes it as act_today() does. */
int act_day_read(const char *typed, char out[TIME_TEXT], struct fault *f);
/* Formats such a day for people, and returns out. */
const char *act_day_text(const char *day, char out[TIME_TEXT]);

/* Dates the event that will be made of this device. Refuses a day in the future, and one that
 * contradicts the history of the device. */
int act_day_apply(struct form *s, const struct act_kind *k, const char *typed, struct fault *f);

#endif
