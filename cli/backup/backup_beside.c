/* Saves the parts of a home other than the store. */
#include "cli/backup/backup_beside.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/backup/backup_archive.h"
#include "cli/core/home/home.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "proto/tree/tree.h"
#include "store/files/folder.h"

static void leave_out(void *ctx, const struct fault *why)
{
	struct beside *b = ctx;
	char text[FAULT_TEXT_MAX];
	json_array_append_new(b->left_out,
			      json_string(b->json ? why->text : lang_fault(why, text)));
}

/* --- attachments --- */

static int save_attachments(struct beside *b, struct made *made, struct fault *f)
{
	char from[PATH_MAX], to[PATH_MAX], earlier[PATH_MAX];
	if (made_path(b->home, ATTACHMENTS, from, f) < 0 ||
	    made_path(b->folder, ATTACHMENTS, to, f) < 0 ||
	    made_path(b->earlier, ATTACHMENTS, earlier, f) < 0)
		return -1;
	if (access(from, R_OK | X_OK) < 0 && errno == EACCES) {
		fault_set(f, FAULT_REFUSED, "the attachments were not saved, because only the user "
					    "that runs tracd may read them");
		leave_out(b, f);
		return 0;
	}
	b->attachments = (struct carrying){
		.made = made, .earlier = *b->earlier ? earlier : NULL, .tell = leave_out, .ctx = b,
		.progress = b->progress,
	};
	return attachments_carry(&b->attachments, from, to, f);
}

void beside_save_attachments(struct beside *b)
{
	struct made made = { .replaces = true };
	struct fault ignored;
	if (save_attachments(b, &made, &b->lacks) == 0) {
		b->lacks.code = FAULT_NONE;
		made_keep(&made, &ignored);
		return;
	}
	fault_prefix(&b->lacks, "everything was saved except the attachments");
	b->attachments.files = b->attachments.bytes = 0;
	made_undo(&made);
}

/* --- keys --- */

/* The file of a token is named after a hash. */
static int is_token(void *ctx, const char *name)
{
	(void)ctx;
	return strlen(name) == 2 * HASH_SIZE;
}

static bool has_beneficiaries(const char *home)
{
	char path[PATH_MAX];
	const int fd = home_path(home, "private", path) ?
		open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC) : -1;
	const bool has = fd >= 0 && folder_each(fd, is_token, NULL) > 0;
	if (fd >= 0)
		close(fd);
	return has;
}

/* Released versions sealed the keys of beneficiaries as well. When this node has lost its own, that
 * copy may be the last. */
static int check_older(const struct beside *b, const char *path, struct fault *f)
{
	struct sealed_count older;
	struct fault ignored;
	if (has_beneficiaries(b->home) || access(path, F_OK) < 0 ||
	    sealed_keys_read(path, b->passphrase, NULL, NULL, &older, &ignored) < 0 ||
	    older.beneficiaries == 0)
		return 0;
	return fault_set(f, FAULT_REFUSED, "the backup would overwrite %s, which may be the last "
					   "copy of the secret keys that link %u beneficiaries to "
					   "their devices. Back up to another directory. If you "
					   "have removed all these people with trac privacy forget, you "
					   "can delete that file instead",
					   path,
			 older.beneficiaries);
}

static int seal_keys(struct beside *b, const char *path, struct fault *f)
{
	struct sealed_keys new;
	int rc = sealed_keys_make(b->home, b->passphrase, &new, f);
	const struct span bytes = { (uint8_t *)new.bytes, new.size };
	b->sealed = new.count;
	if (rc == 0)
		rc = check_older(b, path, f);
	if (rc == 0)
		rc = made_file(b->made, path, bytes, 0600, f);
	free(new.bytes);
	return rc;
}

/* Seals the keys; without a passphrase, copies the sealed keys of the previous backup. */
static int save_keys(struct beside *b, struct fault *f)
{
	char path[PATH_MAX], earlier[PATH_MAX];
	struct stat st;
	if (made_path(b->folder, SEALED_KEYS, path, f) < 0 ||
	    made_path(b->earlier, SEALED_KEYS, earlier, f) < 0)
		return -1;
	if (b->passphrase)
		return seal_keys(b, path, f);
	if (!*b->earlier || access(path, F_OK) == 0 || access(earlier, F_OK) < 0)
		return 0;
	if (made_copy(b->made, earlier, path, SEALED_KEYS_MAX, 0600, f) < 0)
		return -1;
	/* A restore chooses the keys that were sealed last by the time of their file. */
	if (stat(earlier, &st) == 0)
		utimensat(AT_FDCWD, path, (struct timespec[]){ st.st_atim, st.st_mtim },
			  AT_SYMLINK_NOFOLLOW);
	return 0;
}

/* --- the rest --- */

static void leave_out_file(void *ctx, const char *path)
{
	struct fault f;
	fault_set(&f, FAULT_REFUSED, "%s is not in the backup, because you cannot read it. Only "
				     "the user that runs tracd can", path);
	leave_out(ctx, &f);
}

int beside_save(struct beside *b, const struct replay_copy *journal, struct fault *f)
{
	const struct span rows = { journal->rows.data, journal->rows.used };
	struct fault lack = journal->lack;
	if (lack.code) {
		fault_prefix(&lack, "the backup may lack the last events");
		leave_out(b, &lack);
	}
	if (save_keys(b, f) < 0 ||
	    private_save(b->home, rows, b->folder, b->made, &b->counts, f) < 0)
		return -1;
	return archive_save(b->home, b->folder, b->made, leave_out_file, b, f);
}

/* --- output --- */

void beside_json(const struct beside *b, json_t *into)
{
	json_object_set_new(into, "attachments", json_integer((json_int_t)b->attachments.files));
	json_object_set_new(into, "review", json_integer(b->counts.review));
	json_object_set_new(into, "private", private_json(&b->counts));
	json_object_set_new(into, "keys", json_integer(b->sealed.keys));
	json_object_set_new(into, "beneficiaries", json_integer(b->sealed.beneficiaries));
	json_object_set(into, "left_out", b->left_out);
}

void beside_print_held(const struct context *c, const struct carrying *attachments,
		       const struct private_counts *counts, const struct sealed_count *sealed)
{
	char n[4][NUMBER_TEXT], size[NUMBER_TEXT];
	fprintf(c->out, _("attachments: %s, %s\n"), number_text(attachments->files, c->french, n[0]),
		size_text(attachments->bytes, c->french, size));
	private_print(c, counts);
	if (sealed && !sealed->beneficiaries)
		fprintf(c->out, _("encrypted keys of the node: %s\n"),
			number_text(sealed->keys, c->french, n[2]));
	else if (sealed)
		fprintf(c->out, _("number of encrypted keys: %s for this node, %s for "
				  "beneficiaries\n"),
			number_text(sealed->keys, c->french, n[2]),
			number_text(sealed->beneficiaries, c->french, n[3]));
}

static void print_keys(const struct beside *b, const struct context *c)
{
	char sealed[PATH_MAX];
	const bool older = home_path(b->folder, SEALED_KEYS, sealed) && access(sealed, F_OK) == 0;
	if (!b->passphrase && older)
		fprintf(c->out, "%s\n", _("the encrypted keys in this directory come from an "
					  "earlier backup. Use --keys to save the node's current "
					  "keys"));
	else if (!b->passphrase)
		fprintf(c->out, "%s\n", _("the backup does not contain the keys. Use --keys to add "
					  "them, encrypted with a passphrase"));
	else if (has_beneficiaries(b->home))
		fprintf(c->out, "%s\n", _("backups never include the secret keys that link "
					  "beneficiaries to their devices. Otherwise, a restore "
					  "could bring back a person whom you removed with trac "
					  "privacy forget. If this node's disk fails, these keys are "
					  "lost"));
}

void beside_print(const struct beside *b, const struct context *c)
{
	json_t *line;
	size_t i;
	beside_print_held(c, &b->attachments, &b->counts, b->passphrase ? &b->sealed : NULL);
	json_array_foreach(b->left_out, i, line)
		fprintf(c->out, "%s\n", safe_sentence(json_string_value(line)));
	print_keys(b, c);
}
