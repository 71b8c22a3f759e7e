/*
 * Finds the devices that have an event in a range of months. tracd lists those events, and their
 * devices are looked up and verified in small batches. The cost therefore follows the size of the
 * result, and tracd can record between two requests.
 */
#ifndef TRAC_EXPORT_EXPORT_PERIOD_H
#define TRAC_EXPORT_EXPORT_PERIOD_H

#include "cli/terminal/verb.h"
#include "cli/workshop/export/export.h"

/* Receives one device, borrowed. */
typedef int export_device(void *ctx, const struct view *v, const struct life *l, struct fault *f);

/* Calls take once for each device of the choice's months and member. reach: who answered. */
int export_period(struct context *c, const struct export_choice *choice, export_device *take,
		  void *ctx, struct reach *reach, struct fault *f);

#endif
