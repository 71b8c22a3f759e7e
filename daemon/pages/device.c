/*
 * What someone who bought or received a device may know about it: the answer first, then what it
 * rests on. Whatever is not recorded is said to be so, and never taken for done.
 */
#include <stdio.h>
#include <string.h>

#include "daemon/pages/assets.h"
#include "daemon/pages/pages.h"
#include "proto/calendar/month.h"

/* --- words for the numbers of event.proto, in their order --- */

struct word {
	const char *french, *english;
};

static const struct word types[] = {
	{ "Appareil", "Device" }, { "Ordinateur fixe", "Desktop computer" },
	{ "Ordinateur portable", "Laptop" }, { "Tablette", "Tablet" },
	{ "Téléphone", "Smartphone" }, { "Écran", "Screen" }, { "Imprimante", "Printer" },
	{ "Serveur", "Server" }, { "Équipement réseau", "Network device" }, { "Console", "Console" },
};
static const struct word refurbished_titles[] = {
	{ "Votre appareil est reconditionné", "Your device is refurbished" },
	{ "Votre ordinateur est reconditionné", "Your computer is refurbished" },
	{ "Votre ordinateur est reconditionné", "Your computer is refurbished" },
	{ "Votre tablette est reconditionnée", "Your tablet is refurbished" },
	{ "Votre téléphone est reconditionné", "Your phone is refurbished" },
};
static const struct word disks[] = {
	{ "Disque", "Disk" }, { "Disque dur", "Hard disk" }, { "Disque SSD", "Solid-state disk" },
	{ "Disque SSD", "Solid-state disk" }, { "Mémoire interne", "Internal memory" },
	{ "Mémoire flash", "Flash memory" },
};
static const struct word techniques[] = {
	{ ", méthode non indiquée", ", method not stated" },
	{ ", par réécriture complète", ", by overwriting all of it" },
	{ ", par effacement de tous les blocs", ", by erasing all blocks" },
	{ ", en détruisant la clé de chiffrement", ", by destroying its encryption key" },
	{ ", par la commande d'effacement du disque", ", by the disk's own erase command" },
	{ ", par la commande d'effacement du disque", ", by the disk's own erase command" },
	{ ", par remise à l'état d'usine", ", by a factory reset" },
};

#define WORD(p, list, i) word_at(p, list, sizeof list / sizeof list[0], i)
/* The first word stands for what this version does not know. */
static const char *word_at(const struct page *p, const struct word *list, size_t count, unsigned i)
{
	const struct word *w = &list[i < count ? i : 0];
	return say(p, w->french, w->english);
}

/* --- the answer --- */

static bool is_gone(const struct facts_device *d)
{
	return d->stage == STAGE_LOST || d->stage == STAGE_STOLEN || d->stage == STAGE_ENDED;
}

static bool is_refurbished(const struct facts_device *d)
{
	return !is_gone(d) && d->refurbished_ms && d->refurbished == FACTS_YES && d->is_erased;
}

static const char *headline(const struct page *p, const struct facts_device *d)
{
	switch (d->stage) {
	case STAGE_STOLEN:
		return say(p, "Cet appareil est déclaré volé", "This device is reported stolen");
	case STAGE_LOST:
		return say(p, "Cet appareil est déclaré perdu", "This device is reported lost");
	case STAGE_ENDED:
		return say(p, "Cet appareil a été refusé, démonté ou mis au rebut",
			   "This device was refused, dismantled or scrapped");
	case STAGE_MOVING:
		return d->made_ms - d->moved_ms > FACTS_SILENT_MS ?
		       say(p, "Cet appareil a quitté un atelier et n'est jamais arrivé",
			   "This device left a workshop and never arrived") :
		       say(p, "Cet appareil est en route entre deux ateliers",
			   "This device is on its way between two workshops");
	case STAGE_READY:
		return say(p, "Cet appareil est en stock dans un atelier",
			   "This device is in stock at a workshop");
	case STAGE_WORKSHOP:
		return say(p, "Cet appareil est dans un atelier", "This device is at a workshop");
	case STAGE_ABANDONED:
		return say(p, "Cet appareil était dans un atelier qui a fermé ou quitté le réseau",
			   "This device was at a workshop that has closed or left the network");
	case STAGE_GIVEN:
		break;
	}
	if (is_refurbished(d))
		return WORD(p, refurbished_titles, d->type);
	return d->refurbished_ms ?
	       say(p, "Rien ne prouve que cet appareil est reconditionné",
		   "Nothing proves that this device is refurbished") :
	       say(p, "Cet appareil a été remis sans être déclaré reconditionné",
		   "This device was handed over without being declared refurbished");
}

/* The sentence after the name of the device. */
static void write_explanation(const struct page *p, const struct facts_device *d)
{
	char time[NUMBER_ROOM], place[64];
	if ((d->stage == STAGE_READY || d->stage == STAGE_MOVING) && !d->given_ms) {
		html_write(p, " %s", say(p, "Il n'a encore été remis à personne.",
					 "It has not been handed over to anybody."));
	} else if (d->stage == STAGE_WORKSHOP && !d->refurbished_ms) {
		html_write(p, " %s", say(p, "Il n'est pas encore déclaré reconditionné.",
					 "It has not been declared refurbished yet."));
	} else if (d->stage == STAGE_GIVEN && d->refurbished_ms) {
		html_write(p, "<br>%s %s", is_refurbished(d) ? say(p, "Reconditionné en", "Refurbished in") :
			   say(p, "L'atelier l'a déclaré reconditionné en", "The workshop declared it refurbished in"),
			   html_month(p, month_at(d->refurbished_ms, 0), time));
		html_write(p, "%s", *d->department ? ", " : "");
		html_text(p, place_title(d->department, place));
		html_write(p, ".");
	}
	if (d->stage == STAGE_GIVEN && d->repaired_ms)
		html_write(p, say(p, " Rendu à son utilisateur après une réparation, le %s.",
				  " Returned to its user after a repair, on %s."),
			   html_day(p, d->repaired_ms, time));
}

static void write_hero(const struct page *p, const char *name, const char *code,
		       const struct facts_device *d)
{
	html_write(p, "<div class=\"hero\"><div><h1>%s</h1>\n<p>", headline(p, d));
	html_text(p, name);
	html_write(p, ".");
	write_explanation(p, d);
	html_write(p, "<br>%s <code>", say(p, "Étiquette", "Label"));
	html_text(p, code);
	html_write(p, "</code></p></div></div>\n");
}

/* --- what it rests on --- */

/* "256 Go" */
static void write_bytes_of(const struct page *p, const char *before, uint64_t bytes, uint64_t kilo)
{
	const uint64_t giga = kilo * kilo * kilo, n = (bytes + giga / 2) / giga;
	if (n >= 1000 && kilo == 1000)
		html_write(p, "%s%.3g\u00a0%s", before, (double)n / 1000, say(p, "To", "TB"));
	else if (n)
		html_write(p, "%s%u\u00a0%s", before, (unsigned)n, say(p, "Go", "GB"));
}

/* One of the large cards under the title. The caller continues its paragraph. */
static void answer_begin(const struct page *p, const char *status, const char *icon,
			 const char *title)
{
	html_write(p, "<section class=\"card choice\"><span class=\"tile big %s\"%s></span>\n"
		   "<h2>%s</h2>\n<p>", status, icon, title);
}

static void write_disk(const struct page *p, const struct facts_disk *k)
{
	char day[NUMBER_ROOM];
	html_write(p, "%s", WORD(p, disks, k->type));
	write_bytes_of(p, " ", k->capacity_bytes, 1000);
	html_write(p, "%s", say(p, "\u00a0: ", ": "));
	if (k->data == DISK_ERASED && !k->day_ms)
		html_write(p, "%s", say(p, "neuf, sans données.", "new, without data."));
	else if (k->data == DISK_ERASED)
		html_write(p, "%s %s%s%s.%s", say(p, "effacé le", "erased on"),
			   html_day(p, k->day_ms, day), WORD(p, techniques, k->technique),
			   k->verified ? say(p, ", puis relu pour contrôle",
					     ", then read back to check")
				       : say(p, ", sans relecture de contrôle déclarée",
					     ", with no read-back on record"),
			   !k->doubted ? ""
				       : say(p, " <strong>Cet effacement est douteux.</strong>",
					     " <strong>This erasure is in doubt.</strong>"));
	else if (k->data == DISK_DESTROYED)
		html_write(p, "%s", say(p, "détruit.", "destroyed."));
	else
		html_write(p, "<strong>%s</strong>",
			   say(p, "rien ne prouve qu'il est effacé.", "nothing proves that it was erased."));
}

static void write_data(const struct page *p, const struct facts_device *d)
{
	if (d->is_erased)
		answer_begin(p, "ok", ICON("shield-fill-check"),
			     say(p, "Sans anciennes données, selon l'atelier",
				 "No previous data, according to the workshop"));
	else
		answer_begin(p, "risk", "", say(p, "Il reste peut-être d'anciennes données",
						"Previous data may remain"));
	for (unsigned i = 0; i < d->disks; i++) {
		html_write(p, "%s", i ? "<br>\n" : "");
		write_disk(p, &d->disk[i]);
	}
	if (d->disks)
		html_write(p, "<br>\n<small>%s</small>",
			   say(p, "Cette page ne couvre que les disques qu'elle énumère.",
			       "This page covers only the disks that it lists."));
	else
		html_write(p, "%s", d->is_erased ?
			   say(p, "D'après l'atelier, aucun disque de l'ancien propriétaire ne s'y trouve.",
			       "According to the workshop, it contains no disk from its previous owner.") :
			   say(p, "Aucun effacement n'est prouvé.", "There is no proof of erasure."));
	html_write(p, "</p></section>\n");
}

static void write_tests(const struct page *p, const struct facts_device *d)
{
	char title[80], day[NUMBER_ROOM];
	if (!d->tested) {
		answer_begin(p, "warn", "", say(p, "Aucun test enregistré", "No test recorded"));
		html_write(p, "%s</p></section>\n", say(p, "Rien ne dit si toutes ses fonctions marchent.",
							"It is not known whether all its functions work."));
		return;
	}
	const bool works = !d->broken && d->works == FACTS_YES;
	snprintf(title, sizeof title,
		 works ? say(p, "Testé\u00a0: tout marche", "Tested: everything works")
		 : d->broken
			 ? say(p, "Testé, fonctions en panne\u00a0: %u", "Tested, faults found: %u")
		 : d->works == FACTS_NO
			 ? say(p, "Testé, mais une panne reste", "Tested, but a fault remains")
			 : say(p, "Testé en partie", "Partly tested"),
		 d->broken);
	answer_begin(p, works ? "ok" : "warn", works ? ICON("clipboard-check-fill") : "", title);
	html_write(p, d->tested == 1 ? say(p, "%u fonction testée le %s.", "%u function tested on %s.") :
		   say(p, "%u fonctions testées le %s.", "%u functions tested on %s."), d->tested,
		   html_day(p, d->tested_ms, day));
	if (*d->untested[!p->french]) {
		html_write(p, " %s ", say(p, "Non testé\u00a0:", "Not tested:"));
		html_text(p, d->untested[!p->french]);
		html_write(p, ".");
	}
	html_write(p, "</p></section>\n");
}

static bool is_past(const struct facts_device *d, int64_t day_ms)
{
	char day[NUMBER_ROOM], today[NUMBER_ROOM];
	return strcmp(html_iso_day(day_ms, day), html_iso_day(d->made_ms, today)) < 0;
}

/* Only somebody who received the device has a warranty. */
static void write_warranty(const struct page *p, const struct facts_device *d)
{
	char title[100], day[NUMBER_ROOM];
	if (d->stage != STAGE_GIVEN || !d->given_ms)
		return;
	const int64_t end_ms = month_add_ms(d->given_ms, 0, d->warranty_months);
	const int64_t legal_ms = month_add_ms(d->given_ms, 0, 24);
	const bool runs = d->warranty_months && !is_past(d, end_ms);
	snprintf(title, sizeof title, runs ? say(p, "Garanti jusqu'au %s", "Under warranty until %s") :
		 d->warranty_months ? say(p, "Garantie de l'atelier terminée", "Workshop warranty ended") :
		 say(p, "Pas de garantie enregistrée", "No warranty recorded"),
		 html_day_short(p, end_ms, day));
	answer_begin(p, runs ? "ok" : "", runs ? ICON("calendar-check-fill") : ICON("calendar-x"),
		     title);
	if (runs)
		html_write(p, say(p, "L'atelier le garantit %u mois. ", "The workshop guarantees it for %u months. "),
			   d->warranty_months);
	else if (d->warranty_months)
		html_write(p, say(p, "La garantie de %u mois a pris fin le %s. ",
				  "The %u-month warranty ended on %s. "),
			   d->warranty_months, html_day(p, end_ms, day));
	html_write(p, is_past(d, legal_ms) ?
		   say(p, "Si un professionnel vous l'a vendu, la garantie légale a pris fin le %s.",
		       "If a professional sold it to you, the legal guarantee ended on %s.") :
		   say(p, "Si un professionnel vous l'a vendu, la garantie légale court jusqu'au %s.",
		       "If a professional sold it to you, the legal guarantee runs until %s."),
		   html_day(p, legal_ms, day));
	html_write(p, "</p></section>\n");
}

static void write_advice(const struct page *p, const struct facts_device *d)
{
	if (!d->is_erased && d->stage == STAGE_GIVEN)
		html_write(p, "<div class=\"note risk\"><p>%s</p></div>\n",
			   say(p, "Des fichiers de l'ancien propriétaire sont peut-être encore sur un disque. Vos "
			       "propres fichiers ne risquent rien. N'ouvrez pas ces fichiers, et demandez à "
			       "l'atelier de les effacer, ou de vous montrer la preuve de l'effacement.",
			       "Files of the previous owner may still be on a disk. Your own data are not affected. "
			       "Do not open these files, and ask the workshop to erase them, or to show you the "
			       "proof that it did."));
}

static const char *name_reached(const struct page *p, const struct facts_device *d, unsigned i)
{
	static const struct word names[] = {
		[MILESTONE_RECEIVED] = { "Reçu", "Received" },
		[MILESTONE_RETURNED] = { "Revenu", "Returned" },
		[MILESTONE_WIPED] = { "Effacé", "Erased" },
		[MILESTONE_REPAIRED] = { "Réparé", "Repaired" },
		[MILESTONE_TESTED] = { "Testé", "Tested" },
		[MILESTONE_READY] = { "Prêt", "Ready" },
		[MILESTONE_HANDED_OVER] = { "Remis", "Handed over" },
		[MILESTONE_LEFT] = { "Parti", "Left" },
		[MILESTONE_HANDED_BACK] = { "Rendu", "Handed back" },
	};
	const unsigned kind = d->milestone[i].kind;
	bool is_last = true;
	for (unsigned k = i + 1; k < d->milestones; k++)
		is_last &= d->milestone[k].kind != kind;
	if (kind == MILESTONE_TESTED && is_last && d->works == FACTS_UNKNOWN)
		return say(p, "Testé en partie", "Partly tested");
	return WORD(p, names, kind);
}

static void write_steps(const struct page *p, const struct facts_device *d)
{
	static const struct word awaited[] = {
		[MILESTONE_RECEIVED] = { "Pas reçu", "Not received" },
		[MILESTONE_RETURNED] = { "Pas reçu", "Not received" },
		[MILESTONE_WIPED] = { "À effacer", "To wipe" },
		[MILESTONE_REPAIRED] = { "À réparer", "To repair" },
		[MILESTONE_TESTED] = { "À tester", "To test" },
		[MILESTONE_READY] = { "À déclarer", "To declare" },
		[MILESTONE_HANDED_OVER] = { "À remettre", "To hand over" },
		[MILESTONE_LEFT] = { "À remettre", "To hand over" },
		[MILESTONE_HANDED_BACK] = { "À rendre", "To hand back" },
	};
	char day[NUMBER_ROOM];
	html_card(p, say(p, "Son parcours", "History"));
	html_write(p, "<ol class=\"steps\">\n");
	for (unsigned i = 0; i < d->milestones; i++) {
		const struct facts_milestone *m = &d->milestone[i];
		if (m->day_ms)
			html_write(p, "<li class=\"ok\">%s <small>%s</small></li>\n",
				   name_reached(p, d, i), html_day_short(p, m->day_ms, day));
		else
			html_write(p, "<li>%s</li>\n", WORD(p, awaited, m->kind));
	}
	html_write(p, "</ol>\n</section>\n");
}

/* text: foreign. The caller may continue the value, and ends it with SPEC_END. */
#define SPEC_END "</dd></div>\n"
static void spec_begin(const struct page *p, const char *icon, const char *name, const char *text)
{
	html_write(p, "<div><dt%s>%s</dt><dd>", icon, name);
	html_text(p, text);
}

static void write_parts(const struct page *p, const struct facts_device *d)
{
	if (!*d->cpu && !d->memory_bytes && !*d->system && !*d->grade && !d->battery)
		return;
	html_card(p, say(p, "Son équipement", "Specifications"));
	html_write(p, "<dl class=\"specs\">\n");
	if (*d->cpu) {
		spec_begin(p, ICON("cpu"), say(p, "Processeur", "Processor"), d->cpu);
		html_write(p, SPEC_END);
	}
	if (d->memory_bytes) {
		/* tools count 8 GiB, people write 8 GB: both mean the same memory */
		spec_begin(p, ICON("memory"), say(p, "Mémoire", "Memory"), "");
		write_bytes_of(p, "", d->memory_bytes, d->memory_bytes % 1000000000 ? 1024 : 1000);
		html_write(p, SPEC_END);
	}
	if (d->disks == 1 && d->disk[0].capacity_bytes && d->disk[0].data != DISK_DESTROYED) {
		spec_begin(p, ICON("device-hdd"), say(p, "Stockage", "Storage"), "");
		write_bytes_of(p, "", d->disk[0].capacity_bytes, 1000);
		html_write(p, SPEC_END);
	}
	if (d->battery) {
		spec_begin(p, ICON("battery-half"), say(p, "Batterie", "Battery"), "");
		html_write(p, say(p, "%u\u00a0%% de l'origine" SPEC_END, "%u%% of original capacity" SPEC_END),
			   d->battery);
	}
	if (*d->system) {
		spec_begin(p, ICON("window"), say(p, "Système", "System"), d->system);
		html_write(p, SPEC_END);
	}
	if (*d->grade) {
		spec_begin(p, ICON("stars"), say(p, "Aspect", "Condition"), "Grade ");
		html_text(p, d->grade);
		html_write(p, " <small>%s</small>" SPEC_END,
			   say(p, "de A (comme neuf) à\u00a0E", "from A (as new) to\u00a0E"));
	}
	html_write(p, "</dl>\n</section>\n");
}

void page_write_closed(const struct page *p, const char *workshop)
{
	html_write(p, "<section class=\"card next\">\n<header><h2>%s</h2></header>\n<p><strong>",
		   say(p, "L'atelier a fermé", "The workshop has closed"));
	html_text(p, workshop);
	html_write(p, "</strong> %s ",
		   say(p, "ne fait plus partie du réseau. Adressez-vous au réseau.",
		       "is no longer part of the network. Ask the network instead."));
	html_contact(p, p->imprint->contact);
	html_write(p, "</p>\n</section>\n");
}

/* Who answers for the device, and how to reach them. The site's contact is the fallback. */
static void write_contact(const struct page *p, const struct facts_device *d)
{
	const char *contact = *d->contact ? d->contact : p->imprint->contact;
	const bool is_given = d->stage == STAGE_GIVEN;
	if (d->has_closed) {
		page_write_closed(p, d->workshop);
		return;
	}
	html_write(p, "<section class=\"card next\">\n<header><h2>%s</h2></header>\n<p><strong>",
		   is_given ? say(p, "Une panne, une question\u00a0?", "A fault or a question?") :
		   say(p, "Si vous avez cet appareil, prévenez l'atelier",
		       "If you have this device, contact the workshop"));
	html_text(p, *d->workshop ? d->workshop : p->site);
	html_write(p, "</strong><br>\n%s", *d->contact || !*contact || !*d->workshop ? "" :
		   say(p, "Par l'intermédiaire du réseau\u00a0: ", "Through the network: "));
	html_contact(p, contact);
	html_write(p, "</p>\n");
	if (is_given)
		html_write(p, "<p>%s</p>\n",
			   say(p, "Apportez l'appareil et son chargeur. Si vous le pouvez, "
			       "copiez d'abord vos fichiers.",
			       "Bring the device and its charger. If you can, copy your files first."));
	html_contact_buttons(p, contact);
	html_write(p, "</section>\n");
}

static void write_unproved(const struct page *p, uint32_t count, const char *why)
{
	if (count)
		html_write(p, "<br>\n%s%s%u.", why, say(p, "\u00a0: ", ": "), count);
}

bool page_write_unproved(const struct page *p, const char *lead, uint32_t pending, uint32_t void_,
			 uint32_t doubted)
{
	if (!pending && !void_ && !doubted)
		return false;
	html_write(p, "<div class=\"note warn\"><p><b>%s</b>", lead);
	write_unproved(p, pending, say(p, "Pas encore signés", "Not signed yet"));
	write_unproved(p, void_, say(p, "D'un auteur qui n'est plus membre, ou d'un journal fermé",
				     "By an author who is no longer a member, or in a closed log"));
	write_unproved(p, doubted,
		       say(p, "Douteux, car leur auteur a signé deux versions de son journal",
			   "In doubt, because their author signed two versions of the log"));
	html_write(p, "</p></div>\n");
	return true;
}

static void write_proof(const struct page *p, const struct facts_device *d)
{
	const char *lead = say(p, "Certains enregistrements de cet appareil ne sont pas prouvés.",
			       "Some records of this device are not proved.");
	if (page_write_unproved(p, lead, d->pending, d->void_, d->doubted))
		return;
	html_write(p, "<div class=\"note\"" ICON("patch-check") "><p>");
	html_write(p, say(p, "Tous les enregistrements de cet appareil (%u) sont signés",
			  "All records of this device (%u) are signed"), d->proved);
	if (d->hubs)
		html_write(p, say(p, ", et confirmés par %u hub%s", ", and confirmed by %u hub%s"),
			   d->hubs, d->hubs > 1 ? "s" : "");
	html_write(p, ". %s</p></div>\n", say(p, "Cette page ne dit pas qui vous êtes.",
					      "This page does not show who you are."));
}

/* A workshop holds the logs that concern it: what others did later may be missing. */
static void write_own(const struct page *p, const struct facts_device *d)
{
	if (d->own)
		html_write(p, "<div class=\"note\"" ICON("info-circle") "><p>%s</p></div>\n",
			   say(p, "Cette page ne montre que les enregistrements connus de cet atelier. Le site "
			       "du réseau peut en avoir d'autres.",
			       "This page shows only the records that this workshop holds. The network's "
			       "website may have more."));
}

/* --- the same for programs: JSON-LD with the words of schema.org --- */

/* Writes a foreign text as JSON within HTML, where "</script>" would end it. */
static void write_json(const struct page *p, const char *text)
{
	write_u8(p->out, '"');
	for (; *text; text++) {
		if (*text == '"' || *text == '\\')
			write_u8(p->out, '\\');
		if (*text == '<')
			html_write(p, "\\u003c");
		else
			write_u8(p->out, (uint8_t)*text);
	}
	write_u8(p->out, '"');
}

static void write_property(const struct page *p, const char *name, const char *value)
{
	html_write(p, "{\"@type\": \"PropertyValue\", \"name\": \"%s\", \"value\": %s}", name,
		   value);
}

static void write_number(const struct page *p, const char *name, unsigned number)
{
	char text[NUMBER_ROOM];
	snprintf(text, sizeof text, "%u", number);
	html_write(p, ",\n");
	write_property(p, name, text);
}

static void write_product(const struct page *p, const char *code, const char *title,
			  const struct facts_device *d)
{
	html_write(p, "<script type=\"application/ld+json\">\n"
		   "{\"@context\": \"https://schema.org\", \"@type\": \"Product\", \"name\": ");
	write_json(p, title);
	html_write(p, ", \"identifier\": ");
	write_json(p, code);
	if (is_refurbished(d))
		html_write(p, ",\n\"itemCondition\": \"https://schema.org/RefurbishedCondition\"");
	html_write(p, ",\n\"additionalProperty\": [");
	write_property(p, "dataErased", d->is_erased ? "true" : "false");
	write_number(p, "functionsTested", d->tested);
	write_number(p, "functionsFaulty", d->broken);
	if (d->warranty_months)
		write_number(p, "warrantyMonths", d->warranty_months);
	html_write(p, "]}\n</script>\n");
}

/* --- the page --- */

/* A page that asks for the code of a label. code: the one that was typed; foreign. */
static void write_search(const struct page *p, const char *title, const char *sentence,
			 const char *code)
{
	page_begin(p, title, TAB_DEVICE);
	html_hero(p, title, sentence);
	html_write(p, "<form class=\"card fields\" action=\"%sd/\">\n<label>%s <small>%s</small>\n"
		   "<input name=\"code\" autocomplete=\"off\" autocapitalize=\"characters\" "
		   "spellcheck=\"false\" required maxlength=\"%d\" value=\"", p->root,
		   say(p, "Code de l'étiquette", "Code on the label"),
		   say(p, "comme K7QX-3M9T-C", "such as K7QX-3M9T-C"), TEXT_MAX);
	html_text(p, code);
	html_write(p, "\"></label>\n");
	if (*p->lang)
		html_write(p, "<input type=\"hidden\" name=\"lang\" value=\"%.2s\">\n", p->lang);
	html_write(p, "<button class=\"primary\"" ICON("search") ">%s</button>\n</form>\n",
		   say(p, "Chercher", "Look up"));
}

void page_label(const struct page *p)
{
	write_search(p, say(p, "Votre appareil", "Your device"),
		     say(p, "L'étiquette collée par l'atelier porte un code. Tapez-le pour voir ce qui est enregistré "
			 "sur cet appareil\u00a0: effacement, tests, garantie.",
			 "The workshop's label on the device has a code. Type it to see what is recorded about "
			 "the device: wipes, tests, warranty."), "");
	page_end(p, "");
}

static void write_none(const struct page *p, const char *code, const struct facts_device *d)
{
	if (d->found == FOUND_NONE)
		write_search(p, say(p, "Aucun appareil n'a ce code", "No device has this code"),
			     say(p, "Vérifiez le code sur l'étiquette\u00a0: ce n'est pas le numéro de série. Si "
				 "l'appareil vient d'être reconditionné, sa fiche peut encore manquer ici\u00a0: "
				 "réessayez demain.",
				 "Check the code on the label, which is not the serial number. If the device was "
				 "refurbished just now, its records may not be here yet: try again tomorrow."), code);
	else
		write_search(p, say(p, "Plusieurs appareils ont ce code", "Several devices have this code"),
			     say(p, "Demandez à l'atelier qui vous l'a remis lequel est le vôtre.",
				 "Ask the workshop that gave it to you which one is yours."), code);
	write_own(p, d);
	page_end(p, "");
}

void page_device(const struct page *p, const char *code, const struct facts_device *d)
{
	char name[TEXT_MAX + 40], arguments[TEXT_MAX + 8];
	if (d->found != FOUND_ONE) {
		write_none(p, code, d);
		return;
	}
	snprintf(name, sizeof name, "%s%s%s", WORD(p, types, d->type), *d->model ? " " : "", d->model);
	page_begin(p, name, TAB_DEVICE);
	write_hero(p, name, code, d);
	html_write(p, "<div class=\"even\">\n");
	write_data(p, d);
	write_tests(p, d);
	write_warranty(p, d);
	html_write(p, "</div>\n");
	write_advice(p, d);
	write_own(p, d);
	html_write(p, "<div class=\"cols\">\n<div class=\"stack\">\n");
	write_steps(p, d);
	write_parts(p, d);
	html_write(p, "</div>\n");
	if (d->stage != STAGE_ENDED)
		write_contact(p, d);
	html_write(p, "</div>\n");
	write_proof(p, d);
	html_write(p, "<p><small>%s</small></p>\n",
		   say(p, "«\u00a0Reconditionné\u00a0» veut dire que cet appareil a déjà servi, que toutes ses "
		       "fonctions ont été testées et ses anciennes données effacées "
		       "(décret n°\u00a02022-190).",
		       "“Refurbished” means that this device was used before, that all its functions were "
		       "tested and that previous data were erased (décret n° 2022-190)."));
	write_product(p, code, name, d);
	snprintf(arguments, sizeof arguments, "code=%s&", code);
	page_end(p, arguments);
}
