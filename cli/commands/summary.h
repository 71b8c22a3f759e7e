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
/* For a row such as "Left out of I03: ...", returns that indicator. Otherwise returns NULL. */
const char *summary_left_out_of(const char *id);
/* Returns true if nothing has been recorded for an indicator of the selection. */
bool summary_is_unrecorded(const struct shown *row);
/* Prints one line for each workshop that makes a number of the table inexact. */
void summary_print_gaps(struct context *c, const struct indicator_table *table);

#endif
