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

/* `identifier` is the serial number, if the device has one. */
typedef void lock_visit(void *ctx, const struct life *l, const char *identifier, unsigned locks);
/* Visits the locked devices that can still be reused, and returns their number; `visit` may be
 * NULL. With the result of a lookup by donor, these are the devices that the donor must unlock. */
unsigned locks_each(const struct lives *all, lock_visit *visit, void *ctx);

#endif
