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

#include "cli/core/home/home.h"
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
	(PRIVATE_CREATED), (STORE_DAMAGED),
	/* permissions to join, which may be revoked or used after the backup */
	"invitations", "petitions",
	/* temporary files */
	"sending", "hindsight", "rescued*.mdb", "lost+found", "*.new", "*.part",
	"bench/members.cache"
};

static bool is_excluded(const char *path, const char *name, const struct stat *st,
			const struct stat *target)
{
	char store[PATH_MAX];
	for (size_t i = 0; i < sizeof excluded / sizeof *excluded; i++) {
		if (fnmatch(excluded[i], name, 0) == 0)
			return true;
	}
	if (!S_ISDIR(st->st_mode))
		return !S_ISREG(st->st_mode) && !S_ISLNK(st->st_mode);
	/* a backup inside the home, including the one being made */
	return (st->st_ino == target->st_ino && st->st_dev == target->st_dev)
	       || (home_path(path, "data.mdb", store) && access(store, F_OK) == 0);
}

/* Appends the relative path of each file to save, followed by a NUL. home has no link in it. */
static int list_files(char *home, const struct stat *target, struct buffer *names,
		      archive_left_out *left_out, void *ctx, struct fault *f)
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
		if (is_excluded(e->fts_path, name, e->fts_statp, target)) {
			fts_set(tree, e, FTS_SKIP);
		} else if (e->fts_info != FTS_SL && access(e->fts_path, needed) < 0) {
			left_out(ctx, e->fts_path);
			fts_set(tree, e, FTS_SKIP);
		} else {
			write_bytes(names, name, strlen(name) + 1);
		}
	}
	fts_close(tree);
	return names->failed ? fault_set(f, FAULT_LIMIT, "out of memory") : 0;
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
	struct owner was;
	owner_enter(&was, path);
	const int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600);
	owner_leave(&was);
	if (fd < 0)
		return folder_fault(f, path, "cannot be created");
	int rc = run_tar(&tar, path, f);
	if (rc == 0 && fsync(fd) < 0)
		rc = folder_fault(f, path, "cannot be flushed to disk");
	close(fd);
	return rc < 0 ? -1 : check_file(path, f);
}

int archive_save(const char *home, const char *folder, struct made *made,
		 archive_left_out *left_out, void *ctx, struct fault *f)
{
	char real[PATH_MAX], path[PATH_MAX], to[PATH_MAX];
	struct buffer names;
	struct stat target;
	if (!realpath(home, real) || stat(folder, &target) < 0)
		return folder_fault(f, home, "cannot be read");
	if (made_path(folder, ARCHIVE_FILE, path, f) < 0 || made_place(made, path, to, f) < 0)
		return -1;
	buffer_init(&names, NAMES_BYTES_MAX);
	int rc = list_files(real, &target, &names, left_out, ctx, f);
	if (rc == 0)
		rc = write_archive(real, (struct span){ names.data, names.used }, to, f);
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
int archive_restore(const char *folder, const char *home, struct fault *f)
{
	char path[PATH_MAX], inside[PATH_MAX];
	struct owner was;
	if (made_path(folder, ARCHIVE_FILE, path, f) < 0 || made_path(home, "store", inside, f) < 0)
		return -1;
	if (access(path, F_OK) < 0)
		return 0;
	/* Older backups contain the two excluded directories. */
	const char *const argv[] = { "tar",
				     "--extract",
				     "--gzip",
				     "--file=-",
				     "--directory",
				     home,
				     "--skip-old-files",
				     "--no-same-owner",
				     "--same-permissions",
				     "--anchored",
				     "--exclude=invitations",
				     "--exclude=petitions",
				     NULL };
	const int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return folder_fault(f, path, "cannot be opened");
	owner_enter(&was, inside);
	const int rc = run_tar(&(struct program){ .argv = (char *const *)argv, .file = fd }, path,
			       f);
	owner_leave(&was);
	close(fd);
	return rc;
}
