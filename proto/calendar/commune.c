/* Places by their INSEE codes. */
#include "proto/calendar/commune.h"

#include <string.h>

#include "proto/base/character.h"
#include "proto/base/limits.h"
#include "proto/calendar/civil.h"
#include "proto/ident/data.h"

/* 01 to 95 without 20, 2A, 2B, and 97x, 98x beyond the seas; 00, 96 and 99 are no place. */
void commune_department(const char *commune, char out[4])
{
	memset(out, 0, 4);
	if (!commune || strlen(commune) != COMMUNE_SIZE)
		return;
	for (int i = 2; i < COMMUNE_SIZE; i++) {
		if (!is_digit(commune[i]))
			return;
	}
	if (commune[0] == '2' && (commune[1] == 'A' || commune[1] == 'B')) {
		memcpy(out, commune, 2);
		return;
	}
	if (!is_digit(commune[0]) || !is_digit(commune[1]))
		return;
	int number = (commune[0] - '0') * 10 + (commune[1] - '0');
	if (number == 0 || number == 20 || number == 96 || number == 99)
		return;
	memcpy(out, commune, number >= 97 ? 3 : 2);
}

bool is_department(const char *text)
{
	char commune[COMMUNE_SIZE + 1] = "", department[4];
	const size_t size = strlen(text);
	if (size < 2 || size > 3)
		return false;
	memcpy(commune, text, size);
	memset(commune + size, '1', COMMUNE_SIZE - size);
	commune_department(commune, department);
	return strcmp(department, text) == 0;
}

/* The cell of a département; "" if it is not in the table, which is sorted. */
static const char *department_cell(const char *department, unsigned cell)
{
	for (unsigned low = 0, high = data_regions.count; low < high;) {
		const unsigned middle = (low + high) / 2;
		const struct data_row row = data_row(&data_regions, middle);
		const int order = strcmp(row.cell[0], department);
		if (order == 0)
			return row.cell[cell];
		if (order < 0)
			low = middle + 1;
		else
			high = middle;
	}
	return "";
}

const char *department_region(const char *department)
{
	return department_cell(department, 1);
}

const char *department_name(const char *department)
{
	return department_cell(department, 2);
}

/* --- time zones --- */

/* Midnight UTC, in ms, of the last Sunday of a month that has 31 days. */
static int64_t last_sunday(int year, int month)
{
	const struct civil last = { .year = year, .month = month, .day = 31 };
	const int64_t day_ms = 24 * 3600 * 1000, midnight = civil_to_ms(&last);
	/* 1 January 1970 was a Thursday */
	return midnight - (midnight / day_ms + 4) % 7 * day_ms;
}

/* Summer time lasts from the last Sunday of March to that of October, each at 01:00 UTC. */
static int zone_of_paris(int64_t ms)
{
	const int64_t hour_ms = 3600 * 1000;
	struct civil now;
	civil_from_ms(ms, 0, &now);
	if (now.month != 3 && now.month != 10)
		return now.month > 3 && now.month < 10 ? 120 : 60;
	bool summer = ms >= last_sunday(now.year, 3) + hour_ms &&
		      ms < last_sunday(now.year, 10) + hour_ms;
	return summer ? 120 : 60;
}

int commune_zone(const char *commune, int64_t ms, int otherwise)
{
	/* none of these has summer time */
	static const struct {
		const char *department;
		int minutes;
	} overseas[] = {
		{ "971", -240 }, { "972", -240 }, { "973", -180 }, { "974", 240 }, { "976", 180 },
		{ "977", -240 }, { "978", -240 }, { "986", 720 }, { "987", -600 }, { "988", 660 },
	};
	char department[4];
	commune_department(commune, department);
	if (strlen(department) == 2)
		return zone_of_paris(ms);
	for (unsigned i = 0; i < sizeof overseas / sizeof *overseas; i++) {
		if (!strcmp(overseas[i].department, department))
			return overseas[i].minutes;
	}
	return otherwise;
}

int event_zone(const Trac__Event *e)
{
	return commune_zone(e->commune, e->time_ms, e->zone_minutes);
}
