/* Converts between month numbers, times and texts. */
#include "proto/calendar/month.h"

#include <stdio.h>
#include <stdlib.h>

unsigned month_at(int64_t ms, int zone_minutes)
{
	struct civil day;
	civil_from_ms(ms, zone_minutes, &day);
	return (unsigned)MONTH_NUMBER(day.year, day.month);
}

int64_t month_start_ms(unsigned month)
{
	const struct civil day = { (int)(month / 12), (int)(month % 12) + 1, .day = 1 };
	return civil_to_ms(&day);
}

unsigned month_days(unsigned month)
{
	return (unsigned)civil_month_days((int)(month / 12), (int)(month % 12) + 1);
}

int64_t month_add_ms(int64_t from_ms, int zone_minutes, unsigned months)
{
	struct civil day;
	civil_from_ms(from_ms, zone_minutes, &day);
	const unsigned month = (unsigned)MONTH_NUMBER(day.year, day.month) + months;
	const int64_t noon_ms = DAY_MS / 2 - day.zone_minutes * INT64_C(60000);
	const int last = (int)month_days(month);
	return month_start_ms(month) + ((day.day < last ? day.day : last) - 1) * DAY_MS + noon_ms;
}

void month_name(unsigned month, char out[MONTH_SIZE])
{
	snprintf(out, MONTH_SIZE, "%04u-%02u", month / 12 % 10000, month % 12 + 1);
}

unsigned month_read(const char *text)
{
	return (unsigned)MONTH_NUMBER(strtoul(text, nullptr, 10), strtoul(text + 5, nullptr, 10));
}
