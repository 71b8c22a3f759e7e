/* Combines the sums of a group with its backlog into the range and the status of an indicator. */
#include "proto/indicators/internal.h"

struct bounds {
	uint64_t counted; /* the lower end, before withdrawn hand-overs are subtracted */
	uint64_t least, most;
	uint64_t waiting; /* hand-overs that no total covers, and that may add to it */
};

struct reading {
	const struct figure_group *sums;
	const struct group_backlog *group;
};

static uint64_t least(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}

static uint64_t excess(uint64_t a, uint64_t b)
{
	return a > b ? a - b : 0;
}

static uint64_t trait_of(const struct reading *r, enum trait trait)
{
	return r->sums->measure[TERM_FIRST_TRAIT + trait];
}

static bool is_by_recipient(const struct group_backlog *group)
{
	return group->has_destination || group->has_public || group->has_party;
}

/* --- what a measure depends on --- */

static bool is_of_prices(enum measure m)
{
	return m == MEASURE_SOLIDARITY || m == MEASURE_PRICE || m == MEASURE_PRICED
	       || m == MEASURE_OVER_CAP || m == MEASURE_ORIGIN_KNOWN || m == MEASURE_COLLECTED_HERE;
}

bool stated_only(const struct figure *g)
{
	const int rule = range_rule_of(g->numerator);
	return rule >= 0 && range_rule[rule].kind != RANGE_LOGGED
	       && range_rule[rule].kind != RANGE_INCOMPLETE && !is_of_prices(g->numerator);
}

bool figure_reveals_households(const struct figure *g, bool by_party)
{
	const enum measure m = g->numerator;
	const int rule = range_rule_of(m);
	if (by_party && figure_source(g) & (1U << COUNT_DISTRIBUTED | 1U << COUNT_DELAY))
		return true;
	return (rule >= 0 && range_rule[rule].kind != RANGE_LOGGED) || m == MEASURE_PRESCRIBERS
	       || m == MEASURE_STRUCTURES_LOCAL || m == MEASURE_SOLIDARITY_MEDIAN
	       || m == MEASURE_PRIORITY_UNKNOWN || m == MEASURE_PLACE_UNKNOWN;
}

static bool needs_totals(const struct range_rule *rule, const struct group_backlog *group)
{
	if (is_by_recipient(group))
		return true;
	if (is_of_prices(rule->measure))
		return group->counts.hides_prices || group->counts.retained;
	return rule->kind != RANGE_LOGGED;
}

/* Returns the hand-overs that may be in the group, although no range has them. */
static uint64_t count_unbounded(const struct range_rule *rule, const struct group_backlog *group)
{
	const struct backlog_counts *c = &group->counts;
	const uint64_t waiting = rule->kind == RANGE_FNE ? c->countable : c->unattributed;
	if (group->has_party)
		return c->kept;
	if (group->has_public || (group->has_destination && rule->kind == RANGE_INCOMPLETE))
		return c->summed + c->unattributed;
	if (!group->has_destination)
		return waiting;
	if (rule->kind == RANGE_FNE)
		return waiting + c->untyped;
	return waiting + (rule->column == SUM_HAND_OVERS ? c->unplaced : c->unlisted);
}

/* --- the bounds of measures --- */

/* Returns the incomplete hand-overs whose details this node has. */
static uint64_t count_incomplete(const struct reading *r)
{
	const uint64_t by_totals = r->sums->added[range_rule_of(MEASURE_OUT_PUBLIC)].lower;
	return excess(r->sums->measure[MEASURE_OUT_PUBLIC] - by_totals,
		      excess(trait_of(r, TRAIT_FIRST), r->group->counts.retained));
}

/* A private hand-over counts as incomplete while it waits, or while its device has no type. */
static struct bounds bound_incomplete(const struct reading *r, struct bounds b)
{
	const struct backlog_counts *c = &r->group->counts;
	const uint64_t further = trait_of(r, TRAIT_HIDDEN) - trait_of(r, TRAIT_FIRST);
	b.least = excess(b.counted, c->unattributed + c->withdrawn + c->untyped);
	b.most += c->withdrawn + least(further, c->unattributed);
	return b;
}

static struct bounds bound_ranged(const struct reading *r, unsigned index)
{
	const struct range_rule *rule = &range_rule[index];
	const uint64_t weight = range_weight(rule), counted = r->sums->measure[rule->measure];
	struct bounds b = { counted, counted, counted + r->sums->added[index].width, 0 };
	if (!needs_totals(rule, r->group))
		return b;
	b.waiting = count_unbounded(rule, r->group);
	if (rule->kind == RANGE_INCOMPLETE && !is_by_recipient(r->group))
		return bound_incomplete(r, b);
	b.most += b.waiting * weight;
	if (!is_by_recipient(r->group) && rule->kind != RANGE_SUM) {
		const enum trait limit = rule->kind == RANGE_LOCAL ? rule->base : rule->selected;
		b.most = least(b.most, counted - r->sums->added[index].lower + trait_of(r, limit));
	}
	if (rule->kind == RANGE_FNE) {
		b.most += count_incomplete(r);
		b.counted = excess(counted, r->sums->measure[MEASURE_REPEATED]);
	}
	if (rule->kind == RANGE_SUM)
		b.most += r->group->counts.withdrawn;
	b.least = least(excess(b.counted, r->group->counts.withdrawn * weight), b.most);
	b.counted = least(b.counted, b.most);
	return b;
}

static struct bounds bound(const struct reading *r, enum measure m);

static struct bounds bound_difference(const struct reading *r, enum measure all, enum measure part)
{
	const struct bounds a = bound(r, all), b = bound(r, part);
	const uint64_t lower = excess(a.least, b.most);
	return (struct bounds){ lower, lower, excess(a.most, b.least), b.waiting };
}

/* Each total names its prescribers under its last month, and under no other dimension. */
static struct bounds bound_prescribers(const struct reading *r)
{
	const struct backlog_counts *c = &r->group->counts;
	const uint64_t counted = r->sums->measure[MEASURE_PRESCRIBERS];
	const uint64_t unsure = r->group->is_by_device ? c->summed : r->sums->in_part;
	const uint64_t waiting = is_by_recipient(r->group) ? c->kept : c->unattributed;
	return (struct bounds){ counted, excess(counted, c->withdrawn + unsure),
				counted + waiting + unsure, waiting };
}

static struct bounds bound(const struct reading *r, enum measure m)
{
	const uint64_t counted = r->sums->measure[m];
	const int rule = range_rule_of(m);
	if (rule >= 0)
		return bound_ranged(r, (unsigned)rule);
	if (m == MEASURE_PRIORITY_UNKNOWN)
		return bound_difference(r, MEASURE_DISTRIBUTED, MEASURE_PRIORITY_KNOWN);
	if (m == MEASURE_PLACE_UNKNOWN)
		return bound_difference(r, MEASURE_SOLIDARITY, MEASURE_ALL_KNOWN);
	if (m == MEASURE_PRESCRIBERS)
		return bound_prescribers(r);
	return (struct bounds){ counted, counted, counted, 0 };
}

/* --- indicators --- */

/* Whether a sum omits workshops or devices for which its fact was not recorded. */
static bool is_partly_recorded(const struct figure *g, const struct reading *r)
{
	const uint64_t *m = r->sums->measure;
	const int optional = figure_optional_sum(g);
	if (optional >= 0)
		return r->group->is_partial[optional];
	if (g->numerator == MEASURE_WEIGHED_GRAMS)
		return m[MEASURE_WEIGHED] < m[MEASURE_DISTRIBUTED];
	if (g->numerator == MEASURE_WEEE_GRAMS)
		return m[MEASURE_WEEE] && !m[MEASURE_WEEE_GRAMS];
	return g->numerator == MEASURE_CARBON && !is_by_recipient(r->group)
	       && !m[MEASURE_CARBON_KNOWN] && m[MEASURE_DISTRIBUTED];
}

static struct qualified qualify_count(const struct bounds *b, bool is_partial)
{
	const bool is_range = b->least < b->most;
	struct qualified q = { FIGURE_EXACT, b->least, is_range ? b->waiting : 0,
			       is_partial ? NO_UPPER_END : b->most };
	if (is_range || is_partial)
		q.status = b->most > 0 ? FIGURE_AT_LEAST : FIGURE_UNKNOWN;
	return q;
}

static struct bounds bound_wider(const struct reading *r, enum measure one, enum measure other)
{
	const struct bounds a = bound(r, one), b = bound(r, other);
	return a.most - a.least >= b.most - b.least ? a : b;
}

/* Returns the bounds of the count from which a median or a mean is made. */
static struct bounds bound_source(const struct figure *g, const struct reading *r)
{
	const enum measure m = g->numerator;
	if (g->unit == UNIT_DAYS && figure_source(g) & 1U << COUNT_DELAY
	    && is_by_recipient(r->group))
		return (struct bounds){ .most = r->group->counts.kept,
					.waiting = r->group->counts.kept };
	if (m == MEASURE_SOLIDARITY_MEDIAN)
		return bound_wider(r, MEASURE_SOLIDARITY, MEASURE_DISTRIBUTED);
	if (m == MEASURE_STRUCTURES_LOCAL)
		return bound_wider(r, MEASURE_SOLIDARITY, MEASURE_GIVEN_HERE);
	struct bounds b = bound(r, m);
	b.most += m == MEASURE_PRICE ? r->sums->in_part : 0;
	return b;
}

/* A ratio describes the devices that were recorded, whoever is silent. A share has a range if its
 * denominator is exact. */
static struct indicator_row qualify_ratio(const struct figure *g, const struct reading *r)
{
	const struct bounds over = bound_source(g, r), under = bound(r, g->denominator);
	const bool is_certain = under.least == under.most && !r->group->counts.is_forked;
	const bool is_share = g->unit == UNIT_PERCENT && range_rule_of(g->numerator) >= 0;
	const uint64_t counted = r->sums->measure[g->numerator];
	if (is_certain && is_share) {
		struct bounds part = over;
		part.most = least(over.most, under.most);
		part.least = least(over.least, part.most);
		return (struct indicator_row){ over.counted, under.least,
					       qualify_count(&part, false) };
	}
	const bool is_exact = is_certain && over.least == over.most;
	return (struct indicator_row){ counted,
				       under.counted,
				       { is_exact ? FIGURE_EXACT : FIGURE_UNKNOWN, counted,
					 is_exact ? 0 : over.waiting,
					 is_exact ? counted : NO_UPPER_END } };
}

struct indicator_row figure_qualify(const struct figure *g, const struct figure_group *sums,
				    const struct group_backlog *group)
{
	const struct reading r = { sums, group };
	if (g->denominator)
		return qualify_ratio(g, &r);
	const struct bounds b = bound(&r, g->numerator);
	const bool is_partial = group->counts.is_silent || is_partly_recorded(g, &r);
	return (struct indicator_row){ b.counted, g->target, qualify_count(&b, is_partial) };
}
