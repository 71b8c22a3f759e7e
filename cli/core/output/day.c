/* Writes a day with the name of its month. */
#include "cli/core/output/day.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "proto/calendar/civil.h"
#include "proto/event/event.h"
#include "proto/ident/fold.h"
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

const char *day_resolve(const char *word, char out[TIME_TEXT])
{
	static const struct {
		const char *word;
		int days;
	} relative[] = {
		{ "today", 0 }, { "aujourd'hui", 0 }, { "aujourdhui", 0 }, { "yesterday", -1 },
		{ "hier", -1 }, { "avant-hier", -2 }, { "tomorrow", 1 },   { "demain", 1 },
	};
	for (size_t i = 0; i < sizeof relative / sizeof *relative; i++) {
		if (!fold_is_same(word, relative[i].word))
			continue;
		const int64_t now_ms = clock_now_ms();
		return date_text(now_ms + relative[i].days * DAY_MS, clock_zone(now_ms), false,
				 out);
	}
	return word;
}

int day_read(const char *typed, char out[TIME_TEXT], struct fault *f)
{
	struct civil day;
	if (civil_read("date", typed, &day, f) < 0)
		return -1;
	date_text(civil_to_ms(&day), day.zone_minutes, false, out);
	return 0;
}
