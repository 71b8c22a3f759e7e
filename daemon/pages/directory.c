/* The public directory of workshops, as a page and as CSV. It shows no stock and no volume. */
#include "daemon/pages/directory.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/pages/assets.h"
#include "daemon/pages/communes.h"
#include "proto/base/bytes.h"
#include "proto/base/csv_write.h"
#include "proto/calendar/neighbours.h"
#include "proto/redaction/name.h"
#include "proto/wire/event.pb-c.h"

/* Further workshops of the neighbouring départements are shown on request. */
#define NEIGHBOURS_SHOWN 3

struct directory {
	const struct page *page;
	const struct facts_directory *facts;
	const char *query;
	int chosen;                         /* for place_at(); -1: no département is chosen */
	enum nearness nearness[PLACES_MAX]; /* indexed like place_at() */
	unsigned count[NEAR_OTHER + 1];     /* workshops */
	bool has_town[PLACES_MAX];          /* A commune there has the name in the query. */
	unsigned towns;                     /* the number of such départements */
};

/* Active workshops come first. An unknown département sorts last. */
static int compare_entries(const void *left, const void *right)
{
	const struct facts_entry *a = left, *b = right;
	char x[NAME_FOLDED_SIZE], y[NAME_FOLDED_SIZE];
	if (a->is_active != b->is_active)
		return a->is_active ? -1 : 1;
	const int order = strcmp(*a->department ? a->department : "~",
				 *b->department ? b->department : "~");
	if (order)
		return order;
	name_fold(a->title, x);
	name_fold(b->title, y);
	return strcmp(x, y);
}

static enum nearness nearness_of(const struct directory *d, const struct facts_entry *e)
{
	const int at = d->chosen < 0 ? -1 : place_find(e->department);
	return at < 0 ? NEAR_OTHER : d->nearness[at];
}

static void find_neighbours(struct directory *d)
{
	struct distances borders;
	distances_measure(place_at((unsigned)d->chosen).code, &borders);
	for (unsigned i = 0; i < places_number(); i++)
		d->nearness[i] = distances_get(&borders, place_at(i).code) == 1 ? NEAR_NEIGHBOUR
										: NEAR_OTHER;
	d->nearness[d->chosen] = NEAR_CHOSEN;
}

/* --- one workshop --- */

const char *directory_list_types(const struct page *p, unsigned types,
				 char out[DIRECTORY_TYPES_SIZE])
{
	static const struct {
		Trac__DeviceType type;
		const char *french, *english;
	} name[] = {
		{ TRAC__DEVICE_TYPE__LAPTOP, "portables", "laptops" },
		{ TRAC__DEVICE_TYPE__DESKTOP, "fixes", "desktops" },
		{ TRAC__DEVICE_TYPE__TABLET, "tablettes", "tablets" },
		{ TRAC__DEVICE_TYPE__SMARTPHONE, "smartphones", "smartphones" },
		{ TRAC__DEVICE_TYPE__SCREEN, "écrans", "screens" },
		{ TRAC__DEVICE_TYPE__PRINTER, "imprimantes", "printers" },
		{ TRAC__DEVICE_TYPE__SERVER, "serveurs", "servers" },
		{ TRAC__DEVICE_TYPE__NETWORK_DEVICE, "équipements réseau", "network devices" },
		{ TRAC__DEVICE_TYPE__CONSOLE, "consoles", "consoles" },
		{ TRAC__DEVICE_TYPE__DEVICE_OTHER, "autres appareils", "other devices" },
	};
	const char *word[sizeof name / sizeof *name];
	unsigned count = 0;
	for (unsigned i = 0; i < sizeof name / sizeof *name; i++) {
		if (types >> name[i].type & 1)
			word[count++] = say(p, name[i].french, name[i].english);
	}
	*out = '\0';
	for (unsigned i = 0; i < count; i++) {
		const size_t used = strlen(out);
		const char *gap = i + 1 < count ? ", " : say(p, " et ", " and ");
		snprintf(out + used, DIRECTORY_TYPES_SIZE - used, "%s%s", i ? gap : "", word[i]);
	}
	if (!strncmp(out, "é", 2))
		out[1] = "É"[1];
	else
		*out = (char)toupper((unsigned char)*out);
	return out;
}

/* The result is safe in an attribute. */
static void encode_argument(struct buffer *out, const char *text)
{
	for (const unsigned char *at = (const unsigned char *)text; *at; at++)
		write_format(out, *at < 128 && isalnum(*at) ? "%c" : "%%%02X", *at);
}

static void write_mail_link(const struct page *p, const struct facts_entry *e, const char *address,
			    const char *icon, const char *text)
{
	html_write(p, "<a class=\"button\" href=\"mailto:%s?subject=", address);
	encode_argument(p->out, text);
	encode_argument(p->out, " – ");
	encode_argument(p->out, e->title);
	html_write(p, "\"%s>%s<span class=\"unseen\">%s", icon, text, say(p, "\u00a0: ", ": "));
	html_text(p, e->title);
	html_write(p, "</span></a>\n");
}

static void write_activity(const struct page *p, const struct facts_entry *e)
{
	char month[NUMBER_ROOM];
	if (e->is_active)
		html_write(p, "<span class=\"badge ok\">%s ", say(p, "Actif en", "Active in"));
	else
		html_write(p, "<span class=\"badge\"" ICON("clock-history") ">%s",
			   e->last_month ? say(p, "Dernière activité\u00a0: ", "Last activity: ")
					 : say(p, "Pas encore d'activité", "No activity yet"));
	html_write(p, "%s</span>", e->last_month ? html_month(p, e->last_month, month) : "");
}

/* The links write to the hub if the workshop publishes no mail address. */
static void write_contact(const struct page *p, const struct facts_entry *e)
{
	char address[NOTICE_MAX + 1];
	const bool is_direct = contact_find_mail(e->contact, address);
	const bool has_links = is_direct || contact_find_mail(p->imprint->contact, address);
	html_write(p, "<div><dt>Contact</dt><dd>");
	html_contact(p, *e->contact ? e->contact : say(p, "Non publié", "Not published"));
	if (*e->hours) {
		html_write(p, " <small>");
		html_text(p, e->hours);
		html_write(p, "</small>");
	}
	if (has_links && !is_direct)
		html_write(p, " <small>%s</small>",
			   say(p, "Le hub lui transmet votre message.",
			       "The hub forwards your message."));
	html_write(p, "</dd></div>\n</dl>\n");
	if (!has_links)
		return;
	html_write(p, "<div class=\"actions\">");
	write_mail_link(p, e, address, ICON("gift"),
			say(p, "Donner du matériel", "Donate equipment"));
	write_mail_link(p, e, address, ICON("laptop"),
			say(p, "Demander un appareil", "Request a device"));
	html_write(p, "</div>\n");
}

void directory_write_entry(const struct page *p, const struct facts_entry *e)
{
	char commune[COMMUNE_TITLE_SIZE], place[64], accepts[DIRECTORY_TYPES_SIZE];
	html_write(p, "<section class=\"card\"><header><div><h3>");
	html_text(p, e->title);
	html_write(p, "</h3><small>");
	html_text(p, commune_title(e->commune, commune));
	html_write(p, "%s", *commune ? ", " : "");
	html_text(p, *e->department ? place_title(e->department, place)
				    : say(p, "Lieu non indiqué", "Place not stated"));
	html_write(p, "</small></div>");
	write_activity(p, e);
	html_write(p, "</header>\n<dl class=\"facts\">\n<div><dt>%s</dt><dd>",
		   say(p, "Accepte", "Accepts"));
	html_text(p, *directory_list_types(p, e->accepts, accepts)
			     ? accepts
			     : say(p, "Pas indiqué", "Not stated"));
	html_write(p, "</dd></div>\n");
	write_contact(p, e);
	html_write(p, "</section>\n");
}

/* --- the lists --- */

static void write_heading(const struct page *p, bool is_visible, const char *text)
{
	html_write(p, "<h2%s>", is_visible ? "" : " class=\"unseen\"");
	html_text(p, text);
	html_write(p, "</h2>\n");
}

static void write_empty(const struct page *p, const char *title, const char *advice)
{
	html_write(p,
		   "<div class=\"card empty\"><span class=\"tile big\"%s></span>"
		   "<p><strong>%s</strong> <small>%s</small></p></div>\n",
		   ICON("geo-alt"), title, advice);
}

/* Writes the workshops that have the name in the query, or that are in the département of a town
 * with that name. Returns false if there is none. */
static bool write_matches(const struct directory *d)
{
	const struct facts_entry *first = d->facts->entry;
	unsigned count = 0;
	for (const struct facts_entry *e = first; *d->query && e < first + d->facts->count; e++) {
		const int at = place_find(e->department);
		if (!name_occurs(e->title, d->query) && (at < 0 || !d->has_town[at]))
			continue;
		if (count++ == 0)
			write_heading(d->page, false, d->query);
		directory_write_entry(d->page, e);
	}
	return count > 0;
}

static void write_all(const struct directory *d)
{
	const struct page *p = d->page;
	const struct facts_entry *first = d->facts->entry;
	char place[64];
	if (*d->query)
		write_empty(p, say(p, "Aucun département ne correspond", "No département matches"),
			    say(p, "Tapez un code postal, ou le numéro ou le nom d'un département.",
				"Type a postal code, or the number or name of a département."));
	else if (!d->facts->count)
		write_empty(p, say(p, "Aucun atelier pour l'instant", "No workshop yet"),
			    say(p, "Les ateliers apparaissent ici dès qu'ils rejoignent le réseau.",
				"Workshops appear here as soon as they join the network."));
	for (const struct facts_entry *e = first; e < first + d->facts->count; e++) {
		const char *group = !e->is_active
					    ? say(p, "Sans activité récente", "Not active lately")
				    : *e->department ? place_title(e->department, place)
						     : say(p, "Ailleurs", "Elsewhere");
		/* The first card overlaps the dark band, which has no room for a heading. */
		if (e == first || e->is_active != e[-1].is_active
		    || (e->is_active && strcmp(e->department, e[-1].department) != 0))
			write_heading(p, e > first || *d->query, group);
		directory_write_entry(p, e);
	}
}

static void write_neighbours(const struct directory *d)
{
	const struct page *p = d->page;
	const unsigned count = d->count[NEAR_NEIGHBOUR];
	unsigned written = 0;
	write_heading(p, true,
		      say(p, "Dans les départements voisins", "In the neighbouring départements"));
	for (uint32_t i = 0; i < d->facts->count; i++) {
		if (nearness_of(d, &d->facts->entry[i]) != NEAR_NEIGHBOUR)
			continue;
		if (written++ == NEIGHBOURS_SHOWN)
			html_write(p,
				   "<details><summary>%s (%u)</summary>\n<div class=\"stack\">\n",
				   say(p, "Voir les autres voisins", "Show the other neighbours"),
				   count - NEIGHBOURS_SHOWN);
		directory_write_entry(p, &d->facts->entry[i]);
	}
	if (count > NEIGHBOURS_SHOWN)
		html_write(p, "</div></details>\n");
}

static void write_nearby(const struct directory *d)
{
	const struct page *p = d->page;
	write_heading(p, false, place_at((unsigned)d->chosen).name);
	if (!d->count[NEAR_CHOSEN])
		write_empty(p,
			    say(p, "Aucun atelier dans ce département",
				"No workshop in this département"),
			    d->count[NEAR_NEIGHBOUR]
				    ? say(p, "Voici les plus proches.",
					  "These are the nearest ones.")
				    : say(p, "Les départements voisins n'en ont pas non plus.",
					  "The neighbouring départements have none either."));
	for (uint32_t i = 0; i < d->facts->count; i++) {
		if (nearness_of(d, &d->facts->entry[i]) == NEAR_CHOSEN)
			directory_write_entry(p, &d->facts->entry[i]);
	}
	if (d->count[NEAR_NEIGHBOUR])
		write_neighbours(d);
}

static void write_list(const struct directory *d)
{
	const struct page *p = d->page;
	char lang[16];
	html_write(p, "<div class=\"stack\">\n");
	if (d->chosen >= 0)
		write_nearby(d);
	else if (!write_matches(d))
		write_all(d);
	html_write(p, "<div class=\"actions\">");
	if (*d->query)
		html_write(p, "<a class=\"button quiet\" href=\"%s%s%s\">%s (%u)</a>\n", p->root,
			   &DIRECTORY_PATH[1], page_lang(p, lang),
			   say(p, "Tous les ateliers", "All workshops"), d->facts->count);
	html_write(p, "<a class=\"button quiet\" href=\"%s%s%s\" download%s>%s</a></div>\n</div>\n",
		   p->root, &DIRECTORY_CSV_PATH[1], say(p, "?lang=fr", ""), ICON("download"),
		   say(p, "La liste (CSV)", "The list (CSV)"));
}

/* --- the map and the advice --- */

/* The region of the chosen département, of the hub, or of all workshops; "" for France. */
static void choose_region(const struct directory *d, char out[4])
{
	const struct facts_directory *facts = d->facts;
	const int at = d->chosen >= 0 || !facts->count ? d->chosen
						       : place_find(facts->entry[0].department);
	*out = '\0';
	if (at >= 0)
		snprintf(out, 4, "R%.2s", place_at((unsigned)at).region);
	if (d->chosen >= 0)
		return;
	for (uint32_t i = 0; i < facts->count && *out; i++) {
		if (*facts->entry[i].department && !place_holds(out, facts->entry[i].department))
			*out = '\0';
	}
	if (place_exists(facts->region))
		memcpy(out, facts->region, 4);
}

static void write_map(const struct directory *d)
{
	const struct page *p = d->page;
	const unsigned count = d->chosen < 0 ? d->facts->count : d->count[NEAR_CHOSEN];
	char region[4];
	html_write(p, "<section class=\"card\">\n<header><h2>");
	if (d->chosen >= 0) {
		html_text(p, place_at((unsigned)d->chosen).name);
		html_write(p, "%s", say(p, "\u00a0: ", ": "));
	}
	html_write(p, "%u %s%s</h2></header>\n<small>", count, say(p, "atelier", "workshop"),
		   count > 1 || (!count && !p->french) ? "s" : "");
	if (d->count[NEAR_NEIGHBOUR])
		html_write(p,
			   say(p, "Et %u dans les départements voisins. ",
			       "And %u in the neighbouring départements. "),
			   d->count[NEAR_NEIGHBOUR]);
	html_write(p, "%s</small>\n",
		   say(p, "Choisissez un département sur la carte.",
		       "Choose a département on the map."));
	choose_region(d, region);
	directory_map(p, region, d->chosen < 0 ? NULL : d->nearness);
	html_write(p, "</section>\n");
}

static void write_template_link(const struct page *p, const char *path, const char *text)
{
	html_write(p,
		   "<div class=\"actions\"><a class=\"button\" href=\"%s%s?lang=%s\" download%s>",
		   p->root, path + 1, say(p, "fr", "en"), ICON("download"));
	html_write(p, "%s (CSV)</a></div>\n", text);
}

static void write_advice(const struct page *p)
{
	html_card(p, say(p, "Avant d'écrire", "Before you write"));
	html_write(p, "<p>%s</p>\n",
		   say(p,
		       "<strong>Vous donnez\u00a0?</strong> Joignez la liste de vos appareils. "
		       "Vous pourrez demander un justificatif d'effacement.",
		       "<strong>Are you donating?</strong> Attach the list of your devices. "
		       "You can ask for a certificate of erasure."));
	write_template_link(p, DONATION_CSV_PATH, say(p, "Modèle de liste", "List template"));
	html_write(
		p, "<p>%s</p>\n",
		say(p,
		    "<strong>Vous avez besoin d'un appareil\u00a0?</strong> Un CCAS, une mission "
		    "locale ou un conseiller numérique peut le demander pour vous.",
		    "<strong>Do you need a device?</strong> A social centre (CCAS), a mission "
		    "locale or a digital adviser can request it for you."));
	write_template_link(p, REQUEST_CSV_PATH, say(p, "Modèle de demande", "Request template"));
	html_write(p, "</section>\n");
}

/* --- the page --- */

static void write_hero(const struct page *p, const char *title, const char *query)
{
	html_write(p, "<div class=\"hero\"><div><h1>%s</h1>\n<p>%s</p></div>\n", title,
		   say(p, "Donnez du matériel ou demandez un appareil, près de chez vous.",
		       "Donate equipment or request a device, near you."));
	html_write(p,
		   "<section><form class=\"filter\" role=\"search\"><label>%s "
		   "<input name=\"q\" maxlength=\"%d\" value=\"",
		   say(p, "Commune, code postal ou département",
		       "Town, postal code or département"),
		   DIRECTORY_QUERY_MAX);
	html_text(p, query);
	html_write(p, "\"></label>\n");
	if (*p->lang)
		html_write(p, "<input type=\"hidden\" name=\"lang\" value=\"%s\">\n", p->lang);
	html_write(p, "<button>%s</button></form></section></div>\n", say(p, "Chercher", "Search"));
}

static void mark_commune(void *directory, const char *commune)
{
	struct directory *d = directory;
	char department[4];
	snprintf(department, sizeof department, "%.*s", strncmp(commune, "97", 2) ? 2 : 3, commune);
	const int at = place_find(department);
	if (at < 0 || d->has_town[at])
		return;
	d->has_town[at] = true;
	d->chosen = d->towns++ ? -1 : at;
}

void page_directory(const struct page *p, struct facts_directory *facts, const char *query)
{
	struct directory d = { p, facts, query, .chosen = place_search(query) };
	if (d.chosen < 0)
		commune_search(query, mark_commune, &d);
	const char *name = say(p, "Les ateliers", "Workshops");
	char title[128], place[64] = "", arguments[16] = "";
	qsort(facts->entry, facts->count, sizeof *facts->entry, compare_entries);
	if (d.chosen >= 0) {
		find_neighbours(&d);
		place_title(place_at((unsigned)d.chosen).code, place);
		snprintf(arguments, sizeof arguments, "q=%s&", place_at((unsigned)d.chosen).code);
	}
	for (uint32_t i = 0; i < facts->count; i++)
		d.count[nearness_of(&d, &facts->entry[i])]++;
	snprintf(title, sizeof title, "%s%s%s", name, *place ? ", " : "", place);
	page_begin(p, title, TAB_WORKSHOPS);
	write_hero(p, name, query);
	html_write(p, "<div class=\"cols directory\">\n");
	write_list(&d);
	html_write(p, "<div class=\"stack\">\n");
	write_map(&d);
	write_advice(p);
	html_write(p, "</div>\n</div>\n");
	page_end(p, arguments);
}

/* --- files --- */

static void write_row(const struct page *p, const struct facts_entry *e)
{
	char commune[COMMUNE_TITLE_SIZE], accepts[DIRECTORY_TYPES_SIZE], month[16] = "";
	if (e->last_month)
		snprintf(month, sizeof month, "%04u-%02u", e->last_month / 12u,
			 e->last_month % 12u + 1);
	const char *const cell[] = {
		e->title,
		e->commune,
		commune_title(e->commune, commune),
		e->department,
		directory_list_types(p, e->accepts, accepts),
		e->contact,
		e->hours,
		month,
	};
	for (unsigned i = 0; i < sizeof cell / sizeof *cell; i++) {
		if (i)
			write_u8(p->out, p->french ? ';' : ',');
		csv_write(p->out, cell[i]);
	}
	write_format(p->out, "\r\n");
}

/* Like the other downloads, the file is French only if its address asks for that. */
void page_directory_csv(const struct page *p, struct facts_directory *d)
{
	struct page file = *p;
	file.french = !strcmp(p->lang, "fr");
	qsort(d->entry, d->count, sizeof *d->entry, compare_entries);
	write_format(
		p->out, "%s\r\n",
		say(&file,
		    BYTE_ORDER_MARK "Atelier;Code INSEE;Commune;Département;Accepte;"
				    "Contact;Horaires;Dernière activité",
		    "title,commune,commune_name,department,accepts,contact,hours,last_active"));
	for (uint32_t i = 0; i < d->count; i++)
		write_row(&file, &d->entry[i]);
}

void page_template_csv(const struct page *p, const char *path)
{
	const char *donation = say(p,
				   "Numéro de série;IMEI;N° d'inventaire;Année de mise en service;"
				   "Date de réforme;Marque;Modèle;Type d'appareil",
				   "Serial number,IMEI,Inventory number,Year put in service,"
				   "Retirement date,Manufacturer,Model name,Type");
	const char *request =
		say(p, "Référence;Nom;Prescripteur;Type d'appareil;Public;Commune;Urgent",
		    "Reference,Name,Prescriber,Device type,Target group,Commune,Urgent");
	write_format(p->out, "%s%s\r\n", say(p, BYTE_ORDER_MARK, ""),
		     strcmp(path, REQUEST_CSV_PATH) != 0 ? donation : request);
}
