/* Settings, tab Backup: a backup on a USB drive, the copy of the keys, and the last backups. */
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
#include "store/files/sealed.h"
#include "store/home/saved.h"

#define DAY_MS INT64_C(86400000)
/* The note about the last backup is green for this long. */
#define RECENT_DAYS 7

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
		  "read back. Your other files stay on the USB drive. Keep it in a safe place, "
		  "away from the workshop."),
		" class=\"primary\"" ICON("usb-drive"), _("Back up"));
	ui_record_end(v);
	html(v, "</form>\n");
}

static void write_passphrase(struct visit *v, const char *name, const char *label)
{
	html(v,
	     "<label>%s <input name=\"%s\" type=\"password\" autocomplete=\"new-password\" "
	     "minlength=\"%d\" required></label>\n",
	     label, name, PASSPHRASE_MIN);
}

static void write_keys_fields(struct visit *v, const struct drives *d)
{
	html(v, "<div class=\"stack\">\n<p>%s</p>\n",
	     _("They sign the workshop's work. Without a copy of them, no backup can be restored."));
	if (!d->count) {
		html(v, "<p><strong>%s</strong></p>\n</div>\n", _("Plug in a USB drive"));
		return;
	}
	write_choice(v, d);
	write_confirmations(v, d);
	write_passphrase(v, "passphrase",
			 ui_text(_("Passphrase <small>At least %d characters</small>"),
				 PASSPHRASE_MIN));
	write_passphrase(v, "again", _("The same, a second time"));
	html(v, "<p class=\"warn\">%s</p>\n</div>\n",
	     _("Write it down, away from the USB drive: nobody can recover it."));
	settings_write_button(
		v, _("Will be copied"),
		_("The signing keys, protected by this passphrase, with a new backup."),
		ICON("key"), _("Copy the keys"));
	ui_record_end(v);
}

/* d is NULL for a phone, which sees only the state. */
static void write_keys(struct visit *v, const struct drives *d)
{
	struct saved keys;
	const enum saved_keys state = saved_keys(v->web->c->home, &keys);
	const bool are_copied = state == KEYS_SEALED || state == KEYS_AWAY;
	const bool is_folded = are_copied && !*visit_arg(v, "keys");
	form_begin(v, "/backup/keys", " class=\"card\"");
	html(v, "<header><h2>%s</h2>%s</header>\n", _("Signing keys"),
	     are_copied            ? ui_badge(UI_OK, "", _("Copied"))
	     : state == KEYS_ALONE ? ui_badge(UI_WARN, "", _("Never copied"))
				   : ui_badge(UI_WARN, "", _("To copy again")));
	if (is_folded)
		html(v, "<p>%s</p>\n",
		     ui_text(_("%s, on \"%s\""), ui_time(keys.at_ms), describe_place(keys.folder)));
	if (d && is_folded)
		html(v, "<p>%s</p>\n",
		     ui_link("", ICON("key"), "/backup?keys=1", _("Copy again…")));
	else if (d)
		write_keys_fields(v, d);
	html(v, "</form>\n");
}

/* --- the page --- */

/* done: a sentence about the task that has just ended, or NULL. */
static void write_page(struct visit *v, const char *done)
{
	static struct drives d;
	struct saved copy;
	saved_read(v->web->c->home, "last-copy", &copy);
	settings_write_tabs(v, "/backup");
	if (done)
		ui_note(v, UI_OK, done, _("You can eject the USB drive."));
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
	write_keys(v, may_change ? &d : NULL);
	html(v, "</div>\n");
}

static int show_backup(struct visit *v, struct fault *f)
{
	const enum home_state state = home_state(v->web->c->home);
	if (state != HOME_GOOD)
		return home_refuse(v->web->c->home, state, f);
	frame_titled(v, _("Settings"));
	write_page(v, NULL);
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
	write_page(v, number_in(done, "keys")
			      ? _("The keys and the backup are on the USB drive, and verified.")
			      : _("The backup is on the USB drive, and verified."));
	if (json_array_size(left_out))
		ui_note(v, UI_WARN, _("Some files are not in the backup."),
			_("If the problem continues, contact the administrator of this computer."));
	for (size_t i = 0; i < json_array_size(left_out); i++)
		frame_admin(v, json_string_value(json_array_get(left_out, i)));
}

/* A backup holds names, which must not leave on a donor's disk. */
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

static int copy_keys(void *visit, FILE *out, struct fault *f)
{
	const struct visit *v = visit;
	const char *const value[] = { visit_arg(v, "drive"), visit_arg(v, "passphrase"), NULL };
	if (strcmp(value[1], visit_arg(v, "again")) != 0)
		return fault_set(f, FAULT_INPUT, "the two passphrases differ. Try again");
	return check_confirmed(v, f) < 0 ? -1
					 : admin_request(v->web->c->home, "keys", value, out, f);
}

static int start_backup(struct visit *v, struct fault *f)
{
	return settings_start(v, back_up, "/backup", show_done, f);
}

static int start_keys(struct visit *v, struct fault *f)
{
	return settings_start(v, copy_keys, "/backup?keys=1", show_done, f);
}

const struct web_page pages_backup[] = {
	{ "/backup/start", WEB_HERE, start_backup },
	{ "/backup/keys", WEB_HERE, start_keys },
	{ "/backup", WEB_APART, show_backup },
	{ 0 },
};
