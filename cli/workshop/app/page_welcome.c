/* Welcomes a new user. */
#include "cli/workshop/app/page_welcome.h"

#include "cli/core/home/home.h"
#include "cli/workshop/web/ui.h"

static void begin_choice(struct visit *v, bool is_first, const char *icon, const char *title)
{
	html(v, "<section class=\"card choice%s\">%s<h2>%s</h2>\n", is_first ? " next" : "",
	     ui_tile("big", icon), title);
}

/* --- without a node --- */

static void write_command(struct visit *v, const char *text, const char *arguments)
{
	char trac[COMMAND_MAX];
	html(v, "<p>%s</p>\n<pre>%s%s</pre>\n", text,
	     foreign(home_trac_command(v->web->c->home, trac)), arguments);
}

void welcome_write_restore(struct visit *v)
{
	write_command(v,
		      _("On the new computer, plug in the USB drive and type this command in a "
			"terminal. FOLDER is the folder on the drive whose name begins with "
			"\"tracd-\". You need the recovery sheet."),
		      _("restore --from FOLDER"));
}

/* The installed home is closed to a new user, whether or not it holds a node. */
int welcome_show_without_node(struct visit *v, struct fault *f)
{
	const char *home = v->web->c->home;
	char text[FAULT_TEXT_MAX];
	const bool is_closed = home_state(home) == HOME_CLOSED;
	if (is_closed && !home_is_service(home))
		return home_refuse(home, HOME_CLOSED, f);
	if (home_check_gone(home, f) < 0)
		return -1;
	*v->who->cookie = '\0'; /* This omits the menu, and lasts only for this page. */
	frame_begin(v, _("Welcome to your workshop"));
	html(v,
	     "<div class=\"hero\"><div><h1>%s</h1>\n<p>%s</p></div></div>\n<div class=\"even\">\n",
	     _("Welcome to your workshop"),
	     _("Follow each device from its arrival to its new life, and prove that its data are "
	       "erased. One command sets up this computer."));
	begin_choice(v, true, ICON("house-door"), _("Create a workshop"));
	write_command(
		v,
		_("Type this command in a terminal, and answer its questions. Everything stays "
		  "on this computer. You can join a network later."),
		"init");
	ui_card_end(v);
	begin_choice(v, false, ICON("arrow-counterclockwise"), _("Restore a workshop"));
	welcome_write_restore(v);
	ui_card_end(v);
	html(v, "</div>\n");
	ui_note(v, UI_PLAIN, "",
		_("Then close this page, and open \"Workshop (trac)\" again from the computer's menu."));
	if (is_closed) {
		home_entry(home, f);
		html(v, "<details><summary>%s</summary>\n<pre>%s</pre>\n</details>\n",
		     _("Does this computer already have a workshop?"),
		     foreign(lang_fault(f, text)));
	}
	frame_end(v);
	return 0;
}

/* --- without a device --- */

enum { RECEIVE, WIPE, BACK_UP, FIRST_STEPS };
static const struct {
	const char *icon, *title, *text, *path, *button_icon, *button;
} step[FIRST_STEPS] = {
	[RECEIVE] = { ICON("upc-scan"), N_("Receive devices"),
		      N_("Scan or type a serial number in the field at the top. If the donor has "
			 "sent a list, import it: that is faster."),
		      "/import", ICON("upload"), N_("Import a list") },
	[WIPE] = { ICON("shield-check"), N_("Prove the wipe"),
		   N_("Wipe the disks with your usual tool, then drop its reports. Each report "
		      "finds its device."),
		   "/import", ICON("upload"), N_("Import reports") },
	[BACK_UP] = { ICON("usb-drive"), N_("Back up"),
		      N_("Print the recovery sheet, and plug in a USB drive. The workshop will "
			 "survive a failure of this computer."),
		      "/backup", ICON("usb-drive"), N_("Back up…") },
};

void welcome_write_steps(struct visit *v)
{
	ui_head(v, _("Welcome to your workshop"), _("Three steps to begin"), "");
	html(v, "<div class=\"even\">\n");
	for (unsigned i = 0; i < FIRST_STEPS; i++) {
		begin_choice(v, i == RECEIVE, step[i].icon,
			     ui_text("%u. %s", i + 1, _(step[i].title)));
		html(v, "<p>%s</p>\n%s", _(step[i].text),
		     ui_link(i == RECEIVE ? "primary" : "", step[i].button_icon, step[i].path,
			     _(step[i].button)));
		ui_card_end(v);
	}
	html(v, "</div>\n");
}

static void write_row(struct visit *v, const char *icon, const char *path, const char *title,
		      const char *line)
{
	ui_row_begin(v, ui_tile(UI_PLAIN, icon), path, title, line);
	ui_row_end(v);
}

void welcome_write_wipe_row(struct visit *v)
{
	write_row(v, step[WIPE].icon, step[WIPE].path, _(step[WIPE].title), _(step[WIPE].text));
}

void welcome_write_later(struct visit *v)
{
	ui_card_begin(v, _("Whenever you like"), "");
	html(v, "<ul class=\"rows\">\n");
	write_row(v, ICON("upload"), "/import", _("Bring your spreadsheet"),
		  _("Import your stock and your history from the list that you have kept so far."));
	if (home_is_standalone(v->web->c->home))
		write_row(v, ICON("people"), "/network", _("Join a network"),
			  _("Paste the invitation of a hub. You first see what will be shared."));
	write_row(v, ICON("phone"), "/node#room", _("Scan with a phone"),
		  _("Its camera replaces the barcode scanner."));
	write_row(v, ICON("book"), "/help", _("Read the help"),
		  _("How to scan, record, import and undo."));
	html(v, "</ul>\n");
	ui_card_end(v);
}
