/* Decides which totals of a year a workshop sends. */
#include "proto/counting/totals_plan.h"

#define DECEMBER 11

static uint64_t excess(uint64_t a, uint64_t b)
{
	return a > b ? a - b : 0;
}

static uint64_t greatest(uint64_t a, uint64_t b)
{
	return a > b ? a : b;
}

uint64_t coverage_withdrawn(uint64_t logged, uint64_t covered, uint64_t changes, uint64_t seen)
{
	const uint64_t changed = excess(changes, seen) + excess(seen, changes);
	const uint64_t most = greatest(changed, excess(covered, logged));
	return most < covered ? most : covered;
}

/* The covered hand-overs that a hub still counts. */
static uint64_t count_valid(const struct plan_month *m)
{
	return m->covered - coverage_withdrawn(m->logged, m->covered, m->changes, m->seen);
}

void totals_estimate(struct plan_month *m)
{
	m->counted = m->logged;
	m->renewed = m->logged - count_valid(m);
}

/* An edit both withdraws a hand-over and adds one, and counts once. */
uint64_t totals_count_waiting(const struct plan_month *m)
{
	const uint64_t added = greatest(m->renewed, excess(m->counted, m->covered));
	return greatest(added, excess(m->covered + m->renewed, greatest(m->logged, m->counted)));
}

static bool has_changed(const struct plan_month *m)
{
	return totals_count_waiting(m) > 0 || (m->covered > 0 && m->changes != m->seen);
}

static bool is_only_news(const struct plan_year *y, unsigned month)
{
	for (unsigned i = 0; i < 12; i++) {
		if (has_changed(&y->month[i]) != (i == month))
			return false;
	}
	return true;
}

static bool goes_alone(const struct plan_year *y, unsigned month)
{
	const struct plan_month *m = &y->month[month];
	/* Hubs have had this month in more detail. Only the old report has any lost hand-overs. */
	if (m->cover == COVER_DETAILED)
		return m->counted >= m->logged;
	if (m->counted < TOTAL_HAND_OVERS_MIN || m->counted < count_valid(m) || month == DECEMBER
	    || m->cover == COVER_REST)
		return false;
	/* In the total of the rest, the end of the month would have to wait for January. */
	if (month >= y->due)
		return y->is_forced && is_only_news(y, month);
	if (m->cover == COVER_NONE || m->is_early)
		return totals_count_waiting(m) >= TOTAL_HAND_OVERS_MIN;
	return m->lacks_readers && !has_changed(m) && m->counted == m->covered;
}

static bool joins_rest(const struct plan_month *m)
{
	if (m->cover == COVER_ALONE)
		return (has_changed(m) || m->lacks_readers) && m->counted >= count_valid(m);
	return m->cover == COVER_REST || (m->cover == COVER_NONE && m->logged > 0);
}

/* The months of the rest, added up. */
struct rest {
	uint64_t counted, valid, waiting;
	bool has_news, lacks_readers;
};

static void add_to_rest(struct rest *r, const struct plan_month *m)
{
	r->counted += m->counted;
	r->valid += count_valid(m);
	r->waiting += totals_count_waiting(m);
	r->has_news |= has_changed(m);
	r->lacks_readers |= m->lacks_readers;
}

static bool sends_rest(const struct plan_year *y, const struct rest *r, bool needs_breakdown)
{
	/* After a loss of private data, the earlier totals have more than a new one would. */
	if (r->counted < r->valid)
		return false;
	if (y->is_forced)
		return r->has_news || r->lacks_readers;
	if (y->due < 12)
		return false;
	if (r->has_news)
		return r->waiting >= TOTAL_HAND_OVERS_MIN;
	return (r->counted == 0 || r->counted >= TOTAL_HAND_OVERS_MIN)
	       && (needs_breakdown || r->lacks_readers);
}

static void describe_total(struct totals_plan *plan, const struct plan_year *y, unsigned months)
{
	uint64_t waiting = 0;
	bool has_news = false;
	for (unsigned i = 0; i < 12; i++) {
		const struct plan_month *m = &y->month[i];
		if (!(months >> i & 1) || m->cover == COVER_DETAILED || !has_changed(m))
			continue;
		plan->added += excess(m->counted, m->covered);
		plan->replaced += m->covered > 0;
		waiting += totals_count_waiting(m);
		has_news = true;
	}
	plan->is_few |= has_news && waiting < TOTAL_HAND_OVERS_MIN;
}

struct totals_plan totals_plan(const struct plan_year *y)
{
	struct totals_plan plan = { 0 };
	struct rest rest = { .lacks_readers = y->lacks_readers };
	uint64_t all = 0;
	for (unsigned i = 0; i < 12; i++) {
		const struct plan_month *m = &y->month[i];
		all += m->counted;
		if (goes_alone(y, i)) {
			plan.alone |= 1u << i;
			describe_total(&plan, y, 1u << i);
		} else if (joins_rest(m)) {
			plan.rest |= 1u << i;
			add_to_rest(&rest, m);
		}
	}
	/* Two different breakdowns of a year could differ by one tablet. */
	const bool may_break_down = y->due == 12 && all >= TOTAL_HAND_OVERS_MIN
				    && (y->breakdown == BREAKDOWN_UNSENT
					|| (y->breakdown == BREAKDOWN_VALID && !rest.has_news));
	plan.sends_rest = sends_rest(y, &rest, may_break_down && y->breakdown == BREAKDOWN_UNSENT);
	plan.has_breakdown = plan.sends_rest && may_break_down;
	if (plan.sends_rest)
		describe_total(&plan, y, plan.rest);
	return plan;
}
