/* Decides whether dates have the day or the month first. */
#include "cli/workshop/files/date_order.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "proto/ident/ident.h"

#define DIGITS "0123456789"

/* A date that begins with two numbers of one or two digits. */
struct numeric_date {
	long first, second;
	char separator;
	char rest[TEXT_MAX + 1]; /* the year, and the time if there is one */
};

static bool parse_numeric(const char *text, struct numeric_date *out)
{
	char visible[TEXT_MAX + 1];
	long number[2];
	/* Windows puts direction marks into the dates that it displays. */
	ident_visible(text + strspn(text, " "), visible);
	const char *at = visible;
	out->separator = at[strspn(at, DIGITS)];
	for (int i = 0; i < 2; i++) {
		const size_t size = strspn(at, DIGITS);
		if (size < 1 || size > 2 || !at[size] || at[size] != out->separator
		    || !strchr("/.-", at[size]))
			return false;
		number[i] = strtol(at, NULL, 10);
		at += size + 1;
	}
	out->first = number[0];
	out->second = number[1];
	snprintf(out->rest, sizeof out->rest, "%s", at);
	return true;
}

static bool is_month(long number)
{
	return number >= 1 && number <= 12;
}

static bool is_only_a_day(long number)
{
	return number > 12 && number <= 31;
}

enum date_order date_order_shown(const char *text)
{
	struct numeric_date d;
	if (!parse_numeric(text, &d))
		return DATES_UNDECIDED;
	if (is_only_a_day(d.first) && is_month(d.second))
		return DATES_DAY_FIRST;
	return is_month(d.first) && is_only_a_day(d.second) ? DATES_MONTH_FIRST : DATES_UNDECIDED;
}

bool date_is_ambiguous(const char *text)
{
	struct numeric_date d;
	/* No country writes the month first with dots. */
	return parse_numeric(text, &d) && is_month(d.first) && is_month(d.second)
	       && d.first != d.second && d.separator != '.';
}

/* Turns "2026 9:30 PM" into "2026 21:30". Returns false if the text has no such time. */
static bool convert_clock(char *text, size_t room)
{
	char *time = strchr(text, ' '), *minutes, copy[DATE_TEXT_SIZE];
	const size_t size = strlen(text);
	if (!time || size < 2 || size >= sizeof copy)
		return false;
	const bool is_pm = strcasecmp(text + size - 2, "PM") == 0;
	const long hour = strtol(time, &minutes, 10);
	if ((!is_pm && strcasecmp(text + size - 2, "AM") != 0) || hour < 1 || hour > 12
	    || *minutes != ':')
		return false;
	snprintf(copy, sizeof copy, "%.*s", (int)strspn(minutes, DIGITS ":"), minutes);
	snprintf(time, room - (size_t)(time - text), " %02ld%s", hour % 12 + (is_pm ? 12 : 0),
		 copy);
	return true;
}

const char *date_normalise(const char *text, enum date_order order, char out[DATE_TEXT_SIZE])
{
	struct numeric_date d;
	if (!parse_numeric(text, &d))
		return text;
	if (order == DATES_MIXED && d.first != d.second)
		return NULL;
	const bool swap = order == DATES_MONTH_FIRST;
	if (!convert_clock(d.rest, sizeof d.rest) && !swap)
		return text;
	const int size = snprintf(out, DATE_TEXT_SIZE, "%02ld/%02ld/%s", swap ? d.second : d.first,
				  swap ? d.first : d.second, d.rest);
	return size < DATE_TEXT_SIZE ? out : NULL;
}
