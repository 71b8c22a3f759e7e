/* Disks that changed hands with data on them. */
#ifndef TRAC_DEVICE_ALARMS_H
#define TRAC_DEVICE_ALARMS_H

#include "cli/device/query.h"

/* Like query_ask() for the watch of alarms. The result has at least the `most` newest alarms that
 * events of this workshop have raised, and may have others. */
int alarms_ask_own(struct query *k, const char *home, unsigned most, struct fault *f);

#endif
