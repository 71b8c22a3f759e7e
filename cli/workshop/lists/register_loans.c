/*
 * Lets a device have a row for each loan. These rows share one stay, and the first has its arrival.
 *
 * In the log, each return ends a *part* of the stay. A row gets the part that has its dates, or
 * else the next one. The hashes of its cells are stored under the return that opens its part, so
 * the part is still recognised after its row was deleted.
 */
#include <string.h>

#include "cli/workshop/lists/register.h"

/* --- comparing the rows --- */

static int64_t find_last_day(const struct row_plan *p)
{
	int64_t day = 0;
	for (unsigned k = ROW_WIPE; k < ROW_STEPS; k++)
		day = p->step[k].day > day ? p->step[k].day : day;
	return day;
}

static bool repeats_arrival(const struct row_plan *p, const struct row_plan *earlier)
{
	while (earlier && earlier->step->stated.from != p->step->stated.from)
		earlier = earlier->previous;
	return earlier || !p->step->stated.from;
}

/* Returns true for the dated work of an earlier row, which a copy of that row still has. */
static bool repeats_work(const struct row_plan *p, unsigned kind, const struct row_plan *earlier)
{
	const struct row_step *s = &p->step[kind];
	const char *result = fields_value(&s->event, "result");
	for (; earlier && kind < ROW_EXIT && s->stated.from; earlier = earlier->previous) {
		const struct row_step *same = &earlier->step[kind];
		const char *other = fields_value(&same->event, "result");
		if (same->stated.from == s->stated.from
		    && (!result || (other && !strcmp(result, other))))
			return true;
	}
	return false;
}

static bool follows(const struct row_plan *p, const struct row_plan *earlier)
{
	const int64_t last = find_last_day(earlier);
	const struct row_step *exit = &p->step[ROW_EXIT];
	const bool is_repeated = repeats_arrival(p, earlier);
	bool has_step = false, has_date = !is_repeated;
	if (!earlier->step[ROW_RETURN].day || earlier->step[ROW_SECOND_EXIT].day
	    || (!is_repeated && p->step->stated.until < earlier->step[ROW_RETURN].day)
	    || (exit->stated.from && exit->stated.until <= earlier->step[ROW_EXIT].day))
		return false;
	for (unsigned k = ROW_WIPE; k < ROW_STEPS; k++) {
		const struct row_step *s = &p->step[k];
		if (repeats_work(p, k, earlier))
			continue;
		if (s->stated.from && s->stated.until < last)
			return false;
		has_step |= s->event.count > 0;
		has_date |= s->stated.from != 0;
	}
	/* A row that has only ticks may be a copy of the earlier one. */
	return has_date || !has_step;
}

int row_plan_continue(struct row_plan *p, struct row_plan *earlier, struct fault *f)
{
	if (strcmp(p->row->key, earlier->row->key) != 0 || !follows(p, earlier))
		return 0;
	const int64_t last = find_last_day(earlier);
	for (unsigned k = ROW_WIPE; k < ROW_STEPS; k++) {
		struct row_step *s = &p->step[k];
		if (repeats_work(p, k, earlier)) {
			fields_clear(&s->event);
			*s = (struct row_step){ 0 };
		}
		if (s->event.count && s->day < last && row_step_set_day(s, last, f) < 0)
			return -1;
	}
	p->previous = earlier;
	earlier->next = p;
	return 0;
}

/* --- dividing the stay --- */

/* Returns the end of the part that begins at a line. With `of_rows`, a return ends it only if an
 * import has given the next part a row of its own. */
static unsigned find_end(struct register_import *r, const struct row_plan *p, unsigned at,
			 bool of_rows)
{
	for (bool has_left = false; at < p->stay_end; at++) {
		const struct life_line *line = &p->life->line[at];
		const unsigned step = line_step(line, r->batch->member);
		if (step == ROW_RETURN && has_left
		    && (!of_rows
			|| (line_find_marked(p->lives, line, ROW_RETURN)
			    && changes_exist(r, line_id(line)))))
			return at + 1;
		has_left |= step == ROW_EXIT;
	}
	return at;
}

/* The evidence that a part is that of a row, from the weakest. */
enum fit { FIT_NONE, FIT_ORDER, FIT_WORK, FIT_MOVEMENT };

static enum fit find_fit(const char *member, const struct row_plan *p, const struct life_line *line,
			 const struct life_line *end)
{
	const int64_t left = p->step[ROW_EXIT].day;
	enum fit fit = FIT_NONE;
	for (; line < end; line++) {
		const unsigned step = line_step(line, member);
		if (step < ROW_WIPE || step == ROW_STEPS || p->step[step].day != line_day(line))
			continue;
		if (step >= ROW_EXIT)
			return FIT_MOVEMENT;
		/* The work after a return is in the next part. */
		if (!left || line_day(line) <= left)
			fit = FIT_WORK;
	}
	return fit;
}

/* Sets p->begin to the part that fits the row best, and returns the end of its events. */
static unsigned choose_part(struct register_import *r, struct row_plan *p)
{
	const bool is_alone = !p->previous && !p->next;
	const struct life_line *line = p->life->line;
	enum fit best = FIT_NONE;
	for (unsigned at = p->begin, end; at < p->stay_end; at = end) {
		end = find_end(r, p, at, is_alone);
		enum fit fit = find_fit(r->batch->member, p, line + at, line + end);
		if (!fit && is_alone && at > p->stay_begin
		    && p->step[ROW_EXIT].day >= line_day(&line[at - 1]))
			fit = FIT_ORDER;
		if (fit > best || (fit == FIT_ORDER && best == FIT_ORDER)) {
			best = fit;
			p->begin = at;
		}
	}
	const unsigned end = find_end(r, p, p->begin, !p->next);
	/* The row was inserted before one that is recorded. */
	for (const struct row_plan *later = p->next; !best && later; later = later->next) {
		if (find_fit(r->batch->member, later, line + p->begin, line + end))
			return p->begin;
	}
	return end;
}

/* A row is no reason to change what the deleted rows after it have recorded. */
static void protect_later_parts(const char *member, const struct row_plan *p,
				struct logged_stay *part)
{
	for (unsigned at = p->end; !p->next && at < p->stay_end; at++) {
		const struct life_line *line = &p->life->line[at];
		if (line_step(line, member) != ROW_EXIT)
			continue;
		if (!p->step[ROW_RETURN].day)
			part->own[ROW_RETURN] = NULL;
		part->other[ROW_SECOND_EXIT] = line;
		return;
	}
}

bool row_plan_has_opening(const struct row_plan *p)
{
	return get_u64(p->opening) != 0;
}

void stay_select_part(struct register_import *r, struct row_plan *p, struct logged_stay *stay)
{
	const struct row_plan *previous = p->previous;
	if (previous) {
		p->begin = p->end = previous->end;
		memcpy(p->opening, previous->closing, EVENT_ID_SIZE);
	}
	p->stay_begin = previous ? previous->stay_begin : p->begin;
	p->stay_end = previous ? previous->stay_end : p->end;
	p->has_part = previous || p->next || find_end(r, p, p->begin, true) < p->stay_end;
	if (!p->has_part || p->begin == p->stay_end)
		return;
	const unsigned first = p->begin, end = choose_part(r, p);
	if (p->begin > first)
		memcpy(p->opening, line_id(&p->life->line[p->begin - 1]), EVENT_ID_SIZE);
	p->end = p->begin;
	struct logged_stay part = stay_read(r->batch->member, p, end);
	protect_later_parts(r->batch->member, p, &part);
	/* The arrival and the edits of the device belong to the first row. */
	for (unsigned k = ROW_ARRIVAL; k < ROW_WIPE; k++) {
		part.own[k] = stay->own[k];
		part.other[k] = stay->other[k];
	}
	part.from = stay->from;
	part.edit = stay->edit;
	*stay = part;
}
