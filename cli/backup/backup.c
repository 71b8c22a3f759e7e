/* trac backup: copies a node to another folder and verifies the copy; restore --from is the
 * reverse. */
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/backup/backup_archive.h"
#include "cli/backup/backup_beside.h"
#include "cli/backup/backup_dated.h"
#include "cli/backup/manifest.h"
#include "cli/backup/send.h"
#include "cli/core/home/drives.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/text.h"
#include "cli/terminal/verb.h"
#include "proto/base/shell.h"
#include "proto/ident/fold.h"
#include "store/files/folder.h"
#include "store/files/owner.h"
#include "store/home/clock_history.h"
#include "store/home/settings.h"
#include "store/private/stand_in.h"
#include "store/upkeep/backup.h"

/* The settings and the authority's key: not secret, and needed for a new home. */
static const char *const text_file[] = { "tracd.conf", "authority.vkey" };
#define TEXT_FILE_MAX 65536
#define KEEP_MAX 10000
/* As many as the nightly backup keeps on the disk of the node, and for as many days: names of
 * people are in them. */
#define COPIES_KEPT { .count = 7, .days = 30 }

struct saving {
	struct context *c;
	struct home home;
	char folder[PATH_MAX], file[PATH_MAX];
	struct made made;
	struct progress progress;
	struct backup backup;
	struct replay_copy journal;
	struct beside beside;
	struct sending sending;        /* to another machine */
	bool is_dated;                 /* --keep, --keep-days; else it is the named folder itself */
	struct dated_keep keep;
	json_t *removed, *told;
};

/* --- checks of the folder --- */

/* A backup must not go into the home itself: it would replace its settings. */
static bool is_home(const char *home, const char *folder)
{
	struct stat a, b;
	return stat(home, &a) == 0 && stat(folder, &b) == 0 && a.st_ino == b.st_ino &&
	       a.st_dev == b.st_dev;
}

static int check_folder(const struct saving *k, struct fault *f)
{
	char member[MEMBER_NAME_MAX + 1];
	home_member(k->folder, member);
	if (*member && !saved_is_of(k->folder, &k->home))
		return fault_set(f, FAULT_REFUSED, "%s is a backup of another node, %s. Choose "
						   "another directory", k->folder, member);
	/* an interrupted backup has no store, and is overwritten */
	if (access(k->file, F_OK) < 0 ||
	    private_covers_folder(k->c->home, &k->home.self.key, k->folder, f) == 0)
		return 0;
	return f->code != FAULT_REFUSED ? -1
		: fault_prefix(f, "cannot replace the backup in %.200s (choose another directory)",
				  k->folder);
}

/* --- the folder --- */

static int copy_text(struct saving *k, const char *name, struct fault *f)
{
	char from[PATH_MAX], to[PATH_MAX];
	if (made_path(k->c->home, name, from, f) < 0 || made_path(k->folder, name, to, f) < 0)
		return -1;
	return made_copy(&k->made, from, to, TEXT_FILE_MAX, 0640, f);
}

static void on_progress(void *ctx, uint64_t entries)
{
	progress_update(ctx, 0, 0, entries);
}

/* Every command first asks tracd to commit its journal. Records remain if tracd is stopped, or
 * cannot write. */
static int read_journal(struct saving *k, const char *store, struct fault *f)
{
	struct store *s = store_backup_open(store, f);
	if (!s)
		return -1;
	replay_copy_read(&k->journal, s, k->c->home);
	k->backup.journal = &k->journal;
	store_close(s);
	return 0;
}

/* The store is written last, so a folder that has it can be restored. */
static int fill_folder(struct saving *k, struct fault *f)
{
	char store[PATH_MAX];
	store_guard(lang_text);
	if (made_path(k->c->home, "store", store, f) < 0 || read_journal(k, store, f) < 0)
		return -1;
	for (size_t i = 0; i < sizeof text_file / sizeof *text_file; i++) {
		if (copy_text(k, text_file[i], f) < 0)
			return -1;
	}
	if (manifest_begin(&k->made, k->folder, f) < 0 ||
	    beside_save(&k->beside, &k->journal, f) < 0)
		return -1;
	progress_start(&k->progress, _("verifying"), !k->c->quiet && !k->c->json);
	int rc = store_backup(&k->backup, store, k->file, f);
	progress_end(&k->progress);
	if (rc < 0 && f->code == FAULT_UNPROVED)
		saved_note_damage(k->c->home, true);
	return rc;
}

/* --- with --keep or --keep-days --- */

static void told(void *ctx, const char *folder, const struct fault *why)
{
	struct saving *k = ctx;
	char text[FAULT_TEXT_MAX];
	struct fault f;
	if (!why) {
		json_array_append_new(k->removed, json_path(folder));
		return;
	}
	f = *why;
	fault_prefix(&f, "the old backup %s was not removed", safe(folder));
	json_array_append_new(k->told, json_string(k->c->json ? f.text : lang_fault(&f, text)));
}

/* Returns the rule for removing old backups. Their age counts only if the clock is trusted. */
static struct dated_keep trusted_keep(struct saving *k)
{
	char text[FAULT_TEXT_MAX];
	struct fault f;
	if (!k->keep.days || clock_history_check(k->c->home, clock_now_ms(), &f) == 0)
		return k->keep;
	json_array_append_new(k->told, json_string(k->c->json ? f.text : lang_fault(&f, text)));
	return (struct dated_keep){ .count = k->keep.count };
}

/* Chooses the folder for today's backup, and the previous backup, whose attachments are
 * hard-linked. */
static int choose_dated(struct saving *k, const char *parent, struct fault *f)
{
	if (!dated_previous(parent, &k->home, k->beside.earlier))
		k->beside.earlier[0] = '\0';
	return dated_next(parent, k->folder, f);
}

/* --- without them --- */

static int save_locked(struct saving *k, const char *named, struct fault *f)
{
	snprintf(k->folder, sizeof k->folder, "%s", named);
	if (k->is_dated && choose_dated(k, named, f) < 0)
		return -1;
	if (made_path(k->folder, "data.mdb", k->file, f) < 0 || check_folder(k, f) < 0 ||
	    made_folder(&k->made, k->folder, f) < 0)
		return -1;
	return fill_folder(k, f);
}

/* Puts the store in place. Later failures do not undo it. */
static int finish(struct saving *k, const char *named, struct fault *f)
{
	if (made_keep(&k->made, f) < 0)
		return -1;
	private_remove_old_files(k->folder);
	progress_start(&k->progress, _("copying attachments"), !k->c->quiet && !k->c->json);
	beside_save_attachments(&k->beside);
	progress_end(&k->progress);
	if (folder_sync_path(k->folder, f) < 0 ||
	    (!k->beside.lacks.code && manifest_finish(k->folder, f) < 0))
		return -1;
	return !k->is_dated ? 0
		: dated_prune(named, k->folder, trusted_keep(k), k->c->home, &k->home, told, k, f);
}

static int save(struct saving *k, const char *named, struct fault *f)
{
	if (is_home(k->c->home, named))
		return fault_set(f, FAULT_REFUSED, "%s is the data directory of this node. Choose "
						   "another directory for the backup",
				 named);
	int lock = made_folder(&k->made, named, f) < 0 ? -1 : made_lock(named, f);
	struct private_db *stand_in = lock < 0 ? NULL : stand_in_open(k->c->home, named);
	const bool is_saved = lock >= 0 && save_locked(k, named, f) == 0;
	const int rc = is_saved ? finish(k, named, f) : -1;
	stand_in_close(stand_in);
	if (!is_saved)
		made_undo(&k->made);
	if (lock >= 0)
		close(lock);
	return rc;
}

/* At the top of a desktop's drive, backups go to the node's folder. A drive that already has this
 * node's backups at its top keeps them there, so that they are still replaced. */
static int save_here(struct saving *k, const char *named, struct fault *f)
{
	char path[PATH_MAX], folder[NAME_MAX + 1];
	const bool is_drive = realpath(named, path) && drive_is_mounted(path);
	const bool has_own = k->is_dated ? dated_previous(named, &k->home, path)
		: made_exists(named, "data.mdb") && saved_is_of(named, &k->home);
	if (!is_drive || has_own)
		return save(k, named, f);
	if (!k->is_dated)
		k->keep = (struct dated_keep){ DRIVE_KEEP, DRIVE_KEEP_DAYS };
	k->is_dated = true;
	drive_name_folder(&k->home, folder);
	return made_path(named, folder, path, f) < 0 ? -1 : save(k, path, f);
}

/* --- to another machine --- */

static void say_sending(const struct saving *k, uint64_t bytes)
{
	char size[NUMBER_TEXT];
	if (k->c->quiet || k->c->json)
		return;
	fprintf(k->c->out, _("sending the backup %s to %s, and reading it back to verify it\n"),
		size_text(bytes, k->c->french, size), safe(k->sending.place));
	fflush(k->c->out);
}

static uint64_t size_of(const char *folder, const char *name)
{
	char path[PATH_MAX];
	struct stat st;
	return home_path(folder, name, path) && stat(path, &st) == 0 ? (uint64_t)st.st_size : 0;
}

/* The backup is made here first. Its attachments are hard links to those of the home. */
static int save_there(struct saving *k, const struct remote *to, struct fault *f)
{
	k->is_dated = false;
	if (send_begin(&k->sending, k->c->home, &k->home, to, f) < 0)
		return -1;
	snprintf(k->beside.earlier, sizeof k->beside.earlier, "%s", k->c->home);
	if (save(k, k->sending.made, f) < 0)
		return -1;
	k->is_dated = true;
	const uint64_t bytes = k->backup.bytes + k->beside.attachments.bytes +
			       size_of(k->folder, PRIVATE_FILE) + size_of(k->folder, ARCHIVE_FILE);
	say_sending(k, bytes);
	if (send_backup(&k->sending, bytes, f) < 0)
		return -1;
	snprintf(k->file, sizeof k->file, "%s/data.mdb", k->sending.place);
	send_prune(&k->sending, trusted_keep(k), told, k);
	return 0;
}

/* --- output --- */

/* Copies and sealed keys count only where they outlive the disk of the node. */
static void remember(const struct saving *k)
{
	char place[PATH_MAX];
	if (*k->sending.place)
		snprintf(place, sizeof place, "%s", k->sending.place);
	else if (!realpath(k->folder, place))
		return;
	home_note_saved(k->c->home, "last-backup", place);
	if (!*k->sending.place && saved_together(k->c->home, place))
		return;
	home_note_saved(k->c->home, "last-copy", place);
	if (k->beside.passphrase)
		home_note_saved(k->c->home, "last-keys", place);
}

static int print_json(const struct saving *k, struct fault *f)
{
	const struct backup *b = &k->backup;
	json_t *j = json_pack("{s:o, s:I, s:I, s:I, s:I, s:b}", "file", json_path(k->file), "logs",
			      (json_int_t)b->logs, "entries", (json_int_t)b->entries, "own_entries",
			      (json_int_t)b->own_entries, "bytes", (json_int_t)b->bytes,
			      "compact", (int)b->compact);
	beside_json(&k->beside, j);
	if (k->is_dated) {
		json_object_set(j, "removed", k->removed);
		json_object_set(j, "told", k->told);
	}
	return json_print(k->c->out, j, f);
}

static void print_text(const struct saving *k)
{
	const struct context *c = k->c;
	const struct backup *b = &k->backup;
	char n[4][NUMBER_TEXT];
	fprintf(c->out,
		dngettext("trac", "%s: verified %s log entry, including %s from this node "
				  "(logs: %s)\n",
			  "%s: verified %s log entries, %s of them from this node (logs: %s)\n",
			  b->entries),
		k->file, number_text(b->entries, c->french, n[0]),
		number_text(b->own_entries, c->french, n[1]),
		number_text(b->logs, c->french, n[2]));
	if (!b->compact)
		fprintf(c->out, "%s\n", _("the backup could not be compacted, because some "
					  "database pages are neither in use nor marked as free. "
					  "This is harmless"));
	beside_print(&k->beside, c);
	json_t *line;
	size_t i;
	json_array_foreach(k->removed, i, line)
		fprintf(c->out, _("removed: %s\n"), safe(json_string_value(line)));
	json_array_foreach(k->told, i, line)
		fprintf(c->out, "%s\n", safe_sentence(json_string_value(line)));
}

/* --- the verb --- */

/* Reads --keep and --keep-days; without them *keep stays as it is. */
static int read_keep(const struct arguments *a, struct dated_keep *keep, struct fault *f)
{
	if (given(a, "keep") || given(a, "keep-days"))
		*keep = (struct dated_keep){ 0 };
	if (given_number(a, "keep", 1, KEEP_MAX, &keep->count, f) < 0)
		return -1;
	return given_number(a, "keep-days", 1, KEEP_MAX, &keep->days, f);
}

/* Sets *passphrase to NULL without --keys. */
static int read_passphrase(const struct arguments *a, char room[PASSPHRASE_MAX + 1],
			   const char **passphrase, struct fault *f)
{
	const char *file = given(a, "passphrase-file");
	*passphrase = given(a, "keys") ? room : NULL;
	if (*passphrase)
		return passphrase_get(file, true, room, f);
	return !file ? 0 : fault_set(f, FAULT_USAGE,
		"--passphrase-file needs --keys, because the passphrase encrypts only the keys");
}

static const char *owner_of(const char *home)
{
	struct stat s;
	const struct passwd *p = stat(home, &s) == 0 ? getpwuid(s.st_uid) : NULL;
	return p ? p->pw_name : SERVICE_USER;
}

/* Whether there is no such folder in one of another disk. */
static bool is_missing(const char *home, const char *folder)
{
	struct stat s;
	char above[PATH_MAX];
	const char *slash = strrchr(folder, '/');
	snprintf(above, sizeof above, "%.*s", slash ? (int)(slash - folder) : 0, folder);
	return stat(folder, &s) < 0 && errno == ENOENT && stat(above, &s) == 0 &&
	       !saved_together(home, above);
}

/* Desktops mount drives here, for their user alone. tracd-copy-drive.service has the same rule. */
static bool is_on_drive(const char *folder)
{
	return fnmatch("/media/*", folder, 0) == 0 || fnmatch("/run/media/*", folder, 0) == 0;
}

static bool owner_may_write(const char *home, const char *folder)
{
	char inside[PATH_MAX];
	struct owner was;
	owner_enter(&was, home_path(home, "tracd.conf", inside) ? inside : home);
	const bool may = faccessat(AT_FDCWD, folder, W_OK | X_OK, AT_EACCESS) == 0;
	owner_leave(&was);
	return may;
}

/* Names the first directory of the path that denies access. */
static int refuse_closed(const char *home, const char *folder, const char *sudo, struct fault *f)
{
	const char *owner = owner_of(home);
	char closed[PATH_MAX];
	snprintf(closed, sizeof closed, "%s", folder);
	for (char *slash; access(closed, F_OK) < 0 && (slash = strrchr(closed, '/')) > closed;)
		*slash = '\0';
	if (strcmp(closed, folder) == 0)
		return fault_set(f, FAULT_REFUSED, "%s is not writable by the user %s, who makes the "
						   "nightly backup copy. Run: %schown %s %s",
				 folder, owner, sudo, owner, folder);
	return fault_set(f, FAULT_REFUSED, "the user %s, who makes the nightly backup copy, cannot "
			 "enter the directory %.200s. Run: sudo chmod o+x %.200s", owner, closed, closed);
}

/* Root goes on as the owner of the home, who copies there each night: what only others can do would
 * look well today, and fail then. */
static int copy_as_owner(const char *home, const char *folder, struct fault *f)
{
	const char *owner = owner_of(home), *sudo = home_sudo();
	char trac[COMMAND_MAX];
	struct stat s;
	if (geteuid() != 0 && stat(home, &s) == 0 && s.st_uid != geteuid())
		return fault_set(f, FAULT_REFUSED, "the user %s normally copies the backup each "
						   "night. To copy it now, you must be %s or root. "
						   "Run: %.220sbackup --copy",
						   owner, owner, home_trac_command(home, trac));
	if (geteuid() == 0 && is_on_drive(folder) && !owner_may_write(home, folder))
		return 0;
	if (owner_become(home, f) < 0)
		return -1;
	return access(folder, W_OK | X_OK) == 0 || errno != EACCES ? 0
		: refuse_closed(home, folder, sudo, f);
}

/* --copy: the folder of the setting backup_copy, which must lie on another disk or machine: a disk
 * that is not mounted is an empty folder of this one. */
static int find_copy(const struct context *c, const char **out, struct fault *f)
{
	static struct settings set;
	struct remote there;
	if (settings_read(&set, c->home, f) < 0)
		return -1;
	*out = set.backup_copy;
	if (!**out || remote_parse(&there, *out))
		return 0;
	if (access(*out, F_OK) < 0 && errno == EACCES)
		return copy_as_owner(c->home, *out, f);
	if (is_missing(c->home, *out) && is_on_drive(*out))
		return fault_set(f, FAULT_UNAVAILABLE,
			"the directory %s does not exist, although its disk is mounted. Create it "
			"with: %smkdir %s", *out, home_sudo(), *out);
	if (is_missing(c->home, *out))
		return fault_set(f, FAULT_UNAVAILABLE,
			"the directory %s does not exist, although its disk is mounted. Create it "
			"with: %sinstall -d -o %s %s", *out, home_sudo(), owner_of(c->home), *out);
	if (access(*out, F_OK) < 0 || saved_together(c->home, *out))
		return fault_set(f, FAULT_UNAVAILABLE,
			"the backup location %s is not on another disk. Check with findmnt that "
			"the disk is mounted, or correct the setting backup_copy", *out);
	return 0;
}

static int back_up(struct context *c, const struct arguments *a, const char *folder,
		   struct dated_keep keep, struct fault *f)
{
	struct saving k = {
		.c = c, .removed = json_array(), .told = json_array(),
		.made = { .replaces = true }, .sending = { .lock = -1 },
		.beside = { .home = c->home, .json = c->json, .left_out = json_array() },
	};
	struct remote there;
	k.beside.folder = k.folder;
	k.beside.made = &k.made;
	k.beside.progress = &k.progress;
	char passphrase[PASSPHRASE_MAX + 1];
	int rc = read_keep(a, &keep, f);
	k.keep = keep;
	k.is_dated = keep.count || keep.days;
	if (rc == 0)
		rc = read_passphrase(a, passphrase, &k.beside.passphrase, f);
	if (rc == 0)
		rc = home_read_open(c->home, &k.home, &k.backup.keyless, f);
	k.backup.authority = &k.home.authority;
	k.backup.own = &k.home.self.key;
	k.backup.progress = on_progress;
	k.backup.ctx = &k.progress;
	const bool is_remote = given(a, "copy") && remote_parse(&there, folder);
	if (rc == 0 && given(a, "copy") && !is_remote)
		rc = copy_as_owner(c->home, folder, f);
	if (rc == 0)
		rc = is_remote ? save_there(&k, &there, f) : save_here(&k, folder, f);
	explicit_bzero(passphrase, sizeof passphrase);
	if (rc == 0)
		remember(&k);
	if (rc == 0 && c->json)
		rc = print_json(&k, f);
	else if (rc == 0 && !c->quiet)
		print_text(&k);
	if (rc == 0 && k.beside.lacks.code) {
		*f = k.beside.lacks;
		rc = -1;
	}
	send_end(&k.sending);
	replay_copy_clear(&k.journal);
	json_decref(k.removed);
	json_decref(k.told);
	json_decref(k.beside.left_out);
	return rc;
}

/* --copied: restic, borg or another program has taken the backups elsewhere. */
static int note_copied(const char *home, const char *place, struct fault *f)
{
	char keys[PATH_MAX];
	struct saved last;
	saved_read(home, "last-backup", &last);
	if (!last.at_ms)
		return fault_set(f, FAULT_ABSENT, "no backup has been made yet. Make one first "
						  "with trac backup DIR");
	home_note_saved(home, "last-copy", place);
	if (home_path(last.folder, SEALED_KEYS, keys) && access(keys, F_OK) == 0)
		home_note_saved(home, "last-keys", place);
	return 0;
}

/* Notes for tracd whether the copy has failed, so that it raises an alert at once. */
static void note_outcome(const char *home, const char *place, bool has_failed)
{
	char path[PATH_MAX];
	if (has_failed)
		home_note_saved(home, COPY_FAILED, place);
	else if (home_path(home, COPY_FAILED, path))
		unlink(path);
}

static int make_copy(struct context *c, const struct arguments *a, struct fault *f)
{
	static const struct dated_keep copies = COPIES_KEPT;
	const char *folder = "";
	int rc = find_copy(c, &folder, f);
	if (rc == 0 && *folder)
		rc = back_up(c, a, folder, copies, f);
	/* a mistyped option or passphrase is no failure of the destination */
	if (*folder && (rc == 0 || (f->code != FAULT_USAGE && f->code != FAULT_INPUT)))
		note_outcome(c->home, folder, rc < 0);
	if (rc < 0 || *folder)
		return rc;
	if (c->json)
		return json_print(c->out, json_pack("{s:n}", "file"), f);
	if (!c->quiet)
		fprintf(c->out, "%s\n", _("nothing was copied, because backup_copy is not set in "
					  "tracd.conf"));
	return 0;
}

/* Returns true for a word that reads like a question about backups, and not like a directory. */
static bool is_question(const char *word)
{
	static const char *const words[] = {
		"check",   "help",   "history",   "info",     "list", "ls",
		"restore", "show",   "status",    "verify",   "aide", "état",
		"liste",   "lister", "restaurer", "vérifier", "voir",
	};
	for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
		if (fold_is_same(word, words[i]))
			return true;
	}
	return false;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	if (a->count && is_question(a->operand[0]))
		return fault_set(
			f, FAULT_USAGE,
			"no backup was written, because \"%s\" is probably not a directory. "
			"trac status shows the last backup, and trac restore --check DIR verifies one. "
			"To back up to a directory of this name, run: %s",
			a->operand[0], shell_command("trac backup ./%s", a->operand[0]).text);
	if (given(a, "copied") && !given(a, "copy") && !a->count)
		return note_copied(c->home, given(a, "copied"), f);
	if ((given(a, "copy") != NULL) == (a->count > 0))
		return fault_set(f, FAULT_USAGE, "give either a directory for the backup, or "
						 "--copy");
	return a->count ? back_up(c, a, a->operand[0], (struct dated_keep){ 0 }, f)
		: make_copy(c, a, f);
}

static const struct option_row option[] = {
	{ "copy", 0, NULL, false, N_("back up to the location in the setting backup_copy, as the "
				     "service does each night") },
	{ "copied", 0, "PLACE", false, N_("make no backup; record that another program, such as "
					  "restic or borg, has copied the backups to PLACE") },
	{ "keep", 0, "N", false, N_("back up to a dated subdirectory of DIR, and keep the newest "
				    "N") },
	{ "keep-days", 0, "N", false, N_("like --keep, but remove backups older than N days, "
					 "except the newest") },
	{ "keys", 0, NULL, false, N_("include the node's keys, encrypted with a passphrase") },
	{ "passphrase-file", 0, "FILE", false, N_("read the passphrase from the first line of FILE "
						  "instead of asking") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_backup = {
	.name = "backup", .operands = "[DIR]",
	.summary = N_("back up this node to a directory, and verify the backup"),
	.manual = N_("Backs up the events, the private database, the attachments and the other "
		     "files\n"
		     "of the data directory. tracd can keep running.\n\n"
		     "If DIR is a drive that is mounted under /media, the backup goes to\n"
		     "DIR/tracd-NAME/DATE, and the last three are kept.\n\n"
		     "--keys adds the node's keys, encrypted with a passphrase. Do not store the\n"
		     "passphrase with the backup. The keys of beneficiaries are never backed up.\n"
		     "\n"
		     "Before it replaces or removes an older backup, the command compares it with\n"
		     "the node. A backup that holds events, private data or attachments that the\n"
		     "node has lost is always kept.\n\n"
		     "To verify a backup, run trac restore --check DIR.\n"
		     "To restore it, run trac restore --from DIR.\n\n"
		     "Example:\n"
		     "  sudo trac backup --keys /media/usb"),
	.json = "{\"file\": string, \"logs\", \"entries\", \"own_entries\", \"bytes\", \"attachments\",\n"
		" \"review\", \"keys\", \"beneficiaries\": N, \"compact\": bool, \"left_out\": [string],\n"
		" \"private\": {\"people\", \"recipients\", \"notes\", \"texts\",\n"
		" \"actions\": N}};\n"
		" with --keep also {\"removed\", \"told\": [string]}",
	.option = option, .most = 1, .run = run,
};
