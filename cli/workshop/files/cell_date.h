/* Dates in lists: 12/03/2026, 2026-3-12, 12.03.26, also with a time. */
#ifndef TRAC_FILES_CELL_DATE_H
#define TRAC_FILES_CELL_DATE_H

#include "cli/workshop/files/cell.h"

/* As cell_value(). Text that is no such date is returned as it is. */
const char *cell_date(const struct column *c, const char *text, char room[CELL_VALUE_SIZE],
		      struct fault *f);

/* Returns the length of the date in a cell such as "06/10/25 JP", or 0 if it has no initials. */
size_t cell_find_initials(const char *text);

/* Reads a month, such as "mars 2026" or "03/2026", or a year. Returns the number of months that it
 * covers, with the first day in *out, or 0 for any other text. */
int cell_period(const char *text, struct civil *out);

#endif
