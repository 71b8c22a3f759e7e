/* Makes the monthly counts of households as release 1.6.0 did, for networks that began with it. */
#ifndef TRAC_TESTS_OLD_MONTHS_H
#define TRAC_TESTS_OLD_MONTHS_H

#include "proto/publication/publication.h"

/* `now` has a row for each month and place. Without `has_late`, this is the count of 1.5.0. */
void old_months_count(struct published_tables *t, const struct households *now, unsigned last,
		      unsigned threshold, bool has_late);
/* Adds up the months of `now`, as the present release counts. Clear the result. */
struct households old_months_by_year(const struct households *now);

#endif
