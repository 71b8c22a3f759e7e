/* The few indicators that trac indicators prints at a terminal. */
#ifndef TRAC_COMMANDS_SUMMARY_H
#define TRAC_COMMANDS_SUMMARY_H

#include "cli/core/indicators/indicators.h"
#include "cli/terminal/verb.h"

/* Returns true if the output is for a person who has asked for no particular indicator. */
bool summary_is_wanted(const struct context *c, const struct arguments *a);
/* Prints the selection of the request, and the main indicators among the rows. */
int summary_print(struct context *c, const Trac__IndicatorRequest *request,
		  const struct shown *rows, unsigned count, struct fault *f);

#endif
