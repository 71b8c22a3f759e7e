/* Settings: what its tabs share, the checks of this node, the USB stick that carries logs between
 * nodes, and the end of the work. */
#include "cli/workshop/app/page_settings.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/home/drives.h"
#include "cli/core/home/public_address.h"
#include "cli/core/node/doctor.h"
#include "cli/core/node/status.h"
#include "cli/core/node/sync.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/workshop/web/tablets.h"
#include "cli/workshop/web/ui.h"
#include "proto/wire/unpack.h"

/* --- what the tabs share --- */

void settings_write_tabs(struct visit *v, const char *current)
{
	static const char *const tab[][2] = {
		{ "/backup", N_("Backup") },
		{ "/network", N_("Network") },
		{ "/directory", N_("Public entry") },
		{ "/node", N_("Workstations") },
	};
	html(v, "<nav class=\"tabs\" aria-label=\"%s\">", _("Settings"));
	for (size_t i = 0; i < sizeof tab / sizeof *tab; i++) {
		if (!v->web->is_hub || strcmp(tab[i][0], "/directory") != 0)
			html(v, "<a href=\"%s\"%s>%s</a>\n", tab[i][0],
			     strcmp(tab[i][0], current) ? "" : " aria-current=\"true\"",
			     _(tab[i][1]));
	}
	html(v, "</nav>\n");
}

bool settings_may_change(struct visit *v)
{
	if (!v->who->is_here)
		ui_note(v, UI_PLAIN, "", _("You can change this only on the workshop's computer."));
	return v->who->is_here;
}

int settings_check_form(const struct visit *v, struct fault *f)
{
	if (!v->is_post)
		return fault_set(f, FAULT_ABSENT, "there is no page at this address");
	if (!v->who->is_here)
		return fault_set(
			f, FAULT_REFUSED,
			"this can be done only on the workshop's computer. Open this page there");
	return 0;
}

void settings_write_button(struct visit *v, const char *label, const char *sentence,
			   const char *attributes, const char *button)
{
	html(v, "<div class=\"record\"><p><small>%s</small> %s</p>\n", label, sentence);
	html(v, "<div class=\"actions\"><button%s>%s</button>\n", attributes, button);
}

int settings_start(struct visit *v, task_work *work, const char *tab, task_show *show,
		   struct fault *f)
{
	const struct task *t = task_running(v->web, show);
	if (settings_check_form(v, f) < 0)
		return -1;
	return t ? visit_go(v, "/task/%u", t->id)
		 : task_start_work(v, N_("Settings"), work, v, "", tab, show, f);
}

/* --- a stick that is plugged in --- */

/* A button for each stick, to exchange by it, or to sign for it. */
static void write_buttons(struct visit *v, const struct drives *d, bool signs)
{
	html(v, "<div class=\"actions\">");
	for (unsigned i = 0; i < d->count; i++) {
		html(v, "<button" ICON("usb-drive") " name=\"folder\" value=\"%s\">",
		     foreign(d->drive[i].path));
		html(v,
		     signs ? _("Allow signing after the USB drive \"%s\" brings back a hub's "
			       "answer")
			   : _("Exchange records through the USB drive \"%s\""),
		     foreign(strrchr(d->drive[i].path, '/') + 1));
		html(v, "</button>\n");
	}
	html(v, "</div>\n");
}

void stick_offer(struct visit *v, const char *none)
{
	struct drives d;
	drives_find(&d, false);
	if (d.count || none) {
		html(v, "<section class=\"card\" data-sticks=\"%u\">\n", drives_count());
		html(v, "<h2>%s</h2>\n", _("USB drive"));
	} else {
		html(v, "<section hidden data-sticks=\"%u\">", drives_count());
	}
	if (d.count) {
		form_begin(v, "/stick/exchange", " class=\"stack\"");
		html(v, "<p>%s</p>\n",
		     _("A USB drive is plugged in. It can carry records between workshops and hubs "
		       "without a network."));
		write_buttons(v, &d, false);
		html(v, "</form>\n");
	} else if (none) {
		html(v, "<p>%s</p>\n", none);
	}
	html(v, "</section>\n");
}

/* Nobody types the name of a node by habit. */
static void ask_sign(struct visit *v)
{
	struct drives d;
	drives_find(&d, false);
	if (!d.count || !v->who->is_here)
		return;
	form_begin(v, "/stick/exchange", " class=\"card prose\"");
	html(v, "<h2>%s</h2>\n<p>%s</p>\n", _("Is this workshop offline?"),
	     _("This workshop needs an answer from a hub before it can sign its new records. Carry "
	       "the USB drive to a hub and back, and the workshop then signs them."));
	html(v, "<p>%s</p>\n<label>", _(SYNC_QUESTION));
	html(v, _("To continue, type the identifier of this workshop, %s: "),
	     foreign(v->web->member));
	html(v, "<input name=\"node\" required autocomplete=\"off\"></label>\n");
	write_buttons(v, &d, true);
	html(v, "</form>\n");
}

/* The sentences of trac sync, except for those that name a command. */
static void write_exchange(struct visit *v, struct sync_told told)
{
	char *text = NULL;
	size_t size = 0;
	if (told.quarantine) {
		ui_note(v, UI_WARN, _("This workshop cannot sign its records at the moment."),
			_("If the problem continues, contact the administrator of this computer."));
		return;
	}
	if (told.alone)
		ui_note(v, UI_WARN, _("This hub cannot answer workshops yet."),
			_("Connect this hub to the network, then repeat the exchange with the USB "
			  "drive."));
	told.alone = false;
	told.came = 0;
	FILE *out = open_memstream(&text, &size);
	sync_say(&told, v->who->french, out);
	fclose(out);
	html(v, "<div class=\"card prose\">\n");
	frame_lines(v, text);
	html(v, "</div>\n");
	free(text);
}

static void show_done(struct visit *v, const struct task *t, const json_t *done)
{
	struct sync_told told;
	struct fault f;
	(void)t;
	if (sync_read(done, &told) < 0) {
		fault_set(&f, FAULT_BUG, "trac sync returned no result. Please report this bug");
		frame_fault(v, &f);
		return;
	}
	frame_note(v, UI_OK, _("Everything is written. You can unplug the USB drive."));
	write_exchange(v, told);
	if (sync_may_ask(&told))
		ask_sign(v);
	html(v, "<p>%s</p>\n", ui_link("", "", "/stick", _("Exchange again")));
}

static int run_exchange(void *request, FILE *out, struct fault *f)
{
	const struct sync_request *q = request;
	static struct sync_told told;
	client_commit_journal(q->home, &(struct fault){ 0 });
	client_begin_operation();
	if (client_end_operation(sync_exchange(q, &told, f), f) < 0)
		return -1;
	return json_print(out, sync_json(&told), f);
}

static int exchange(struct visit *v, struct fault *f)
{
	/* node: typed to confirm that this machine alone runs it; NULL: nobody was asked */
	const char *folder = visit_arg(v, "folder"), *node = fields_value(&v->args, "node");
	struct sync_request q = { .home = v->web->c->home,
				  .directory = folder,
				  .signs = node != NULL };
	if (!v->is_post)
		return visit_go(v, "/stick");
	/* two would write one file; who clicked twice sees the first */
	const struct task *t = task_running(v->web, show_done);
	if (t)
		return visit_go(v, "/task/%u", t->id);
	if (!drive_is_mounted(folder))
		return fault_set(f, FAULT_ABSENT, "the USB drive was unplugged. Plug it in again");
	if (node && !v->who->is_here)
		return fault_set(f, FAULT_REFUSED,
				 "for security, signing records by USB drive can be enabled only "
				 "at the workshop's computer. Open this page on that computer");
	if (node && strcmp(node, v->web->member) != 0)
		return fault_set(f, FAULT_REFUSED, "not confirmed: nothing was changed");
	return task_start_work(v, N_("USB drive"), run_exchange, &q, "", "/stick", show_done, f);
}

/* /stick, and /stick/count for the script. */
static int show_stick(struct visit *v, struct fault *f)
{
	(void)f;
	if (!strcmp(v->rest, "count")) {
		snprintf(v->type, sizeof v->type, "text/plain");
		write_format(&v->out, "%u", drives_count());
		return 0;
	}
	frame_titled(v, _("Exchange without a network"));
	stick_offer(v, _("No USB drive was found. Plug one in."));
	frame_end(v);
	return 0;
}

/* --- checks --- */

struct checks {
	Trac__Reply *reply; /* owned; NULL: tracd does not answer */
	struct fault silence;
	unsigned count, failed;
	struct doctor_line line[DOCTOR_LINES_MAX];
};

/* Not doctor_ask(), which reads the whole private database. tracd reports damage itself. */
static void run_checks(const struct visit *v, struct checks *c)
{
	const char *home = v->web->c->home;
	c->silence = (struct fault){ 0 };
	c->reply = client_ask_plain(home, TRAC__REQUEST__BODY_STATUS, TRAC__REPLY__BODY_STATUS,
				    &c->silence);
	c->count = doctor_check(home, v->who->french, c->reply ? c->reply->status : NULL,
				&c->silence, c->line);
	c->failed = 0;
	for (unsigned i = 0; i < c->count; i++)
		c->failed += c->line[i].code != FAULT_NONE;
}

/* What a failed check means for the workshop. The text of the check is for its administrator. */
static const char *describe_problem(const struct doctor_line *l)
{
	static const struct {
		const char *check, *title;
	} problem[] = {
		{ "backup", N_("The backups need attention") },
		{ "clock", N_("The clock of this computer or of a server is wrong") },
		{ "copy", N_("The copy of the backups on another disk needs attention") },
		{ "disk", N_("The disk of this computer is almost full") },
		{ "fence", N_("Records cannot be signed or sent at the moment") },
		{ "hubs", N_("Too few hubs have cosigned (confirmed) this workshop's records") },
		{ "keys", N_("The recovery code is not confirmed") },
		{ "links", N_("No hub has been reached for a long time") },
		{ "member", N_("This workshop is not a member of the network") },
		{ "private", N_("The workshop's private data are damaged or unreadable") },
		{ "settings", N_("The settings contain an error") },
		{ "version", N_("A software update is not finished") },
	};
	for (size_t i = 0; i < sizeof problem / sizeof *problem; i++) {
		if (!strcmp(problem[i].check, l->name))
			return _(problem[i].title);
	}
	return _("The workshop's program reports a problem");
}

/* Whether a backup on a USB drive solves the problem. */
static bool needs_backup(const struct doctor_line *l)
{
	return !strcmp(l->name, "backup") || !strcmp(l->name, "copy");
}

void settings_write_todo(struct visit *v)
{
	static struct checks c;
	const struct doctor_line *unsaved = NULL, *code = NULL, *other = NULL;
	unsigned others = 0;
	run_checks(v, &c);
	for (const struct doctor_line *l = c.line + c.count; l-- > c.line;) {
		if (l->code && needs_backup(l)) {
			unsaved = l;
		} else if (l->code && !strcmp(l->name, "keys")) {
			code = l;
		} else if (l->code) {
			other = l;
			others++;
		}
	}
	const bool is_empty = c.reply && !c.reply->status->own_size && !v->web->is_hub;
	if (unsaved && !is_empty) {
		ui_row_begin(v, ui_tile(UI_WARN, ""), "/backup", describe_problem(unsaved),
			     _("Plug in a USB drive and back up, so that the workshop survives a "
			       "failure of this computer."));
		ui_row_end(v);
	}
	if (code && !is_empty) {
		ui_row_begin(v, ui_tile(UI_WARN, ""), "/backup", describe_problem(code),
			     _("Print the recovery sheet, and type its code back."));
		ui_row_end(v);
	}
	if (other) {
		ui_row_begin(v, ui_tile(UI_WARN, ""), "/node", describe_problem(other),
			     ui_text(dngettext("trac",
					       "%u problem needs the attention of this computer's "
					       "administrator.",
					       "%u problems need the attention of this computer's "
					       "administrator.",
					       others),
				     others));
		ui_row_end(v);
	}
	unpack_free(c.reply);
}

static void write_problem(struct visit *v, const struct doctor_line *l)
{
	struct buffer *details = text_new();
	write_format(details, "%s%s%s", l->says, *l->todo ? "\n→ " : "", l->todo);
	ui_row_begin(v, ui_tile(UI_WARN, ""), NULL, describe_problem(l), "");
	frame_admin(v, text_end(details));
	ui_row_end(v);
}

static void write_checks(struct visit *v, const struct checks *c)
{
	ui_card_begin(v, _("Checks"),
		      c->failed ? ui_badge(UI_WARN, "", _("To check"))
				: ui_badge(UI_OK, "", _("No problem found")));
	if (c->failed)
		html(v, "<ul class=\"rows\">\n");
	for (unsigned i = 0; i < c->count; i++) {
		if (c->line[i].code)
			write_problem(v, &c->line[i]);
	}
	html(v, "%s<details class=\"admin\"><summary>%s</summary>\n<dl class=\"facts\">\n",
	     c->failed ? "</ul>\n" : "", _("Checks that passed"));
	for (const struct doctor_line *l = c->line; l < c->line + c->count; l++) {
		if (l->known && !l->code)
			ui_fact(v, _(l->name), foreign(l->says));
	}
	html(v, "</dl>\n</details>\n");
	ui_card_end(v);
}

static void write_workshop(struct visit *v, const Trac__StatusReply *s)
{
	char url[PUBLIC_URL_MAX + 1];
	struct fault ignored;
	ui_card_begin(v, _("This workshop"), "");
	html(v, "<dl class=\"facts\">\n");
	if (*v->web->title)
		ui_fact(v, _("Name"), foreign(v->web->title));
	ui_fact(v, _("Identifier"), foreign(v->web->member));
	if (s && s->network && !status_is_standalone(s))
		ui_fact(v, _("Network"), foreign(s->network));
	if (public_address_read(v->web->c->home, url, &ignored) >= 0)
		ui_fact(v, _("Public pages"),
			*url ? foreign(url) : _("No address is known, so labels open no page."));
	ui_fact(v, _("Version"), TRAC_VERSION);
	html(v, "</dl>\n<ul class=\"rows\">\n");
	ui_row_begin(v, ui_tile(UI_PLAIN, ICON("person-circle")), "/who", _("Name and language"),
		     foreign(ui_worker(visit_who(v))));
	ui_row_end(v);
	ui_row_begin(v, ui_tile(UI_PLAIN, ICON("plug")), "/tokens", _("Benches and programs"),
		     _("API tokens"));
	ui_row_end(v);
	ui_row_begin(v, ui_tile(UI_PLAIN, ICON("image")), "/photos", _("Photos"), "");
	ui_row_end(v);
	ui_row_begin(v, ui_tile(UI_PLAIN, ICON("shield-lock")), "/privacy", _("Data protection"),
		     "");
	ui_row_end(v);
	html(v, "</ul>\n");
	ui_card_end(v);
}

/* --- the page, and the end of the work --- */

static void write_others(struct visit *v)
{
	bool any = false;
	for (unsigned i = 0; i < BROWSERS_MAX; i++) {
		const struct browser *p = &v->web->browser[i];
		if (p == v->who || !browser_is_here(p))
			continue;
		if (!any)
			html(v, "<p>%s</p>\n<ul>\n",
			     _("These other users can keep working after you close the "
			       "application:"));
		any = true;
		html(v, "<li>%s%s%s</li>\n", foreign(p->name), *p->name ? ", " : "",
		     p->is_here ? _("another web browser on this computer") : _("a tablet"));
	}
	if (any)
		html(v, "</ul>\n");
	else
		html(v, "<p>%s</p>\n", _("Nobody else is using the application now."));
}

static int show_node(struct visit *v, struct fault *f)
{
	static struct checks c;
	(void)f;
	run_checks(v, &c);
	const Trac__StatusReply *s = c.reply ? c.reply->status : NULL;
	frame_titled(v, _("Settings"));
	settings_write_tabs(v, "/node");
	if (!s)
		frame_fault(v, &c.silence);
	html(v, "<div class=\"cols\">\n<div class=\"stack\">\n");
	write_checks(v, &c);
	tablets_say(v);
	html(v, "</div>\n<div class=\"stack\">\n");
	write_workshop(v, s);
	form_begin(v, "/end", " class=\"card\"");
	html(v, "<h2>%s</h2>\n", _("End of work"));
	write_others(v);
	html(v, "<button data-records>%s</button>\n</form>\n</div>\n</div>\n",
	     _("Close these pages"));
	frame_end(v);
	unpack_free(c.reply);
	return 0;
}

static int show_end(struct visit *v, struct fault *f)
{
	(void)f;
	if (!v->is_post)
		return visit_go(v, "/node");
	v->leaves = true;
	*v->who->cookie = '\0'; /* its menu would lead nowhere */
	frame_begin(v, _("Closed"));
	html(v, "<h1 data-close>%s</h1>\n<p>%s</p>\n", _("Closed"),
	     _("You can close this window. tracd keeps running."));
	write_others(v);
	frame_end(v);
	return 0;
}

const struct web_page pages_node[] = {
	{ "/node", WEB_APART, show_node },   { "/room", WEB_HERE, tablets_page },
	{ "/end", WEB_APART, show_end },     { "/stick/exchange", WEB_HERE, exchange },
	{ "/stick", WEB_APART, show_stick }, { 0 },
};
