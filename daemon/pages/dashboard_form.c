/* The dashboard's form for choosing a period and a territory. */
#include <stdio.h>
#include <string.h>

#include "daemon/pages/dashboard.h"
#include "proto/calendar/month.h"

static void write_option(const struct page *p, const char *value, const char *chosen,
			 const char *text)
{
	html_write(p, "<option value=\"%s\"%s>", value, strcmp(value, chosen) ? "" : " selected");
	html_text(p, text);
	html_write(p, "</option>\n");
}

static void write_year(const struct page *p, const struct choice *c, unsigned year, unsigned last)
{
	char value[8], text[NUMBER_ROOM];
	html_write(p, "<optgroup label=\"%u\">\n", year);
	snprintf(value, sizeof value, "%u", year % 10000);
	snprintf(text, sizeof text, say(p, "Toute l'année %s", "All of %s"), value);
	write_option(p, value, c->period, text);
	for (unsigned quarter = 0; quarter <= last / 3; quarter++) {
		snprintf(value, sizeof value, "%04u-T%u", year % 10000, quarter % 4 + 1);
		write_option(p, value, c->period,
			     html_quarter(p, MONTH_NUMBER(year, 1 + quarter * 3), text));
	}
	for (unsigned month = 0; month <= last; month++) {
		snprintf(value, sizeof value, "%04u-%02u", year % 10000, month % 12 + 1);
		write_option(p, value, c->period,
			     html_month(p, MONTH_NUMBER(year, 1 + month), text));
	}
	html_write(p, "</optgroup>\n");
}

static void write_periods(const struct page *p, const struct choice *c, unsigned now)
{
	char text[PERIOD_ROOM];
	html_write(p, "<label>%s\n<select name=\"period\">\n", say(p, "Période", "Period"));
	if (strchr(c->period, '/'))
		write_option(p, c->period, c->period, period_phrase(p, c->from, c->to, text));
	write_option(p, "", c->period, say(p, "Depuis 2023", "Since 2023"));
	for (unsigned year = now / 12; year >= FIRST_MONTH / 12; year--)
		write_year(p, c, year, year == now / 12 ? now % 12 : 11);
	html_write(p, "</select></label>\n");
}

/* A region with its départements. region: "76 Occitanie" */
static void write_region(const struct page *p, const struct choice *c, const char *region)
{
	char value[8], text[80];
	html_write(p, "<optgroup label=\"");
	html_text(p, region + 3);
	html_write(p, "\">\n");
	snprintf(value, sizeof value, "R%.2s", region);
	snprintf(text, sizeof text, "%s%s", region + 3, say(p, " (région)", " (region)"));
	write_option(p, value, c->department, text);
	for (unsigned i = 0; i < places_number(); i++) {
		const struct place at = place_at(i);
		snprintf(text, sizeof text, "%s – %s", at.code, at.name);
		if (!at.enlarged && !strcmp(at.region, region))
			write_option(p, at.code, c->department, text);
	}
	html_write(p, "</optgroup>\n");
}

/* Whether an earlier département is of the same region. */
static bool is_written(unsigned i, const char *region)
{
	while (i-- > 0) {
		if (!strcmp(place_at(i).region, region))
			return true;
	}
	return false;
}

void dashboard_form(const struct dashboard *d)
{
	const struct page *p = d->page;
	const struct choice *c = &d->choice;
	char name[64];
	html_write(p, "<form id=\"choose\" class=\"card fields\" action=\"%s\">\n", p->root);
	write_periods(p, c, d->counts.now);
	html_write(p, "<label>%s\n<select name=\"department\">\n",
		   say(p, "Territoire", "Territory"));
	write_option(p, "", c->department, territory_name(d->facts, "", p->french, name));
	for (unsigned i = 0; i < places_number(); i++) {
		const char *region = place_at(i).region;
		if (*region && !is_written(i, region))
			write_region(p, c, region);
	}
	html_write(p, "</select></label>\n");
	if (*p->lang)
		html_write(p, "<input type=\"hidden\" name=\"lang\" value=\"%.2s\">\n", p->lang);
	html_write(p, "<button>%s</button>\n</form>\n", say(p, "Afficher", "Show"));
}
