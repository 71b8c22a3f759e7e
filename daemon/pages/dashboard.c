/*
 * The first public page: the key figures of a territory and a period, beside those of the year
 * before, then a chart, a map and the downloads.
 */
#include "daemon/pages/dashboard.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/pages/assets.h"
#include "daemon/pages/directory.h"
#include "proto/calendar/month.h"

/* The goal of France Numérique Ensemble from 2023 to 2027: doc/indicators.md. */
#define GOAL 2000000
/* More silent workshops than this are listed only on request. */
#define SILENT_SHOWN 5

/* --- what the page shows when the address chooses nothing --- */

/* The hub's own region, or the region of all workshops; "" for France. */
static void default_territory(const struct facts_figures *g, char out[4])
{
	const char *region = "";
	if (place_exists(g->region)) {
		memcpy(out, g->region, 4);
		return;
	}
	*out = '\0';
	for (uint32_t i = 0; i < g->workshops; i++) {
		const int at = place_find(g->workshop[i].department);
		if (at < 0 || (i > 0 && strcmp(region, place_at(at).region)))
			return;
		region = place_at(at).region;
	}
	if (*region)
		snprintf(out, 4, "R%.2s", region);
}

/* The months of a year that are over, which can be compared with the same months a year earlier. */
static void choose_year(const struct facts_figures *g, unsigned year, struct choice *c)
{
	c->from = MONTH_NUMBER(year, 1);
	c->to = g->told / 12 == year ? g->told : c->from + 11;
	if (c->to % 12 == 11)
		snprintf(c->period, sizeof c->period, "%u", year % 10000);
	else
		snprintf(c->period, sizeof c->period, "%u-01/%u-%02u", year % 10000, year % 10000,
			 c->to % 12 + 1);
}

/* Counts the latest year, or else all months. Returns false if neither has the devices. */
static bool count_default_period(struct dashboard *d, bool (*has_devices)(const struct sums *))
{
	struct choice *c = &d->choice;
	if (d->facts->told >= FIRST_MONTH) {
		choose_year(d->facts, d->facts->told / 12, c);
		counts_make(d->facts, c, &d->counts);
		if (has_devices(&d->counts.chosen))
			return true;
	}
	c->from = c->to = 0;
	*c->period = '\0';
	counts_make(d->facts, c, &d->counts);
	return has_devices(&d->counts.chosen);
}

static bool has_hand_overs(const struct sums *s)
{
	return s->of[FACTS_OUT].is > 0;
}

static void count_default(struct dashboard *d)
{
	default_territory(d->facts, d->choice.department);
	if (!count_default_period(d, has_hand_overs))
		count_default_period(d, sums_have_devices);
}

static void count(struct dashboard *d)
{
	if (d->choice.is_default)
		count_default(d);
	else
		counts_make(d->facts, &d->choice, &d->counts);
	period_phrase(d->page, d->counts.first, d->choice.to, d->period);
}

/* --- the title and the goal --- */

/* "en Occitanie". A département follows a colon, because each name has its own preposition. */
static const char *preposition(const struct page *p, const char *territory)
{
	if (*territory && *territory != 'R')
		return say(p, "\u00a0:<br> ", ":<br> ");
	if (!p->french)
		return " in ";
	if (!strcmp(territory, "R32") || !strcmp(territory, "R52"))
		return " dans les ";
	if (!strcmp(territory, "R04") || !strcmp(territory, "R06"))
		return " à ";
	return strcmp(territory, "R44") ? " en " : " dans le ";
}

static const char *chosen_name(const struct dashboard *d, char out[64])
{
	return territory_name(d->facts, d->choice.department, d->page->french, out);
}

/* The national target would dwarf the result of one region. */
static void write_contribution(const struct dashboard *d)
{
	const struct page *p = d->page;
	const struct told *t = &d->counts.goal.of[FACTS_GIVEN];
	char text[NUMBER_ROOM];
	if (!t->is)
		return;
	html_write(
		p,
		"<section><h2>%s</h2>\n<p><strong>%s</strong> %s</p>\n<small>%s</small></section>",
		say(p, "Contribution à France Numérique Ensemble",
		    "Contribution to France Numérique Ensemble"),
		told_short(p, t, text),
		t->is > 1 ? say(p, "appareils", "devices") : say(p, "appareil", "device"),
		say(p, "Pour des ménages modestes, dans tout le réseau, de 2023 à 2027.",
		    "For low-income households, in the whole network, from 2023 to 2027."));
}

static void write_goal(const struct dashboard *d)
{
	const struct page *p = d->page;
	const struct told *t = &d->counts.goal.of[FACTS_GIVEN];
	char text[NUMBER_ROOM], share[NUMBER_ROOM];
	html_write(p, "<section><h2>%s</h2>\n<p>",
		   say(p, "Objectif national, de 2023 à 2027", "National goal, from 2023 to 2027"));
	if (told_has_number(t)) {
		html_write(p, "<strong>%s</strong> %s", told_short(p, t, text),
			   say(p, "sur 2\u00a0millions", "of 2\u00a0million"));
		if (t->is >= GOAL / 1000)
			html_write(p, " (%s)", html_percent(p, t->is, GOAL, share));
		html_write(
			p,
			"</p>\n<progress value=\"%llu\" max=\"%d\" aria-label=\"%s\"></progress>\n",
			(unsigned long long)t->is, GOAL,
			say(p, "Part de l'objectif atteinte", "Share of the goal reached"));
	} else {
		html_write(p, "<strong>%s</strong> %s%s</p>\n",
			   say(p, "2\u00a0millions", "2\u00a0million"),
			   say(p, "· résultat\u00a0: ", "· result: "), told_short(p, t, text));
	}
	html_write(
		p, "<small>%s</small></section>",
		say(p,
		    "Appareils remis à des ménages modestes par tout le réseau (France Numérique Ensemble).",
		    "Devices given to low-income households by the whole network (France Numérique Ensemble)."));
}

static void write_hero(const struct dashboard *d)
{
	const struct page *p = d->page;
	const struct choice *c = &d->choice;
	const bool is_national = network_is_national(d->facts);
	char place[64], number[NUMBER_ROOM];
	unsigned count = 0;
	for (uint32_t i = 0; i < d->facts->workshops; i++)
		count += !*c->department
			 || place_holds(c->department, d->facts->workshop[i].department);
	html_write(p, "<div class=\"hero\"><div><h1>%s",
		   say(p, "Le réemploi informatique", "Computer reuse"));
	if (*c->department || is_national) {
		html_write(p, "%s", preposition(p, c->department));
		html_text(p, chosen_name(d, place));
	} else {
		html_write(p, "%s", say(p, " dans notre réseau", " in our network"));
	}
	html_write(
		p, "</h1>\n<p>%s %s</p></div>\n",
		count > 1 ? html_number(p, count, number) : say(p, "Nos", "Our"),
		say(p,
		    "ateliers effacent, réparent et remettent des ordinateurs à celles et ceux qui en ont "
		    "besoin, et gardent la trace signée de chaque appareil.",
		    "workshops wipe and repair computers, give them to people who need them, and keep a "
		    "signed record of each device."));
	/* a workshop does not know the figures of the whole network */
	if (!d->facts->own && is_national)
		write_goal(d);
	else if (!d->facts->own)
		write_contribution(d);
	html_write(p, "</div>\n");
}

/* --- the key figures --- */

/* Whether the network recorded devices in each of these months, and the chosen territory had begun
 * by the first of them. */
static bool was_recording(const struct dashboard *d, unsigned from, unsigned to)
{
	const struct facts_figures *g = d->facts;
	const char *territory = d->choice.department;
	unsigned active = 0; /* one bit for each month; a compared period has at most 12 */
	bool has_begun = false;
	for (const struct facts_row *r = g->row; r < g->row + g->count; r++) {
		if (r->is_year || r->month > to)
			continue;
		if (r->month >= from)
			active |= 1u << (r->month - from);
		has_begun = has_begun
			    || (r->month <= from
				&& (!*territory || place_holds(territory, r->place)));
	}
	return has_begun && active == (2u << (to - from)) - 1;
}

/* A change is computed only between exact numbers of periods that are over and fully recorded. */
static void write_change(const struct dashboard *d, const struct told *now, const struct told *past)
{
	const struct page *p = d->page;
	const unsigned from = d->choice.from - 12, to = d->choice.to - 12;
	char text[NUMBER_ROOM], year[16];
	snprintf(year, sizeof year, from / 12 == to / 12 ? "%u" : "%u–%u", from / 12, to / 12);
	told_short(p, past, text);
	if (!told_is_exact(now) || !told_is_exact(past) || !past->is
	    || d->choice.to >= d->counts.now || !was_recording(d, from, to)) {
		html_write(p, " <small>%s%s%s</small>", year, say(p, "\u00a0: ", ": "), text);
		return;
	}
	const uint64_t change = now->is < past->is ? past->is - now->is : now->is - past->is;
	char percent[NUMBER_ROOM];
	html_write(p, " <small><b>%s%s%s</b> %s %s (%s)</small>", now->is < past->is ? "−" : "+",
		   html_number(p, (100 * change + past->is / 2) / past->is, percent),
		   say(p, "\u00a0%", "%"), say(p, "sur", "from"), year, text);
}

/* Counts the same months a year earlier. Returns false if there is nothing to compare with. */
static bool count_past(const struct dashboard *d, struct sums *out)
{
	struct choice c = d->choice;
	if (c.from < FIRST_MONTH + 12 || !c.to || c.to - c.from >= 12 || !d->counts.months)
		return false;
	struct counts *n = malloc(sizeof *n);
	c.from -= 12;
	c.to = c.from + d->counts.months - 1;
	counts_make(d->facts, &c, n);
	*out = n->chosen;
	free(n);
	return sums_have_devices(out);
}

/* Returns true if a number is 0 although the period has other devices, and no report can change it
 * soon. Such a number is not awaited. */
static bool is_unrecorded(const struct dashboard *d, enum facts_number number)
{
	const struct counts *n = &d->counts;
	return number >= FACTS_HOUSEHOLDS && n->chosen.of[number].status == FIGURE_UNKNOWN
	       && sums_have_devices(&n->chosen) && !d->facts->waiting;
}

static const char *figure_text(const struct dashboard *d, enum facts_number number,
			       char out[NUMBER_ROOM])
{
	if (is_unrecorded(d, number))
		return say(d->page, "aucun enregistré", "none recorded");
	return told_short(d->page, &d->counts.chosen.of[number], out);
}

static void write_last_year(const struct dashboard *d)
{
	const struct page *p = d->page;
	struct choice year = d->choice;
	char text[NUMBER_ROOM];
	if (!counts_choose_published(d->facts, &d->counts, &year))
		return;
	struct counts *n = malloc(sizeof *n);
	counts_make(d->facts, &year, n);
	html_write(p, say(p, " <small>Année %s\u00a0: %s</small>", " <small>Year %s: %s</small>"),
		   year.period, told_short(p, &n->chosen.of[FACTS_GIVEN], text));
	free(n);
}

/* Shows the last published low-income count if the period has none, and says when the next one
 * appears. */
static void write_publication(const struct dashboard *d)
{
	const struct page *p = d->page;
	const unsigned year = (d->counts.first + d->counts.months - 1) / 12;
	const unsigned published = counts_last_year(d->facts, MONTH_NUMBER(year, 12));
	write_last_year(d);
	if (published == year)
		return;
	if (MONTH_NUMBER(year, 12) > d->facts->told)
		html_write(p,
			   say(p,
			       " <small>Année %u\u00a0: publié à partir du 10 janvier %u</small>",
			       " <small>Year %u: published from 10 January %u</small>"),
			   year, year + 1);
	else
		html_write(p,
			   say(p, " <small>Année %u\u00a0: attend les totaux des ateliers</small>",
			       " <small>Year %u: awaits the workshops' totals</small>"),
			   year);
}

/* Leaves the item open. `past` is NULL if there is nothing to compare with. */
static void write_figure(const struct dashboard *d, enum facts_number number, const char *label,
			 const struct sums *past)
{
	const struct told *t = &d->counts.chosen.of[number];
	char text[NUMBER_ROOM];
	html_write(d->page, "<li><strong%s>%s</strong> %s",
		   !told_has_number(t)                              ? " class=\"words\""
		   : t->is >= (told_is_exact(t) ? 1000000 : 100000) ? " class=\"long\""
								    : "",
		   figure_text(d, number, text), label);
	if (past && !t->never)
		write_change(d, t, &past->of[number]);
}

static void write_workshops(const struct dashboard *d, const struct sums *past)
{
	const struct page *p = d->page;
	html_write(p, "<ul class=\"figures\">\n");
	write_figure(d, FACTS_COLLECTED, say(p, "appareils collectés", "devices collected"), past);
	html_write(p, "</li>\n");
	write_figure(d, FACTS_MADE, say(p, "déclarés reconditionnés", "declared refurbished"),
		     past);
	html_write(p, "</li>\n");
	write_figure(d, FACTS_OUT, say(p, "remis à des bénéficiaires", "given to recipients"),
		     past);
	html_write(p, "</li>\n</ul>\n");
}

/* A workshop may serve another territory, so these numbers are no part of those above. */
static void write_households(const struct dashboard *d, const struct sums *past)
{
	const struct page *p = d->page;
	char place[64];
	html_write(p, "<section class=\"stack\"><h2>%s",
		   say(p, "Ménages modestes, là où ils habitent\u00a0: ",
		       "Low-income households, where they live: "));
	html_text(p, chosen_name(d, place));
	html_write(p, "</h2>\n<ul class=\"figures\">\n");
	write_figure(d, FACTS_GIVEN,
		     say(p, "appareils reçus (indicateur FNE, I03)",
			 "devices received (FNE indicator, I03)"),
		     past);
	if (!d->facts->own)
		write_publication(d);
	if (told_has_number(&d->counts.chosen.of[FACTS_GIVEN])) {
		html_write(p, "</li>\n");
		write_figure(d, FACTS_ERASED,
			     say(p, "avec effacement enregistré", "with a recorded erasure"),
			     nullptr);
		html_write(p, "</li>\n");
		write_figure(d, FACTS_SURE,
			     say(p, "avec tests et effacement enregistrés",
				 "with recorded tests and erasure"),
			     nullptr);
	}
	html_write(p, "</li>\n</ul></section>\n");
}

/* Returns whether the figures are compared with the year before. */
static bool write_figures(const struct dashboard *d)
{
	struct sums past;
	const bool has_past = count_past(d, &past);
	write_workshops(d, has_past ? &past : nullptr);
	write_households(d, has_past ? &past : nullptr);
	return has_past;
}

static void write_chip(const struct dashboard *d, const char *period, const char *territory,
		       const char *text)
{
	const struct choice *c = &d->choice;
	html_write(d->page, "<a href=\"");
	write_address(d->page, period, territory);
	html_write(d->page, "\"%s>",
		   strcmp(period, c->period) || strcmp(territory, c->department)
			   ? ""
			   : " aria-current=\"true\"");
	html_text(d->page, text);
	html_write(d->page, "</a>\n");
}

static void write_period(const struct dashboard *d, bool has_past)
{
	const struct page *p = d->page;
	const struct choice *c = &d->choice;
	const unsigned now = d->counts.now / 12;
	char text[64];
	bool has_bound = false;
	for (unsigned i = 0; i < FACTS_NUMBERS; i++)
		has_bound |= d->counts.chosen.of[i].status == FIGURE_AT_LEAST;
	html_write(p, "<div class=\"picked\"><small>%c%s%s.%s</small>\n",
		   toupper((unsigned char)*d->period), d->period + 1,
		   has_past ? say(p, ", comparé aux mêmes mois un an plus tôt",
				  ", compared with the same months a year earlier")
			    : "",
		   has_bound ? say(p, " ≥\u00a0: au moins.", " ≥: at least.") : "");
	html_write(p, "<nav class=\"chips\" aria-label=\"%s\">\n",
		   say(p, "Période et territoire", "Period and territory"));
	for (unsigned year = now; year + 1 >= now && year >= FIRST_MONTH / 12; year--) {
		struct choice other = *c;
		choose_year(d->facts, year, &other);
		snprintf(text, sizeof text, "%u", year);
		write_chip(d, strcmp(text, c->period) ? other.period : text, c->department, text);
	}
	write_chip(d, "", c->department, say(p, "Depuis 2023", "Since 2023"));
	if (d->counts.is_department)
		write_chip(d, c->period, d->counts.around, place_title(d->counts.around, text));
	else if (*c->department)
		write_chip(d, c->period, "", territory_name(d->facts, "", p->french, text));
	html_write(p, "<a href=\"#choose\">%s</a>\n</nav></div>\n",
		   say(p, "Autre choix…", "Other…"));
}

/* --- what the figures lack --- */

static void write_note(const struct page *p, const char *format, uint64_t count)
{
	char number[NUMBER_ROOM];
	html_write(p, "<div class=\"note\"" ICON("info-circle") "><p>");
	html_write(p, format, html_number(p, count, number));
	html_write(p, "</p></div>\n");
}

static void write_gaps(const struct dashboard *d)
{
	const struct page *p = d->page;
	if (d->facts->own)
		write_note(
			p,
			say(p,
			    "Ces chiffres viennent de cet atelier et de ceux avec qui il échange des appareils. "
			    "Ceux de tout le réseau sont publiés par ses hubs.",
			    "These numbers come from this workshop and those it exchanges devices with. "
			    "The network's hubs publish the numbers of all workshops."),
			0);
	if (d->facts->waiting)
		write_note(
			p,
			say(p,
			    "Les chiffres sont en cours de calcul\u00a0: ils seront complets dans quelques "
			    "minutes. Enregistrements à compter\u00a0: %s.",
			    "The numbers are being computed and will be complete in a few minutes. "
			    "Records left to count: %s."),
			d->facts->waiting);
}

static void write_silent(const struct dashboard *d)
{
	const struct page *p = d->page;
	const struct facts_figures *g = d->facts;
	char place[64], day[NUMBER_ROOM];
	unsigned silent = 0;
	for (uint32_t i = 0; i < g->workshops; i++)
		silent += counts_is_silent(g, &d->choice, &g->workshop[i]);
	if (!silent)
		return;
	html_write(p, "<details class=\"card\"%s>\n<summary>%s %u</summary>\n<ul>\n",
		   silent <= SILENT_SHOWN ? " open" : "",
		   say(p, "Ateliers sans enregistrement depuis plus de 31 jours\u00a0:",
		       "Workshops that have recorded nothing for more than 31 days:"),
		   silent);
	for (const struct facts_workshop *w = g->workshop; w < g->workshop + g->workshops; w++) {
		if (!counts_is_silent(g, &d->choice, w))
			continue;
		html_write(p, "<li>");
		html_text(p, w->title);
		html_write(p, "%s", *w->department ? ", " : "");
		html_text(p, place_title(w->department, place));
		if (w->last_ms)
			html_write(p,
				   say(p, "\u00a0: dernier enregistrement le %s</li>\n",
				       ": last record on %s</li>\n"),
				   html_day(p, w->last_ms, day));
		else
			html_write(p, "%s</li>\n",
				   say(p, "\u00a0: aucun enregistrement", ": no record so far"));
	}
	html_write(p, "</ul>\n</details>\n");
}

/* --- the other figures, and how all are counted --- */

static void write_others(const struct dashboard *d)
{
	static const struct {
		enum facts_number number;
		const char *french, *english;
	} other[] = {
		{ FACTS_MADE_SURE, "Reconditionnés, avec tests et effacement enregistrés",
		  "Refurbished, with recorded tests and erasure" },
		{ FACTS_WASTE, "Remis à la filière des déchets (DEEE)",
		  "Handed over as waste (WEEE)" },
	};
	const struct page *p = d->page;
	const char *title = say(p, "Autres chiffres", "Other figures");
	char text[NUMBER_ROOM];
	html_card(p, title);
	write_table_begin(p, title);
	html_write(p, "<th scope=\"col\">%s</th>", say(p, "Appareils", "Devices"));
	write_table_column(p, say(p, "Nombre", "Number"));
	write_table_body(p);
	for (unsigned i = 0; i < sizeof other / sizeof *other; i++) {
		html_write(p, "<tr><th scope=\"row\">%s</th><td class=\"num\">%s</td></tr>\n",
			   say(p, other[i].french, other[i].english),
			   figure_text(d, other[i].number, text));
	}
	html_write(p, "</tbody></table></div>\n</section>\n");
}

static void write_sources(const struct dashboard *d)
{
	const struct page *p = d->page;
	const struct facts_figures *g = d->facts;
	char a[NUMBER_ROOM], b[NUMBER_ROOM];
	html_card(p, say(p, "D'où viennent ces chiffres", "Where these figures come from"));
	html_write(p, "<p>");
	html_write(
		p,
		say(p,
		    "Ils sont déclarés par les ateliers du réseau\u00a0: %s sur %s ont transmis des données.",
		    "The figures are declared by the network's workshops. %s of %s have reported."),
		html_number(p, g->reporting, a), html_number(p, g->workshops, b));
	if (g->newest_ms)
		html_write(p, " %s %s.", say(p, "Dernières données\u00a0:", "Latest data:"),
			   html_day(p, g->newest_ms, a));
	html_write(
		p, "</p>\n<p><small>%s",
		say(p,
		    "Le nombre d'appareils remis à des ménages modestes (I03) est l'indicateur de France "
		    "Numérique Ensemble (FNE). Il n'est publié que pour les années terminées, là où "
		    "habitent les ménages. Les autres chiffres comptent là où est l'atelier.",
		    "The number of devices given to low-income households (I03) is the indicator of France "
		    "Numérique Ensemble (FNE). It is published only for years that have ended, where the "
		    "households live. The other figures count where the workshop is."));
	if (g->threshold > 1)
		html_write(
			p,
			say(p,
			    " Pour que personne ne soit reconnu, il est arrondi vers le bas à un multiple "
			    "de %u, et secret quand il est petit.",
			    " So that nobody can be identified, it is rounded down to a multiple of %u, "
			    "and secret if it is small."),
			g->threshold);
	html_write(p, "</small></p>\n</section>\n");
}

/* The French files have French column titles. */
static void write_download(const struct dashboard *d, const char *kind, const char *name,
			   const char *type, const char *text)
{
	const struct page *p = d->page;
	const struct choice *c = &d->choice;
	html_write(p,
		   "<a class=\"button%s\" href=\"%s%s.%s?period=%s&amp;department=%s%s\" "
		   "download=\"%s-%s-%s.%s\"" ICON("download") ">%s</a>\n",
		   kind, p->root, name, type, c->period, c->department,
		   p->french ? "&amp;lang=fr" : "", name,
		   *c->department ? c->department : AREA_COUNTRY, *c->period ? c->period : "2023",
		   type, text);
}

static void write_downloads(const struct dashboard *d)
{
	const struct page *p = d->page;
	char lang[16];
	html_write(p,
		   "<section class=\"card\">\n<header><h2>%s</h2><small>%s</small></header>\n"
		   "<div class=\"actions\">\n",
		   say(p, "Télécharger ces chiffres", "Download these figures"),
		   say(p, "Licence Ouverte 2.0", "Open Licence 2.0 (Etalab)"));
	write_download(d, " primary", "years", "csv", say(p, "Par année (CSV)", "By year (CSV)"));
	write_download(d, "", "months", "csv", say(p, "Par mois (CSV)", "By month (CSV)"));
	write_download(d, "", "departments", "csv",
		       say(p, "Par département (CSV)", "By département (CSV)"));
	write_download(d, "", "figures", "json", say(p, "Tout (JSON)", "Everything (JSON)"));
	html_write(p, "<a class=\"button quiet\" href=\"%sdata/%s\">%s</a>\n</div>\n</section>\n",
		   p->root, page_lang(p, lang),
		   say(p, "Définitions et publication signée",
		       "Definitions and signed publication"));
}

/* --- the page --- */

static void write_invitation(const struct page *p)
{
	char lang[16];
	html_write(p, "<div class=\"note unprinted\"%s><p><b>%s</b> %s</p>", ICON("gift"),
		   say(p, "Un appareil dort chez vous\u00a0?", "Do you have an unused device?"),
		   say(p, "Un atelier peut effacer vos données et lui donner une seconde vie.",
		       "A workshop can erase your data and give the device a second life."));
	html_write(p, "<a class=\"button\" href=\"%s%s%s\">%s</a></div>\n", p->root,
		   &DIRECTORY_PATH[1], page_lang(p, lang),
		   say(p, "Faire un don", "Donate a device"));
}

/* Returns false if the map of the départements would be empty. */
static bool has_places(const struct counts *n)
{
	for (unsigned i = 0; i < places_number(); i++) {
		if (has_hand_overs(&n->place[i]))
			return true;
	}
	return false;
}

static void write_content(const struct dashboard *d)
{
	const struct page *p = d->page;
	const bool has_data = sums_have_devices(&d->counts.chosen);
	bool has_past = false;
	html_hatch(p);
	write_hero(d);
	if (has_data)
		has_past = write_figures(d);
	else
		html_write(
			p,
			"<div class=\"card empty\"><span class=\"tile big\"%s></span>"
			"<p><strong>%s</strong> <small>%s</small></p></div>\n",
			ICON("bar-chart"),
			say(p, "Aucun appareil n'est encore compté ici",
			    "No device is counted here yet"),
			say(p,
			    "Les chiffres apparaissent dès qu'un atelier transmet des appareils pour cette période.",
			    "Figures appear as soon as a workshop reports devices for this period."));
	write_period(d, has_past);
	write_gaps(d);
	if (has_data)
		dashboard_chart(d);
	if (has_data && (!d->choice.is_default || has_places(&d->counts)))
		dashboard_places(d);
	if (p->groups & GROUP_WORKSHOPS)
		write_invitation(p);
	write_silent(d);
	write_downloads(d);
	html_write(p, "<div class=\"cols\">\n");
	if (has_data)
		write_others(d);
	write_sources(d);
	html_write(p, "</div>\n");
	dashboard_form(d);
}

void page_home(const struct page *p, const struct facts_figures *g, const struct choice *c)
{
	struct dashboard *d = calloc(1, sizeof *d);
	char place[64], title[256], arguments[48];
	d->page = p;
	d->facts = g;
	d->choice = *c;
	count(d);
	snprintf(title, sizeof title, "%s, %s – %s", chosen_name(d, place), d->period,
		 say(p, "Chiffres du réemploi informatique", "Computer reuse figures"));
	snprintf(arguments, sizeof arguments, "period=%s&department=%s&", c->period, c->department);
	page_begin(p, title, TAB_FIGURES);
	write_content(d);
	page_end(p, c->is_default ? "" : arguments);
	free(d);
}

void dashboard_write_share(const struct page *p, const struct facts_figures *g)
{
	struct dashboard *d = calloc(1, sizeof *d);
	char place[64];
	d->page = p;
	d->facts = g;
	d->choice.from = counts_last_year(g, UINT16_MAX) * 12;
	d->choice.to = d->choice.from + 11;
	count(d);
	const struct told *part = &d->counts.chosen.of[FACTS_GIVEN];
	const struct told *all = &d->counts.chosen.of[FACTS_OUT];
	if (d->choice.from && part->is && told_is_exact(all) && part->is <= all->is) {
		html_write(p, "<li><span class=\"tile\"%s></span> <p><strong>", ICON("people"));
		html_write(
			p,
			say(p,
			    "Au moins %u\u00a0%% des appareils remis vont à des ménages modestes",
			    "At least %u%% of the devices handed over go to low-income households"),
			(unsigned)(part->is * 100 / all->is));
		html_write(p, "</strong> <small>%s, %s, %s.</small></p></li>\n",
			   chosen_name(d, place),
			   say(p, "tous dons confondus", "all gifts together"), d->period);
	}
	free(d);
}
