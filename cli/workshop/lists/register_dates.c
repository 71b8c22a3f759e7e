/* Gives each step of a row its day. A day that no cell states is marked as estimated. */
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/workshop/files/cell_date.h"
#include "cli/workshop/lists/register.h"
#include "proto/calendar/civil.h"
#include "proto/calendar/commune.h"
#include "proto/calendar/month.h"
#include "proto/input/input.h"

/* No event can be older. */
#define FIRST_DAY (EVENT_TIME_MIN_MS + DAY_MS / 2)

static int64_t noon_of(int year, int month, int day)
{
	return month_start_ms((unsigned)MONTH_NUMBER(year, month)) + (day - 1) * DAY_MS
	       + DAY_MS / 2;
}

int64_t line_day(const struct life_line *line)
{
	struct civil c;
	civil_from_ms(line->input->event->time_ms, event_zone(line->input->event), &c);
	return noon_of(c.year, c.month, c.day);
}

int64_t day_of(int64_t ms)
{
	struct civil c;
	civil_from_ms(ms, clock_zone(ms), &c);
	return noon_of(c.year, c.month, c.day);
}

bool line_is_estimated(const struct life_line *line)
{
	return line->input->event->estimated;
}

int period_read(const char *cell, struct period *out, struct fault *f)
{
	struct civil c;
	*out = (struct period){ 0 };
	if (!cell_has_date(cell))
		return 0;
	const int months = civil_parse(cell, 0, &c) == 0 ? 0 : cell_period(cell, &c);
	if (!months && civil_read("date", cell, &c, f) < 0)
		return -1;
	out->from = noon_of(c.year, c.month, c.day);
	out->until = months ? noon_of(c.year, c.month + months, 1) - DAY_MS : out->from;
	return 0;
}

bool period_is_vague(struct period p)
{
	return p.from < FIRST_DAY || p.until - p.from > 31 * DAY_MS;
}

/* A wipe is taken to be as early as possible, so that it ends no later failure. */
static int64_t latest_before(const struct row_plan *p, unsigned kind)
{
	const bool is_wipe = kind >= ROW_WIPE && kind < ROW_DECLARATION;
	const int64_t back = p->step[ROW_RETURN].stated.from;
	int64_t day = 0;
	for (unsigned k = 0; k < (is_wipe ? ROW_WIPE : kind); k++) {
		/* The work after a loan does not precede that loan. */
		if (p->step[k].event.count
		    && !(kind == ROW_EXIT && back && k && p->step[k].day >= back))
			day = p->step[k].day > day ? p->step[k].day : day;
	}
	return day;
}

/* Returns the first day that a later step states, or 0. */
static int64_t earliest_after(const struct row_plan *p, unsigned kind)
{
	int64_t day = 0;
	for (const struct row_step *s = &p->step[kind + 1]; s < p->step + ROW_STEPS; s++) {
		if (s->event.count && s->stated.from && (!day || s->stated.from < day))
			day = s->stated.from;
	}
	return day;
}

/* Only a later wipe ends a failure, so an undated one has the day of the last exit, or of today. */
static int64_t latest_possible(const struct row_plan *p)
{
	const unsigned last = p->step[ROW_RETURN].event.count ? ROW_SECOND_EXIT : ROW_EXIT;
	int64_t day = 0;
	for (const struct row_step *s = p->step; s < p->step + ROW_STEPS; s++)
		day = s->stated.from > day ? s->stated.from : day;
	return p->step[last].event.count ? day : day_of(clock_now_ms());
}

static int64_t estimate(const struct row_plan *p, unsigned kind)
{
	const struct period stated = p->step[kind].stated;
	int64_t day = latest_before(p, kind);
	if (stated.from)
		day = day < stated.from ? stated.from : day > stated.until ? stated.until : day;
	else if (kind == ROW_ARRIVAL)
		day = earliest_after(p, kind);
	else if (row_step_is_failure(&p->step[kind]))
		day = latest_possible(p);
	return day && day < FIRST_DAY ? FIRST_DAY : day;
}

static int refuse_undated(const struct row_plan *p, unsigned kind, struct fault *f)
{
	if (p->step[kind].stated.from)
		return fault_set(
			f, FAULT_INPUT,
			"the row has a date before 2020, or only a year. Write a later day or "
			"month, or allow an estimate with undated=estimate");
	if (kind == ROW_ARRIVAL)
		return fault_set(f, FAULT_INPUT, "the row has no date of arrival");
	if (kind == ROW_RETURN)
		return fault_set(
			f, FAULT_INPUT,
			"the device was lent and is back, but the row has no date of return");
	return fault_set(f, FAULT_INPUT, "the status is \"%s\", but the row has no exit date",
			 quote_text(row_status(&p->row->cells)).text);
}

int row_step_set_day(struct row_step *s, int64_t day, struct fault *f)
{
	char text[40];
	struct civil c;
	civil_from_ms(day, 0, &c);
	snprintf(text, sizeof text, "%04d-%02d-%02d", c.year, c.month, c.day);
	s->day = day;
	if (fields_set(&s->event, "date", text, f) < 0)
		return -1;
	return s->stated.from == day && s->stated.until == day
		       ? 0
		       : fields_set(&s->event, FIELD_ESTIMATED, "yes", f);
}

int row_plan_date(struct register_import *r, struct row_plan *p, struct fault *f)
{
	const bool may_estimate = plan_setting_is(r->plan, MAP_UNDATED, "estimate");
	for (unsigned k = 0; k < ROW_STEPS; k++) {
		struct row_step *s = &p->step[k];
		if (!s->event.count)
			continue;
		const bool is_work = k >= ROW_WIPE && k <= ROW_DECLARATION;
		const bool needs_consent = period_is_vague(s->stated)
					   && (s->stated.from || !row_step_is_failure(s));
		const int64_t day = may_estimate || !needs_consent ? estimate(p, k) : 0;
		if (day ? row_step_set_day(s, day, f) < 0
			: (!is_work || s->stated.from) && refuse_undated(p, k, f) < 0)
			return -1;
		if (day)
			continue;
		r->count[COUNT_UNDATED_WIPES]++;
		fields_clear(&s->event);
	}
	return 0;
}
