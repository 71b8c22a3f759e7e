/* Selects cells, and decides which indicators a question can have. */
#include <string.h>

#include "proto/calendar/commune.h"
#include "proto/indicators/internal.h"

int department_check(const char *what, const char *text, struct fault *f)
{
	if (!strcmp(text, "20"))
		return fault_set(f, FAULT_INPUT,
				 "%s: 20 is the former code of Corsica. Write 2A "
				 "or 2B",
				 what);
	if (!is_department(text))
		return fault_set(f, FAULT_INPUT,
				 "%s: there is no département '%.32s'. Write a "
				 "code such as 31, 2A or 974",
				 what, text);
	return 0;
}

bool area_contains(const char *area, const char *department)
{
	if (!strcmp(area, AREA_COUNTRY))
		return true;
	for (const char *at = area;; at++) {
		const size_t size = strcspn(at, ",");
		if (*at == 'R' ? !strncmp(department_region(department), at + 1, 2)
			       : !strncmp(at, department, size) && !department[size])
			return true;
		at += size;
		if (!*at)
			return false;
	}
}

bool figures_asked_of(const struct figures_query *q, const struct contribution *c)
{
	return (!*q->area || area_contains(q->area, c->department))
	       && (!*q->structure || strcmp(q->structure, c->structure) == 0);
}

bool figures_asked(const struct figures_query *q, const struct contribution *c)
{
	if ((q->from_month && c->month < q->from_month) || (q->to_month && c->month > q->to_month))
		return false;
	if ((*q->origin && strcmp(q->origin, c->origin) != 0)
	    || (*q->destination && strcmp(q->destination, c->destination) != 0))
		return false;
	if (q->has_agreement && strcmp(q->agreement[0], c->agreement) != 0
	    && strcmp(q->agreement[1], c->agreement) != 0)
		return false;
	if (q->stated_by && c->counter == COUNT_STATED && strcmp(q->stated_by, c->structure) != 0)
		return false;
	return figures_asked_of(q, c);
}

static unsigned along_dimension(Trac__GroupBy by)
{
	if (by == TRAC__GROUP_BY__BY_MONTH || by == TRAC__GROUP_BY__BY_QUARTER
	    || by == TRAC__GROUP_BY__BY_YEAR)
		return ALONG_TIME;
	if (by == TRAC__GROUP_BY__BY_ORIGIN || by == TRAC__GROUP_BY__BY_DONOR_TYPE)
		return ALONG_ORIGIN;
	if (by == TRAC__GROUP_BY__BY_DESTINATION || by == TRAC__GROUP_BY__BY_PUBLIC)
		return ALONG_DESTINATION;
	return ALONG_WORKSHOP;
}

unsigned indicator_query_along(const struct indicator_query *q)
{
	const struct figures_query *s = &q->cells;
	unsigned along = (s->from_month || s->to_month ? ALONG_TIME : 0)
			 | (*s->area || *s->structure ? ALONG_WORKSHOP : 0)
			 | (*s->origin ? ALONG_ORIGIN : 0)
			 | (*s->destination ? ALONG_DESTINATION : 0);
	for (unsigned i = 0; i < q->by_count; i++)
		along |= along_dimension(q->by[i]);
	return along;
}

int indicator_query_check(const struct indicator_query *q, const struct figure *g, struct fault *f)
{
	const unsigned missing = indicator_query_along(q) & ~g->narrowed;
	if (g->narrowed & NEEDS_PEOPLE)
		return fault_set(f, FAULT_INPUT,
				 "indicator %s needs the population of each "
				 "département. Provide it with trac indicators "
				 "--population FILE",
				 g->id);
	if (missing & ALONG_WORKSHOP)
		return fault_set(f, FAULT_INPUT,
				 "indicator %s applies to the whole network. "
				 "Request it without --department, --member or "
				 "--by",
				 g->id);
	if (missing & ALONG_TIME)
		return fault_set(f, FAULT_INPUT,
				 "indicator %s describes today's situation. "
				 "Request it without a period, and do not group it "
				 "by month, quarter or year",
				 g->id);
	if (missing & ALONG_ORIGIN)
		return fault_set(f, FAULT_INPUT,
				 "indicator %s cannot be broken down by origin or "
				 "type of donor. Request the indicator without "
				 "these groupings",
				 g->id);
	if (missing & ALONG_DESTINATION)
		return fault_set(f, FAULT_INPUT,
				 "indicator %s cannot be broken down by "
				 "destination or type of recipient. Request the "
				 "indicator without these groupings",
				 g->id);
	if (g->target && q->by_count > 0)
		return fault_set(f, FAULT_INPUT,
				 "indicator %s has a single target for the whole "
				 "programme, so it cannot be grouped. Request it "
				 "without --by, or group indicator I03 instead",
				 g->id);
	return 0;
}
