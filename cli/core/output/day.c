/* Writes a day with the name of its month. */
#include "cli/core/output/day.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "proto/event/event.h"

#define NO_BREAK "\xc2\xa0"

const char *day_short(int64_t ms, int zone_minutes, char out[TIME_TEXT])
{
	const char *month = _("Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec");
	struct civil day, now;
	civil_from_ms(ms, zone_minutes, &day);
	civil_from_ms(clock_now_ms(), zone_minutes, &now);
	for (int i = 1; i < day.month && strchr(month, ' '); i++)
		month = strchr(month, ' ') + 1;
	snprintf(out, TIME_TEXT,
		 day.year == now.year ? "%d" NO_BREAK "%.*s" : "%d" NO_BREAK "%.*s %d", day.day,
		 (int)strcspn(month, " "), month, day.year);
	return out;
}
