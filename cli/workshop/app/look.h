/* What the camera shares with the scan field. */
#ifndef TRAC_APP_LOOK_H
#define TRAC_APP_LOOK_H

#include "cli/workshop/trays/trays.h"
#include "cli/workshop/web/web.h"
#include "proto/history/history.h"

/* Whether a scanned code is one of our labels, or may be the number of a device. */
bool look_is_device(const char *code);
/* Writes the identifier in a scanned code, or returns false if its check character is wrong. The
 * label in one of our codes gets its hyphens, without which it could be a serial number. */
bool look_read_code(const char *code, char plain[TEXT_MAX + 1]);
/* Puts the device on the user's tray, and keeps the answers that the tray has. */
int look_put_on_tray(const struct visit *v, const char *code, struct fault *f);

/* Returns the number by which the tray expects this device, or NULL. `l` may be NULL. */
const char *look_due_as(const struct tray *t, const struct life *l);

#endif
