/* Prints the summary of a receipt's devices. Each number has its name in `data-count`. */
#include "daemon/pages/gift.h"

#include <stdio.h>
#include <string.h>

#include "daemon/pages/assets.h"
#include "daemon/pages/dashboard.h"
#include "daemon/pages/directory.h"

/* A phrase in French and in English, each in the singular and the plural. */
struct phrase {
	const char *fr_one, *fr_many, *en_one, *en_many;
};

static const struct phrase types[LOT_TYPES + 1] = {
	{ "appareil", "appareils", "device", "devices" },
	{ "ordinateur fixe", "ordinateurs fixes", "desktop", "desktops" },
	{ "ordinateur portable", "ordinateurs portables", "laptop", "laptops" },
	{ "tablette", "tablettes", "tablet", "tablets" },
	{ "téléphone", "téléphones", "phone", "phones" },
	{ "écran", "écrans", "screen", "screens" },
	{ "imprimante", "imprimantes", "printer", "printers" },
	{ "serveur", "serveurs", "server", "servers" },
	{ "équipement réseau", "équipements réseau", "network device", "network devices" },
	{ "console", "consoles", "console", "consoles" },
	{ "autre appareil", "autres appareils", "other device", "other devices" },
	{ "disque", "disques", "disk", "disks" },
};

struct finding {
	const char *key, *class;
	struct phrase text;
};

/* In the order of enum donor_trouble, with the keys of the certificate's JSON. */
static const struct finding troubles[TROUBLES] = {
	{ "left_with_data",
	  "risk",
	  { "parti sans effacement enregistré", "partis sans effacement enregistré",
	    "left without a recorded wipe", NULL } },
	{ "left_unknown",
	  "risk",
	  { "parti sans effacement enregistré (disques inconnus)",
	    "partis sans effacement enregistré (disques inconnus)",
	    "left without a recorded wipe (disks unknown)", NULL } },
	{ "erasure_failed",
	  "risk",
	  { "dont l'effacement a échoué", NULL, "whose erasure failed", NULL } },
	{ "erasure_doubtful",
	  "risk",
	  { "dont l'effacement est douteux", NULL, "whose erasure is doubtful", NULL } },
	{ "erasure_too_low",
	  "risk",
	  { "effacé à un niveau insuffisant", "effacés à un niveau insuffisant",
	    "erased less thoroughly than required", NULL } },
	{ "lost", "warn", { "perdu ou volé", "perdus ou volés", "lost or stolen", NULL } },
	{ "never_arrived",
	  "warn",
	  { "annoncé, mais non arrivé", "annoncés, mais non arrivés", "announced, but not received",
	    NULL } },
	{ "on_the_way",
	  "warn",
	  { "en route vers un autre atelier", NULL, "on the way to another workshop", NULL } },
	{ "given_back",
	  "warn",
	  { "dont un disque vous a été rendu sans effacement enregistré", NULL,
	    "with a disk that was returned to you without a recorded wipe", NULL } },
	{ "not_erased_yet",
	  "risk",
	  { "encore sans effacement enregistré", NULL, "with no recorded wipe yet", NULL } },
	{ "other_serial",
	  "warn",
	  { "dont le numéro de série diffère de votre liste", NULL,
	    "whose serial number differs from your list", NULL } },
	{ "disputed",
	  "warn",
	  { "que deux ateliers déclarent détenir", NULL, "that two workshops claim to have",
	    NULL } },
};

static const struct finding fates[DONOR_FATES] = {
	[DONOR_WITH_USER] = { "with_user",
			      "q4",
			      { "remis pour un nouvel usage", NULL, "handed over for a new use",
				NULL } },
	[DONOR_READY] = { "ready",
			  "q3",
			  { "disponible à l'atelier", "disponibles à l'atelier",
			    "ready at the workshop", NULL } },
	[DONOR_IN_WORK] = { "in_work",
			    "q1",
			    { "en cours à l'atelier", NULL, "in progress at the workshop", NULL } },
	[DONOR_IN_TRANSIT] = { "in_transit",
			       "q2",
			       { "entre deux ateliers", NULL, "between two workshops", NULL } },
	[DONOR_DISMANTLED] = { "dismantled",
			       "other",
			       { "démonté pour pièces", "démontés pour pièces",
				 "dismantled for parts", NULL } },
	[DONOR_WASTE] = { "waste",
			  "other",
			  { "remis à la filière de recyclage", NULL, "sent for recycling", NULL } },
	[DONOR_REFUSED] = { "refused",
			    "other",
			    { "refusé par l'atelier", "refusés par l'atelier",
			      "refused by the workshop", NULL } },
	[DONOR_LOST] = { "gone",
			 "unknown",
			 { "perdu ou volé", "perdus ou volés", "lost or stolen", NULL } },
};
static const enum donor_fate fate_order[] = { DONOR_WITH_USER,  DONOR_READY,      DONOR_IN_WORK,
					      DONOR_IN_TRANSIT, DONOR_DISMANTLED, DONOR_WASTE,
					      DONOR_REFUSED,    DONOR_LOST };
#define FATES_SHOWN (sizeof fate_order / sizeof *fate_order)

static const struct finding reused = { "used",
				       "q4",
				       { "réemployé ou disponible", "réemployés ou disponibles",
					 "reused or ready", NULL } };

/* A plural of NULL is the same as its singular. */
static const char *inflect(const struct page *p, unsigned count, struct phrase w)
{
	if (p->french)
		return count > 1 && w.fr_many ? w.fr_many : w.fr_one;
	return count != 1 && w.en_many ? w.en_many : w.en_one;
}
#define INFLECT(p, count, ...) inflect(p, count, (struct phrase){ __VA_ARGS__ })

const char *gift_name_type(const struct page *p, unsigned type, unsigned count)
{
	return inflect(p, count, types[type <= LOT_TYPES ? type : 0]);
}

int facts_gift_read(struct span bytes, struct facts_gift *out)
{
	if (bytes.size != sizeof *out)
		return -1;
	memcpy(out, bytes.data, sizeof *out);
	out->workshop[TITLE_MAX] = out->contact[NOTICE_MAX] = out->carbon_source[TITLE_MAX] = '\0';
	return 0;
}

static void write_count(const struct page *p, const char *key, unsigned count, const char *text)
{
	html_write(p, "<b data-count=\"%s\">%u</b> %s", key, count, text);
}

/* Writes "Lines 22 and 25 of the receipt." */
static void write_lines(const struct page *p, const struct facts_gift *g, enum gift_mark mark)
{
	unsigned left = 0;
	for (unsigned i = 0; i < EVENT_LIST_MAX; i++)
		left += (g->line[i] & mark) != 0;
	html_write(p, "%s ", INFLECT(p, left, "Ligne", "Lignes", "Line", "Lines"));
	for (unsigned i = 0; i < EVENT_LIST_MAX; i++) {
		if (!(g->line[i] & mark))
			continue;
		left--;
		html_write(p, "%u%s", i + 1, left > 1 ? ", " : left ? say(p, " et ", " and ") : "");
	}
	html_write(p, "%s", say(p, " du récépissé. ", " of the receipt. "));
}

/* --- the top of the page --- */

static void write_title(const struct page *p, const struct facts_gift *g)
{
	const struct donor_summary *s = &g->total;
	const unsigned given = s->fate[DONOR_WITH_USER], erased = s->clean + s->loose_clean;
	if (s->left_unproved)
		html_write(p, "%u %s", s->left_unproved,
			   INFLECT(p, s->left_unproved, "appareil est parti sans effacement prouvé",
				   "appareils sont partis sans effacement prouvé",
				   "device left without a proved erasure",
				   "devices left without a proved erasure"));
	else if (given)
		html_write(p, "%u %s", given,
			   INFLECT(p, given, "de vos appareils a une seconde vie",
				   "de vos appareils ont une seconde vie",
				   "of your devices has a second life",
				   "of your devices have a second life"));
	/* Nothing is known about the data of a device that is missing or was removed. */
	else if (erased && erased == s->with_disk + s->loose && !g->withdrawn && !g->shortfall
		 && !s->fate[DONOR_NOT_ARRIVED] && !s->trouble[__builtin_ctz(TROUBLE_BACK)])
		html_write(p, "%s",
			   say(p, "Chaque disque enregistré a été effacé ou détruit",
			       "Every recorded disk was wiped or destroyed"));
	else if (s->arrived + s->loose)
		html_write(p, "%s", say(p, "Votre don est arrivé", "Your gift has arrived"));
	else
		html_write(p, "%s",
			   say(p, "Aucune arrivée ne figure plus sur ce récépissé",
			       "This receipt no longer lists any arrival"));
}

static void write_thanks(const struct page *p, const struct facts_gift *g)
{
	const unsigned all = g->total.arrived + g->total.loose;
	char first[NUMBER_ROOM], last[NUMBER_ROOM];
	html_write(p, "%s", say(p, "Merci pour votre don (", "Thank you for your gift ("));
	for (unsigned i = 0, done = 0; i <= LOT_TYPES; i++) {
		const unsigned count = i < LOT_TYPES ? g->total.type[i] : g->total.loose;
		if (count && done)
			html_write(p, "%s", done + count < all ? ", " : say(p, " et ", " and "));
		if (count)
			html_write(p, "%u %s", count, gift_name_type(p, i, count));
		done += count;
	}
	html_write(p, "%s", say(p, "), reçu par ", "), received by "));
	html_text(p, g->workshop);
	if (strcmp(html_day(p, g->first_ms, first), html_day(p, g->last_ms, last)) != 0)
		html_write(p, say(p, " du %s au %s", " from %s to %s"), first, last);
	else if (g->first_ms)
		html_write(p, say(p, " le %s", " on %s"), first);
	html_write(p, ".");
}

static void begin_figure(const struct page *p, const char *key, unsigned count, const char *text)
{
	html_write(p, "<li><strong data-count=\"%s\">%u</strong> %s <small>", key, count, text);
}

static void write_figures(const struct page *p, const struct donor_summary *s)
{
	html_write(p, "<ul class=\"figures\">");
	if (s->announced) {
		begin_figure(p, "announced", s->announced,
			     INFLECT(p, s->announced, "annoncé", "annoncés", "announced", NULL));
		html_write(p, "%s</small></li>\n", say(p, "sur votre liste", "on your list"));
	}
	begin_figure(p, "arrived", s->arrived,
		     INFLECT(p, s->arrived, "arrivé", "arrivés", "arrived", NULL));
	if (s->announced && s->extra)
		html_write(p, say(p, "dont %u hors de la liste", "including %u not on the list"),
			   s->extra);
	else if (s->announced)
		html_write(p, say(p, "sur %u", "of %u"), s->announced);
	html_write(p, "</small></li>\n");
	begin_figure(p, "erased", s->clean,
		     INFLECT(p, s->clean, "enregistré comme effacé", "enregistrés comme effacés",
			     "recorded as erased", NULL));
	html_write(p, say(p, "sur %u à effacer", "of %u to erase"), s->with_disk);
	html_write(p, "</small></li>\n");
	begin_figure(p, reused.key, s->used, inflect(p, s->used, reused.text));
	if (s->fate[DONOR_WITH_USER])
		html_write(p, say(p, "dont %u déjà remis", "including %u handed over"),
			   s->fate[DONOR_WITH_USER]);
	html_write(p, "</small></li></ul>\n");
}

static const struct finding *describe_fate(const struct facts_gift *g, enum donor_fate fate)
{
	return g->is_small && fate == DONOR_READY ? &reused : &fates[fate];
}

/* `key` names the number that is 1 once the step is done. */
static void write_step(const struct page *p, const char *key, const char *class, const char *icon,
		       const char *title, const char *text)
{
	html_write(p, "<section class=\"card choice\" data-step=\"%s\">", key);
	html_write(p, "<span class=\"tile big %s\"%s></span>", class, icon);
	html_write(p, "<h2>%s</h2><p>%s</p></section>\n", title, text);
}

static void write_erasure_step(const struct page *p, const struct donor_summary *s)
{
	const char *how = say(p, "L'effacement a été vérifié, rapport de logiciel à l'appui.",
			      "The erasure was verified, and cites the report of a tool.");
	if (s->caveat[CAVEAT_UNVERIFIED])
		how = say(p, "Selon l'atelier. L'effacement n'a pas été vérifié.",
			  "According to the workshop. The erasure was not verified.");
	else if (s->caveat[CAVEAT_UNREPORTED] || !s->wipes)
		how = say(p, "Selon l'atelier, sans rapport de logiciel.",
			  "According to the workshop, without the report of a tool.");
	if (s->clean)
		write_step(p, "erased", "ok", ICON("shield-fill-check"),
			   say(p, "Enregistré comme effacé", "Recorded as erased"), how);
	else if (!s->with_disk)
		write_step(p, "", "", ICON("hdd"), say(p, "Rien à effacer", "Nothing to erase"),
			   say(p, "L'atelier n'a enregistré aucun disque à effacer.",
			       "The workshop has recorded no disk to erase."));
	else
		write_step(p, s->trouble[__builtin_ctz(TROUBLE_WAITING)] ? "not_erased_yet" : "",
			   "risk", "",
			   s->left_unproved ? say(p, "Effacement non prouvé", "Erasure not proved")
					    : say(p, "Effacement attendu", "No recorded wipe yet"),
			   say(p, "Vos données sont peut-être encore lisibles.",
			       "Your data may still be readable."));
}

/* A single device has three steps in place of the figures. */
static void write_steps(const struct page *p, const struct facts_gift *g)
{
	const struct donor_summary *s = &g->total;
	size_t at = 0;
	while (at + 1 < FATES_SHOWN && !s->fate[fate_order[at]])
		at++;
	const struct finding *fate = describe_fate(g, fate_order[at]);
	html_write(p, "<div class=\"even gift\">");
	write_step(p, "arrived", "ok", ICON("inbox-fill"), say(p, "Arrivé", "Arrived"),
		   say(p, "L'atelier a enregistré son arrivée.",
		       "The workshop has recorded its arrival."));
	write_erasure_step(p, s);
	write_step(p, fate->key, s->used ? "ok" : "", ICON("laptop-fill"),
		   inflect(p, 1, fate->text),
		   s->used ? say(p, "Par discrétion, cette page ne dit ni à qui il va, ni quand.",
				 "For privacy, this page does not show who gets it, or when.")
			   : say(p, "C'est son dernier état enregistré.",
				 "This is its last recorded state."));
	html_write(p, "</div>\n");
}

static void write_notes(const struct page *p, const struct facts_gift *g)
{
	if (g->withdrawn) {
		html_write(p, "<div class=\"note warn\"><p>");
		write_count(p, "withdrawn", g->withdrawn,
			    INFLECT(p, g->withdrawn, "appareil retiré", "appareils retirés",
				    "device was removed", "devices were removed"));
		html_write(p, "%s</p></div>\n",
			   say(p, " de ce récépissé par l'atelier. Demandez-lui pourquoi.",
			       " from this receipt by the workshop. Ask the workshop why."));
	}
	if (g->shortfall) {
		html_write(p, "<div class=\"note warn\"><p>");
		write_count(p, "shortfall", g->shortfall,
			    INFLECT(p, g->shortfall, "autre appareil annoncé manquait",
				    "autres appareils annoncés manquaient",
				    "more announced device was missing",
				    "more announced devices were missing"));
		html_write(
			p, "%s</p></div>\n",
			say(p, " à la création du récépissé. Cette page ne suit pas ce matériel.",
			    " when the receipt was made. This page does not follow that equipment."));
	}
	if (!memchr(g->line, GIFT_LOCKED, sizeof g->line))
		return;
	html_write(p, "<div class=\"note warn\"><p><b>%s</b> ",
		   say(p, "Du matériel est à déverrouiller.", "Some equipment must be unlocked."));
	write_lines(p, g, GIFT_LOCKED);
	html_write(p, "%s</p></div>\n",
		   say(p,
		       "Retirez-le de votre compte ou levez son verrou, puis prévenez l'atelier.",
		       "Remove it from your account or release its lock, then tell the workshop."));
}

/* --- the cards --- */

#define ROW_END "</small></p></li>\n"

static void begin_row(const struct page *p, const char *class, const char *icon)
{
	html_write(p, "<li><span class=\"tile %s\"%s></span> <p><strong>", class, icon);
}

static void write_erased(const struct page *p, const struct facts_gift *g)
{
	const struct donor_summary *s = &g->total;
	const unsigned unreported = s->caveat[CAVEAT_UNREPORTED];
	begin_row(p, "ok", ICON("shield-fill-check"));
	write_count(p, "erased", s->clean,
		    INFLECT(p, s->clean, "appareil enregistré comme effacé",
			    "appareils enregistrés comme effacés", "device recorded as erased",
			    "devices recorded as erased"));
	if (g->sensitivity == TRAC__SENSITIVITY__PERSONAL_DATA)
		html_write(p, "%s",
			   say(p, " au niveau «\u00a0données personnelles\u00a0»",
			       " to the level for personal data"));
	html_write(p, "</strong> <small>");
	html_write(p,
		   say(p, "Disques effacés ou détruits\u00a0: %u. ",
		       "Disks wiped or destroyed: %u. "),
		   s->disks_erased);
	if (unreported)
		html_write(p,
			   say(p, "Dont %u selon l'atelier, sans rapport de logiciel. ",
			       "For %u, the workshop cites no report of a tool. "),
			   unreported);
	if (s->caveat[CAVEAT_UNVERIFIED])
		html_write(p,
			   say(p, "Effacement non vérifié pour %u. ",
			       "For %u, the erasure was not verified. "),
			   s->caveat[CAVEAT_UNVERIFIED]);
	if (s->caveat[CAVEAT_NOT_PERSONAL])
		html_write(p,
			   say(p, "Pour %u, le niveau ne suffirait pas à des données personnelles.",
			       "For %u, the level would not be enough for personal data."),
			   s->caveat[CAVEAT_NOT_PERSONAL]);
	html_write(p, ROW_END);
}

/* The steps of a single device already show whether it is erased or waiting. */
static bool needs_data_card(const struct donor_summary *s, bool is_single)
{
	bool is_needed = s->caveat[CAVEAT_NOT_PERSONAL] || (!is_single && s->with_disk + s->loose);
	for (unsigned i = 0; i < TROUBLES; i++)
		is_needed |= s->trouble[i] && !(is_single && 1u << i == TROUBLE_WAITING);
	return is_needed;
}

static void write_disks(const struct page *p, const struct facts_gift *g, enum gift_mark mark,
			enum donor_trouble trouble)
{
	unsigned count = 0;
	for (unsigned i = 0; i < EVENT_LIST_MAX; i++)
		count += g->line[i] == mark;
	if (!count)
		return;
	begin_row(p, "risk", "");
	html_write(p, "%u %s %s</strong> <small>", count, gift_name_type(p, LOT_TYPES, count),
		   inflect(p, count, troubles[__builtin_ctz(trouble)].text));
	write_lines(p, g, mark);
	html_write(p, ROW_END);
}

static void write_data(const struct page *p, const struct facts_gift *g)
{
	const struct donor_summary *s = &g->total;
	html_card(p, say(p, "Vos données", "Your data"));
	html_write(p, "<ul class=\"rows\">\n");
	if (s->clean)
		write_erased(p, g);
	if (s->loose) {
		begin_row(p, s->loose_clean == s->loose ? "ok" : "risk", "");
		write_count(p, "disks_erased", s->loose_clean, say(p, "sur ", "of "));
		write_count(p, "disks", s->loose, "</strong> <small>");
		html_write(p, "%s" ROW_END,
			   say(p, "Disques donnés seuls qui sont effacés ou détruits.",
			       "Loose disks that are erased or destroyed."));
		write_disks(p, g, GIFT_DISK_FAILED, TROUBLE_FAILED);
		write_disks(p, g, GIFT_DISK_DOUBTED, TROUBLE_DOUBT);
	}
	for (unsigned i = 0; i < TROUBLES; i++) {
		if (!s->trouble[i])
			continue;
		begin_row(p, troubles[i].class, "");
		write_count(p, troubles[i].key, s->trouble[i], gift_name_type(p, 0, s->trouble[i]));
		html_write(p, " %s</strong> <small>", inflect(p, s->trouble[i], troubles[i].text));
		if (1u << i == TROUBLE_ABSENT) {
			write_lines(p, g, GIFT_MISSING);
			html_write(
				p, "%s",
				say(p,
				    "Ce matériel est-il resté chez vous, ou arrivé sous un autre numéro\u00a0? "
				    "Voyez avec l'atelier.",
				    "Do you still have this equipment, or did it arrive under another number? "
				    "Check with the workshop."));
		}
		html_write(p, ROW_END);
	}
	html_write(p, "</ul>\n</section>\n");
}

static void write_fates(const struct page *p, const struct facts_gift *g)
{
	const struct donor_summary *s = &g->total;
	char text[160];
	html_card(p, say(p, "Ce que sont devenus vos appareils", "What became of your devices"));
	html_write(p, "<div><svg class=\"bar\" height=\"16\" aria-hidden=\"true\">");
	for (unsigned i = 0, before = 0; i < FATES_SHOWN; i++) {
		const unsigned from = before * 100 / s->arrived;
		before += s->fate[fate_order[i]];
		html_write(p, "<rect class=\"%s\" x=\"%u%%\" width=\"%u%%\" height=\"16\"/>",
			   describe_fate(g, fate_order[i])->class, from,
			   before * 100 / s->arrived - from);
	}
	html_write(p, "</svg></div><ul class=\"legend\">");
	for (unsigned i = 0; i < FATES_SHOWN; i++) {
		const struct finding *fate = describe_fate(g, fate_order[i]);
		const unsigned count = s->fate[fate_order[i]];
		snprintf(text, sizeof text, "<b data-count=\"%s\">%u</b> %s", fate->key, count,
			 inflect(p, count, fate->text));
		if (count)
			html_legend_item(p, fate->class, text);
	}
	html_write(p, "</ul>\n</section>\n");
}

static void write_carbon(const struct page *p, const struct facts_gift *g)
{
	char kilograms[NUMBER_ROOM];
	begin_row(p, "", ICON("tree"));
	html_write(p,
		   say(p, "Votre don\u00a0: environ %s\u00a0kg de CO2e évités",
		       "Your gift: about %s\u00a0kg of CO2e avoided"),
		   html_number(p, g->carbon_grams / 1000, kilograms));
	html_write(p, "</strong> <small>");
	html_write(p,
		   say(p, "Ordre de grandeur pour %u %s remis, si chacun remplace un achat neuf (",
		       "A rough estimate for %u %s handed over, if each replaces a new purchase ("),
		   g->carbon_devices, gift_name_type(p, 0, g->carbon_devices));
	html_text(p, g->carbon_source);
	html_write(p, ")." ROW_END);
}

static void write_effects(const struct page *p, const struct facts_gift *g,
			  const struct facts_figures *region)
{
	char lang[16];
	const size_t start = p->out->used;
	html_card(p, say(p, "À quoi sert un don", "What a gift achieves"));
	html_write(p, "<ul class=\"rows\">\n");
	const size_t empty = p->out->used;
	if (region)
		dashboard_write_share(p, region);
	if (g->carbon_grams)
		write_carbon(p, g);
	if (p->groups & GROUP_WORKSHOPS) {
		html_write(p, "<li><span class=\"tile\"%s></span> <p>", ICON("geo-alt"));
		html_write(p, "<a href=\"%s%s%s\">%s</a> <small>%s" ROW_END, p->root,
			   &DIRECTORY_PATH[1], page_lang(p, lang),
			   say(p, "Un autre appareil dort chez vous\u00a0?",
			       "Do you have another unused device?"),
			   say(p, "Trouvez l'atelier le plus proche.",
			       "Find the nearest workshop."));
	}
	if (p->out->used == empty)
		p->out->used = start;
	else
		html_write(p, "</ul>\n</section>\n");
}

static void write_certificate(const struct page *p, const struct facts_gift *g)
{
	char address[NOTICE_MAX + 1];
	if (g->has_closed) {
		page_write_closed(p, g->workshop);
		return;
	}
	html_write(
		p, "<section class=\"card next\">\n<header><h2>%s</h2></header>\n<p>%s</p>\n",
		say(p, "Une preuve à garder\u00a0?", "Do you need a proof to keep?"),
		say(p,
		    "Le justificatif signé donne le numéro de série et l'effacement de chaque appareil.",
		    "The signed certificate shows the serial number and the erasure of each device."));
	if (contact_find_mail(g->contact, address)) {
		html_write(p,
			   "<div class=\"actions\">"
			   "<a class=\"button primary\" href=\"mailto:%s\"%s>%s</a></div>",
			   address, ICON("envelope"),
			   say(p, "Demander le justificatif", "Ask for the certificate"));
	} else {
		html_write(p, "<p>%s ",
			   say(p, "Demandez-le à l'atelier.", "Ask the workshop for it."));
		html_contact(p, g->contact);
		html_write(p, "</p>");
	}
	html_write(p, "</section>\n");
}

/* --- the page --- */

static void write_doubts(const struct page *p, const struct facts_gift *g)
{
	if (g->is_small && g->total.used)
		html_write(
			p, "<div class=\"note\"" ICON("info-circle") "><p>%s</p></div>\n",
			say(p,
			    "Pour si peu d'appareils, cette page ne dit pas lesquels ont été remis, car "
			    "cela pourrait désigner un ménage.",
			    "For so few devices, this page does not show which have been handed over, "
			    "because that could identify a household."));
	page_write_unproved(p,
			    say(p, "Certains enregistrements de ce don ne sont pas prouvés.",
				"Some records of this gift are not proved."),
			    g->pending, g->void_, g->doubted);
}

static void write_progress(const struct page *p, const struct facts_gift *g,
			   const struct facts_figures *region)
{
	const struct donor_summary *s = &g->total;
	const bool is_single = s->arrived == 1 && !s->loose && !s->fate[DONOR_NOT_ARRIVED];
	const bool has_data = needs_data_card(s, is_single), has_fates = s->arrived && !is_single;
	html_hatch(p);
	html_write(p, "<div class=\"hero%s\"><div><h1>", s->left_unproved ? " risk" : "");
	write_title(p, g);
	html_write(p, "</h1>\n<p>");
	if (s->arrived + s->loose)
		write_thanks(p, g);
	html_write(p, "</p></div></div>\n");
	if (is_single)
		write_steps(p, g);
	else if (s->arrived + s->announced)
		write_figures(p, s);
	write_doubts(p, g);
	write_notes(p, g);
	html_write(p, "<div class=\"cols\"><div class=\"stack\">\n");
	if (has_data)
		write_data(p, g);
	if (has_fates)
		write_fates(p, g);
	else
		write_effects(p, g, region);
	html_write(p, "</div><div class=\"stack\">\n");
	if (has_fates)
		write_effects(p, g, region);
	write_certificate(p, g);
	html_write(p, "</div></div>\n<div class=\"note\"%s><p>%s</p></div>\n", ICON("patch-check"),
		   say(p,
		       "D'après les enregistrements que les ateliers ont transmis à ce jour. "
		       "Cette page ne couvre que les disques enregistrés. "
		       "Toute personne qui a ce lien voit cette page. "
		       "Elle ne nomme ni le donateur, ni les bénéficiaires.",
		       "Based on the records that the workshops have sent so far. "
		       "This page covers only the recorded disks. "
		       "Anyone who has this link can see this page. "
		       "It names neither the donor nor the recipients."));
}

static void write_absence(const struct page *p, const struct facts_gift *g)
{
	const char *title = say(p, "Ce suivi n'est pas encore disponible",
				"This page is not available yet");
	const char *advice = say(p, "Vérifiez l'adresse, ou réessayez demain.",
				 "Check the address, or try again tomorrow.");
	if (g->state != GIFT_UNKNOWN) {
		title = g->state == GIFT_CLOSED ? say(p, "L'atelier a fermé ce suivi",
						      "The workshop has closed this page")
						: say(p, "Ce don ne peut pas être compté ici",
						      "This gift cannot be counted here");
		advice = say(p, "Demandez un justificatif à l'atelier, ou adressez-vous au hub.",
			     "Ask the workshop for a certificate, or contact the hub.");
	}
	html_write(p, "<section class=\"card empty\"><span class=\"tile big\"%s></span>\n",
		   ICON("signpost-split"));
	html_write(p, "<h1>%s</h1>\n<p>%s ", title, advice);
	if (g->state != GIFT_UNKNOWN)
		html_contact(p, p->imprint->contact);
	html_write(p, "</p></section>\n");
	write_doubts(p, g);
}

void page_gift(const struct page *p, const struct facts_gift *g, const struct facts_figures *region)
{
	page_begin(p, say(p, "Votre don", "Your gift"), TAB_NONE);
	if (g->state == GIFT_OPEN)
		write_progress(p, g, region);
	else
		write_absence(p, g);
	page_end(p, "");
}
