/* Disks that changed hands with data on them. */
#ifndef TRAC_RENDER_ALARM_ROWS_H
#define TRAC_RENDER_ALARM_ROWS_H

#include <jansson.h>

#include "cli/core/inventory/inventory.h"
#include "cli/core/provenance/provenance.h"
#include "cli/terminal/rows.h"

/* Adds a row for each open alarm. The newest comes first, except in JSON, where it comes last. */
void alarms_say(struct rows *r, const struct view *v);
json_t *alarms_json(const struct context *c, const struct view *v);
/* Returns the JSON of trac alarms for the result of alarms_ask_from(), or NULL with a fault. */
json_t *alarms_json_from(struct context *c, int64_t from_ms, unsigned most, int64_t *until_ms,
			 struct fault *f);

#endif
