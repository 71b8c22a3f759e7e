/*
 * What an event says of a household is as coarse as order and figures allow: where one family a
 * month gets a computer, place and time name it. The place is the seat of the workshop, the time is
 * the day, right behind what was known of the device by then.
 */
#ifndef TRAC_RECORDING_HOUSEHOLD_H
#define TRAC_RECORDING_HOUSEHOLD_H

#include "cli/core/recording/recording.h"

/* What the device is called here; NULL: the event is about none. */
const char *household_device(const struct fields *l);
/* Returns the time for the next event of a device. After an event about a household, it waits a few
 * milliseconds. */
int64_t household_next_ms(struct batch *b, const struct fields *l, int64_t now_ms);

#endif
