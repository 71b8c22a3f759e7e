/* The frame around every page: the menu, the scan field and the bottom bar of phones, and the
 * small pages to which only the frame leads. */
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/node/status.h"
#include "cli/workshop/trays/trays.h"
#include "cli/workshop/web/ui.h"
#include "proto/wire/unpack.h"
#include "store/private/requests.h"

#define LOGO "<img src=\"/logo.svg\" alt=\"\" width=\"40\" height=\"40\">"
#define CURRENT " aria-current=\"page\""

/* The group REST is at the bottom of the menu. Only a hub has HUB entries, and it lists the BENCH
 * entries only on the page "More". */
enum place { HUB, WORK, BENCH, REST };

enum { WORKSHOPS, TODO, TRAY, DEVICES, REQUESTS, DONORS, REPORT };
static const struct entry {
	const char *path, *name, *icon;
	enum place place;
	const char *also; /* other pages for which this entry is the current one */
} menu[] = {
	[WORKSHOPS] = { "/region", N_("Workshops"), ICON("geo-alt"), HUB, "" },
	[TODO] = { "/", N_("To do"), ICON("check2-square"), WORK, "" },
	[TRAY] = { "/tray", N_("Tray"), ICON("inbox"), BENCH, "" },
	[DEVICES] = { "/devices", N_("Devices"), ICON("laptop"), WORK, "/device " },
	[REQUESTS] = { "/requests", N_("Requests"), ICON("person-hearts"), BENCH,
		       "/requests/import " },
	[DONORS] = { "/donors", N_("Donors"), ICON("building"), BENCH, "/donors /lots " },
	[REPORT] = { "/report", N_("Activity report"), ICON("bar-chart-line"), WORK, "" },
	{ "/import", N_("Import"), ICON("upload"), BENCH, "/import/decide /inbox " },
	{ "/print", N_("Print"), ICON("printer"), WORK, "" },
	{ "/acts", N_("History"), ICON("clock-history"), REST, "" },
	{ "/backup", N_("Settings"), ICON("gear"), REST,
	  "/network /directory /node /stick /tokens /privacy /privacy/erase /privacy/person " },
	{ "/help", N_("Help"), ICON("question-circle"), REST, "" },
};
#define MENU_END (menu + sizeof menu / sizeof *menu)

static const struct entry more = { "/more", N_("More"), ICON("three-dots"), REST, "" };

/* Returns one of the three entries in the bottom bar of phones. */
static const struct entry *dock_entry(const struct visit *v, unsigned n)
{
	static const int docked[][3] = { { TODO, TRAY, DEVICES }, { WORKSHOPS, TODO, REPORT } };
	return &menu[docked[v->web->is_hub][n]];
}

static bool is_shown(const struct visit *v, const struct entry *e)
{
	return e->place != HUB || v->web->is_hub;
}

static bool is_current(const struct visit *v, const struct entry *e)
{
	char word[64], also[256];
	snprintf(word, sizeof word, " %s ", v->path);
	snprintf(also, sizeof also, " %s", e->also);
	return !strcmp(e->path, v->path) || strstr(also, word);
}

/* The server itself must not wait for the database, so its pages show no count. */
static unsigned count_tray(const struct visit *v)
{
	struct trays all;
	struct fault ignored;
	unsigned count = 0;
	if (!v->may_wait)
		return 0;
	if (trays_open_own(&all, v->web->c->home, v->who->station, false, &ignored) == 0) {
		const struct tray *mine = tray_of(&all, v->who->station);
		count = mine ? tray_load(mine) : 0;
	}
	trays_close(&all);
	return count;
}

static long long count_requests(const struct visit *v)
{
	struct fault ignored;
	int64_t count = 0;
	struct private_db *db = v->may_wait ? private_open(v->web->c->home, PRIVATE_READ, &ignored)
					    : NULL;
	if (db)
		requests_count_waiting(db, &count, &ignored);
	private_close(db);
	return count;
}

static void write_link(struct visit *v, const struct entry *e)
{
	html(v, "<a href=\"%s\"%s%s>%s", e->path, e->icon, is_current(v, e) ? CURRENT : "",
	     _(e->name));
	if (e == &menu[TRAY] && v->on_tray)
		html(v, " <b>%u</b>", v->on_tray);
	const long long requests = e == &menu[REQUESTS] ? count_requests(v) : 0;
	if (requests)
		html(v, " <b>%lld</b>", requests);
	html(v, "</a>");
}

static void write_menu(struct visit *v, const char *site)
{
	html(v, "<nav id=\"menu\" class=\"menu\" aria-label=\"%s\">\n", _("Menu"));
	html(v, "<a class=\"brand\" href=\"/\">" LOGO "%s</a>\n<ul>\n", foreign(site));
	for (const struct entry *e = menu; e < MENU_END; e++) {
		if (e->place == REST && e[-1].place != REST)
			html(v, "</ul>\n<ul>\n");
		if (!is_shown(v, e) || (e->place == BENCH && v->web->is_hub))
			continue;
		html(v, "<li>");
		write_link(v, e);
		html(v, "</li>\n");
	}
	if (v->web->is_hub) {
		html(v, "<li>");
		write_link(v, &more);
		html(v, "</li>\n");
	}
	html(v, "</ul>\n</nav>\n");
}

static void write_dock(struct visit *v)
{
	html(v, "<nav id=\"dock\" class=\"dock\" aria-label=\"%s\">", _("Menu for phones"));
	write_link(v, dock_entry(v, 0));
	write_link(v, dock_entry(v, 1));
	html(v, "<a href=\"/camera\"%s>%s%s</a>", strcmp(v->path, "/camera") ? "" : CURRENT,
	     ui_tile(UI_PLAIN, ICON("camera-fill")), _("Scan"));
	write_link(v, dock_entry(v, 2));
	write_link(v, &more);
	html(v, "</nav>\n");
}

/* The scan field is not replaced while the window is open, so it receives every scan
 * (scanner.js). sending.js fills in the state of sending, which no page should wait for. */
static void write_top(struct visit *v, const char *site)
{
	html(v, "<header class=\"top\">\n");
	html(v, "<a class=\"brand\" href=\"/\" aria-label=\"%s\">" LOGO "</a>\n", foreign(site));
	form_begin(v, "/look", " id=\"look\" class=\"scan\" role=\"search\"");
	form_hidden(v, "at", "");
	html(v, "<label for=\"code\"" ICON("upc-scan") ">%s</label>\n", _("Scan or search"));
	html(v,
	     "<input id=\"code\" name=\"code\" placeholder=\"%s\" autocomplete=\"off\" "
	     "autocapitalize=\"off\" spellcheck=\"false\" enterkeyhint=\"search\">\n",
	     _("serial number, model, name…"));
	html(v, "<button class=\"quiet\" tabindex=\"-1\">%s</button>", _("View"));
	html(v, "<a class=\"button quiet wide\" href=\"/camera\" tabindex=\"-1\">%s</a>\n</form>\n",
	     _("Camera"));
	html(v, "<a id=\"sending\" href=\"/network\"" ICON("cloud") ">%s</a>\n", _("Checking…"));
	html(v, "<a id=\"who\" href=\"/who\"" ICON("person-circle") ">%s</a>\n</header>\n",
	     foreign(ui_worker(visit_who(v))));
}

static void write_notices(struct visit *v)
{
	static const char note[] =
		"<div id=\"%s\" class=\"note warn\" role=\"alert\" hidden><p>%s</p></div>\n";
	html(v, "<div class=\"notices\">\n");
	html(v, note, "lost",
	     _("The first characters of the scanned code were lost because the page was still "
	       "loading. Scan it again."));
	html(v, note, "away",
	     _("The application does not answer. If it was closed, open \"Workshop (trac)\" from "
	       "the menu of the workshop's computer. This page then continues automatically, and "
	       "nothing is lost."));
	v->web->app->write_last(v);
	html(v, "</div>\n");
}

static const char *language_link(const struct visit *v)
{
	return v->page.french ? "<a lang=\"en\" hreflang=\"en\" href=\"?lang=en\">English</a>"
			      : "<a lang=\"fr\" hreflang=\"fr\" href=\"?lang=fr\">Français</a>";
}

void frame_begin(struct visit *v, const char *title)
{
	const struct web *w = v->web;
	const char *site = *w->title ? w->title : *w->member ? w->member : "trac";
	const bool is_known = *v->who->cookie;
	html(v,
	     "<!DOCTYPE html>\n<html lang=\"%s\">\n<head>\n<meta charset=\"utf-8\">\n"
	     "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
	     "<title>%s – %s</title>\n<link rel=\"icon\" href=\"/logo.svg\">\n"
	     "<link rel=\"stylesheet\" href=\"/style.css\">\n",
	     v->page.french ? "fr" : "en", foreign(title), foreign(site));
	if (is_known || v->leaves) /* Other browsers may not load the scripts. */
		html(v, "<script src=\"/early.js\"></script>\n"
			"<script src=\"/script.js\" defer></script>\n");
	html(v, "</head>\n<body class=\"%s\">\n<a class=\"skip\" href=\"#main\">%s</a>\n",
	     is_known ? "app" : "site", _("Skip to the content"));
	if (is_known) {
		v->on_tray = count_tray(v);
		write_menu(v, site);
		write_top(v, site);
		write_notices(v);
	} else {
		html(v, "<header><a class=\"brand\" href=\"/\">" LOGO "%s</a>%s</header>\n",
		     foreign(site), language_link(v));
	}
	html(v, "<main id=\"main\" tabindex=\"-1\">\n");
	refusal_write(v);
}

void frame_titled(struct visit *v, const char *title)
{
	frame_begin(v, title);
	ui_head(v, foreign(title), "", "");
}

void frame_end(struct visit *v)
{
	html(v, "</main>\n");
	if (*v->who->cookie)
		write_dock(v);
	html(v, "</body>\n</html>\n");
}

/* --- the state of sending --- */

static void write_state(struct visit *v, const char *status, const char *icon, const char *text)
{
	html(v, "<a id=\"sending\" class=\"%s\" href=\"/network\"%s>%s</a>", status, icon, text);
}

static void write_sending(struct visit *v, const Trac__StatusReply *s)
{
	const uint64_t unsent = status_unsent(s);
	const bool is_offline = status_is_hubless(s) && !s->nodes;
	char number[NUMBER_ROOM], text[200];
	snprintf(text, sizeof text, is_offline ? _("Offline, %s to send") : _("%s to send"),
		 html_number(&v->page, unsent, number));
	if (status_is_standalone(s))
		write_state(v, UI_PLAIN, ICON("pc-display"), _("Standalone"));
	else if (unsent && is_offline)
		write_state(v, UI_WARN, ICON("cloud-slash-fill"), text);
	else if (unsent)
		write_state(v, UI_PLAIN, ICON("cloud-arrow-up"), text);
	else if (!s->own_size)
		write_state(v, UI_PLAIN, ICON("cloud"), _("Nothing to send"));
	else if (!s->has_delivered)
		write_state(v, UI_PLAIN, ICON("cloud"), _("Sending not confirmed"));
	else
		write_state(v, UI_OK, ICON("cloud-check-fill"), _("Everything is sent"));
}

static int show_sending(struct visit *v, struct fault *f)
{
	Trac__Reply *r = client_ask_plain(v->web->c->home, TRAC__REQUEST__BODY_STATUS,
					  TRAC__REPLY__BODY_STATUS, f);
	if (r)
		write_sending(v, r->status);
	else
		write_state(v, UI_WARN, "", _("tracd does not answer"));
	unpack_free(r);
	return 0;
}

/* --- who works here --- */

void who_ask(struct visit *v)
{
	form_begin(v, "/who", " class=\"card\"");
	html(v, "<h2>%s</h2>\n", _("Who works here?"));
	html(v,
	     "<label>%s <small>%s</small><input name=\"name\" maxlength=\"%d\" "
	     "autocomplete=\"off\" value=\"%s\"></label>\n",
	     _("First name"),
	     _("Your name appears in the history, and is not shared outside the "
	       "workshop."),
	     WHO_MAX, foreign(v->who->name));
	html(v,
	     "<div class=\"actions\"><button>%s</button>\n"
	     "<button class=\"quiet\" name=\"skip\" value=\"1\">%s</button></div>\n</form>\n",
	     _("Keep this name"), _("Work without a name"));
}

static int show_who(struct visit *v, struct fault *f)
{
	(void)f;
	if (v->is_post) {
		browser_rename(v, *visit_arg(v, "skip") ? "" : visit_arg(v, "name"));
		return visit_go(v, "/");
	}
	frame_titled(v, _("This browser"));
	html(v, "<div class=\"cols\">\n");
	who_ask(v);
	ui_card_begin(v, _("Language"), "");
	html(v, "<p>%s</p>\n", language_link(v));
	ui_card_end(v);
	html(v, "</div>\n");
	frame_end(v);
	return 0;
}

/* --- the rest of the menu for phones, and help --- */

static int show_more(struct visit *v, struct fault *f)
{
	(void)f;
	frame_titled(v, _("More"));
	html(v, "<div class=\"card\"><ul class=\"rows\">\n");
	for (const struct entry *e = menu; e < MENU_END; e++) {
		if (e == dock_entry(v, 0) || e == dock_entry(v, 1) || e == dock_entry(v, 2)
		    || !is_shown(v, e))
			continue;
		ui_row_begin(v, ui_tile(UI_PLAIN, e->icon), e->path, _(e->name), "");
		ui_row_end(v);
	}
	ui_row_begin(v, ui_tile(UI_PLAIN, ICON("person-circle")), "/who",
		     foreign(ui_worker(visit_who(v))), _("Name and language"));
	ui_row_end(v);
	html(v, "</ul></div>\n");
	frame_end(v);
	return 0;
}

static int show_help(struct visit *v, struct fault *f)
{
	static const struct {
		const char *icon, *title, *text;
	} topic[] = {
		{ ICON("upc-scan"), N_("Scan a device to look it up"),
		  N_("To look up a device, scan its label on any page, or type a number or a name "
		     "at the top. A lookup never records anything.") },
		{ ICON("check-lg"), N_("Before you press a button, read what it will record"),
		  N_("The page of a device suggests the next step. The sentence above the button "
		     "states what will be recorded. Read it, then press the button.") },
		{ ICON("inbox"), N_("The tray is a list for acting on several devices at once"),
		  N_("Open the Tray page and scan the devices to list them. Then record one action "
		     "for all of them.") },
		{ ICON("upload"), N_("You can import wipe reports and lists of devices"),
		  N_("Drop wipe reports or a donor's list on the Import page. You can check their "
		     "content before anything is recorded.") },
		{ ICON("arrow-counterclockwise"), N_("A mistake can be undone"),
		  N_("Press Undo in the green bar that confirms an action, or later on the History "
		     "page.") },
		{ ICON("cloud-slash"), N_("You can work offline"),
		  N_("Everything is recorded on this computer, and is sent when the connection returns.") },
	};
	(void)f;
	frame_titled(v, _("Help"));
	html(v, "<div class=\"card\"><ul class=\"rows\">\n");
	for (size_t i = 0; i < sizeof topic / sizeof *topic; i++) {
		ui_row_begin(v, ui_tile(UI_PLAIN, topic[i].icon), NULL, _(topic[i].title),
			     _(topic[i].text));
		ui_row_end(v);
	}
	ui_row_begin(v, ui_tile(UI_PLAIN, ICON("clipboard-check")), "/guide", _("Read the guide"),
		     _("The guide explains each task of a workshop, step by step."));
	ui_row_end(v);
	html(v, "</ul></div>\n");
	frame_end(v);
	return 0;
}

const struct web_page pages_frame[] = {
	{ "/sending", WEB_APART, show_sending },
	{ "/who", WEB_HERE, show_who },
	{ "/more", WEB_APART, show_more },
	{ "/help", WEB_APART, show_help },
	{ 0 },
};
