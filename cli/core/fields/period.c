/* Reads the period of a question. */
#include "cli/core/fields/period.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/output/day.h"
#include "proto/calendar/civil.h"
#include "proto/input/input.h"

#define PERIOD_TEXT_MAX 40
#define YEAR_DIGITS 4

static bool parse_day(const char *text, struct civil *out)
{
	struct civil c;
	struct fault ignored;
	if (civil_read("date", text, &c, &ignored) < 0)
		return false;
	*out = (struct civil){ .year = c.year, .month = c.month, .day = c.day };
	return true;
}

/* A month is completed to its first day, so it may be written in any style that a day has. */
static bool parse_month(const char *text, struct civil *first)
{
	char day[PERIOD_TEXT_MAX + sizeof "-01"];
	const char *separator = strpbrk(text, "-/.");
	if (separator == text + YEAR_DIGITS)
		snprintf(day, sizeof day, "%s%c01", text, *separator);
	else
		snprintf(day, sizeof day, "01%c%s", separator ? *separator : ' ', text);
	return parse_day(day, first) && first->day == 1;
}

static bool parse_year(const char *text, struct civil *first)
{
	char day[sizeof "2026-01-01"];
	if (strlen(text) != YEAR_DIGITS)
		return false;
	snprintf(day, sizeof day, "%s-01-01", text);
	return parse_day(day, first);
}

/* T stands for the French "trimestre". The quarter may precede the year. */
static bool parse_quarter(const char *text, struct civil *first)
{
	static const char separators[] = "-/. ";
	char year[PERIOD_TEXT_MAX + 1];
	const char *quarter = strpbrk(text, "QqTt");
	if (!quarter || quarter[1] < '1' || quarter[1] > '4')
		return false;
	const char *rest = quarter + 2;
	if (quarter == text)
		snprintf(year, sizeof year, "%s", rest + strspn(rest, separators));
	else if (!*rest
		 && quarter
			    == text + YEAR_DIGITS
				       + strspn(text + strnlen(text, YEAR_DIGITS), separators))
		snprintf(year, sizeof year, "%.*s", YEAR_DIGITS, text);
	else
		return false;
	if (!parse_year(year, first))
		return false;
	first->month = 3 * (quarter[1] - '1') + 1;
	return true;
}

bool period_is_last_day_of_month(const struct civil *day)
{
	struct civil next;
	civil_from_ms(civil_to_ms(day) + DAY_MS, 0, &next);
	return next.day == 1;
}

bool period_parse(const char *text, struct period *out)
{
	char day[TIME_TEXT];
	if (strlen(text) > PERIOD_TEXT_MAX)
		return false;
	if (parse_year(text, &out->first))
		out->unit = PERIOD_YEAR;
	else if (parse_quarter(text, &out->first))
		out->unit = PERIOD_QUARTER;
	else if (parse_day(day_resolve(text, day), &out->first))
		out->unit = PERIOD_DAY;
	else if (parse_month(text, &out->first))
		out->unit = PERIOD_MONTH;
	else
		return false;
	out->last = out->first;
	if (out->unit == PERIOD_YEAR)
		out->last.month = 12;
	if (out->unit == PERIOD_QUARTER)
		out->last.month += 2;
	while (out->unit != PERIOD_DAY && !period_is_last_day_of_month(&out->last))
		out->last.day++;
	return true;
}

int period_parse_limit(const char *option, const char *text, struct civil *day, struct fault *f)
{
	struct period p;
	if (!period_parse(text, &p))
		return fault_set(
			f, FAULT_USAGE,
			"\"%.40s\" is not a day, a month, a quarter or a year. Write it as "
			"2026-03-31, yesterday, 2026-03, 2026-Q1 or 2026",
			text);
	*day = strcmp(option, "to") == 0 ? p.last : p.first;
	return 0;
}

const char *period_resolve(struct period_options *o, struct fault *f)
{
	struct period p;
	if (o->year
	    && (o->month || o->from || o->to || !period_parse(o->year, &p)
		|| p.unit != PERIOD_YEAR)) {
		fault_set(f, FAULT_USAGE,
			  "--year takes a year such as 2026, and cannot be combined with --month, "
			  "--from or --to");
		return "year";
	}
	if (o->month && (o->from || o->to)) {
		fault_set(f, FAULT_USAGE, "--month cannot be combined with --from or --to");
		return o->from ? "from" : "to";
	}
	if (o->month && (!period_parse(o->month, &p) || p.unit != PERIOD_MONTH)) {
		fault_set(f, FAULT_USAGE, "--%s \"%s\" is not a month: write it as 2026-03",
			  "month", o->month);
		return "month";
	}
	if (o->year || o->month)
		o->from = o->to = o->year ? o->year : o->month;
	return NULL;
}
