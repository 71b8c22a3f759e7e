/* What the law asks of the site of a public body: who answers for it, and how accessible it is. */
#include <stdio.h>
#include <string.h>

#include "daemon/pages/pages.h"
#include "proto/ident/data.h"

/* The criteria of the RGAA 4.1, in their order: number; yes, no or none (not applicable); what is
 * wrong, in French and English. */
extern const struct data_table data_rgaa;
#define AUDITED_FR "26 décembre 2026"
#define AUDITED_EN "26 December 2026"

/* --- legal notice --- */

/* what: ours; who: a setting. */
static void write_who(const struct page *p, const char *what, const char *who)
{
	html_write(p, "<div><dt>%s</dt><dd>", what);
	html_contact(p, *who ? who : say(p, "non renseigné", "not provided"));
	html_write(p, "</dd></div>\n");
}

static void write_contact(const struct page *p)
{
	const char *contact = p->imprint->contact;
	html_write(p, "<p>");
	html_contact(p, *contact ? contact : say(p, "Écrivez à l'éditeur du site, nommé dans les mentions légales.",
						 "Write to the publisher of this site, named in its legal notice."));
	html_write(p, "</p>\n");
}

void page_legal(const struct page *p)
{
	const char *title = say(p, "Mentions légales et contact", "Legal notice and contact");
	page_begin(p, title, TAB_NONE);
	html_write(p, "<h1>%s</h1>\n<div class=\"cols\">\n", title);
	html_card(p, say(p, "Qui publie ce site", "Who publishes this site"));
	html_write(p, "<dl class=\"facts\">\n");
	write_who(p, say(p, "Contact", "Contact"), p->imprint->contact);
	write_who(p, say(p, "Éditeur", "Publisher"), p->imprint->publisher);
	write_who(p, say(p, "Directeur ou directrice de la publication", "Publishing director"),
		  p->imprint->director);
	write_who(p, say(p, "Hébergeur", "Hosting"), p->imprint->hosting);
	html_write(p, "</dl>\n</section>\n<section class=\"card\">\n<h2>%s</h2>\n"
		   "<p>%s</p>\n<p>%s</p>\n</section>\n</div>\n",
		   say(p, "Données personnelles", "Personal data"),
		   say(p, "Ces pages ne déposent aucun cookie, n'appellent aucun autre site et ne conservent "
		       "aucune adresse IP. Elles ne montrent ni donateur, ni bénéficiaire, ni prix.",
		       "These pages set no cookies, contact no other site and store no IP addresses. They "
		       "show no donors, recipients or prices."),
		   say(p, "Les chiffres sont réutilisables sous Licence Ouverte 2.0.",
		       "The figures may be used under the Open Licence 2.0 (Etalab)."));
	page_end(p, "");
}

/* --- accessibility --- */

struct rating {
	unsigned good, bad;
};

static struct rating rate(void)
{
	struct rating r = { 0, 0 };
	for (unsigned i = 0; i < data_rgaa.count; i++) {
		const struct data_row row = data_row(&data_rgaa, i);
		r.good += !strcmp(row.cell[1], "yes");
		r.bad += !strcmp(row.cell[1], "no");
	}
	return r;
}

const char *page_conformity(const struct page *p)
{
	const struct rating r = rate();
	if (r.good < r.bad)
		return say(p, "non conforme", "not compliant");
	return r.bad ? say(p, "partiellement conforme", "partially compliant") :
	       say(p, "totalement conforme", "fully compliant");
}

static void write_result(const struct page *p)
{
	const struct rating r = rate();
	char percent[NUMBER_ROOM];
	html_write(p, "<h2>%s <strong>%s</strong></h2>\n<p>",
		   say(p, "RGAA 4.1\u00a0:", "RGAA 4.1:"), page_conformity(p));
	html_write(p, say(p, "%s des critères applicables sont respectés (%u sur %u).</p>\n",
			  "%s of the criteria that apply are met (%u of %u).</p>\n"),
		   html_percent(p, r.good, r.good + r.bad, percent), r.good, r.good + r.bad);
	if (!r.bad)
		return;
	html_write(p, "<h3>%s</h3>\n<ul>\n", say(p, "Contenus non accessibles", "Content that is not accessible"));
	for (unsigned i = 0; i < data_rgaa.count; i++) {
		const struct data_row row = data_row(&data_rgaa, i);
		if (!strcmp(row.cell[1], "no"))
			html_write(p, say(p, "<li>Critère %s\u00a0: %s</li>\n", "<li>Criterion %s: %s</li>\n"),
				   row.cell[0], say(p, row.cell[2], row.cell[3]));
	}
	html_write(p, "</ul>\n");
}

static void write_audit(const struct page *p)
{
	html_write(p, "<h2>%s</h2>\n<p>%s</p>\n",
		   say(p, "Établissement de cette déclaration d'accessibilité",
		       "Preparation of this accessibility statement"),
		   say(p, "Les auteurs du logiciel ont passé en revue les critères le " AUDITED_FR
		       ", sur les chiffres, la page d'un appareil, la vérification d'un justificatif, les données "
		       "ouvertes, les mentions légales, cette page et une page d'erreur\u00a0: lecture du code, "
		       "Chromium à 320, 390 et 1\u00a0366 pixels, et axe-core. Le lecteur d'écran Orca\u00a043 n'a "
		       "été essayé que sur la présentation précédente. Aucun organisme indépendant n'a fait "
		       "d'audit. Technologies\u00a0: HTML, CSS, SVG et, pour vérifier un fichier, JavaScript. "
		       "L'annuaire des ateliers a été vérifié de même le 28 décembre 2026.",
		       "The authors of the software reviewed the criteria on " AUDITED_EN ", for the figures, "
		       "a device, the verification of a certificate, open data, the legal notice, this page and "
		       "an error page: by reading the code, with Chromium at 320, 390 and 1,366 pixels, and with "
		       "axe-core. The screen reader Orca 43 was tried only on the previous design. There has been "
		       "no independent audit. Technologies: HTML, CSS, SVG and, to verify a file, JavaScript. "
		       "The directory of workshops was reviewed in the same way on 28 December 2026."));
}

static void write_help(const struct page *p)
{
	html_write(p, "<h2>%s</h2>\n<p>%s</p>\n",
		   say(p, "Retour d'information et contact", "Feedback and contact"),
		   say(p, "Un contenu vous est inaccessible\u00a0? Contactez-nous pour l'obtenir sous une autre "
		       "forme\u00a0:", "If you cannot access some content, contact us to get it in another format:"));
	write_contact(p);
	html_write(p, "</section>\n<section class=\"card\">\n<h2>%s</h2>\n<p>%s</p>\n"
		   "<p><a href=\"https://formulaire.defenseurdesdroits.fr/\">%s</a></p>\n"
		   "<p>%s</p>\n", say(p, "Voies de recours", "Enforcement procedure"),
		   say(p, "Sans réponse satisfaisante, vous pouvez saisir le Défenseur des droits, par son "
		       "formulaire, par l'un de ses délégués ou par courrier gratuit.",
		       "If you get no satisfactory answer, you can complain to the Défenseur des droits (the French "
		       "ombudsman) online, through one of its delegates, or by freepost."),
		   say(p, "Formulaire du Défenseur des droits", "Online complaint form"),
		   "Défenseur des droits, Libre réponse 71120, 75342 Paris CEDEX 07");
}

void page_accessibility(const struct page *p)
{
	const char *title = say(p, "Déclaration d'accessibilité", "Accessibility statement");
	page_begin(p, title, TAB_NONE);
	html_write(p, "<h1>%s</h1>\n<p>", title);
	html_text(p, *p->imprint->publisher ? p->imprint->publisher : p->site);
	html_write(p, "%s</p>\n",
		   say(p, " s'engage à rendre ces pages accessibles, conformément à l'article 47 de la loi "
		       "n°\u00a02005-102 du 11 février 2005.",
		       " commits to making these pages accessible, under article 47 of French law n° 2005-102 of "
		       "11 February 2005."));
	html_write(p, "<div class=\"cols\">\n<div class=\"stack\">\n<section class=\"card\">\n");
	write_result(p);
	html_write(p, "</section>\n<section class=\"card\">\n");
	write_audit(p);
	html_write(p, "</section>\n</div>\n<div class=\"stack\">\n<section class=\"card\">\n");
	write_help(p);
	html_write(p, "</section>\n</div>\n</div>\n");
	page_end(p, "");
}
