/* Sums of the facts. */
#include "daemon/pages/counts.h"

#include <stdio.h>
#include <string.h>

#include "proto/calendar/month.h"

const char *told_text(const struct page *p, const struct told *t, char out[NUMBER_ROOM])
{
	char number[NUMBER_ROOM];
	if (t->status == FIGURE_EXACT)
		return html_number(p, t->is, out);
	if (t->status == FIGURE_AT_LEAST)
		snprintf(out, NUMBER_ROOM, "%s\u00a0%.25s", say(p, "au moins", "at least"),
			 html_number(p, t->is, number));
	else
		snprintf(out, NUMBER_ROOM, "%s", t->status == FIGURE_SECRET ? "secret" :
			 say(p, "pas encore connu", "not yet known"));
	return out;
}

static void sums_add(struct sums *to, const struct facts_row *r)
{
	for (unsigned i = 0; i < FACTS_NUMBERS; i++)
		to->of[i].is += r->number[i];
}

static unsigned least(unsigned a, unsigned b)
{
	return a < b ? a : b;
}

/* Whether a row counts for a territory, which is "FR" for all. */
static bool is_of(const struct facts_row *r, const char *territory)
{
	if (r->is_year)
		return !strcmp(r->place, territory);
	return !strcmp(territory, AREA_COUNTRY) || place_holds(territory, r->place);
}

/* Adds what is of a département, or of none. */
static void add_place(struct counts *out, const struct facts_row *r)
{
	const int at = place_find(r->place);
	if (at >= 0)
		sums_add(&out->place[at], r);
	else if (!r->is_year)
		sums_add(&out->elsewhere, r);
}

unsigned counts_last_year(const struct facts_figures *g, unsigned month)
{
	unsigned last = 0;
	for (uint32_t i = 0; i < g->count; i++) {
		const struct facts_row *r = &g->row[i];
		if (r->is_year && r->month + 11u <= month && r->month / 12u > last)
			last = r->month / 12u;
	}
	return last;
}

bool counts_is_silent(const struct facts_figures *g, const struct choice *c,
		      const struct facts_workshop *w)
{
	return *w->title && w->last_ms <= g->made_ms - FACTS_SILENT_MS &&
	       (!*c->department || place_holds(c->department, w->department));
}

static void set_period(const struct facts_figures *g, const struct choice *c, struct counts *out)
{
	out->now = month_at(g->made_ms, 0);
	out->first = c->from ? c->from : FIRST_MONTH;
	const unsigned last = c->to ? least(c->to, out->now) : out->now;
	out->months = last < out->first ? 0 : least(last - out->first + 1, COUNTED_MONTHS_MAX);
	out->is_department = *c->department && *c->department != 'R';
	if (out->is_department)
		snprintf(out->around, sizeof out->around, "R%.2s",
			 place_at((unsigned)place_find(c->department)).region);
	else
		snprintf(out->around, sizeof out->around, "%s", c->department);
}

/* Gives the sums of a period and a place their statuses. */
static void qualify_sums(const struct facts_figures *g, struct sums *s, unsigned from, unsigned to,
			 const char *place, bool is_published)
{
	const struct backlog_scope period = { .from = from, .to = to };
	s->unattributed = backlog_select(&g->backlog, &period).unattributed;
	for (unsigned i = 0; i < FACTS_NUMBERS; i++) {
		struct told *t = &s->of[i];
		const bool of_households = i < FACTS_HOUSEHOLDS;
		const struct public_number number = {
			.is_of_households = of_households,
			.from = from, .to = to, .place = place, .counted = t->is,
			.is_partial = g->waiting || from < g->since * 12u || g->omits_devices,
			.is_secret = of_households && is_published,
		};
		const struct qualified q = public_number_qualify(&number, &g->backlog);
		t->is = q.number;
		t->status = q.status;
		t->never = of_households && !is_published;
		t->secret = q.status == FIGURE_SECRET;
	}
}

static bool has_year(const struct facts_figures *g, unsigned from, unsigned to)
{
	return counts_last_year(g, to) * 12 >= from;
}

static void qualify_all(const struct facts_figures *g, const char *where, struct counts *out)
{
	const unsigned first = out->first, last = first + (out->months ? out->months - 1 : 0);
	const unsigned goal_end = least(out->now, FNE_LAST_MONTH);
	const bool is_published = has_year(g, first, last);
	qualify_sums(g, &out->programme, FIRST_MONTH, out->now, AREA_COUNTRY,
		     has_year(g, FIRST_MONTH, out->now));
	qualify_sums(g, &out->goal, FIRST_MONTH, goal_end, AREA_COUNTRY,
		     has_year(g, FIRST_MONTH, goal_end));
	qualify_sums(g, &out->chosen, first, last, where, is_published);
	qualify_sums(g, &out->elsewhere, first, last, "", is_published);
	for (unsigned i = 0; i < out->months; i++)
		qualify_sums(g, &out->month[i], first + i, first + i, where, false);
	for (unsigned year = first / 12; year <= last / 12; year++) {
		const unsigned from = year == first / 12 ? first : MONTH_NUMBER(year, 1);
		const unsigned to = least(last, MONTH_NUMBER(year, 12));
		qualify_sums(g, &out->year[year - first / 12], from, to, where,
			     has_year(g, from, to));
	}
	for (unsigned i = 0; i < places_number(); i++)
		qualify_sums(g, &out->place[i], first, last, place_at(i).code, is_published);
}

bool counts_choose_published(const struct facts_figures *g, const struct counts *n,
			     struct choice *c)
{
	const unsigned last = n->first + n->months - 1;
	const unsigned year = counts_last_year(g, MONTH_NUMBER(last / 12, 12));
	if (!year || !n->chosen.of[FACTS_GIVEN].never)
		return false;
	snprintf(c->period, sizeof c->period, "%04u", year % 10000);
	c->from = MONTH_NUMBER(year, 1);
	c->to = c->from + 11;
	return true;
}

void counts_make(const struct facts_figures *g, const struct choice *c, struct counts *out)
{
	const char *where = *c->department ? c->department : AREA_COUNTRY;
	memset(out, 0, sizeof *out);
	set_period(g, c, out);
	const unsigned end = out->first + out->months;
	for (uint32_t i = 0; i < g->count; i++) {
		const struct facts_row *r = &g->row[i];
		const unsigned last = r->month + (r->is_year ? 11u : 0);
		const bool is_here = is_of(r, where);
		if (is_of(r, AREA_COUNTRY))
			sums_add(&out->programme, r);
		if (is_of(r, AREA_COUNTRY) && last <= FNE_LAST_MONTH)
			sums_add(&out->goal, r);
		if (r->month < out->first || last >= end)
			continue;
		add_place(out, r);
		if (is_here) {
			sums_add(&out->chosen, r);
			sums_add(&out->year[r->month / 12 - out->first / 12], r);
		}
		if (is_here && !r->is_year)
			sums_add(&out->month[r->month - out->first], r);
	}
	qualify_all(g, where, out);
}
