/* Restores a home from a backup. Settings and keys come first, because the store is checked
 * against them. */
#include "cli/backup/restore_backup.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/backup/backup_archive.h"
#include "cli/backup/backup_beside.h"
#include "cli/backup/backup_dated.h"
#include "cli/backup/restore_keys.h"
#include "cli/backup/restore_removals.h"
#include "cli/core/home/home.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/text.h"
#include "cli/node/service.h"
#include "cli/terminal/wrap.h"
#include "proto/base/shell.h"
#include "store/home/state_file.h"
#include "store/private/key_check.h"
#include "store/upkeep/backup.h"
#include "store/upkeep/repair.h"

#define TEXT_FILE_MAX 65536

struct restoring {
	const char *home, *from;
	const struct backup_search *found;
	bool shows_progress;
	struct made made;
	struct restoring_keys keys;
	struct carrying attachments;
	unsigned damaged;          /* number of attachments */
	struct private_counts counts;
	json_t *others;            /* owned; backups with private data that this one lacks */
	struct progress progress;
	struct undone_removals undone;
};

/* --- files of a home --- */

static int copy_text(struct restoring *k, const char *name, size_t max, struct fault *f)
{
	char from[PATH_MAX], to[PATH_MAX];
	if (made_path(k->from, name, from, f) < 0 || made_path(k->home, name, to, f) < 0)
		return -1;
	return made_copy(&k->made, from, to, max, 0640, f);
}

static void on_damaged(void *ctx, const struct fault *why)
{
	struct restoring *k = ctx;
	char text[FAULT_TEXT_MAX];
	fprintf(stderr, "%s\n", safe_sentence(lang_fault(why, text)));
	k->damaged++;
}

static int copy_attachments_of(struct restoring *k, const char *backup, struct fault *f)
{
	char from[PATH_MAX], to[PATH_MAX];
	if (made_path(backup, ATTACHMENTS, from, f) < 0 ||
	    made_path(k->home, ATTACHMENTS, to, f) < 0)
		return -1;
	progress_start(&k->progress, _("copying attachments"), k->shows_progress);
	const int rc = attachments_carry(&k->attachments, from, to, f);
	progress_end(&k->progress);
	return rc;
}

/* The node's other backups supply the attachments that the chosen one lacks. */
static int copy_attachments(struct restoring *k, struct fault *f)
{
	k->attachments = (struct carrying){
		.made = &k->made, .tell = on_damaged, .ctx = k, .progress = &k->progress,
	};
	int rc = copy_attachments_of(k, k->from, f);
	k->attachments.fills_gaps = true;
	for (unsigned i = 0; rc == 0 && i < k->found->count; i++) {
		if (&k->found->backup[i] != k->found->chosen)
			rc = copy_attachments_of(k, k->found->backup[i].path, f);
	}
	if (rc == 0)
		manifest_report_missing(k->from, k->home, on_damaged, k);
	return rc;
}

static int make_home(struct restoring *k, struct fault *f)
{
	char path[PATH_MAX];
	if (made_path(k->home, "store/data.mdb", path, f) < 0)
		return -1;
	if (access(path, F_OK) == 0)
		return fault_set(f, FAULT_REFUSED, "%s already exists, and a database is never "
						   "overwritten. Restore into an empty directory",
						   path);
	static const char *const folder[] = { "keys", "store" };
	if (made_folder(&k->made, k->home, f) < 0)
		return -1;
	for (size_t i = 0; i < sizeof folder / sizeof *folder; i++) {
		if (made_path(k->home, folder[i], path, f) < 0 ||
		    made_folder(&k->made, path, f) < 0)
			return -1;
	}
	if (restore_keys(&k->keys, f) < 0 || copy_text(k, "authority.vkey", TEXT_FILE_MAX, f) < 0 ||
	    copy_text(k, "tracd.conf", TEXT_FILE_MAX, f) < 0 || copy_attachments(k, f) < 0)
		return -1;
	return restore_mark(&k->made, k->home, f);
}

/* Extracting the archive cannot be undone, so it is the last step. */
static int restore_rest(struct restoring *k, const struct backup *b, struct fault *f)
{
	char path[PATH_MAX];
	if (made_path(k->home, "store/data.mdb", path, f) < 0 || made_note(&k->made, path, f) < 0 ||
	    restore_note_entries(&k->made, k->home, b->own_entries, f) < 0)
		return -1;
	const int is_restored = private_restore(k->from, k->home, &k->made, f);
	if (is_restored < 0 || (is_restored && undone_finish(&k->undone, k->home, k->from, f) < 0))
		return -1;
	return archive_restore(k->from, k->home, f);
}

static void on_progress(void *ctx, uint64_t entries)
{
	struct restoring *k = ctx;
	progress_update(&k->progress, 0, 0, entries);
}

static void list_uncovered(struct restoring *k, const struct home *h)
{
	struct fault f;
	for (unsigned i = 0; i < k->found->count; i++) {
		const char *path = k->found->backup[i].path;
		if (private_covers_folder(k->home, &h->self.key, path, &f) < 0 &&
		    f.code == FAULT_REFUSED)
			json_array_append_new(k->others, json_path(path));
	}
}

/* The copy of the keys that was just opened still exists, so tracd need not ask for one. */
static void note_sealed_keys(const struct restoring *k)
{
	char path[PATH_MAX];
	if (k->keys.unsealed && realpath(k->keys.sealed_path, path) &&
	    !saved_together(k->home, path) && !strcmp(strrchr(path, '/') + 1, SEALED_KEYS)) {
		*strrchr(path, '/') = '\0';
		home_note_saved(k->home, "last-keys", path);
	}
}

static int restore(struct context *c, struct restoring *k, struct backup *b, struct fault *f)
{
	char file[PATH_MAX], store[PATH_MAX], next[PATH_MAX];
	struct home h;
	bool keyless;
	if (made_path(k->from, "data.mdb", file, f) < 0 || made_path(k->home, "store", store, f) < 0
	    || made_path(k->home, "keys/sign.key.next", next, f) < 0
	    || private_verify(k->from, &k->counts, f) < 0 || archive_check(k->from, f) < 0
	    || make_home(k, f) < 0 || home_read_open(k->home, &h, &keyless, f) < 0)
		return -1;
	*b = (struct backup){
		.authority = &h.authority, .own = &h.self.key, .progress = on_progress, .ctx = k,
		.has_next = access(next, F_OK) == 0,
	};
	store_guard(lang_text);
	progress_start(&k->progress, _("verifying"), !c->quiet && !c->json);
	int rc = store_restore(b, file, store, f);
	progress_end(&k->progress);
	if (rc < 0 || restore_rest(k, b, f) < 0)
		return -1;
	list_uncovered(k, &h);
	return 0;
}

/* Says what happened to the keys of beneficiaries: some may have been deleted on request after
 * the backup, and must be deleted again. */
static void print_private(const struct context *c, const struct restoring_keys *k)
{
	if (!k->unsealed && !k->has_private)
		fprintf(c->out, "%s\n", _("the keys that identify beneficiaries were not restored. "
					  "If you have a copy of the directory private/, put it "
					  "back in the data directory"));
	else if (k->sealed.beneficiaries > 0)
		fprintf(c->out, "%s\n", k->has_private ?
			_("the beneficiaries' secret keys were not restored from the backup. They "
			  "belong in the directory private/, which already exists and was not "
			  "overwritten") :
			_("the backup may have restored beneficiaries who were removed after it "
			  "was made. Remove each of them again with trac privacy forget TOKEN"));
}

static void print_beside(const struct context *c, const struct restoring *k)
{
	char command[COMMAND_MAX];
	json_t *path;
	size_t i;
	beside_print_held(c, &k->attachments, &k->counts,
			  k->keys.unsealed ? &k->keys.sealed : NULL);
	json_array_foreach(k->made.stayed, i, path)
		fprintf(c->out, _("%s differs from the backup, and was left unchanged\n"),
			safe(json_string_value(path)));
	print_private(c, &k->keys);
	json_array_foreach(k->others, i, path)
		fprintf(c->out,
			_("some private data is missing from the restored backup, but is "
			  "in another backup, %s. To restore the private data from that "
			  "one instead, run: %s%s\n"),
			safe(json_string_value(path)), home_trac_command(c->home, command),
			shell_command("restore --private %s", json_string_value(path)).text);
}

static int backup_print(struct context *c, const struct restoring *k, const struct backup *b,
			struct fault *f)
{
	char n[2][NUMBER_TEXT], command[COMMAND_MAX];
	if (c->json) {
		return json_print(
			c->out,
			search_json(
				k->found,
				undone_json(
					&k->undone,
					json_pack(
						"{s:s, s:o, s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:O, s:o, s:I}",
						"home", c->home, "from", json_path(k->from), "logs",
						(json_int_t)b->logs, "entries",
						(json_int_t)b->entries, "own_entries",
						(json_int_t)b->own_entries, "attachments",
						(json_int_t)k->attachments.files, "damaged",
						(json_int_t)k->damaged, "review",
						(json_int_t)k->counts.review, "beneficiaries",
						k->keys.has_private
							? (json_int_t)0
							: (json_int_t)k->keys.sealed.beneficiaries,
						"stayed", k->made.stayed, "private",
						private_json(&k->counts), "keys",
						(json_int_t)k->keys.sealed.keys))),
			f);
	}
	if (c->quiet)
		return 0;
	fprintf(c->out,
		dngettext("trac", "%s: verified and restored %s log entry (entries that this node "
				  "recorded itself: %s)\n",
			  "%s: verified and restored %s log entries (entries that this node "
			  "recorded itself: %s)\n",
			  b->entries),
		c->home, number_text(b->entries, c->french, n[0]),
		number_text(b->own_entries, c->french, n[1]));
	if (b->key_is_new)
		fprintf(c->out, "%s\n", _("the member log in the backup does not list this node's "
					  "signing key. The node publishes nothing until it "
					  "receives a member log that lists the key"));
	print_beside(c, k);
	undone_print(&k->undone, c);
	if (home_is_standalone(c->home))
		wrap_format(c->out, _("The restored workshop is standalone. If it had joined a network "
				      "after this backup, ask for an invitation to rejoin (trac invite "
				      "NAME --rejoin), then run: %sjoin INVITATION\n"),
			    home_trac_command(c->home, command));
	return 0;
}

/* The restored data is intact, and the right key can still be added, so this is only a warning. */
static bool warn_of_key(const struct context *c)
{
	char text[FAULT_TEXT_MAX];
	struct fault why;
	if (key_check_verify_home(c->home, &why) == 0 || why.code != FAULT_UNPROVED)
		return false;
	fprintf(c->err, _("warning: %s\n"), safe_sentence(lang_fault(&why, text)));
	return true;
}

int restore_finish(const struct context *c, bool is_complete, struct fault *f)
{
	const int started = service_set_up(c, is_complete ? START_IN_TERMINAL : START_NEVER, f);
	if (started == 0 && !c->json && !c->quiet)
		service_print_start(c);
	return started < 0 ? -1 : 0;
}

int restore_backup(struct context *c, const struct backup_search *found, const char *keys,
		   const char *passphrase_file, struct fault *f)
{
	struct restoring k = {
		.home = c->home, .from = found->from, .found = found, .others = json_array(),
		.made = { .stayed = json_array() }, .shows_progress = !c->quiet && !c->json,
	};
	struct backup b;
	k.keys = (struct restoring_keys){
		.home = c->home, .from = keys, .backup_keys = found->keys,
		.passphrase_file = passphrase_file, .made = &k.made,
	};
	search_print_choice(found, c);
	undone_begin(&k.undone, c->home, false);
	int rc = restore(c, &k, &b, f);
	if (rc == 0) {
		made_keep(&k.made, f);
		saved_note_damage(c->home, false);
		note_sealed_keys(&k);
		rc = backup_print(c, &k, &b, f) < 0 ? -1
			: restore_finish(c, !warn_of_key(c) && json_array_size(k.others) == 0, f);
	} else {
		made_undo(&k.made);
	}
	json_decref(k.made.stayed);
	json_decref(k.others);
	undone_clear(&k.undone);
	return rc;
}

/* --- private data alone --- */

static int replace_private(struct restoring *k, const struct home *h, char aside[PATH_MAX],
			   struct fault *f)
{
	char file[PATH_MAX];
	struct backup_weight weight;
	if (made_path(k->from, "data.mdb", file, f) < 0)
		return -1;
	if (access(file, F_OK) < 0)
		return fault_set(f, FAULT_ABSENT, "%s is missing, so this directory does not "
						  "contain a backup", file);
	if (!saved_is_of(k->from, h))
		return fault_set(f, FAULT_REFUSED, "this backup belongs to another node");
	if (store_backup_weigh(&h->self.key, file, &weight, f) < 0 ||
	    private_verify(k->from, &k->counts, f) < 0 || archive_check(k->from, f) < 0 ||
	    copy_attachments(k, f) < 0 ||
	    private_replace(k->from, k->home, &k->made, aside, f) < 0)
		return -1;
	/* a later failure must not undo the new database */
	if (made_keep(&k->made, f) < 0 || undone_finish(&k->undone, k->home, k->from, f) < 0 ||
	    archive_restore(k->from, k->home, f) < 0)
		return -1;
	return restore_note_entries(&k->made, k->home, weight.own_entries, f);
}

static int print_replaced(struct context *c, const struct restoring *k, const char *aside,
			  struct fault *f)
{
	if (c->json)
		return json_print(c->out, search_json(k->found, undone_json(&k->undone, json_pack(
			"{s:s, s:o, s:o, s:o}", "home", c->home, "from", json_path(k->from),
			"private", private_json(&k->counts),
			"replaced", *aside ? json_path(aside) : json_null()))), f);
	if (c->quiet)
		return 0;
	fprintf(c->out, _("restored the private data from the backup %s\n"), safe(k->from));
	beside_print_held(c, &k->attachments, &k->counts, NULL);
	if (*aside)
		fprintf(c->out, _("the previous database is now %s. It contains names: delete it when you "
				  "no longer need it\n"), safe(aside));
	undone_print(&k->undone, c);
	service_print_start(c);
	return 0;
}

int restore_private(struct context *c, const char *folder, struct fault *f)
{
	struct backup_search found = { 0 };
	struct restoring k = {
		.home = c->home, .from = found.from, .found = &found,
		.made = { .stayed = json_array() }, .shows_progress = !c->quiet && !c->json,
	};
	char aside[PATH_MAX], store[PATH_MAX];
	struct home h;
	const int lock = made_path(c->home, "store", store, f) < 0 ? -1
		: repair_lock_store(store, f);
	undone_begin(&k.undone, c->home, true);
	int rc = lock < 0 || home_read_keyless(c->home, &h, f) < 0 ? -1
		: search_backups(&found, folder, &h, f);
	if (rc == 0) {
		search_print_choice(&found, c);
		rc = replace_private(&k, &h, aside, f);
	}
	if (rc == 0)
		rc = made_keep(&k.made, f) < 0 ? -1 : print_replaced(c, &k, aside, f);
	else
		made_undo(&k.made);
	if (rc == 0) {
		warn_of_key(c);
		state_file_remove_incidents(c->home, "trac restore --private");
	}
	if (lock >= 0)
		close(lock);
	search_clear(&found);
	json_decref(k.made.stayed);
	undone_clear(&k.undone);
	return rc;
}
