/* Restores a home from a backup. Settings and keys come first, because the store is checked
 * against them. */
#include "cli/backup/restore_backup.h"

#include <stdio.h>
#include <unistd.h>

#include "cli/backup/backup_dated.h"
#include "cli/backup/backup_write.h"
#include "cli/backup/home_files.h"
#include "cli/backup/restore_home.h"
#include "cli/backup/restore_keys.h"
#include "cli/backup/restore_removals.h"
#include "cli/backup/restore_sealed.h"
#include "cli/core/home/drive_files.h"
#include "cli/core/home/home.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/text.h"
#include "cli/node/service.h"
#include "cli/terminal/wrap.h"
#include "proto/base/shell.h"
#include "store/home/saved.h"
#include "store/home/state_file.h"
#include "store/private/key_check.h"
#include "store/upkeep/backup.h"
#include "store/upkeep/repair.h"

struct restoring {
	const char *home, *from;
	const struct backup_search *found;
	bool shows_progress;
	struct opened *opened;
	struct restore_home target;
	struct carrying attachments;
	unsigned damaged;          /* number of attachments */
	struct private_counts counts;
	json_t *others;            /* owned; backups with private data that this one lacks */
	struct progress progress;
	struct undone_removals undone;
};

/* --- files of a home --- */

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
	if (!opened_find_code(k->opened, backup, &k->attachments.from_code))
		return 0;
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
		.made = &k->target.made, .tell = on_damaged, .ctx = k, .progress = &k->progress,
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
	struct restore_home *h = &k->target;
	if (restore_home_begin(h, f) < 0 || restore_home_keys(h, k->opened, f) < 0 ||
	    restore_settings(k->opened->plain, k->home, &h->made, f) < 0 ||
	    copy_attachments(k, f) < 0)
		return -1;
	return restore_home_mark(h, f);
}

/* Copying the other files cannot be undone, so it is the last step. */
static int restore_rest(struct restoring *k, const struct backup *b, struct fault *f)
{
	char path[PATH_MAX];
	if (made_path(k->home, "store/data.mdb", path, f) < 0)
		return -1;
	made_note(&k->target.made, path);
	if (restore_home_note_entries(&k->target, b->own_entries, f) < 0)
		return -1;
	const int is_restored = private_restore(k->opened->plain, k->home, &k->target.made, f);
	if (is_restored < 0 || (is_restored && undone_finish(&k->undone, k->home, k->from, f) < 0))
		return -1;
	return home_files_restore(opened_files(k->opened), k->home, f);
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
		if (coverage_check_private(k->home, &h->self.key, path, &f) < 0 &&
		    f.code == FAULT_REFUSED)
			json_array_append_new(k->others, json_path(path));
	}
}

static int restore(struct context *c, struct restoring *k, struct backup *b, struct fault *f)
{
	char file[PATH_MAX], store[PATH_MAX], next[PATH_MAX];
	struct home h;
	bool keyless;
	const char *plain = k->opened->plain;
	if (made_path(plain, "data.mdb", file, f) < 0 || made_path(k->home, "store", store, f) < 0
	    || made_path(k->home, "keys/sign.key.next", next, f) < 0
	    || private_verify(plain, &k->counts, f) < 0
	    || make_home(k, f) < 0 || home_read_open(k->home, &h, &keyless, f) < 0)
		return -1;
	*b = (struct backup){
		.authority = &h.authority, .own = &h.self.key, .progress = on_progress, .ctx = k,
		.name = k->from, .has_next = access(next, F_OK) == 0,
	};
	store_guard(lang_text);
	progress_start(&k->progress, _("verifying"), !c->quiet && !c->json);
	int rc = store_restore(b, file, store, f);
	progress_end(&k->progress);
	if (rc < 0 || restore_rest(k, b, f) < 0 ||
	    restore_home_commit(&k->target, k->opened, f) < 0)
		return -1;
	list_uncovered(k, &h);
	return 0;
}

/* Says what happened to the keys of beneficiaries: some may have been deleted on request after
 * the backup, and must be deleted again. */
static void print_private(const struct context *c, const struct restoring *k)
{
	if (!k->opened->has_unsealed && !k->target.has_beneficiaries)
		fprintf(c->out, "%s\n", _("the keys that identify beneficiaries were not restored. "
					  "If you have a copy of the directory private/, put it "
					  "back in the data directory"));
	else if (k->opened->sealed.beneficiaries > 0)
		fprintf(c->out, "%s\n", k->target.has_beneficiaries ?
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
	backup_print_contents(c, &k->attachments, &k->counts,
			      k->opened->has_unsealed ? &k->opened->sealed : NULL);
	json_array_foreach(k->target.made.stayed, i, path)
		fprintf(c->out, _("%s differs from the backup, and was left unchanged\n"),
			safe(json_string_value(path)));
	print_private(c, k);
	json_array_foreach(k->others, i, path)
		fprintf(c->out,
			_("some private data is missing from the restored backup, but is "
			  "in another backup, %s. To restore the private data from that "
			  "one instead, run: %s%s\n"),
			safe(json_string_value(path)), home_trac_command(c->home, command),
			shell_command("restore --private %s", json_string_value(path)).text);
}

static int print_json(struct context *c, const struct restoring *k, const struct backup *b,
		      struct fault *f)
{
	const struct sealed_count *sealed = &k->opened->sealed;
	json_t *restored = json_pack(
		"{s:s, s:o, s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:O, s:o, s:I}", "home", c->home,
		"from", json_path(k->from), "logs", (json_int_t)b->logs, "entries",
		(json_int_t)b->entries, "own_entries", (json_int_t)b->own_entries, "attachments",
		(json_int_t)k->attachments.files, "damaged", (json_int_t)k->damaged, "review",
		(json_int_t)k->counts.review, "beneficiaries",
		(json_int_t)(k->target.has_beneficiaries ? 0 : sealed->beneficiaries), "stayed",
		k->target.made.stayed, "private", private_json(&k->counts), "keys",
		(json_int_t)sealed->keys);
	return json_print(c->out, search_json(k->found, undone_json(&k->undone, restored)), f);
}

static int backup_print(struct context *c, const struct restoring *k, const struct backup *b,
			struct fault *f)
{
	char n[2][NUMBER_TEXT], command[COMMAND_MAX];
	if (c->json)
		return print_json(c, k, b, f);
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
	const int started = service_set_up(c, is_complete, f);
	if (started == 0 && !c->json && !c->quiet)
		service_print_start(c);
	return started < 0 ? -1 : 0;
}

static int restore_opened(struct context *c, struct restoring *k, struct fault *f)
{
	struct backup b;
	undone_begin(&k->undone, c->home, false);
	int rc = restore(c, k, &b, f);
	opened_close(k->opened);
	if (rc == 0) {
		saved_note_damage(c->home, false);
		rc = backup_print(c, k, &b, f) < 0 ? -1
			: restore_finish(c, !warn_of_key(c) && json_array_size(k->others) == 0, f);
	}
	undone_clear(&k->undone);
	return rc;
}

int restore_backup(struct context *c, const struct backup_search *found, struct opened *o,
		   struct fault *f)
{
	struct restoring k = {
		.home = c->home, .from = found->from, .found = found, .opened = o,
		.others = json_array(), .shows_progress = !c->quiet && !c->json,
	};
	search_print_choice(found, c);
	int rc = restore_home_open(&k.target, c->home, f) < 0 ? -1 : opened_open(o, f);
	/* A backup from before the first start of tracd has only keys and settings. */
	if (rc == 0)
		rc = made_exists(o->plain, "data.mdb") ? restore_opened(c, &k, f)
			: restore_opened_keys(c, &k.target, o, f);
	opened_close(o);
	restore_home_close(&k.target);
	json_decref(k.others);
	return rc;
}

/* --- private data alone --- */

static int replace_private(struct restoring *k, const struct home *h, char aside[PATH_MAX],
			   struct fault *f)
{
	const char *plain = k->opened->plain;
	char file[PATH_MAX];
	struct backup_weight weight;
	if (backup_find_data(k->from, file) && !saved_is_of(k->from, h))
		return fault_set(f, FAULT_REFUSED, "this backup belongs to another node");
	if (opened_open(k->opened, f) < 0 || made_path(plain, "data.mdb", file, f) < 0 ||
	    store_backup_weigh(&h->self.key, file, &weight, f) < 0 ||
	    private_verify(plain, &k->counts, f) < 0 ||
	    restore_home_begin(&k->target, f) < 0 || copy_attachments(k, f) < 0 ||
	    private_replace(plain, k->home, &k->target.made, aside, f) < 0)
		return -1;
	/* a later failure must not undo the new database */
	made_keep(&k->target.made);
	if (undone_finish(&k->undone, k->home, k->from, f) < 0 ||
	    home_files_restore(opened_files(k->opened), k->home, f) < 0 ||
	    restore_home_note_entries(&k->target, weight.own_entries, f) < 0)
		return -1;
	return restore_home_commit(&k->target, k->opened, f);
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
	backup_print_contents(c, &k->attachments, &k->counts, NULL);
	if (*aside)
		fprintf(c->out, _("the previous database is now %s. It contains names: delete it when you "
				  "no longer need it\n"), safe(aside));
	undone_print(&k->undone, c);
	service_print_start(c);
	return 0;
}

int restore_private(struct context *c, const struct backup_search *found, struct opened *o,
		    struct fault *f)
{
	struct restoring k = {
		.home = c->home, .from = found->from, .found = found, .opened = o,
		.shows_progress = !c->quiet && !c->json,
	};
	char aside[PATH_MAX], store[PATH_MAX];
	struct home h;
	if (made_path(c->home, "store", store, f) < 0 || home_read_keyless(c->home, &h, f) < 0)
		return -1;
	const int lock = repair_lock_store(store, f);
	if (lock < 0)
		return -1;
	undone_begin(&k.undone, c->home, true);
	search_print_choice(found, c);
	int rc = restore_home_open_private(&k.target, c->home, f) < 0 ? -1
		: replace_private(&k, &h, aside, f);
	opened_close(o);
	if (rc == 0)
		rc = print_replaced(c, &k, aside, f);
	if (rc == 0) {
		warn_of_key(c);
		state_file_remove_incidents(c->home, "trac restore --private");
	}
	restore_home_close(&k.target);
	close(lock);
	undone_clear(&k.undone);
	return rc;
}
