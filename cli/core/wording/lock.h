/* Locks that keep the next user out of a device, and that only its donor can release. life_locks()
 * computes those of one device. */
#ifndef TRAC_WORDING_LOCK_H
#define TRAC_WORDING_LOCK_H

#include <jansson.h>

#include "cli/core/fields/fields.h"
#include "proto/history/history.h"

/* Appends their names: "Windows Autopilot, firmware password". */
void locks_write(unsigned locks, bool french, struct buffer *out);
/* Adds the kind and the locks of the event that records them. */
int locks_add_fields(unsigned locks, struct fields *event, struct fault *f);
/* ["autopilot", "firmware_password"] */
json_t *locks_json(unsigned locks);

#endif
