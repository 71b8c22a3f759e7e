/* Dates and times of day. */
#ifndef TRAC_CALENDAR_CIVIL_H
#define TRAC_CALENDAR_CIVIL_H

#include <stdint.h>

#define DAY_MS INT64_C(86400000)

/* Civil time without libc: date and time of day, from milliseconds since 1970 and a zone. */
struct civil {
	int year, month, day;            /* 1-12, 1-31 */
	int hour, minute, second, ms;
	int zone_minutes;
};
void civil_from_ms(int64_t ms, int zone_minutes, struct civil *out);
int64_t civil_to_ms(const struct civil *c);
int civil_month_days(int year, int month);
/* Reads RFC 3339, or a date alone, which means midday in default_zone. -1: neither of the two. */
int civil_parse(const char *text, int default_zone, struct civil *out);
/* Writes 2026-03-02T10:04:11+01:00. out has room for 30 bytes. */
void civil_format(int64_t ms, int zone_minutes, char out[30]);

#endif
