/*
 * Open data: where the files are, what their columns mean, who signed them, and how to cite them.
 * The addresses stay, for portals such as data.gouv.fr.
 */
#include <stdio.h>

#include "daemon/pages/assets.h"
#include "daemon/pages/pages.h"
#include "proto/calendar/month.h"
#include "proto/publication/publication.h"

#define LICENCE "https://www.etalab.gouv.fr/licence-ouverte-open-licence/"

/* "mars 2026", of 2026-03 */
static const char *month_said(const struct page *p, const char *iso, char out[NUMBER_ROOM])
{
	unsigned year = 0, month = 1;
	sscanf(iso, "%4u-%2u", &year, &month);
	return html_month(p, MONTH_NUMBER(year, month), out);
}

struct file {
	const char *name, *icon, *french, *english;
};

static void write_files(const struct page *p, const char *folder, const struct file *file,
			size_t count, const char *query)
{
	html_write(p, "<ul class=\"rows\">\n");
	for (size_t i = 0; i < count; i++)
		html_write(p, "<li><span class=\"tile\"%s></span><p><a href=\"%s%s%s%s\">%s</a> "
			   "<small>%s</small></p></li>\n", file[i].icon, p->root, folder,
			   file[i].name, query, say(p, file[i].french, file[i].english),
			   file[i].name);
	html_write(p, "</ul>\n</section>\n");
}

static void write_publication(const struct page *p, const struct facts_open *d)
{
	static const struct file file[] = {
		{ "tableur.xlsx", ICON("table"), "Les chiffres, en classeur", "The figures as a workbook" },
		{ "tableur.csv", ICON("table"), "Les chiffres, en CSV pour un tableur",
		  "The figures as CSV for a spreadsheet" },
		{ "indicateurs.csv", ICON("braces"), "Les chiffres, en CSV pour un programme",
		  "The figures as CSV for a program" },
		{ "schema.json", ICON("braces"), "La description des colonnes (Table Schema)",
		  "The description of the columns (Table Schema)" },
		{ "README.md", ICON("file-text"), "Ce qui est compté, et comment", "What is counted, and how" },
		{ "horizon.txt", ICON("file-text"), "Les journaux d'ateliers comptés, avec leur empreinte",
		  "The workshop logs that were counted, with their hashes" },
		{ "publication.txt", ICON("patch-check"), "La signature, avec l'empreinte de chaque fichier",
		  "The signature, with the hash of each file" },
		{ "members.bundle", ICON("patch-check"), "La preuve que le signataire est membre du réseau",
		  "The proof that the signer is a member of the network" },
	};
	char from[NUMBER_ROOM], to[NUMBER_ROOM], month[NUMBER_ROOM], lang[16];
	unsigned day = 1;
	html_card(p, say(p, "Publication signée", "Signed publication"));
	if (!*d->made) {
		html_write(p, "<p>%s</p>\n</section>\n",
			   say(p, "Ce site n'a pas encore publié de chiffres signés.",
			       "This site has not published signed figures yet."));
		return;
	}
	sscanf(d->made, "%*4u-%*2u-%2u", &day);
	html_write(p, "<p>");
	html_text(p, d->signer);
	html_write(p,
		   say(p,
		       ", le %u%s %s. Chiffres par mois, trimestre et territoire\u00a0: %s – %s. ",
		       ", on %u%s %s. Figures by month, quarter and territory: %s – %s. "),
		   day, p->french && day == 1 ? "er" : "", month_said(p, d->made, month),
		   month_said(p, d->from, from), month_said(p, d->to, to));
	if (p->groups & GROUP_VERIFY)
		html_write(p, "<a href=\"%sverify%s\">%s</a>", p->root, page_lang(p, lang),
			   say(p, "Vérifier la signature", "Verify the signature"));
	html_write(p, "</p>\n");
	write_files(p, "data/", file, sizeof file / sizeof *file, "");
}

static void write_live(const struct page *p)
{
	static const struct file file[] = {
		{ "years.csv", ICON("calendar3"), "Par année", "By year" },
		{ "months.csv", ICON("calendar3"), "Par mois", "By month" },
		{ "departments.csv", ICON("geo-alt"), "Par département", "By département" },
		{ "figures.json", ICON("braces"), "Tous les chiffres, en JSON", "All figures as JSON" },
	};
	html_card(p, say(p, "Chiffres du jour", "Today's figures"));
	html_write(p, "<p>%s</p>\n",
		   say(p, "Ces adresses acceptent les paramètres <code>period</code> "
		       "(2026, 2026-T1, 2026-03 ou 2026-03/2026-08) et "
		       "<code>department</code> (31, ou R76 pour une région).",
		       "These URLs accept the parameters <code>period</code> "
		       "(2026, 2026-T1, 2026-03 or 2026-03/2026-08) and "
		       "<code>department</code> (31, or R76 for a region)."));
	write_files(p, "", file, sizeof file / sizeof *file, p->french ? "?lang=fr" : "");
}

static void write_licence(const struct page *p, const struct facts_open *d)
{
	char day[16];
	if (*d->made && p->french)
		snprintf(day, sizeof day, "%.2s/%.2s/%.4s", d->made + 8, d->made + 5, d->made);
	else
		snprintf(day, sizeof day, "%.10s",
			 *d->made ? d->made : say(p, "JJ/MM/AAAA", "YYYY-MM-DD"));
	html_card(p, say(p, "Licence et citation", "Licence and citation"));
	html_write(p, "<p><a href=\"" LICENCE "\">Licence Ouverte 2.0</a>. %s</p>\n<p class=\"paste\">",
		   say(p, "Pour citer ces chiffres\u00a0:", "To cite these figures:"));
	html_text(p, p->site);
	html_write(p, "%s%s</p>\n</section>\n",
		   say(p, ", reconditionnement informatique solidaire, chiffres du ",
		       ", non-profit computer refurbishing, figures as of "),
		   day);
}

static void write_columns(const struct page *p)
{
	html_card(p, say(p, "Ce que comptent les indicateurs", "What the indicators count"));
	html_write(p, "<dl class=\"facts terms\">\n");
	for (unsigned i = 0; i < PUBLISHED_COUNT; i++) {
		const enum published_number n = figure_column[i].number;
		html_write(p, "<div><dt><b>%s</b> <small><code>%s</code></small></dt>"
			   "<dd>%s</dd></div>\n",
			   published_text[n].name[!p->french], figure_column[i].name,
			   published_text[n].meaning[!p->french]);
	}
	html_write(p, "</dl>\n</section>\n");
}

static void write_statuses(const struct page *p)
{
	static const char *const status[][4] = {
		{ "Exact", "Exact", "Tous les ateliers concernés ont transmis leurs chiffres.",
		  "All workshops concerned have reported." },
		{ "Au moins (≥)", "At least (≥)",
		  "Le vrai nombre peut être plus élevé\u00a0: un atelier n'a rien transmis, ou le nombre est "
		  "arrondi vers le bas, comme l'est toujours celui des ménages modestes.",
		  "The true number may be higher: a workshop has not reported, or the number is rounded "
		  "down, as that of low-income households always is." },
		{ "Pas encore connu (–)", "Not yet known (–)",
		  "Ce n'est pas zéro. Le nombre de ménages modestes d'une année est publié à partir du "
		  "10 janvier suivant.",
		  "This is not zero. A year's number of low-income households is published from the next "
		  "10 January." },
		{ "Secret", "Secret",
		  "Le nombre est masqué, car on pourrait reconnaître les personnes\u00a0: il y a trop peu de "
		  "ménages modestes, ou trop peu d'autres bénéficiaires.",
		  "The number is withheld because people could be identified: there are too few low-income "
		  "households, or too few other recipients." },
		{ "Case vide, au statut «\u00a0secret\u00a0»", "Empty cell with the status \"secret\"",
		  "Le nombre n'est jamais publié à ce niveau, quelle que soit sa valeur. Les appareils partis "
		  "sans effacement enregistré ne sont publiés que pour tout le réseau, et les ménages "
		  "modestes ne sont publiés que par année.",
		  "The number is never published at this level, whatever its value. Devices that left without "
		  "a recorded wipe are published only for the whole network, and low-income "
		  "households only by year." },
	};
	html_card(p, say(p, "Comment lire un chiffre", "How to read a figure"));
	html_write(p, "<dl class=\"facts terms\">\n");
	for (unsigned i = 0; i < sizeof status / sizeof *status; i++)
		html_write(p, "<div><dt><b>%s</b></dt><dd>%s</dd></div>\n", status[i][!p->french],
			   status[i][2 + !p->french]);
	html_write(p, "</dl>\n</section>\n");
}

void page_data(const struct page *p, const struct facts_open *d)
{
	const char *title = say(p, "Données ouvertes", "Open data");
	page_begin(p, title, TAB_DATA);
	html_hero(p, title, say(p, "Les chiffres du réseau, à télécharger et à réutiliser librement. Leurs "
				"adresses ne changent pas.",
				"The network's figures, free to download and reuse. Their URLs do not change."));
	html_write(p, "<div class=\"cols\">\n");
	write_publication(p, d);
	html_write(p, "<div class=\"stack\">\n");
	write_live(p);
	write_licence(p, d);
	html_write(p, "</div>\n</div>\n");
	write_columns(p);
	write_statuses(p);
	page_end(p, "");
}
