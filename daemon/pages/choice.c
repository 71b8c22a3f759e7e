/* Reading the choice of a reader. */
#include "daemon/pages/choice.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "daemon/pages/places.h"
#include "proto/calendar/month.h"

/* --- language --- */

/* Whether a browser wants English before French: "en-GB,en;q=0.9,fr;q=0.8". They list what they
 * prefer first. */
static bool prefers_english(const char *accept)
{
	while (accept && *accept) {
		accept += strspn(accept, ", ");
		if (!strncmp(accept, "fr", 2))
			return false;
		if (!strncmp(accept, "en", 2))
			return true;
		accept += strcspn(accept, ",");
	}
	return false;
}

static void take_language(struct choice *c, const char *value, const char *accept)
{
	if (!strcmp(value, "en") || !strcmp(value, "fr"))
		memcpy(c->lang, value, 3);
	c->french = *c->lang ? !strcmp(c->lang, "fr") : !prefers_english(accept);
}

/* --- period and place --- */

static unsigned digits(const char *text, unsigned count)
{
	unsigned value = 0;
	while (count-- > 0)
		value = value * 10 + (unsigned)(*text++ - '0');
	return value;
}

/* Reads YYYY, YYYY-MM and quarters: YYYY-T1, or YYYY-Q1. Returns so many months, from first on;
 * 0: it is none of them. */
static unsigned read_months(const char *value, size_t size, unsigned *first)
{
	static const char number[] = "0123456789";
	const bool month = size == 7 && value[4] == '-' && strspn(value + 5, number) >= 2;
	const bool quarter = size == 7 && value[4] == '-' && strchr("TQ", value[5]) &&
			     value[6] >= '1' && value[6] <= '4';
	const bool shaped = strspn(value, number) == 4 && (size == 4 || month || quarter);
	const unsigned year = shaped ? digits(value, 4) : 0;
	const unsigned at = month ? digits(value + 5, 2) :
			    quarter ? digits(value + 6, 1) * 3 - 2 : 1;
	if (year < FIRST_MONTH / 12 || at < 1 || at > 12)
		return 0;
	*first = MONTH_NUMBER(year, at);
	return month ? 1 : quarter ? 3 : 12;
}

/* Takes one of these, "2026-10/2027-02", or "2026-10/" for all since then. */
static int take_period(struct choice *c, const char *value, struct fault *f)
{
	const size_t size = strcspn(value, "/");
	const char *end = value[size] ? value + size + 1 : "";
	unsigned last = 0;
	if (!*value)
		return 0;
	const unsigned months = read_months(value, size, &c->from);
	const unsigned more = *end ? read_months(end, strlen(end), &last) : 1;
	c->to = *end && more ? last + more - 1 : value[size] ? 0 : c->from + months - 1;
	if (!months || !more || (c->to && c->to < c->from))
		return fault_set(f, FAULT_INPUT, "invalid period. Use a year from 2023 on, a "
						 "quarter (2026-T1), a month (2026-03) or a range "
						 "of months (2026-03/2026-08)");
	snprintf(c->period, sizeof c->period, "%.*s", PERIOD_SIZE, value);
	return 0;
}

static int take_department(struct choice *c, const char *value, struct fault *f)
{
	if (!*value)
		return 0;
	if (!place_exists(value))
		return fault_set(f, FAULT_INPUT, "invalid department. Use the code of a "
						 "département (31, 2A, 974), or R and the code of "
						 "a region (R76)");
	snprintf(c->department, sizeof c->department, "%.3s", value);
	return 0;
}

/* One more than the longest that is right. */
#define ARGUMENT_ROOM (PERIOD_SIZE + 2)

/* Copies the value of an argument. What is too long for any of them is cut, and refused then. */
static void argument(const char *query, const char *name, char out[ARGUMENT_ROOM])
{
	const size_t size = strlen(name);
	*out = '\0';
	while (query && *query) {
		const size_t end = strcspn(query, "&");
		const bool meant = end > size && !strncmp(query, name, size) && query[size] == '=';
		size_t used = 0;
		for (size_t at = size + 1; meant && at < end && used < ARGUMENT_ROOM - 1; at++) {
			const bool slash = !strncasecmp(query + at, "%2F", 3);       /* of a form */
			out[used++] = slash ? '/' : query[at];
			at += slash ? 2 : 0;
			out[used] = '\0';
		}
		query += end + (query[end] == '&');
	}
}

int choice_parse(const char *query, const char *accept, struct choice *c, struct fault *f)
{
	char value[ARGUMENT_ROOM], to[ARGUMENT_ROOM], both[2 * sizeof value];
	*c = (struct choice){ .is_default = !query || (!strstr(query, "period=") &&
						       !strstr(query, "department=")) };
	argument(query, "lang", value);
	take_language(c, value, accept);
	argument(query, "from", value);        /* the same in two arguments; sites add others so */
	argument(query, "to", to);
	snprintf(both, sizeof both, "%s/%s", value, to);
	const bool is_month = *value >= '0' && *value <= '9';
	c->is_default = c->is_default && !is_month;
	argument(query, "period", value);
	if (take_period(c, is_month ? both : value, f) < 0)
		return -1;
	argument(query, "department", value);
	return take_department(c, value, f);
}
