/* Writes a day with the name of its month. */
#include "cli/core/output/day.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "proto/event/event.h"
#include "proto/input/input.h"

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

const char *day_format(const char *day, char out[TIME_TEXT])
{
	struct civil noon;
	if (civil_parse(day, 0, &noon) == 0)
		return day_short(civil_to_ms(&noon), 0, out);
	snprintf(out, TIME_TEXT, "%s", day);
	return out;
}

int day_read(const char *typed, char out[TIME_TEXT], struct fault *f)
{
	struct civil day;
	if (civil_read("date", typed, &day, f) < 0)
		return -1;
	date_text(civil_to_ms(&day), day.zone_minutes, false, out);
	return 0;
}
