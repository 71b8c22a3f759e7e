/* Formats times in the selected zone, and names that zone. */
#include "cli/core/output/zone.h"

#include <string.h>

#include "cli/core/output/clock.h"
#include "proto/base/limits.h"
#include "proto/calendar/commune.h"

static struct {
	bool is_selected, is_used;
	char commune[COMMUNE_SIZE + 1];
} zone;

void zone_select(const char *commune)
{
	zone.is_selected = true;
	zone.is_used = false;
	snprintf(zone.commune, sizeof zone.commune, "%s", commune);
}

const char *zone_time(int64_t ms, bool french, char out[TIME_TEXT])
{
	zone.is_used = true;
	return time_text(ms, zone.is_selected ? commune_zone(zone.commune, ms, 0) : clock_zone(ms),
			 french, out);
}

void zone_print_name(FILE *out)
{
	char department[4];
	if (!zone.is_selected || !zone.is_used)
		return;
	commune_department(zone.commune, department);
	/* The overseas territories have no summer time, and their offsets are whole hours. */
	const int hours = commune_zone(zone.commune, clock_now_ms(), 0) / 60;
	if (strlen(department) == 2)
		fputs(_("\nAll times are in the time zone Europe/Paris.\n"), out);
	else if (hours)
		fprintf(out, _("\nAll times are in the time zone UTC%+d.\n"), hours);
	else
		fputs(_("\nAll times are in UTC.\n"), out);
}
