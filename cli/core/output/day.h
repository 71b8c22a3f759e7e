/* Days as the pages and the sentences of actions write them. */
#ifndef TRAC_OUTPUT_DAY_H
#define TRAC_OUTPUT_DAY_H

#include "cli/core/output/lang.h"

/* Writes "6 Oct", with the year unless it is the current one, and returns out. */
const char *day_short(int64_t ms, int zone_minutes, char out[TIME_TEXT]);
/* The same for a day such as "2026-03-02". Any other text is copied. */
const char *day_format(const char *day, char out[TIME_TEXT]);
/* If the word is "today", "yesterday", "hier" or the like, writes that day as "2026-03-02" and
 * returns `out`. Returns any other word itself. A file must not have such words. */
const char *day_resolve(const char *word, char out[TIME_TEXT]);
/* Reads a day as people type it, and writes it as "2026-03-02". */
int day_read(const char *typed, char out[TIME_TEXT], struct fault *f);

#endif
