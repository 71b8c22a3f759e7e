/* Selects the remaining files of a home, and runs tar to save, verify and restore them. */
#include "cli/backup/backup_archive.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <fts.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/home/backup_label.h"
#include "cli/core/home/staging.h"
#include "cli/core/output/program.h"
#include "store/files/folder.h"
#include "store/files/owner.h"
#include "store/home/saved.h"
#include "store/home/settings.h"
#include "store/private/copies.h"

#define NAMES_BYTES_MAX ((size_t)64 << 20)
#define OUTPUT_BYTES_MAX 300

/* Patterns for paths relative to the home, in which * also matches a slash. doc/spec/store.md lists
 * them. */
static const char *const excluded[] = {
	/* saved in another way */
	"store", "attachments", "tracd.conf", "authority.vkey", (PRIVATE_PATH "*"),
	/* older copies of private data, from which nothing can be erased */
	(COPIES_DAMAGED),
	/* secrets, including the keys of beneficiaries and stray copies */
	"keys", "private", ".ssh", "*.key", "*.key.next",
	/* the TLS key of the API, and the certificate that is useless without it */
	(PRIVATE_DIRECTORY "/api-*.pem"),
	/* the state of this installation */
	"last-*", "copy-failed", "restored*", "told-alerts.json", "alerts-failed", "sql.state",
	(PRIVATE_CREATED), (STORE_DAMAGED), (RECOVERY_CONFIRMED), (RESTORE_UNFINISHED),
	/* permissions to join, which may be revoked or used after the backup */
	"invitations", "petitions",
	/* temporary files */
	"sending", "hindsight", "rescued*.mdb", "lost+found", "*.new", "*.part",
	"bench/members.cache", (STAGING_PREFIX "*")
};

static bool is_excluded(const char *path, const char *name, const struct stat *st)
{
	char data[PATH_MAX];
	for (size_t i = 0; i < sizeof excluded / sizeof *excluded; i++) {
		if (fnmatch(excluded[i], name, 0) == 0)
			return true;
	}
	if (!S_ISDIR(st->st_mode))
		return !S_ISREG(st->st_mode) && !S_ISLNK(st->st_mode);
	/* a backup inside the home */
	return backup_find_data(path, data);
}

/* Appends the relative path of each file to save, followed by a NUL. home has no link in it. */
static int list_files(char *home, struct buffer *names, archive_left_out *left_out, void *ctx,
		      struct fault *f)
{
	char *const roots[] = { home, NULL };
	FTS *tree = fts_open(roots, FTS_PHYSICAL | FTS_NOCHDIR, NULL);
	if (!tree)
		return folder_fault(f, home, "cannot be read");
	for (FTSENT *e; (e = fts_read(tree));) {
		if (e->fts_level == 0 || e->fts_info == FTS_DP || e->fts_info == FTS_NS)
			continue;
		const char *name = e->fts_path + strlen(home) + 1;
		const int needed = S_ISDIR(e->fts_statp->st_mode) ? R_OK | X_OK : R_OK;
		if (is_excluded(e->fts_path, name, e->fts_statp)) {
			fts_set(tree, e, FTS_SKIP);
		} else if (e->fts_info != FTS_SL && access(e->fts_path, needed) < 0) {
			left_out(ctx, e->fts_path);
			fts_set(tree, e, FTS_SKIP);
		} else {
			write_bytes(names, name, strlen(name) + 1);
		}
	}
	fts_close(tree);
	return buffer_check(names, FAULT_WORDS("the list"), f);
}

/* Fails if a program is missing, which says nothing about the archive. */
static int check_programs(struct fault *f)
{
	static const char *const names[] = { "tar", "gzip" };
	int rc = 0;
	for (size_t i = 0; rc == 0 && i < sizeof names / sizeof *names; i++) {
		const char *const argv[] = { names[i], "--version", NULL };
		struct buffer output = { .max = OUTPUT_BYTES_MAX };
		if (program_run(&(struct program){ .argv = (char *const *)argv }, &output)
		    == PROGRAM_ABSENT)
			rc = fault_set(
				f, FAULT_CONFIG,
				"backups need the program %s, which is not installed. Install "
				"it (on Debian: sudo apt install %s), then repeat the command",
				names[i], names[i]);
		buffer_clear(&output);
	}
	return rc;
}

/* Runs tar on an archive. Exit code 1 only reports that a file changed while it was read. */
static int run_tar(const struct program *tar, const char *archive, struct fault *f)
{
	struct buffer output;
	buffer_init(&output, OUTPUT_BYTES_MAX);
	const int code = program_run(tar, &output);
	const char *text = output.data ? (char *)output.data : "";
	text += strspn(text, "\n");
	if (code != 0 && code != 1 && check_programs(f) == 0)
		fault_set(f, FAULT_IO, "%.300s: tar failed with exit code %d: %.*s", archive, code,
			  (int)strcspn(text, "\n"), text);
	buffer_clear(&output);
	return code == 0 || code == 1 ? 0 : -1;
}

static int check_file(const char *path, struct fault *f)
{
	const char *const argv[] = { "gzip", "--test", "--", path, NULL };
	struct buffer output;
	buffer_init(&output, OUTPUT_BYTES_MAX);
	const int code = program_run(&(struct program){ .argv = (char *const *)argv }, &output);
	buffer_clear(&output);
	if (code == 0)
		return 0;
	return fault_set(f, FAULT_UNPROVED,
			 "%.300s is damaged or cannot be read. Use another backup, or remove this "
			 "file to restore the rest",
			 path);
}

static int write_archive(const char *home, struct span names, const char *path, struct fault *f)
{
	const char *const argv[] = {
		"tar", "--create",       "--gzip", "--force-local",  "--file", path, "--directory",
		home,  "--no-recursion", "--null", "--files-from=-", NULL
	};
	const struct program tar = { .argv = (char *const *)argv, .bytes = names };
	if (made_append(path, (struct span){ (const uint8_t *)"", 0 }, f) < 0)
		return -1;
	return run_tar(&tar, path, f) < 0 ? -1 : check_file(path, f);
}

int archive_save(const char *home, const char *staged, archive_left_out *left_out, void *ctx,
		 struct fault *f)
{
	char real[PATH_MAX], path[PATH_MAX];
	struct buffer names;
	if (!realpath(home, real))
		return folder_fault(f, home, "cannot be read");
	if (made_path(staged, ARCHIVE_FILE, path, f) < 0)
		return -1;
	buffer_init(&names, NAMES_BYTES_MAX);
	int rc = list_files(real, &names, left_out, ctx, f);
	if (rc == 0)
		rc = write_archive(real, (struct span){ names.data, names.used }, path, f);
	buffer_clear(&names);
	return rc;
}

int archive_check(const char *folder, struct fault *f)
{
	char path[PATH_MAX];
	if (made_path(folder, ARCHIVE_FILE, path, f) < 0)
		return -1;
	if (access(path, F_OK) < 0)
		return 0;
	return check_programs(f) < 0 ? -1 : check_file(path, f);
}

int archive_read_node(const char *folder, struct home *out, struct fault *f)
{
	char path[PATH_MAX];
	struct buffer key;
	struct backup_label label;
	if (backup_label_read(folder, &label)) {
		backup_label_node(&label, out);
		return 0;
	}
	if (home_read_keyless(folder, out, f) < 0 || made_path(folder, ARCHIVE_FILE, path, f) < 0)
		return -1;
	const char *const argv[] = { "tar",    "--extract",     "--to-stdout",
				     "--gzip", "--force-local", "--file",
				     path,     STANDALONE_VKEY, NULL };
	buffer_init(&key, OUTPUT_BYTES_MAX);
	if (!*out->standalone && made_exists(folder, ARCHIVE_FILE)
	    && program_run(&(struct program){ .argv = (char *const *)argv }, &key) == 0)
		snprintf(out->standalone, sizeof out->standalone, "%.*s",
			 (int)strcspn((char *)key.data, "/"), (char *)key.data);
	buffer_clear(&key);
	return 0;
}

/* Root extracts as the owner of the home, who may have no access to the backup. tar therefore
 * inherits the open file. */
static int extract(const char *path, const char *to, struct fault *f)
{
	struct owner was;
	/* Older backups contain the two excluded directories. */
	const char *const argv[] = { "tar",
				     "--extract",
				     "--gzip",
				     "--file=-",
				     "--directory",
				     to,
				     "--no-same-owner",
				     "--same-permissions",
				     "--anchored",
				     "--exclude=invitations",
				     "--exclude=petitions",
				     NULL };
	const int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return folder_fault(f, path, "cannot be opened");
	owner_enter(&was, to);
	const int rc = run_tar(&(struct program){ .argv = (char *const *)argv, .file = fd }, path,
			       f);
	owner_leave(&was);
	close(fd);
	return rc;
}

/* Moves each file and directory that the home lacks. */
static int move_new_files(char *from, const char *home, struct fault *f)
{
	char *const roots[] = { from, NULL };
	char to[PATH_MAX];
	struct stat there;
	struct owner was;
	FTS *tree = fts_open(roots, FTS_PHYSICAL | FTS_NOCHDIR, NULL);
	int rc = tree ? 0 : folder_fault(f, from, "cannot be read");
	owner_enter(&was, from);
	for (FTSENT *e; rc == 0 && (e = fts_read(tree));) {
		if (e->fts_level == 0 || e->fts_info == FTS_DP)
			continue;
		rc = made_path(home, e->fts_path + strlen(from) + 1, to, f);
		const bool exists = rc < 0 || stat(to, &there) == 0;
		if (!exists && rename(e->fts_path, to) < 0)
			rc = folder_fault(f, to, "cannot be created");
		if (!exists || rc < 0 || !S_ISDIR(there.st_mode))
			fts_set(tree, e, FTS_SKIP);
	}
	owner_leave(&was);
	if (tree)
		fts_close(tree);
	return rc;
}

/* The files are extracted beside their places, so that an interruption leaves no half file. */
int archive_restore(const char *folder, const char *home, struct fault *f)
{
	char path[PATH_MAX], extracted[PATH_MAX];
	if (made_path(folder, ARCHIVE_FILE, path, f) < 0
	    || made_path(home, STAGING_PREFIX "archive", extracted, f) < 0)
		return -1;
	if (access(path, F_OK) < 0)
		return 0;
	staging_remove_tree(extracted);
	const bool is_done = made_folder(NULL, extracted, f) == 0
			     && extract(path, extracted, f) == 0
			     && move_new_files(extracted, home, f) == 0;
	staging_remove_tree(extracted);
	return is_done ? 0 : -1;
}
