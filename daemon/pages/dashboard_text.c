/* Figures, periods, tables and legends as all parts of the dashboard write them. */
#include "daemon/pages/dashboard.h"

#include <stdio.h>
#include <string.h>

bool network_is_national(const struct facts_figures *g)
{
	const char *region = "";
	for (uint32_t i = 0; i < g->workshops; i++) {
		const int at = place_find(g->workshop[i].department);
		if (at < 0)
			continue;
		if (*region && strcmp(region, place_at((unsigned)at).region) != 0)
			return true;
		region = place_at((unsigned)at).region;
	}
	return false;
}

const char *territory_name(const struct facts_figures *g, const char *territory, bool french,
			   char out[64])
{
	if (*territory)
		return place_title(territory, out);
	if (network_is_national(g))
		return "France";
	return french ? "Tout le réseau" : "The whole network";
}

bool told_is_exact(const struct told *t)
{
	return t->status == FIGURE_EXACT;
}

bool told_has_number(const struct told *t)
{
	return t->status == FIGURE_EXACT || t->status == FIGURE_AT_LEAST;
}

bool sums_have_devices(const struct sums *s)
{
	for (unsigned i = 0; i < FACTS_NUMBERS; i++) {
		if (s->of[i].is || s->of[i].secret)
			return true;
	}
	return false;
}

const char *told_short(const struct page *p, const struct told *t, char out[NUMBER_ROOM])
{
	char number[NUMBER_ROOM];
	if (t->status != FIGURE_AT_LEAST)
		return told_text(p, t, out);
	snprintf(out, NUMBER_ROOM, "≥\u00a0%.32s", html_number(p, t->is, number));
	return out;
}

const char *period_phrase(const struct page *p, unsigned from, unsigned to, char out[PERIOD_ROOM])
{
	char first[NUMBER_ROOM], last[NUMBER_ROOM];
	const bool is_year = from % 12 == 0 && (!to || to == from + 11);
	if (is_year)
		snprintf(first, sizeof first, "%u", from / 12);
	else if (to != from && to / 12 == from / 12)
		snprintf(first, sizeof first, "%s", html_month_name(p, from));
	else
		html_month(p, from, first);
	if (!to)
		snprintf(out, PERIOD_ROOM, "%s %s", say(p, "depuis", "since"), first);
	else if (is_year || to == from)
		snprintf(out, PERIOD_ROOM, "%s %s", say(p, "en", "in"), first);
	else
		snprintf(out, PERIOD_ROOM, "%s%s %s %s",
			 say(p, strchr("ao", *first) ? "d'" : "de ", "from "), first,
			 say(p, "à", "to"), html_month(p, to, last));
	return out;
}

void write_address(const struct page *p, const char *period, const char *territory)
{
	html_write(p, "?period=%s&amp;department=%s%s%s", period, territory,
		   *p->lang ? "&amp;lang=" : "", p->lang);
}

void write_table_begin(const struct page *p, const char *name)
{
	html_write(p,
		   "<div class=\"table\" role=\"region\" aria-label=\"%s\" tabindex=\"0\"><table>\n"
		   "<caption class=\"unseen\">%s</caption>\n<thead><tr>",
		   name, name);
}

void write_table_column(const struct page *p, const char *title)
{
	html_write(p, "<th scope=\"col\" class=\"num\">%s</th>", title);
}

void write_table_body(const struct page *p)
{
	html_write(p, "</tr></thead>\n<tbody>\n");
}

/* A dash keeps the column narrow; screen readers get the words. */
void write_table_cell(const struct page *p, const struct told *t)
{
	char text[NUMBER_ROOM];
	told_short(p, t, text);
	if (t->status != FIGURE_UNKNOWN)
		html_write(p, "<td class=\"num\">%s</td>", text);
	else
		html_write(p,
			   "<td class=\"num\"><span aria-hidden=\"true\">–</span>"
			   "<span class=\"unseen\">%s</span></td>",
			   text);
}
