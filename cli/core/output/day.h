/* Days as the pages and the sentences of actions write them. */
#ifndef TRAC_OUTPUT_DAY_H
#define TRAC_OUTPUT_DAY_H

#include "cli/core/output/lang.h"

/* Writes "6 Oct", with the year unless it is the current one, and returns out. */
const char *day_short(int64_t ms, int zone_minutes, char out[TIME_TEXT]);

#endif
