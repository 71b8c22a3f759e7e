/* Decides which totals a workshop sends. */
#include "proto/counting/totals_plan.h"

static uint64_t excess(uint64_t a, uint64_t b)
{
	return a > b ? a - b : 0;
}

uint64_t coverage_withdrawn(uint64_t logged, uint64_t covered, uint64_t changes, uint64_t seen)
{
	const uint64_t changed = excess(changes, seen) + excess(seen, changes);
	const uint64_t missing = excess(covered, logged);
	const uint64_t most = changed > missing ? changed : missing;
	return most < covered ? most : covered;
}

static bool has_action(const struct totals_plan *p, const struct plan_total *t,
		       enum plan_action action)
{
	for (unsigned i = 0; i < t->count; i++) {
		if (p->month[t->month[i]].action == action)
			return true;
	}
	return false;
}

static void set_action(struct totals_plan *p, const struct plan_total *t, enum plan_action action)
{
	for (unsigned i = 0; i < t->count; i++)
		p->month[t->month[i]].action = action;
}

bool totals_replace(const struct totals_plan *p, const struct plan_total *t)
{
	return has_action(p, t, PLAN_REPLACE);
}

/* --- choosing --- */

static bool is_exact(const struct plan_month *m)
{
	return !m->waiting && !m->withdrawn;
}

static bool covers(const struct plan_total *t, unsigned month)
{
	for (unsigned i = 0; i < t->count; i++) {
		if (t->month[i] == month)
			return true;
	}
	return false;
}

/* Returns true if a replacement has exactly the same hand-overs, and so reveals nothing. */
static bool is_unchanged(const struct totals_plan *p, const struct plan_total *t)
{
	for (unsigned i = 0; i < t->count; i++) {
		if (!is_exact(&p->month[t->month[i]]))
			return false;
		for (unsigned k = 0; k < p->sent_count; k++) {
			if (&p->sent[k] != t && covers(&p->sent[k], t->month[i]))
				return false;
		}
	}
	return true;
}

/* Returns true if the total is to be replaced although none of its hand-overs may have changed. */
static bool is_unfit(const struct totals_plan *p, const struct plan_total *t)
{
	if (t->is_obsolete)
		return true;
	return p->has_consent ? t->is_unread || t->count > 1 : t->is_unread && is_unchanged(p, t);
}

void totals_choose(struct totals_plan *p)
{
	for (struct plan_month *m = p->month; m < p->month + p->month_count; m++) {
		if (m->is_due && p->has_consent && !is_exact(m))
			m->action = PLAN_REPLACE;
		else if (m->is_due && m->waiting)
			m->action = PLAN_ADD;
	}
	for (const struct plan_total *t = p->sent; t < p->sent + p->sent_count; t++) {
		if (is_unfit(p, t))
			set_action(p, t, PLAN_REPLACE);
	}
}

/* --- assigning --- */

/* After a loss of private data, the earlier totals have more than a new one would. */
static bool gains(const struct totals_plan *p, unsigned month)
{
	const struct plan_month *m = &p->month[month];
	bool has_news = m->counted != m->valid + m->withdrawn || (m->counted && m->may_differ);
	for (const struct plan_total *t = p->sent; t < p->sent + p->sent_count; t++)
		has_news |= covers(t, month) && is_unfit(p, t);
	return has_news && m->counted >= m->valid;
}

/* A total is withdrawn with all of its months, or with none. */
static void keep_needed_totals(struct totals_plan *p)
{
	for (unsigned i = 0; i < p->month_count; i++) {
		if (p->month[i].action == PLAN_REPLACE && !gains(p, i))
			p->month[i].action = PLAN_NOTHING;
	}
	for (unsigned i = 0; i < p->sent_count;) {
		const struct plan_total *t = &p->sent[i++];
		if (has_action(p, t, PLAN_REPLACE)
		    && (has_action(p, t, PLAN_NOTHING) || has_action(p, t, PLAN_ADD))) {
			set_action(p, t, PLAN_NOTHING);
			i = 0;
		}
	}
}

static void assign_replacements(struct totals_plan *p)
{
	for (const struct plan_total *t = p->sent; t < p->sent + p->sent_count; t++) {
		if (p->has_consent || !totals_replace(p, t))
			continue;
		p->total_count++;
		for (unsigned i = 0; i < t->count; i++)
			p->month[t->month[i]].total = p->total_count;
	}
}

/* The newest months come first, so that old ones without a countable hand-over block nothing. */
static void assign_rest(struct totals_plan *p)
{
	struct plan_total rest = {};
	uint64_t countable = 0;
	for (unsigned i = p->month_count; i-- > 0 && rest.count < TOTAL_MONTHS_MAX;) {
		const struct plan_month *m = &p->month[i];
		if (m->action != PLAN_ADD || m->total || !m->counted)
			continue;
		rest.month[rest.count++] = (uint16_t)i;
		countable += m->countable;
	}
	if (!rest.count || (countable < TOTAL_HAND_OVERS_MIN && !p->is_last))
		return;
	p->total_count++;
	for (unsigned i = 0; i < rest.count; i++)
		p->month[rest.month[i]].total = p->total_count;
}

void totals_assign(struct totals_plan *p)
{
	keep_needed_totals(p);
	assign_replacements(p);
	for (struct plan_month *m = p->month; m < p->month + p->month_count; m++) {
		const bool is_large = m->action == PLAN_ADD && m->countable >= TOTAL_HAND_OVERS_MIN;
		if (!m->total && (is_large || m->action == PLAN_REPLACE))
			m->total = ++p->total_count;
	}
	assign_rest(p);
	for (struct plan_month *m = p->month; m < p->month + p->month_count; m++)
		m->action = m->total ? m->action : PLAN_NOTHING;
}

bool totals_have_few(const struct totals_plan *p)
{
	for (const struct plan_month *m = p->month; m < p->month + p->month_count; m++) {
		if (m->total && (m->countable < TOTAL_HAND_OVERS_MIN || m->valid || m->withdrawn))
			return true;
	}
	return false;
}
