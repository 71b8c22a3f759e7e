/* The figures of the first page as CSV and JSON. */
#include "daemon/pages/pages.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/pages/dashboard.h"
#include "proto/calendar/month.h"

/* What a file is made from. */
struct download {
	const struct page *p;
	const struct facts_figures *g;
	const struct choice *c;
	const struct counts *n;
};

/* A year, a month or a département: "2026", "2026-03", "31". Only the last has a name. */
typedef void write_row(const struct download *d, const char *key, const char *name,
		       const struct sums *s, bool first);

static void each_month(const struct download *d, write_row *write)
{
	char key[8];
	for (unsigned i = 0; i < d->n->months; i++) {
		const unsigned month = d->n->first + i;
		month_name(month, key);
		write(d, key, NULL, &d->n->month[i], i == 0);
	}
}

/* The part of each year that is in the period. */
static void each_year(const struct download *d, write_row *write)
{
	const unsigned first = d->n->first / 12, end = d->n->first + d->n->months;
	char key[8];
	for (unsigned year = first; d->n->months && MONTH_NUMBER(year, 1) < end; year++) {
		snprintf(key, sizeof key, "%04u", year % 10000);
		write(d, key, NULL, &d->n->year[year - first], year == first);
	}
}

static void each_place(const struct download *d, write_row *write)
{
	for (unsigned i = 0, written = 0; i < places_number(); i++) {
		const struct place at = place_at(i);
		if (!at.enlarged && (!*d->n->around || place_holds(d->n->around, at.code)))
			write(d, at.code, at.name, &d->n->place[i], written++ == 0);
	}
}

/* The names of the numbers, in the order of the columns. Titles and names never change; those from
 * FIRST_LATER on came later, and stand behind all others. */
#define FIRST_LATER 5
static const struct {
	enum facts_number number;
	const char *name, *french;
} column[FACTS_NUMBERS] = {
	{ FACTS_GIVEN, "given", "Remis à des ménages modestes" },
	{ FACTS_SURE, "given_confirmed", "Remis à des ménages modestes, testés et effacés" },
	{ FACTS_MADE, "refurbished", "Déclarés reconditionnés" },
	{ FACTS_MADE_SURE, "refurbished_confirmed", "dont testés et effacés" },
	{ FACTS_ERASED, "given_erased", "Remis à des ménages modestes, effacement enregistré" },
	{ FACTS_OUT, "given_all", "Remis, tous publics" },
	{ FACTS_COLLECTED, "collected", "Collectés" },
	{ FACTS_WASTE, "waste", "Remis à la filière DEEE" },
};

/* The status of what a file has in place of the number. */
static enum figure_status file_status(const struct told *t)
{
	return t->secret && !t->never ? FIGURE_SECRET : t->status;
}

static bool is_withheld(const struct told *t)
{
	return t->never || (t->status == FIGURE_UNKNOWN && !t->secret);
}

/* Writes a foreign text in quotes, with a mark before each that is in it. */
static void write_quoted(struct buffer *out, const char *text, char mark)
{
	write_u8(out, '"');
	for (; *text; text++) {
		if (*text == '"' || *text == mark)
			write_u8(out, (uint8_t)mark);
		write_u8(out, (uint8_t)*text);
	}
	write_u8(out, '"');
}

/* --- CSV --- */

/* Only who asks for it by the address gets a French file: for spreadsheets in French, which want
 * semicolons. */
static bool is_french(const struct download *d)
{
	return !strcmp(d->p->lang, "fr");
}

/* Numbers that are not told, or not yet, are empty. */
static void csv_numbers(const struct download *d, const struct sums *s, unsigned first,
			unsigned end)
{
	for (unsigned i = first; i < end; i++) {
		const struct told *t = &s->of[column[i].number];
		write_format(d->p->out, "%s", is_french(d) ? ";" : ",");
		if (t->secret || is_withheld(t))
			write_format(d->p->out, "%s", is_withheld(t) ? "" : "secret");
		else
			write_format(d->p->out, "%llu", (unsigned long long)t->is);
	}
}

/* What was chosen, when it was counted, and by whom. The title of the site is foreign. */
static void csv_chosen(const struct download *d, const char *territory)
{
	const char between = is_french(d) ? ';' : ',';
	char place[64], day[NUMBER_ROOM];
	struct buffer *out = d->p->out;
	write_format(out, "%c%s%c\"%s\"%c", between, *d->c->period ? d->c->period : "2023/", between,
		     territory_name(d->g, territory, is_french(d), place), between);
	write_format(out, "%s%c", html_iso_day(d->g->made_ms, day), between);
	write_quoted(out, d->p->site, '"');
}

static void csv_statuses(const struct download *d, const struct sums *s)
{
	const char between = is_french(d) ? ';' : ',';
	for (unsigned i = 0; i < FACTS_NUMBERS; i++) {
		const enum figure_status status = file_status(&s->of[column[i].number]);
		write_format(d->p->out, "%c%s", between, is_french(d) ?
			     figure_status_french(status) : figure_status_name(status));
	}
	write_format(d->p->out, "%c%llu", between, (unsigned long long)s->unattributed);
}

static void csv_row(const struct download *d, const char *key, const char *name,
		    const struct sums *s, bool first)
{
	const char between = is_french(d) ? ';' : ',';
	struct buffer *out = d->p->out;
	(void)first;
	write_format(out, "%s", key);
	if (name)
		write_format(out, "%c%s", between, name);
	csv_numbers(d, s, 0, FIRST_LATER);
	csv_chosen(d, name ? d->n->around : d->c->department);
	csv_numbers(d, s, FIRST_LATER, FACTS_NUMBERS);
	write_format(out, "%c", between);
	if (!is_withheld(&s->of[FACTS_GIVEN]))
		write_format(out, "%llu", (unsigned long long)s->of[FACTS_GIVEN].is);
	csv_statuses(d, s);
	csv_numbers(d, s, 0, 1);
	write_format(out, "\r\n");
}

static void csv_head(const struct download *d, const char *key, const char *french)
{
	struct buffer *out = d->p->out;
	/* the mark by which spreadsheets know UTF-8 */
	write_format(out, "%s", is_french(d) ? "\xef\xbb\xbf" : "");
	write_format(out, "%s", is_french(d) ? french : key);
	for (unsigned i = 0; i < FACTS_NUMBERS; i++) {
		if (i == FIRST_LATER)
			write_format(out, "%s", is_french(d) ? ";Période;Territoire;Compté le;Source" :
				     ",period,territory,computed,source");
		write_format(out, "%s%s", is_french(d) ? ";" : ",", is_french(d) ? column[i].french :
			     column[i].name);
	}
	write_format(out, "%s", is_french(d) ?
		     ";Remis à des ménages modestes, sans les mois et trimestres secrets" : ",given_told");
	for (unsigned i = 0; i < FACTS_NUMBERS; i++)
		write_format(out, is_french(d) ? ";%s (statut)" : ",%s_status",
			     is_french(d) ? column[i].french : column[i].name);
	write_format(out, "%s", is_french(d) ? ";Remises pas encore attribuées (tout le réseau)" :
		     ",unattributed");
	/* The first number again, under the name that funders know. */
	write_format(out, "%s\r\n",
		     is_french(d) ? ";Indicateur FNE (I03), selon le domicile des ménages"
				  : ",fne_i03");
}

void page_months_csv(const struct page *p, const struct facts_figures *g, const struct choice *c,
		     const struct counts *n)
{
	const struct download d = { p, g, c, n };
	csv_head(&d, "month", "Mois");
	each_month(&d, csv_row);
}

void page_years_csv(const struct page *p, const struct facts_figures *g, const struct choice *c,
		    const struct counts *n)
{
	const struct download d = { p, g, c, n };
	struct choice published = *c;
	csv_head(&d, "year", "Année");
	if (counts_choose_published(g, n, &published)) {
		struct counts *of_year = malloc(sizeof *of_year);
		counts_make(g, &published, of_year);
		each_year(&(struct download){ p, g, &published, of_year }, csv_row);
		free(of_year);
	}
	each_year(&d, csv_row);
}

void page_places_csv(const struct page *p, const struct facts_figures *g, const struct choice *c,
		     const struct counts *n)
{
	const struct download d = { p, g, c, n };
	csv_head(&d, "department,name", "Code;Département");
	each_place(&d, csv_row);
}

/* --- JSON --- */

/* A secret number is null, and its name is in the list of these; null alone: it is not told. */
static void json_sums(const struct sums *s, struct buffer *out)
{
	const char *between = "";
	for (unsigned i = 0; i < FACTS_NUMBERS; i++) {
		const struct told *t = &s->of[column[i].number];
		write_format(out, "\"%s\": ", column[i].name);
		if (t->secret || is_withheld(t))
			write_format(out, "null, ");
		else
			write_format(out, "%llu, ", (unsigned long long)t->is);
	}
	/* what is told of a time of which some is secret */
	if (s->of[FACTS_GIVEN].secret && !s->of[FACTS_GIVEN].never)
		write_format(out, "\"given_told\": %llu, ", (unsigned long long)s->of[FACTS_GIVEN].is);
	write_format(out, "\"secret\": [");
	for (unsigned i = 0; i < FACTS_NUMBERS; i++) {
		if (!s->of[column[i].number].secret || s->of[column[i].number].never)
			continue;
		write_format(out, "%s\"%s\"", between, column[i].name);
		between = ", ";
	}
	write_format(out, "], \"status\": {");
	for (unsigned i = 0; i < FACTS_NUMBERS; i++)
		write_format(out, "%s\"%s\": \"%s\"", i ? ", " : "", column[i].name,
			     figure_status_name(file_status(&s->of[column[i].number])));
	write_format(out, "}, \"unattributed\": %llu}", (unsigned long long)s->unattributed);
}

static void json_row(const struct download *d, const char *key, const char *name,
		     const struct sums *s, bool first)
{
	write_format(d->p->out, "%s\n    {\"%s\": \"%s\", ", first ? "" : ",",
		     name ? "department" : strchr(key, '-') ? "month" : "year", key);
	json_sums(s, d->p->out);
}

void page_json(const struct page *p, const struct facts_figures *g, const struct choice *c,
	       const struct counts *n)
{
	const struct download d = { p, g, c, n };
	struct buffer *out = p->out;
	write_format(out, "{\n  \"source\": ");
	write_quoted(out, p->site, '\\');
	write_format(out, ",\n  \"scope\": \"%s\",\n  \"period\": \"%s\",\n  \"department\": \"%s\",\n"
		     "  \"computed_ms\": %lld,\n  \"newest_ms\": %lld,\n  \"uncounted\": %u,\n"
		     "  \"workshops\": %u,\n  \"reporting\": %u,\n  \"since_2023\": {",
		     g->own ? "own" : "all", c->period, c->department, (long long)g->made_ms, (long long)g->newest_ms,
		     g->waiting, g->workshops, g->reporting);
	json_sums(&n->programme, out);
	write_format(out, ",\n  \"chosen\": {");
	json_sums(&n->chosen, out);
	write_format(out, ",\n  \"years\": [");
	each_year(&d, json_row);
	write_format(out, "\n  ],\n  \"months\": [");
	each_month(&d, json_row);
	write_format(out, "\n  ],\n  \"departments\": [");
	each_place(&d, json_row);
	write_format(out, "\n  ]\n}\n");
}
