/* Reads the period of a question. Commands, the API and the application share these rules. */
#ifndef TRAC_FIELDS_PERIOD_H
#define TRAC_FIELDS_PERIOD_H

#include "proto/base/fault.h"
#include "proto/calendar/civil.h"

struct period {
	enum { PERIOD_YEAR, PERIOD_QUARTER, PERIOD_MONTH, PERIOD_DAY } unit;
	struct civil first, last; /* These days are included. Their times and zones are 0. */
};

/* Parses a year, a quarter, a month or a day, such as 2026, 2026-Q1, "T1 2026", 2026-03,
 * "mars 2026", 31/03/2026 or "yesterday". */
bool period_parse(const char *text, struct period *out);
/* Parses the value of the option "from" or "to", and returns the first or last day in *day. */
int period_parse_limit(const char *option, const char *text, struct civil *day, struct fault *f);
bool period_is_last_day_of_month(const struct civil *day);

/* The values of the options that give a period. Each may be NULL. */
struct period_options {
	const char *year, *month, *from, *to;
};

/* Sets `from` and `to` to the year or the month, if one was given. Returns NULL, or else the name
 * of the option that is wrong, with FAULT_USAGE. */
const char *period_resolve(struct period_options *o, struct fault *f);

#endif
