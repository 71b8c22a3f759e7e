/* Disks that changed hands with data on them. */
#ifndef TRAC_COMMANDS_ALARMS_H
#define TRAC_COMMANDS_ALARMS_H

#include <jansson.h>

#include "cli/core/inventory/inventory.h"
#include "cli/core/provenance/provenance.h"
#include "cli/terminal/verb.h"

/* Returns the JSON of trac alarms for the result of alarms_ask_from(), or NULL with a fault. */
json_t *alarms_json_from(struct context *c, int64_t from_ms, unsigned most, int64_t *until_ms,
			 struct fault *f);

#endif
