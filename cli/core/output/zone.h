/* The time zone in which a command prints all its times. The default is that of the node. */
#ifndef TRAC_OUTPUT_ZONE_H
#define TRAC_OUTPUT_ZONE_H

#include <stdio.h>

#include "cli/core/output/lang.h"

/* Selects the zone of a commune, because a workshop's computer may keep UTC. An empty or unknown
 * commune selects UTC. */
void zone_select(const char *commune);
/* Formats a time in the selected zone, like time_text(). Returns `out`. */
const char *zone_time(int64_t ms, bool french, char out[TIME_TEXT]);
/* Prints a sentence that names the selected zone, if zone_time() has used it. */
void zone_print_name(FILE *out);

#endif
