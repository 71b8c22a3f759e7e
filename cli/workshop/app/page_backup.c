/* Settings, tab Backup: a backup on a USB drive, the recovery code, and the last backups. */
#include <string.h>
#include <sys/statvfs.h>

#include "cli/core/home/drive_files.h"
#include "cli/core/home/drives.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/workshop/admin/admin.h"
#include "cli/workshop/app/page_settings.h"
#include "cli/workshop/app/page_welcome.h"
#include "cli/workshop/web/ui.h"
#include "proto/calendar/civil.h"
#include "store/files/recovery.h"
#include "store/home/saved.h"

/* The note about the last backup is green for this long. */
#define RECENT_DAYS 7
/* The result of a task stays available, but the code is shown only for this long. */
#define SHEET_MS INT64_C(600000)

static int64_t sheet_requested_ms;

static const char *name_of(const char *drive)
{
	return foreign(strrchr(drive, '/') + 1);
}

/* The name of the drive for a backup of this page, else the whole place. */
static const char *describe_place(const char *place)
{
	const char *own = strstr(place, "/" BACKUP_FOLDER);
	const char *slash = own ? memrchr(place, '/', (size_t)(own - place)) : NULL;
	return foreign(slash ? ui_text("%.*s", (int)(own - slash - 1), slash + 1) : place);
}

/* --- the state --- */

static void write_state(struct visit *v, const struct saved *copy)
{
	const int64_t age = (clock_now_ms() - copy->at_ms) / DAY_MS;
	const unsigned days = age > 0 ? (unsigned)age : 0;
	const char *lead = ui_text(_("Last good backup outside this computer: %s."),
				   ui_local_day(copy->at_ms));
	if (!copy->at_ms)
		ui_note(v, UI_WARN, _("There is no backup outside this computer."),
			_("If this computer fails, the workshop's data are lost."));
	else if (copy->predates_join)
		ui_note(v, UI_WARN, lead,
			_("Earlier backups would restore this workshop as a standalone one."));
	else if (days < RECENT_DAYS)
		ui_note(v, UI_OK, lead, "");
	else
		ui_note(v, UI_WARN, lead,
			ui_text(_("A failure of this computer would lose %u days of work."), days));
}

static void write_backup(struct visit *v, const struct saved *s, bool is_away, const char *line,
			 const char *badge)
{
	const char *when = ui_time(s->at_ms);
	ui_row_begin(v, ui_tile(UI_PLAIN, is_away ? ICON("usb-drive") : ICON("pc-display")), NULL,
		     is_away ? ui_text(_("%s, on \"%s\""), when, describe_place(s->folder))
			     : ui_text(_("%s, on this computer"), when),
		     line);
	html(v, "%s", badge);
	ui_row_end(v);
}

static void write_last(struct visit *v, const struct saved *copy)
{
	const char *home = v->web->c->home, *verified = ui_badge(UI_OK, "", _("Verified"));
	struct saved last, failed;
	saved_read(home, "last-backup", &last);
	saved_read(home, COPY_FAILED, &failed);
	ui_card_begin(v, _("Last backups"), "");
	html(v, "<ul class=\"rows\">\n");
	if (failed.at_ms)
		write_backup(v, &failed, true, "", ui_badge(UI_WARN, "", _("Failed")));
	if (last.at_ms && strcmp(last.folder, copy->folder) != 0)
		write_backup(v, &last, false, _("It protects against neither theft nor failure."),
			     verified);
	if (copy->at_ms)
		write_backup(v, copy, true, "", verified);
	if (!last.at_ms && !copy->at_ms && !failed.at_ms)
		html(v, "<li><p>%s</p></li>\n", _("No backup has been made yet."));
	html(v, "</ul>\n<details><summary>%s</summary>\n", _("Restore…"));
	welcome_write_restore(v);
	html(v, "</details>\n");
	ui_card_end(v);
}

/* --- the forms --- */

/* With several drives, the user must choose one. */
static void write_choice(struct visit *v, const struct drives *d)
{
	if (d->count == 1) {
		form_hidden(v, "drive", d->drive[0].path);
		return;
	}
	html(v, "<fieldset><legend>%s</legend><div class=\"chips\">", _("USB drive"));
	for (unsigned i = 0; i < d->count; i++)
		html(v,
		     "<label><input type=\"radio\" name=\"drive\" value=\"%s\" required>%s</label>",
		     foreign(d->drive[i].path), name_of(d->drive[i].path));
	html(v, "</div></fieldset>\n");
}

static void write_confirmations(struct visit *v, const struct drives *d)
{
	for (const struct drive *drive = d->drive; drive < d->drive + d->count; drive++) {
		if (drive->needs_confirmation)
			html(v,
			     "<p><label><input type=\"checkbox\" name=\"ours%u\" "
			     "value=\"%s\"%s> %s</label></p>\n",
			     (unsigned)(drive - d->drive), foreign(drive->path),
			     d->count == 1 ? " required" : "",
			     ui_text(_("\"%s\" is the workshop's disk, not a donor's"),
				     name_of(drive->path)));
	}
}

static void write_drive(struct visit *v, const struct drive *drive)
{
	char size[NUMBER_TEXT];
	struct statvfs s;
	const bool is_known = statvfs(drive->path, &s) == 0, is_other = drive->needs_confirmation;
	ui_row_begin(v, ui_tile(UI_PLAIN, is_other ? ICON("hdd") : ICON("usb-drive")), NULL,
		     ui_text(is_other ? _("Other disk \"%s\"") : _("USB drive \"%s\""),
			     name_of(drive->path)),
		     is_known ? ui_text(_("Free space: %s"),
					size_text(s.f_bavail * s.f_frsize, v->page.french, size))
			      : "");
	html(v, "%s", ui_badge(UI_OK, "", _("Plugged in")));
	ui_row_end(v);
}

static void write_backup_form(struct visit *v, const struct drives *d)
{
	form_begin(v, "/backup/start",
		   ui_text(" class=\"card next\" data-sticks=\"%u\"", drives_count()));
	html(v, "<header><h2>%s</h2></header>\n", _("Back up to a USB drive"));
	if (!d->count) {
		ui_empty(v, ICON("usb-drive"), _("Plug in a USB drive"),
			 _("If it does not appear here, open it once in the file manager."));
		html(v, "</form>\n");
		return;
	}
	write_choice(v, d);
	html(v, "<ul class=\"rows\">\n");
	for (unsigned i = 0; i < d->count; i++)
		write_drive(v, &d->drive[i]);
	html(v, "</ul>\n");
	write_confirmations(v, d);
	settings_write_button(
		v, _("Will be copied"),
		_("<strong>The whole workshop, including names and photos.</strong> The copy is "
		  "encrypted, and read back. Your other files stay on the USB drive. Keep it away "
		  "from the workshop."),
		" class=\"primary\"" ICON("usb-drive"), _("Back up"));
	ui_record_end(v);
	html(v, "</form>\n");
}

static void write_confirmation_form(struct visit *v)
{
	form_begin(v, "/backup/confirm", " class=\"stack unprinted\"");
	html(v,
	     "<label>%s <input name=\"code\" autocomplete=\"off\" spellcheck=\"false\" "
	     "required></label>\n",
	     _("Recovery code <small>Type it from the printed sheet</small>"));
	html(v, "<div class=\"actions\"><button class=\"primary\">%s</button></div>\n</form>\n",
	     _("Confirm the code"));
}

/* A phone sees only the state. */
static void write_code(struct visit *v, bool may_change)
{
	const bool is_confirmed = recovery_is_confirmed(v->web->c->home);
	ui_card_begin(v, _("Recovery code"),
		      is_confirmed ? ui_badge(UI_OK, "", _("Confirmed"))
				   : ui_badge(UI_WARN, "", _("Not confirmed")));
	html(v, "<div class=\"stack\">\n<p>%s</p>\n",
	     _("No backup can be restored without this code, and nobody can recover it for you."));
	if (may_change) {
		form_begin(v, "/backup/sheet", "");
		html(v,
		     "<div class=\"actions\"><button" ICON("key") ">%s</button></div>\n</form>\n",
		     _("Show the sheet"));
	}
	if (may_change && !is_confirmed)
		write_confirmation_form(v);
	html(v, "</div>\n");
	ui_card_end(v);
}

/* --- the page --- */

/* done and advice are about the task that has just ended. done may be NULL. */
static void write_page(struct visit *v, const char *done, const char *advice)
{
	static struct drives d;
	struct saved copy;
	saved_read(v->web->c->home, "last-copy", &copy);
	settings_write_tabs(v, "/backup");
	if (done)
		ui_note(v, UI_OK, done, advice);
	else
		write_state(v, &copy);
	const bool may_change = settings_may_change(v);
	if (may_change)
		drives_find(&d, true);
	html(v, "<div class=\"cols\">\n<div class=\"stack\">\n");
	if (may_change)
		write_backup_form(v, &d);
	write_last(v, &copy);
	html(v, "</div>\n");
	write_code(v, may_change);
	html(v, "</div>\n");
}

static int show_backup(struct visit *v, struct fault *f)
{
	const enum home_state state = home_state(v->web->c->home);
	if (state != HOME_GOOD)
		return home_refuse(v->web->c->home, state, f);
	frame_titled(v, _("Settings"));
	write_page(v, NULL, "");
	frame_end(v);
	return 0;
}

static void show_done(struct visit *v, const struct task *t, const json_t *done)
{
	const json_t *left_out = json_object_get(done, "left_out");
	if (t->state == TASK_REFUSED) {
		task_refusal(v, t);
		return;
	}
	write_page(v, _("The backup is on the USB drive, and verified."),
		   _("You can eject the USB drive."));
	if (json_array_size(left_out))
		ui_note(v, UI_WARN, _("Some files are not in the backup."),
			_("If the problem continues, contact the administrator of this computer."));
	for (size_t i = 0; i < json_array_size(left_out); i++)
		frame_admin(v, json_string_value(json_array_get(left_out, i)));
}

static void show_confirmed(struct visit *v, const struct task *t, const json_t *done)
{
	(void)t;
	(void)done;
	write_page(v, _("The recovery code is confirmed."),
		   _("Keep the sheet away from this computer and from the backups."));
}

static void show_sheet(struct visit *v, const struct task *t, const json_t *done)
{
	struct home h;
	(void)t;
	if (!settings_may_change(v) || clock_steady_ms() - sheet_requested_ms > SHEET_MS
	    || home_read_keyless(v->web->c->home, &h, &(struct fault){ 0 }) < 0) {
		write_page(v, NULL, "");
		return;
	}
	ui_card_begin(v,
		      ui_text(_("Recovery sheet %s of %s"),
			      foreign(text_in(done, "recovery_code_id")), foreign(h.self.key.name)),
		      ui_text("<button data-print" ICON("printer") ">%s</button>", _("Print")));
	html(v, "<div class=\"stack\">\n<p class=\"total\"><strong><code>%s</code></strong></p>\n",
	     foreign(text_in(done, "recovery_code")));
	html(v, "<p>%s %s</p>\n",
	     _("Print this sheet, or copy it by hand. Keep it away from this computer and from the "
	       "backups."),
	     _("No backup can be restored without this code, and nobody can recover it for you."));
	html(v, "<p>%s</p>\n",
	     _("The code is useless without a backup on another drive. To restore one, run: sudo "
	       "trac restore --from DIR"));
	html(v, "<p class=\"unprinted\">%s</p>\n</div>\n",
	     ui_link("primary", "", "/backup", _("Continue")));
	ui_card_end(v);
}

/* A donor's disk leaves the workshop, and the backup with it. */
static int check_confirmed(const struct visit *v, struct fault *f)
{
	static struct drives d;
	const char *chosen = visit_arg(v, "drive");
	bool is_refused = false;
	drives_find(&d, true);
	for (unsigned i = 0; i < d.count; i++)
		is_refused |= d.drive[i].needs_confirmation && !strcmp(d.drive[i].path, chosen);
	for (unsigned i = 0; is_refused && i < DRIVES_MAX; i++)
		is_refused = strcmp(visit_arg(v, ui_text("ours%u", i)), chosen) != 0;
	return !is_refused ? 0
			   : fault_set(f, FAULT_INPUT,
				       "this disk could be a donor's. Tick the box to confirm that "
				       "it belongs to the workshop, or choose another drive");
}

static int back_up(void *visit, FILE *out, struct fault *f)
{
	const struct visit *v = visit;
	const char *const value[] = { visit_arg(v, "drive"), NULL };
	return check_confirmed(v, f) < 0 ? -1
					 : admin_request(v->web->c->home, "backup", value, out, f);
}

static int read_sheet(void *visit, FILE *out, struct fault *f)
{
	const struct visit *v = visit;
	return admin_request(v->web->c->home, "code", (const char *const[]){ NULL }, out, f);
}

/* A typing error is refused before anybody is asked for a password. */
static int confirm_code(void *visit, FILE *out, struct fault *f)
{
	const struct visit *v = visit;
	const char *const value[] = { visit_arg(v, "code"), NULL };
	struct recovery_code typed;
	if (recovery_parse(value[0], &typed, f) < 0)
		return -1;
	return admin_request(v->web->c->home, "code", value, out, f);
}

static int start_backup(struct visit *v, struct fault *f)
{
	return settings_start(v, back_up, "/backup", show_done, f);
}

static int start_sheet(struct visit *v, struct fault *f)
{
	if (settings_start(v, read_sheet, "/backup", show_sheet, f) < 0)
		return -1;
	sheet_requested_ms = clock_steady_ms();
	return 0;
}

static int start_confirmation(struct visit *v, struct fault *f)
{
	return settings_start(v, confirm_code, "/backup", show_confirmed, f);
}

const struct web_page pages_backup[] = {
	{ "/backup/start", WEB_HERE, start_backup },
	{ "/backup/sheet", WEB_HERE, start_sheet },
	{ "/backup/confirm", WEB_HERE, start_confirmation },
	{ "/backup", WEB_APART, show_backup },
	{ 0 },
};
