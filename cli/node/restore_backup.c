/* Restores a home from a backup. Settings and keys come first, because the store is checked
 * against them. */
#include "cli/node/restore_backup.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/home/home.h"
#include "cli/home/people.h"
#include "cli/home/remarks.h"
#include "cli/import/waiting.h"
#include "cli/node/backup_beside.h"
#include "cli/node/backup_dated.h"
#include "cli/node/restore_keys.h"
#include "cli/output/files.h"
#include "cli/output/json.h"
#include "cli/output/lang.h"
#include "cli/output/progress.h"
#include "cli/output/text.h"
#include "proto/figure/households.h"
#include "store/files/folder.h"
#include "store/home/texts.h"
#include "store/upkeep/backup.h"

#define TEXT_FILE_MAX 65536

struct restoring {
	const char *home;
	char from[PATH_MAX];
	bool is_newest;            /* the newest of several backups in the given folder */
	struct made made;
	struct restoring_keys keys;
	struct carrying attachments;
	unsigned damaged;          /* number of attachments */
	unsigned review;           /* open review items in the restored home */
	struct progress progress;
};

/* --- files of a home --- */

static int copy_text(struct restoring *k, const char *name, size_t max, struct fault *f)
{
	char from[PATH_MAX], to[PATH_MAX];
	if (made_path(k->from, name, from, f) < 0 || made_path(k->home, name, to, f) < 0)
		return -1;
	return made_copy(&k->made, from, to, max, 0640, f);
}

/* Restores the review list to its old place in the home itself; the next import or review merges
 * it with bench/. */
static int copy_review(struct restoring *k, struct fault *f)
{
	char from[PATH_MAX];
	if (made_path(k->from, "review.jsonl", from, f) < 0)
		return -1;
	return access(from, F_OK) < 0 ? 0 : copy_text(k, "review.jsonl", TEXTS_BYTES_MAX, f);
}

/* Restores a file to a folder of the home, if the backup has it. */
static int copy_into(struct restoring *k, const char *folder, const char *name, const char *saved,
		     size_t most, mode_t mode, struct fault *f)
{
	char from[PATH_MAX], path[PATH_MAX], to[PATH_MAX];
	if (made_path(k->from, saved, from, f) < 0 || made_path(k->home, folder, path, f) < 0)
		return -1;
	if (access(from, F_OK) < 0)
		return 0;
	if (made_folder(&k->made, path, f) < 0 || made_path(path, name, to, f) < 0)
		return -1;
	return made_copy(&k->made, from, to, most, mode, f);
}

/* One that is there stays: somebody may have been forgotten since. */
static int copy_recipients(struct restoring *k, struct fault *f)
{
	char path[PATH_MAX];
	if (made_path(k->home, "private/" RECIPIENTS_FILE, path, f) < 0)
		return -1;
	return access(path, F_OK) == 0 ? 0 : copy_into(k, "private", RECIPIENTS_FILE,
		RECIPIENTS_FILE, RECIPIENTS_BYTES_MAX, 0600, f);
}

static void on_damaged(void *ctx, const struct fault *why)
{
	struct restoring *k = ctx;
	char text[FAULT_TEXT_MAX];
	fprintf(stderr, "%s\n", safe_sentence(lang_fault(why, text)));
	k->damaged++;
}

static int copy_attachments(struct restoring *k, struct fault *f)
{
	char from[PATH_MAX], to[PATH_MAX];
	if (made_path(k->from, ATTACHMENTS, from, f) < 0 ||
	    made_path(k->home, ATTACHMENTS, to, f) < 0)
		return -1;
	k->attachments = (struct carrying){ .made = &k->made, .tell = on_damaged, .ctx = k };
	return attachments_carry(&k->attachments, from, to, f);
}

static int make_home(struct restoring *k, struct fault *f)
{
	char path[PATH_MAX];
	if (made_path(k->home, "store/data.mdb", path, f) < 0)
		return -1;
	if (access(path, F_OK) == 0)
		return fault_set(f, FAULT_REFUSED, "%s is there: a store is never overwritten", path);
	static const char *const folder[] = { "keys", "store" };
	if (made_folder(&k->made, k->home, f) < 0)
		return -1;
	for (size_t i = 0; i < sizeof folder / sizeof *folder; i++) {
		if (made_path(k->home, folder[i], path, f) < 0 ||
		    made_folder(&k->made, path, f) < 0)
			return -1;
	}
	if (restore_keys(&k->keys, f) < 0 || copy_text(k, "authority.vkey", TEXT_FILE_MAX, f) < 0 ||
	    copy_text(k, "tracd.conf", TEXT_FILE_MAX, f) < 0 || copy_review(k, f) < 0 ||
	    copy_into(k, "bench", PEOPLE_FILE, PEOPLE_FILE, PEOPLE_BYTES_MAX, 0660, f) < 0 ||
	    copy_into(k, "bench", "notes", "notes", TEXTS_BYTES_MAX, 0660, f) < 0 ||
	    copy_into(k, "bench", TEXTS_FILE, TEXTS_FILE, TEXTS_BYTES_MAX, 0660, f) < 0 ||
	    copy_into(k, HOUSEHOLDS_FOLDER, HOUSEHOLDS_FILE, HOUSEHOLDS_FOLDER,
		      HOUSEHOLDS_BYTES_MAX, 0600, f) < 0 || copy_recipients(k, f) < 0 ||
	    copy_attachments(k, f) < 0)
		return -1;
	return restore_mark(&k->made, k->home, f);
}

static void on_progress(void *ctx, uint64_t entries)
{
	struct restoring *k = ctx;
	progress_update(&k->progress, 0, 0, entries);
}

static int restore(struct context *c, struct restoring *k, struct backup *b, struct fault *f)
{
	char file[PATH_MAX], store[PATH_MAX], next[PATH_MAX];
	struct home h;
	bool keyless;
	if (made_path(k->from, "data.mdb", file, f) < 0 || made_path(k->home, "store", store, f) < 0 ||
	    made_path(k->home, "keys/sign.key.next", next, f) < 0 || make_home(k, f) < 0 ||
	    home_read_open(k->home, &h, &keyless, f) < 0)
		return -1;
	*b = (struct backup){
		.authority = &h.authority, .own = &h.self.key, .progress = on_progress, .ctx = k,
		.has_next = access(next, F_OK) == 0,
	};
	store_guard(lang_text);
	progress_start(&k->progress, _("verifying"), !c->quiet && !c->json);
	int rc = store_restore(b, file, store, f);
	progress_end(&k->progress);
	return rc;
}

/* Says what happened to the keys of beneficiaries: some may have been deleted on request after
 * the backup, and must be deleted again. */
static void print_private(const struct context *c, const struct restoring_keys *k)
{
	if (!k->unsealed && !k->has_private)
		fprintf(c->out, "%s\n", _("what concerns beneficiaries did not come with it: put back your "
					  "copy of private/, if there is one"));
	else if (k->sealed.beneficiaries > 0)
		fprintf(c->out, "%s\n", k->has_private ?
			_("private/ stays as it was: the beneficiaries of the backup are not put back "
			  "into it") :
			_("forget again who was forgotten after the backup: trac forget TOKEN"));
}

static void print_beside(const struct context *c, const struct restoring *k)
{
	json_t *path;
	size_t i;
	beside_print_held(c, &k->attachments, k->review, k->keys.unsealed ? &k->keys.sealed : NULL);
	json_array_foreach(k->made.stayed, i, path)
		fprintf(c->out, _("%s differs from the backup, and stays as it was\n"),
			safe(json_string_value(path)));
	print_private(c, &k->keys);
}

static int backup_print(struct context *c, const struct restoring *k, const struct backup *b,
			struct fault *f)
{
	char n[2][NUMBER_TEXT], command[COMMAND_MAX];
	if (c->json) {
		return json_print(c->out, json_pack(
			"{s:s, s:o, s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:O}", "home", c->home, "from",
			json_path(k->from), "logs", (json_int_t)b->logs, "entries",
			(json_int_t)b->entries, "own_entries", (json_int_t)b->own_entries,
			"attachments", (json_int_t)k->attachments.files,
			"damaged", (json_int_t)k->damaged, "review", (json_int_t)k->review,
			"beneficiaries", k->keys.has_private ? (json_int_t)0 :
			(json_int_t)k->keys.sealed.beneficiaries, "stayed", k->made.stayed), f);
	}
	if (c->quiet)
		return 0;
	if (k->is_newest)
		fprintf(c->out, _("the newest backup there is %s\n"), safe(k->from));
	fprintf(c->out, _("%s: %s entries, %s of them of this node, verified and in place\n"),
		c->home, number_text(b->entries, c->french, n[0]),
		number_text(b->own_entries, c->french, n[1]));
	if (b->key_is_new)
		fprintf(c->out, "%s\n", _("the backup does not know this signing key: nothing is "
					  "published until the member log names it"));
	print_beside(c, k);
	fprintf(c->out, _("next: start it with: %s\n"), home_start_command(c->home, command));
	return 0;
}

int restore_backup(struct context *c, const struct arguments *a, struct fault *f)
{
	struct restoring k = { .home = c->home, .made = { .stayed = json_array() } };
	struct backup b;
	k.is_newest = dated_find(given(a, "from"), k.from);
	k.keys = (struct restoring_keys){
		.home = c->home, .from = given(a, "keys"), .backup = k.from,
		.passphrase_file = given(a, "passphrase-file"), .made = &k.made,
	};
	int rc = restore(c, &k, &b, f);
	if (rc == 0) {
		k.review = beside_review(c->home);
		made_keep(&k.made, f);
		rc = backup_print(c, &k, &b, f);
	} else {
		made_undo(&k.made);
	}
	json_decref(k.made.stayed);
	return rc;
}
