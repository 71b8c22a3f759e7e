/* Disks that changed hands with data on them. */
#ifndef TRAC_DEVICE_ALARMS_H
#define TRAC_DEVICE_ALARMS_H

#include <jansson.h>

#include "cli/device/query.h"
#include "cli/verb.h"

/* Like query_ask() for the watch of alarms. The result has at least the `most` newest alarms that
 * events of this workshop have raised, and may have others. */
int alarms_ask_own(struct query *k, const char *home, unsigned most, struct fault *f);

/* Returns the JSON of trac alarms, or NULL with a fault. It verifies only the devices of the `most`
 * oldest alarms from from_ms on, or all if `most` is 0. The list has every alarm from from_ms to
 * before *until_ms, which is INT64_MAX if none follows, and may have others. */
json_t *alarms_json_from(struct context *c, int64_t from_ms, unsigned most, int64_t *until_ms,
			 struct fault *f);

#endif
