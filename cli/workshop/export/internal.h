/* Functions that the files of this directory share. */
#ifndef TRAC_EXPORT_INTERNAL_H
#define TRAC_EXPORT_INTERNAL_H

#include "cli/workshop/export/export.h"

/* Receives one device, borrowed. */
typedef int export_device(void *ctx, const struct view *v, const struct life *l, struct fault *f);

/* Calls take once for each device of the choice's months and member. reach: who answered. */
int export_period(const struct export_choice *choice, export_device *take, void *ctx,
		  struct reach *reach, struct fault *f);

/* Returns true if the event is signed, and neither corrected nor repeated. */
bool export_counts(const struct view *v, const struct life_line *line);
/* Like personal_leave_out_codes(), and also removes the details of a hand-over to a household. */
void personal_leave_out(json_t *event);
/* Returns true if the event hands a device over to a household. */
bool household_has(const Trac__Event *e);
/* Returns true for a personal field, which no column may contain. */
bool personal_field(const char *field);

#endif
