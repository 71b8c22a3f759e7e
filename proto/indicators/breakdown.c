/* Finds the part of the backlog that affects an indicator in a group. */
#include "proto/indicators/internal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/counting/counting.h"

/* --- groups of a sum --- */

static bool has_dimension(const struct breakdown *how, Trac__GroupBy by)
{
	for (unsigned i = 0; i < how->by_count; i++) {
		if (how->by[i] == by)
			return true;
	}
	return false;
}

/* The number of dimensions that only the yearly reports distinguish. */
static unsigned yearly_dimensions(const struct breakdown *how)
{
	return (unsigned)has_dimension(how, TRAC__GROUP_BY__BY_TYPE)
	       + has_dimension(how, TRAC__GROUP_BY__BY_DONOR_TYPE)
	       + (how->has_origin || has_dimension(how, TRAC__GROUP_BY__BY_ORIGIN));
}

/* A yearly report has one such dimension at a time, for one workshop and a whole year. */
static bool is_in_yearly_reports(const struct breakdown *how)
{
	const struct backlog_scope *s = &how->scope;
	const unsigned usable = has_dimension(how, TRAC__GROUP_BY__BY_YEAR)
				+ has_dimension(how, TRAC__GROUP_BY__BY_STRUCTURE)
				+ (!how->has_origin
				   || has_dimension(how, TRAC__GROUP_BY__BY_ORIGIN));
	return yearly_dimensions(how) == 1 && how->by_count == usable && !s->area && !s->destination
	       && s->from % 12 == 0 && (!s->to || s->to % 12 == 11);
}

void breakdown_prepare(const struct breakdown *how, struct backlog *b)
{
	if (!yearly_dimensions(how) && !has_dimension(how, TRAC__GROUP_BY__BY_PARTY)
	    && !has_dimension(how, TRAC__GROUP_BY__BY_DESTINATION)
	    && !has_dimension(how, TRAC__GROUP_BY__BY_PUBLIC) && !how->scope.destination)
		backlog_drop_reported(b);
}

/* Narrows the months to "2026", "2026-Q1" or "2026-03". */
static void narrow_period(struct backlog_scope *s, const char *name)
{
	char *rest;
	unsigned from = (unsigned)strtoul(name, &rest, 10) * 12, months = 12;
	if (*rest) {
		months = rest[1] == 'Q' ? 3 : 1;
		from += ((unsigned)strtoul(rest + (months == 3 ? 2 : 1), NULL, 10) - 1) * months;
	}
	if (from > s->from)
		s->from = from;
	if (!s->to || from + months - 1 < s->to)
		s->to = from + months - 1;
}

/* Narrows the scope to the group's name in one dimension. The scope borrows the name. */
static void narrow(struct backlog_scope *s, Trac__GroupBy by, char *name)
{
	if (by == TRAC__GROUP_BY__BY_MONTH || by == TRAC__GROUP_BY__BY_QUARTER
	    || by == TRAC__GROUP_BY__BY_YEAR) {
		narrow_period(s, name);
	} else if (by == TRAC__GROUP_BY__BY_REGION && !s->place && *name) {
		memmove(name + 1, name, 2); /* "76 Occitanie" becomes "R76" */
		name[0] = 'R';
		name[3] = '\0';
		s->place = name;
	} else if (by == TRAC__GROUP_BY__BY_DEPARTMENT) {
		s->place = name;
	} else if (by == TRAC__GROUP_BY__BY_STRUCTURE) {
		s->structure = name;
	} else if (by == TRAC__GROUP_BY__BY_DESTINATION) {
		s->destination = name;
	}
}

struct group_backlog breakdown_select(const struct breakdown *how, const struct backlog *b,
				      const char *group)
{
	static const char separator[] = { GROUP_SEPARATOR, '\0' };
	struct backlog_scope scope = how->scope;
	struct group_backlog out = { .by_recipient = scope.destination != NULL,
				     .is_remainder = !scope.destination,
				     .by_party = has_dimension(how, TRAC__GROUP_BY__BY_PARTY) };
	char names[GROUP_NAME_SIZE], *rest = names;
	snprintf(names, sizeof names, "%s", group);
	for (unsigned i = 0; i < how->by_count && rest; i++) {
		const Trac__GroupBy by = how->by[i];
		char *name = rest;
		rest = strpbrk(name, separator);
		if (rest)
			*rest++ = '\0';
		if (by == TRAC__GROUP_BY__BY_DESTINATION || by == TRAC__GROUP_BY__BY_PUBLIC
		    || by == TRAC__GROUP_BY__BY_PARTY) {
			out.by_recipient = true;
			out.is_remainder &= !*name;
		}
		narrow(&scope, by, name);
	}
	out.counts = backlog_select(b, &scope);
	struct backlog_counts *c = &out.counts;
	out.is_unresolved = yearly_dimensions(how) && !is_in_yearly_reports(how);
	if (yearly_dimensions(how) && c->kept > c->yearly + c->unattributed)
		c->unattributed = c->kept - c->yearly;
	if (has_dimension(how, TRAC__GROUP_BY__BY_PUBLIC) && c->summed > c->unattributed)
		c->unattributed = c->summed;
	return out;
}

/* --- indicators --- */

static bool is_of_prices(enum measure m)
{
	return m == MEASURE_SOLIDARITY || m == MEASURE_SOLIDARITY_MEDIAN || m == MEASURE_PRICE
	       || m == MEASURE_OVER_CAP || m == MEASURE_COLLECTED_HERE;
}

/* Whether the indicator needs details of hand-overs that are not in the logs. */
static bool needs_reports(const struct figure *g, const struct group_backlog *group)
{
	const enum measure m = g->numerator;
	if (stated_only(g) || m == MEASURE_PRESCRIBERS || m == MEASURE_STRUCTURES_LOCAL
	    || (is_of_prices(m) && group->counts.hides_prices))
		return true;
	return group->by_recipient && !group->is_remainder
	       && figure_source(g) & (1u << COUNT_DISTRIBUTED | 1u << COUNT_DELAY);
}

/* Without its total, each private hand-over counts in these measures. */
static bool is_of_unstated(enum measure m)
{
	return m == MEASURE_OUT_PUBLIC || m == MEASURE_PRIORITY_UNKNOWN;
}

bool figure_reveals_households(const struct figure *g, bool by_party)
{
	const struct group_backlog group = { .by_recipient = by_party,
					     .counts.hides_prices = true };
	const enum measure m = g->numerator;
	return needs_reports(g, &group) || is_of_unstated(m) || m == MEASURE_PLACE_UNKNOWN;
}

bool figure_lacks_situations(const struct figure *g, const uint64_t measure[MEASURE_COUNT])
{
	const enum measure m = g->numerator;
	return measure[MEASURE_OUT_PUBLIC] > 0
	       && (m == MEASURE_FNE || m == MEASURE_FNE_ERASED || m == MEASURE_FNE_TESTED
		   || m == MEASURE_FNE_CONFIRMED || m == MEASURE_FNE_PROGRAMME);
}

/* Whether a sum omits workshops or devices for which its fact was not recorded. */
static bool is_partly_recorded(const struct figure *g, const uint64_t m[MEASURE_COUNT],
			       const struct group_backlog *group)
{
	const int optional = figure_optional_sum(g);
	if (optional >= 0)
		return group->is_partial[optional];
	if (figure_lacks_situations(g, m))
		return true;
	if (g->numerator == MEASURE_WEIGHED_GRAMS)
		return m[MEASURE_WEIGHED] < m[MEASURE_DISTRIBUTED];
	if (g->numerator == MEASURE_WEEE_GRAMS)
		return m[MEASURE_WEEE] && !m[MEASURE_WEEE_GRAMS];
	return g->numerator == MEASURE_CARBON && !m[MEASURE_CARBON_KNOWN] && m[MEASURE_DISTRIBUTED];
}

struct qualified figure_qualify(const struct figure *g, const uint64_t measure[MEASURE_COUNT],
				const struct group_backlog *group)
{
	const struct backlog_counts *open = &group->counts;
	const uint64_t numerator = measure[g->numerator];
	const bool is_ratio = g->denominator != MEASURE_NONE;
	/* A ratio describes the devices that were recorded, whoever is silent. */
	struct figure_doubts d = { .is_partial = !is_ratio
						 && (open->is_silent
						     || is_partly_recorded(g, measure, group)),
				   .is_unbounded = is_ratio };
	d.is_partial |= open->is_forked;
	if (is_of_unstated(g->numerator)) {
		d.unattributed = open->unattributed;
		d.withdrawn = open->unattributed + open->withdrawn;
	}
	if (!needs_reports(g, group))
		return figure_status_of(numerator, &d);
	/* No report has delays, or numbers for each prescriber. */
	const bool is_never_reported =
		group->is_unresolved || group->by_party || g->unit == UNIT_DAYS
		|| (g->numerator == MEASURE_PRESCRIBERS && group->by_recipient);
	d.unattributed = is_never_reported ? open->kept : open->unattributed;
	d.withdrawn = d.withdrawn ? d.withdrawn : open->withdrawn;
	/* A withdrawn hand-over takes at most 1 from a count, but any amount from a weight. */
	d.is_unbounded |= group->is_unresolved || (d.withdrawn && g->unit == UNIT_KG);
	return figure_status_of(numerator, &d);
}
