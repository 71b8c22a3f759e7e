/* Stages, encrypts and completes a backup. */
#include "cli/backup/backup_write.h"

#include <errno.h>
#include <unistd.h>

#include "cli/backup/backup_code.h"
#include "cli/backup/manifest.h"
#include "cli/backup/sealed_backup.h"
#include "cli/core/output/lang.h"
#include "store/files/folder.h"
#include "store/files/hash_key.h"
#include "store/home/saved.h"
#include "store/private/stand_in.h"

int writing_init(struct writing *w, const struct context *c, struct fault *f)
{
	bool is_keyless;
	*w = (struct writing){
		.c = c,
		.left_out = json_array(),
		.new = { .home_path = c->home,
			 .home = &w->home,
			 .folder = w->folder,
			 .staged = w->staging.path },
	};
	if (code_require_access(c->home, f) < 0
	    || home_read_open(c->home, &w->home, &is_keyless, f) < 0
	    || recovery_read(c->home, &w->code, f) < 0)
		return -1;
	/* On a full disk, the same code is derived again when it is needed. */
	recovery_create(c->home, &(struct fault){ 0 });
	recovery_id(&w->code, w->new.label.code_id);
	return 0;
}

void writing_clear(struct writing *w)
{
	stand_in_close(w->stand_in);
	staging_close(&w->staging);
	secret_wipe(&w->code, sizeof w->code);
	json_decref(w->left_out);
}

static void leave_out(void *ctx, const struct fault *why)
{
	struct writing *w = ctx;
	char text[FAULT_TEXT_MAX];
	json_array_append_new(w->left_out,
			      json_string(w->c->json ? why->text : lang_fault(why, text)));
}

static void start_progress(struct writing *w, const char *what)
{
	progress_start(&w->progress, what, !w->c->quiet && !w->c->json);
}

/* --- staging --- */

static void leave_out_file(void *ctx, const char *path)
{
	struct fault f;
	fault_set(&f, FAULT_REFUSED,
		  "%s is not in the backup, because the user who made the backup cannot read it",
		  path);
	leave_out(ctx, &f);
}

static void on_progress(void *ctx, uint64_t entries)
{
	progress_update(ctx, 0, 0, entries);
}

static int stage_store(struct writing *w, const char *store, struct replay_copy *journal,
		       struct fault *f)
{
	char file[PATH_MAX];
	if (made_path(w->staging.path, "data.mdb", file, f) < 0)
		return -1;
	w->store = (struct backup){ .name = store,
				    .authority = &w->home.authority,
				    .own = &w->home.self.key,
				    .journal = journal,
				    .progress = on_progress,
				    .ctx = &w->progress };
	start_progress(w, _("verifying"));
	const int rc = store_backup(&w->store, store, file, f);
	progress_end(&w->progress);
	if (rc < 0 && f->code == FAULT_UNPROVED)
		saved_note_damage(w->c->home, true);
	return rc;
}

/* Every command first asks tracd to commit its journal. Records remain if tracd is stopped, or
 * cannot write. */
static int stage_databases(struct writing *w, struct fault *f)
{
	const char *home = w->c->home, *staged = w->staging.path;
	char store[PATH_MAX];
	struct replay_copy journal;
	store_guard(lang_text);
	struct store *s = made_path(home, "store", store, f) < 0 ? NULL
								 : store_backup_open(store, f);
	if (!s)
		return -1;
	replay_copy_read(&journal, s, home);
	store_close(s);
	if (journal.lack.code) {
		struct fault lack = journal.lack;
		fault_prefix(&lack, "the backup may lack the last events");
		leave_out(w, &lack);
	}
	w->stand_in = stand_in_open(home, staged);
	const struct span rows = { journal.rows.data, journal.rows.used };
	const bool is_staged = private_save(home, rows, staged, &w->counts, f) == 0
			       && stage_store(w, store, &journal, f) == 0;
	replay_copy_clear(&journal);
	return is_staged ? 0 : -1;
}

/* Before tracd has run, a node has only its keys and settings. */
static int stage(struct writing *w, struct fault *f)
{
	const char *home = w->c->home;
	const bool has_run = made_exists(home, "store/data.mdb")
			     || made_exists(home, HASH_KEY_PATH);
	const uint64_t bytes = made_size(home, "store/data.mdb") + made_size(home, PRIVATE_PATH)
			       + made_size(home, PRIVATE_PATH "-wal");
	if (staging_open(&w->staging, home, bytes, f) < 0)
		return -1;
	return has_run ? stage_databases(w, f) : 0;
}

/* --- encrypting --- */

static int seal(struct writing *w, const char *path, struct fault *f)
{
	struct buffer text;
	buffer_init(&text, BACKUP_TOLD_MAX);
	int rc = coverage_describe(&w->new, &text, f);
	struct sealing_backup sealing = { .code = &w->code,
					  .text = { text.data, text.used },
					  .home = w->c->home,
					  .staged = w->staging.path,
					  .left_out = leave_out_file,
					  .ctx = w };
	start_progress(w, _("encrypting"));
	if (rc == 0)
		rc = sealed_backup_write(&sealing, path, f);
	progress_end(&w->progress);
	w->sealed.keys = sealing.keys;
	buffer_clear(&text);
	return rc;
}

static int seal_keys(const struct writing *w, struct fault *f)
{
	char path[PATH_MAX];
	if (!w->passphrase)
		return 0;
	if (made_path(w->folder, SEALED_KEYS, path, f) < 0)
		return -1;
	return sealed_keys_write(w->c->home, w->passphrase, path, f);
}

/* Without its manifest, a backup counts as interrupted until its attachments are there. */
static int put_in_place(const struct writing *w, const char *temporary, struct fault *f)
{
	char path[PATH_MAX], manifest[PATH_MAX];
	if (made_path(w->folder, SEALED_BACKUP, path, f) < 0
	    || made_path(w->folder, MANIFEST_FILE, manifest, f) < 0)
		return -1;
	if ((unlink(manifest) < 0 && errno != ENOENT) || rename(temporary, path) < 0)
		return folder_fault(f, path,
				    "cannot rename the backup's temporary file to this path");
	return folder_sync_path(w->folder, f);
}

static int check_replaced(const struct writing *w, struct fault *f)
{
	if (coverage_check_data(&w->new, w->folder, f) == 0)
		return 0;
	return fault_prefix(f, "cannot replace the backup in %.200s (choose another directory)",
			    w->folder);
}

static int write_sealed(struct writing *w, struct fault *f)
{
	char temporary[PATH_MAX];
	struct made made = { 0 };
	const bool is_ready = made_path(w->folder, SEALED_BACKUP ".new", temporary, f) == 0
			      && check_replaced(w, f) == 0 && made_folder(&made, w->folder, f) == 0;
	if (is_ready)
		made_note(&made, temporary);
	const bool is_written = is_ready && seal(w, temporary, f) == 0 && seal_keys(w, f) == 0
				&& put_in_place(w, temporary, f) == 0;
	if (is_written)
		made_keep(&made);
	else
		made_undo(&made);
	return is_written ? 0 : -1;
}

/* --- attachments --- */

static int copy_attachments(struct writing *w, struct made *made, struct fault *f)
{
	char from[PATH_MAX], to[PATH_MAX], earlier[PATH_MAX];
	if (made_path(w->c->home, ATTACHMENTS, from, f) < 0
	    || made_path(w->folder, ATTACHMENTS, to, f) < 0
	    || made_path(w->earlier, ATTACHMENTS, earlier, f) < 0)
		return -1;
	w->attachments = (struct carrying){ .made = made,
					    .to_code = &w->code,
					    .earlier = *w->earlier ? earlier : NULL,
					    .tell = leave_out,
					    .ctx = w,
					    .progress = &w->progress };
	start_progress(w, _("copying attachments"));
	const int rc = attachments_carry(&w->attachments, from, to, f);
	progress_end(&w->progress);
	return rc;
}

int writing_run(struct writing *w, struct fault *f)
{
	struct made made = { 0 };
	if (stage(w, f) < 0 || write_sealed(w, f) < 0)
		return -1;
	if (copy_attachments(w, &made, f) < 0) {
		w->lacks = *f;
		fault_prefix(&w->lacks, "everything was saved except the attachments");
		w->attachments.files = w->attachments.bytes = 0;
		made_undo(&made);
		return 0;
	}
	made_keep(&made);
	return manifest_finish(w->folder, f);
}

void backup_print_contents(const struct context *c, const struct carrying *attachments,
			   const struct private_counts *counts, const struct sealed_count *sealed)
{
	char n[3][NUMBER_TEXT], size[NUMBER_TEXT];
	fprintf(c->out, _("attachments: %s, %s\n"),
		number_text(attachments->files, c->french, n[0]),
		size_text(attachments->bytes, c->french, size));
	private_print(c, counts);
	if (sealed && !sealed->beneficiaries)
		fprintf(c->out, _("encrypted keys of the node: %s\n"),
			number_text(sealed->keys, c->french, n[1]));
	else if (sealed)
		fprintf(c->out,
			_("number of encrypted keys: %s for this node, %s for beneficiaries\n"),
			number_text(sealed->keys, c->french, n[1]),
			number_text(sealed->beneficiaries, c->french, n[2]));
}
