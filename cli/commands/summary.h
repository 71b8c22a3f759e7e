/* The few indicators that trac indicators prints at a terminal. */
#ifndef TRAC_COMMANDS_SUMMARY_H
#define TRAC_COMMANDS_SUMMARY_H

#include "cli/core/indicators/indicators.h"
#include "cli/terminal/verb.h"

/* Returns true if the output is for a person who has asked for no particular indicator. */
bool summary_is_wanted(const struct context *c, const struct arguments *a,
		       const struct indicator_table *table);
/* Prints the selection and the main indicators. A grouped table gets one line for each group. */
int summary_print(struct context *c, const struct indicator_table *table, struct fault *f);
/* Prints when the numbers that await the workshops' reports will be known. */
void summary_print_awaited(struct context *c, const Trac__IndicatorRequest *q,
			   const Trac__IndicatorReply *r);
/* Prints the day on which the monthly reports are due, and how to get them sooner. */
void summary_print_due(struct context *c, int64_t due_ms);

#endif
