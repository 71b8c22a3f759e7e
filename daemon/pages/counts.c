/* Sums of the facts. */
#include "daemon/pages/counts.h"

#include <stdio.h>
#include <string.h>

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
	for (unsigned i = 0; i < FACTS_NUMBERS; i++) {
		to->of[i].is += r->number[i];
		to->of[i].secret = to->of[i].secret || (r->secret && i < FACTS_HOUSEHOLDS);
	}
	to->withdrawn += r->withdrawn;
	to->late = to->late || r->late;
	to->has_unplaced = to->has_unplaced || r->has_unplaced;
}

static void households_never(struct sums *of)
{
	for (unsigned i = 0; i < FACTS_HOUSEHOLDS; i++)
		of->of[i].never = true;
}

static unsigned least(unsigned a, unsigned b)
{
	return a < b ? a : b;
}

/* The last month that is told by quarters, if they are within the period; 0: there is none. */
static unsigned quarters_told(const struct counts *n, unsigned told)
{
	const unsigned end = (least(told, n->first + n->months - 1) + 1) / 3 * 3;
	return n->months && end >= (n->first + 2) / 3 * 3 + 3 ? end - 1 : 0;
}

/* Whether a row counts for a territory, which is "FR" for all. */
static bool is_of(const struct facts_row *r, const char *territory, bool by_quarter)
{
	if (r->months)
		return !strcmp(r->place, territory) &&
		       (r->months == 12 || (r->months == 3) == by_quarter);
	return !strcmp(territory, AREA_COUNTRY) || place_holds(territory, r->place);
}

static void add_times(struct counts *out, const struct facts_row *r)
{
	if (r->months == 12 || r->month + (r->months == 3 ? 2u : 0u) < out->first ||
	    r->month >= out->first + out->months)
		return;
	sums_add(&out->quarter[r->month / 3 - out->first / 3], r);
	if (r->months != 3)
		sums_add(&out->month[r->month - out->first], r);
}

/* Adds what is of a département, or of none. */
static void add_place(struct counts *out, const struct facts_row *r)
{
	const int at = place_find(r->place);
	if (at >= 0 && r->months != 1)
		sums_add(&out->place[at], r);
	else if (at < 0 && (r->months == 0 || !*r->place))
		sums_add(&out->elsewhere, r);
}

bool counts_is_silent(const struct facts_figures *g, const struct choice *c,
		      const struct facts_workshop *w)
{
	return w->last_ms <= g->made_ms - FACTS_SILENT_MS &&
	       (!*c->department || place_holds(c->department, w->department));
}

static void set_period(const struct facts_figures *g, const struct choice *c, struct counts *out)
{
	out->now = month_of(g->made_ms);
	out->first = c->from ? c->from : FIRST_MONTH;
	const unsigned last = c->to ? least(c->to, out->now) : out->now;
	out->months = last < out->first ? 0 : least(last - out->first + 1, COUNTED_MONTHS_MAX);
	out->by_quarter = *c->department && *c->department != 'R';
	out->places_told = quarters_told(out, g->told);
	out->told = out->by_quarter ? out->places_told :
		out->months && g->told >= out->first ? least(g->told, last) : 0;
	if (out->by_quarter)
		snprintf(out->around, sizeof out->around, "R%.2s",
			 place_at((unsigned)place_find(c->department)).region);
	else
		snprintf(out->around, sizeof out->around, "%s", c->department);
}

/* Marks what is not told. */
static void set_never(const struct facts_figures *g, struct counts *out)
{
	if (!out->told)
		households_never(&out->chosen);
	for (unsigned i = 0; i < out->months; i++) {
		if (out->by_quarter || out->first + i > g->told)
			households_never(&out->month[i]);
	}
	for (unsigned i = 0; i * 3 < out->months + 2; i++) {
		const unsigned end = (out->first / 3 + i) * 3 + 2;
		if (end > g->told || end - 2 < out->first)
			households_never(&out->quarter[i]);
	}
	for (unsigned i = 0; i < places_number() && !out->places_told; i++)
		households_never(&out->place[i]);
}

/* Gives the sums of a period and a place their statuses. */
static void qualify_sums(const struct facts_figures *g, struct sums *s, unsigned from, unsigned to,
			 const char *place)
{
	const struct backlog_scope period = { .from = from, .to = to };
	s->unattributed = backlog_select(&g->backlog, &period).unattributed;
	for (unsigned i = 0; i < FACTS_NUMBERS; i++) {
		struct told *t = &s->of[i];
		const bool of_households = i < FACTS_HOUSEHOLDS;
		const struct public_number number = {
			.basis = of_households ? BASIS_HOUSEHOLDS :
				 i == FACTS_OUT ? BASIS_RECIPIENT : BASIS_WORKSHOP,
			.from = from, .to = to, .place = place, .counted = t->never ? 0 : t->is,
			.is_partial = g->waiting || from < g->since * 12u || t->never ||
				      g->omits_devices || (of_households && s->late),
			.withdrawn = s->withdrawn, .has_unplaced = s->has_unplaced,
			.is_secret = t->secret && !t->never,
		};
		const struct qualified q = public_number_qualify(&number, &g->backlog, g->told);
		t->is = q.number;
		t->status = q.status;
		t->secret &= t->never || public_number_is_withheld(&number);
	}
}

static void qualify_all(const struct facts_figures *g, const char *where, struct counts *out)
{
	const unsigned first = out->first, last = first + (out->months ? out->months - 1 : 0);
	qualify_sums(g, &out->programme, FIRST_MONTH, out->now, AREA_COUNTRY);
	qualify_sums(g, &out->goal, FIRST_MONTH, least(out->now, FNE_LAST_MONTH), AREA_COUNTRY);
	qualify_sums(g, &out->chosen, first, last, where);
	qualify_sums(g, &out->elsewhere, first, last, "");
	for (unsigned i = 0; i < out->months; i++)
		qualify_sums(g, &out->month[i], first + i, first + i, where);
	for (unsigned from = first / 3 * 3; from <= last; from += 3)
		qualify_sums(g, &out->quarter[from / 3 - first / 3], from < first ? first : from,
			     least(from + 2, last), where);
	for (unsigned i = 0; i < places_number(); i++)
		qualify_sums(g, &out->place[i], first, last, place_at(i).code);
}

void counts_make(const struct facts_figures *g, const struct choice *c, struct counts *out)
{
	const char *where = *c->department ? c->department : AREA_COUNTRY;
	memset(out, 0, sizeof *out);
	set_period(g, c, out);
	for (uint32_t i = 0; i < g->count; i++) {
		const struct facts_row *r = &g->row[i];
		const unsigned last = r->month + (r->months ? r->months - 1u : 0);
		if (is_of(r, AREA_COUNTRY, false))
			sums_add(&out->programme, r);
		if (is_of(r, AREA_COUNTRY, false) && last <= FNE_LAST_MONTH)
			sums_add(&out->goal, r);
		const bool here = is_of(r, where, out->by_quarter);
		if (here)
			add_times(out, r);
		if (r->month < out->first || last >= out->first + out->months)
			continue;
		add_place(out, r);
		if (here)
			sums_add(&out->chosen, r);
	}
	set_never(g, out);
	qualify_all(g, where, out);
}
