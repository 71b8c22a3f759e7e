/* What the camera shares with the scan field. */
#ifndef TRAC_APP_LOOK_H
#define TRAC_APP_LOOK_H

#include "cli/web/web.h"

/* Whether a scanned code is one of our labels, or may be the number of a device. */
bool look_is_device(const char *code);
/* Puts the device on the user's tray, and keeps the answers that the tray has. */
int look_put_on_tray(const struct visit *v, const char *code, struct fault *f);

#endif
