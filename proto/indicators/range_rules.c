/* Bounds what the selected hand-overs of one total add to each measure. */
#include "proto/indicators/internal.h"

/* These select all hand-overs of a group that count in I03t, and all that it has. */
enum { RULE_OF_FIRST, RULE_OF_ALL };

const struct range_rule range_rule[RANGED_MEASURES] = {
	[RULE_OF_FIRST] = { .measure = MEASURE_OUT_PUBLIC,
			    RANGE_INCOMPLETE,
			    SUM_COMPLETE,
			    TRAIT_FIRST,
			    TRAIT_FIRST },
	[RULE_OF_ALL] = { .measure = MEASURE_NEEDS_MET,
			  RANGE_PRIVATE,
			  SUM_NEEDS_MET,
			  TRAIT_HIDDEN,
			  TRAIT_HIDDEN },
	{ .measure = MEASURE_FNE, RANGE_FNE, SUM_FNE, TRAIT_COUNTABLE, TRAIT_COUNTABLE },
	{ .measure = MEASURE_FNE_ERASED,
	  RANGE_FNE,
	  SUM_FNE,
	  TRAIT_COUNTABLE,
	  TRAIT_COUNTABLE_ERASED,
	  SUM_OLD_ERASED },
	{ .measure = MEASURE_FNE_TESTED,
	  RANGE_FNE,
	  SUM_FNE,
	  TRAIT_COUNTABLE,
	  TRAIT_COUNTABLE_TESTED,
	  SUM_OLD_TESTED },
	{ .measure = MEASURE_FNE_CONFIRMED,
	  RANGE_FNE,
	  SUM_FNE,
	  TRAIT_COUNTABLE,
	  TRAIT_COUNTABLE_CONFIRMED,
	  SUM_OLD_CONFIRMED },
	{ .measure = MEASURE_FNE_PROGRAMME, RANGE_FNE, SUM_FNE, TRAIT_COUNTABLE, TRAIT_COUNTABLE },
	{ .measure = MEASURE_OUT_TYPE,
	  RANGE_NOT_FNE,
	  SUM_HAND_OVERS,
	  TRAIT_HIDDEN,
	  TRAIT_OTHER_TYPE,
	  SUM_OLD_OTHER_TYPE },
	{ .measure = MEASURE_OUT_MADE,
	  RANGE_NOT_FNE,
	  SUM_HAND_OVERS,
	  TRAIT_HIDDEN,
	  TRAIT_FIRST,
	  SUM_OLD_NOT_MADE },
	{ .measure = MEASURE_OVER_CAP,
	  RANGE_UNSTATED,
	  SUM_HAND_OVERS,
	  TRAIT_HIDDEN,
	  TRAIT_CAPPED,
	  SUM_OLD_OVER_CAP },
	{ .measure = MEASURE_DISTRIBUTED,
	  RANGE_LOGGED,
	  SUM_HAND_OVERS,
	  TRAIT_HIDDEN,
	  TRAIT_FIRST,
	  SUM_OLD_FIRST },
	{ .measure = MEASURE_ERASED, RANGE_LOGGED, SUM_HAND_OVERS, TRAIT_HIDDEN, TRAIT_ERASED },
	{ .measure = MEASURE_DATA_LEFT,
	  RANGE_LOGGED,
	  SUM_HAND_OVERS,
	  TRAIT_HIDDEN,
	  TRAIT_DATA_LEFT },
	{ .measure = MEASURE_CARBON, RANGE_LOGGED, SUM_HAND_OVERS, TRAIT_HIDDEN, TRAIT_CARBON },
	{ .measure = MEASURE_CARBON_KNOWN,
	  RANGE_LOGGED,
	  SUM_HAND_OVERS,
	  TRAIT_HIDDEN,
	  TRAIT_CARBON_KNOWN },
	{ .measure = MEASURE_SOLIDARITY, RANGE_PRIVATE, SUM_SOLIDARITY, TRAIT_FIRST, TRAIT_FIRST },
	{ .measure = MEASURE_ORIGIN_KNOWN,
	  RANGE_PRIVATE,
	  SUM_SOLIDARITY,
	  TRAIT_FIRST,
	  TRAIT_ORIGIN_KNOWN },
	{ .measure = MEASURE_COLLECTED_HERE,
	  RANGE_PRIVATE,
	  SUM_SOLIDARITY,
	  TRAIT_FIRST,
	  TRAIT_COLLECTED_HERE },
	{ .measure = MEASURE_GOAL_KNOWN, RANGE_PRIVATE, SUM_GOAL_KNOWN, TRAIT_FIRST, TRAIT_FIRST },
	{ .measure = MEASURE_ALL_KNOWN,
	  RANGE_PRIVATE,
	  SUM_GOAL_KNOWN,
	  TRAIT_FIRST,
	  TRAIT_ORIGIN_KNOWN },
	{ .measure = MEASURE_GIVEN_HERE,
	  RANGE_LOCAL,
	  SUM_HERE_LEAST,
	  TRAIT_FIRST,
	  TRAIT_MADE_HERE },
	{ .measure = MEASURE_ALL_HERE, RANGE_LOCAL, SUM_HERE_LEAST, TRAIT_FIRST, TRAIT_ALL_HERE },
	{ .measure = MEASURE_PRIORITY, RANGE_PRIVATE, SUM_PRIORITY, TRAIT_FIRST, TRAIT_FIRST },
	{ .measure = MEASURE_PRIORITY_KNOWN,
	  RANGE_PRIVATE,
	  SUM_PRIORITY_KNOWN,
	  TRAIT_FIRST,
	  TRAIT_FIRST },
	{ .measure = MEASURE_COMMITTED, RANGE_PRIVATE, SUM_COMMITTED, TRAIT_FIRST, TRAIT_FIRST },
	{ .measure = MEASURE_PRICED, RANGE_SUM, SUM_PRICED, TRAIT_HIDDEN, TRAIT_HIDDEN },
	{ .measure = MEASURE_PRICE, RANGE_SUM, SUM_PRICE, TRAIT_HIDDEN, TRAIT_HIDDEN },
};

int range_rule_of(enum measure m)
{
	for (int i = 0; i < RANGED_MEASURES; i++) {
		if (range_rule[i].measure == m)
			return i;
	}
	return -1;
}

uint64_t range_weight(const struct range_rule *rule)
{
	return rule->measure == MEASURE_CARBON ? CARBON_GRAMS_MAX : 1;
}

static int64_t least(int64_t a, int64_t b)
{
	return a < b ? a : b;
}

static int64_t greatest(int64_t a, int64_t b)
{
	return a > b ? a : b;
}

/* The log may have more hand-overs than the total covers, and a hub cannot tell which they are. */
void share_add(struct share *s, unsigned month, uint64_t covered, const uint64_t all[TRAIT_COUNT],
	       const uint64_t selected[TRAIT_COUNT])
{
	const bool is_in_programme = month >= FNE_FIRST_MONTH && month <= FNE_LAST_MONTH;
	for (unsigned i = 0; i < RANGED_MEASURES; i++) {
		const struct range_rule *rule = &range_rule[i];
		const int64_t weight = (int64_t)range_weight(rule),
			      most = (int64_t)covered * weight;
		const int64_t chosen = (int64_t)selected[rule->selected];
		if (rule->measure == MEASURE_FNE_PROGRAMME && !is_in_programme)
			continue;
		s->sure[i] += greatest(0, most - ((int64_t)all[rule->base] * weight - chosen));
		s->possible[i] += least(most, chosen);
	}
	s->missing += greatest(0, (int64_t)covered - (int64_t)all[TRAIT_HIDDEN]);
	s->repeated += (int64_t)selected[TRAIT_REPEATED];
	s->made_elsewhere += (int64_t)(selected[TRAIT_FIRST] - selected[TRAIT_MADE_HERE]);
}

bool share_is_whole(const struct share *s, const struct total_part *t)
{
	return s->sure[RULE_OF_ALL] >= t->size;
}

/* Bounds the selected hand-overs among `count` of the total. */
static struct range bound(const struct share *s, const struct total_part *t, unsigned rule,
			  int64_t count)
{
	const int64_t weight = (int64_t)range_weight(&range_rule[rule]);
	const int64_t others = greatest(0, t->size * weight - s->sure[rule]);
	if (others == 0)
		return (struct range){ count * weight, count * weight };
	return (struct range){ greatest(least(count, 0), count * weight - others),
			       least(greatest(count, 0) * weight, s->possible[rule]) };
}

/* The selected hand-overs that the total has as complete. */
static struct range bound_complete(const struct share *s, const struct total_part *t)
{
	const struct range r = bound(s, t, RULE_OF_FIRST, t->complete);
	const int64_t possible = s->possible[RULE_OF_FIRST];
	return (struct range){ least(r.lower, possible), least(r.upper, possible) };
}

static struct range bound_fne(const struct share *s, const struct total_part *t, unsigned rule)
{
	const int64_t count = t->column[SUM_FNE];
	/* The withdrawn hand-overs may be among the complete ones. */
	const int64_t first = s->possible[RULE_OF_FIRST] + s->missing;
	const int64_t complete = bound(s, t, RULE_OF_FIRST, t->complete).lower;
	const int64_t unsure = least(first - complete, t->size - t->complete);
	const int64_t incomplete = t->is_declared ? 0 : greatest(0, unsure);
	const int64_t room = greatest(0, t->column[SUM_HAND_OVERS] - count);
	struct range r = bound(s, t, rule, count);
	r.lower = greatest(0, r.lower - s->repeated);
	r.upper = greatest(r.upper, least(r.upper + least(incomplete, room), s->possible[rule]));
	return r;
}

static struct range bound_by_kind(const struct share *s, const struct total_part *t, unsigned rule)
{
	const int64_t count = t->column[range_rule[rule].column], possible = s->possible[rule];
	const struct range r = bound(s, t, rule, count);
	switch (range_rule[rule].kind) {
	case RANGE_PRIVATE:
	case RANGE_LOGGED:
		return r;
	case RANGE_FNE:
		return bound_fne(s, t, rule);
	case RANGE_UNSTATED:
		return (struct range){ 0, least(count, possible) };
	case RANGE_NOT_FNE:
		return (struct range){ 0, least(count - t->column[SUM_FNE], possible) };
	case RANGE_LOCAL:
		return (struct range){ r.lower, least(t->column[SUM_HERE_MOST], possible)
							+ s->made_elsewhere };
	case RANGE_INCOMPLETE:
		return (struct range){ -bound_complete(s, t).upper, -bound_complete(s, t).lower };
	case RANGE_SUM:
		return share_is_whole(s, t) ? r : (struct range){};
	}
	return r;
}

struct range share_bound(const struct share *s, const struct total_part *t, unsigned rule)
{
	const struct range_rule *how = &range_rule[rule];
	if (t->is_declared && how->kind != RANGE_FNE)
		return (struct range){};
	struct range r = bound_by_kind(s, t, rule);
	/* An old column is about the whole total, and depends on no trait. */
	if (how->old && t->column[how->old] > 0) {
		const int64_t others = t->size - s->sure[RULE_OF_ALL];
		const int64_t lower = t->column[how->old] - greatest(0, others);
		const int64_t repeated = how->kind == RANGE_FNE ? s->repeated : 0;
		r.lower = greatest(r.lower, least(lower - repeated, r.upper));
	}
	r.upper = greatest(r.upper, r.lower);
	return r;
}
