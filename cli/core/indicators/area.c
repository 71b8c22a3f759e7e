/* Reads the regions and départements that people type, and names them. */
#include <stdio.h>
#include <string.h>

#include "cli/core/indicators/indicators.h"
#include "proto/calendar/commune.h"
#include "proto/event/reflect.h"
#include "proto/ident/data.h"

int region_find(const char *typed, const char **region, struct fault *f)
{
	const char *code = typed + (*typed == 'R' && strlen(typed) == 3);
	for (unsigned i = 0; i < data_regions.count; i++) {
		const char *one = data_row(&data_regions, i).cell[1];
		if ((strlen(code) == 2 && !strncmp(one, code, 2)) || word_is(typed, one + 3)) {
			*region = one;
			return 0;
		}
	}
	return fault_set(f, FAULT_USAGE,
			 "\"%s\" is not a region. Specify a name, such as "
			 "Occitanie, or a number, such as 76",
			 typed);
}

bool area_next(const char **area, char place[VALUE_TEXT_SIZE])
{
	const char *at = *area ? *area + strspn(*area, ",; ") : "";
	size_t size = strcspn(at, ",;");
	*area = at + size;
	while (size > 0 && at[size - 1] == ' ')
		size--;
	snprintf(place, VALUE_TEXT_SIZE, "%.*s", (int)size, at);
	return size > 0;
}

/* An area has room for all distinct places. */
static void append(char area[AREA_SIZE], const char *place)
{
	const size_t used = strlen(area);
	snprintf(area + used, AREA_SIZE - used, "%s%.3s", used ? "," : "", place);
}

int area_read(const char *regions, const char *departments, char out[AREA_SIZE], struct fault *f)
{
	char typed[VALUE_TEXT_SIZE], code[VALUE_TEXT_SIZE];
	const char *region = "";
	*out = '\0';
	while (area_next(&regions, typed)) {
		if (region_find(typed, &region, f) < 0)
			return -1;
		snprintf(code, sizeof code, "R%.2s", region);
		if (!strstr(out, code))
			append(out, code);
	}
	while (area_next(&departments, typed)) {
		const char *department = value_department("department", typed, code, f) == 0
						 ? code
						 : typed;
		if (department_check("department", department, f) < 0)
			return -1;
		if (!area_contains(out, department))
			append(out, department);
	}
	return 0;
}

const char *area_codes(const char *area, bool of_regions, char out[AREA_SIZE])
{
	char place[VALUE_TEXT_SIZE];
	*out = '\0';
	while (area_next(&area, place)) {
		if ((*place == 'R') == of_regions)
			append(out, place + of_regions);
	}
	return out;
}

const char *area_name(const char *area, char out[AREA_NAME_SIZE])
{
	const bool is_short = strlen(area) <= strlen("971,972,973,974");
	char place[VALUE_TEXT_SIZE];
	*out = '\0';
	while (area_next(&area, place)) {
		const size_t used = strlen(out);
		const char *name = is_short ? department_name(place) : "";
		if (*place == 'R' && region_find(place, &name, &(struct fault){ 0 }) == 0)
			name += strlen("76 ");
		snprintf(out + used, AREA_NAME_SIZE - used, "%s%s", used ? ", " : "",
			 *name ? name : place);
	}
	return out;
}
