/* Looks up the dated thresholds of data_law. */
#include "proto/event/law.h"

#include <stdlib.h>
#include <string.h>

#include "proto/calendar/commune.h"
#include "proto/event/event.h"
#include "proto/ident/data.h"

enum { CELL_PARAMETER, CELL_FIRST, CELL_LAST, CELL_VALUE, CELL_UNIT, CELL_SOURCE };

/* Converts "2024-01-31" to 20240131, and an empty cell to none. A unit test checks the form of the
 * table. */
static int cell_day(const char *text, int none)
{
	int day = 0;
	if (*text == '\0')
		return none;
	for (; *text != '\0'; text++) {
		if (*text != '-')
			day = day * 10 + (*text - '0');
	}
	return day;
}

int64_t law_value(const char *parameter, int day, const char **source)
{
	for (unsigned i = 0; i < data_law.count; i++) {
		const struct data_row row = data_row(&data_law, i);
		const char *const *cell = row.cell;
		if (*cell[CELL_PARAMETER] != *parameter
		    || strcmp(cell[CELL_PARAMETER], parameter) != 0)
			continue;
		if (day < cell_day(cell[CELL_FIRST], 0)
		    || day > cell_day(cell[CELL_LAST], 99999999))
			continue;
		if (source)
			*source = cell[CELL_SOURCE];
		return strtoll(cell[CELL_VALUE], NULL, 10);
	}
	return -1;
}

int event_day(const Trac__Event *e)
{
	struct civil c;
	civil_from_ms(e->time_ms, event_zone(e), &c);
	return c.year * 10000 + c.month * 100 + c.day;
}
