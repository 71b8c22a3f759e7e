/* The départements, from the table of the map. */
#include "daemon/pages/places.h"

#include <stdio.h>
#include <string.h>

#include "proto/ident/data.h"
#include "proto/redaction/name.h"

extern const struct data_table data_map;

unsigned places_number(void)
{
	return data_map.count < PLACES_MAX ? data_map.count : PLACES_MAX;
}

/* "76 Occitanie"; "" if the table of regions does not have it. code: "92+" is that of 92 */
static const char *region_of(const char *code)
{
	const size_t size = strcspn(code, "+");
	for (unsigned i = 0; i < data_regions.count; i++) {
		const struct data_row row = data_row(&data_regions, i);
		if (strlen(row.cell[0]) == size && !strncmp(row.cell[0], code, size))
			return row.cell[1];
	}
	return "";
}

struct place place_at(unsigned i)
{
	const struct data_row row = data_row(&data_map, i);
	const char *const *cell = row.cell;
	return (struct place){
		cell[0], cell[1], cell[2], region_of(cell[0]), strchr(cell[0], '+') != NULL,
	};
}

/* The name of the region "R76"; NULL: it is none. */
static const char *region_name(const char *code)
{
	for (unsigned i = 0; *code == 'R' && strlen(code) == 3 && i < data_regions.count; i++) {
		const char *region = data_row(&data_regions, i).cell[1];
		if (!strncmp(region, code + 1, 2))
			return region + 3;
	}
	return NULL;
}

int place_find(const char *code)
{
	for (unsigned i = 0; i < places_number(); i++) {
		if (!strcmp(data_row(&data_map, i).cell[0], code) && !strchr(code, '+'))
			return (int)i;
	}
	return -1;
}

/* Folds a text, and removes its spaces. */
static const char *compact(const char *text, char out[NAME_FOLDED_SIZE])
{
	char *to = out;
	name_fold(text, out);
	for (const char *at = out; *at; at++) {
		if (*at != ' ')
			*to++ = *at;
	}
	*to = '\0';
	return out;
}

/* A postal code begins with the number of its département, except in Corsica. */
static void department_of_digits(const char *digits, char out[4])
{
	const size_t size = strlen(digits);
	if (size == 5 && !strncmp(digits, "20", 2))
		snprintf(out, 4, "%s", digits[2] < '2' ? "2A" : "2B");
	else if (size == 5)
		snprintf(out, 4, "%.*s", strncmp(digits, "97", 2) ? 2 : 3, digits);
	else if (size == 1 || size == 4)
		snprintf(out, 4, "0%c", *digits);
	else
		snprintf(out, 4, "%.3s", size <= 3 ? digits : "");
}

int place_search(const char *typed)
{
	char wanted[NAME_FOLDED_SIZE], folded[NAME_FOLDED_SIZE], code[4], title[64];
	if (!*compact(typed, wanted))
		return -1;
	if (!wanted[strspn(wanted, "0123456789")]) {
		department_of_digits(wanted, code);
		return place_find(code);
	}
	/* The postal code of an address, such as "31000 Toulouse" */
	char *digits = wanted + strcspn(wanted, "0123456789");
	if (strspn(digits, "0123456789") == 5) {
		digits[5] = '\0';
		department_of_digits(digits, code);
		return place_find(code);
	}
	for (unsigned i = 0; i < places_number(); i++) {
		const struct place at = place_at(i);
		if (!strcmp(wanted, compact(at.name, folded)) ||
		    !strcmp(wanted, compact(at.code, folded)) ||
		    !strcmp(wanted, compact(place_title(at.code, title), folded)))
			return place_find(at.code);
	}
	return -1;
}

bool place_exists(const char *territory)
{
	return place_find(territory) >= 0 || region_name(territory);
}

bool place_holds(const char *territory, const char *department)
{
	return !strcmp(territory, department) ||
	       (region_name(territory) && !strncmp(region_of(department), territory + 1, 2));
}

const char *place_title(const char *code, char out[64])
{
	const int at = place_find(code);
	const char *region = region_name(code);
	if (at < 0)
		snprintf(out, 64, "%s", region ? region : code);
	else
		snprintf(out, 64, "%s (%s)", data_row(&data_map, at).cell[1], code);
	return out;
}
