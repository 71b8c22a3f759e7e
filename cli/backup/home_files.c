/* Selects, packs and restores the remaining files of a home. */
#include "cli/backup/home_files.h"

#include <fcntl.h>
#include <fnmatch.h>
#include <fts.h>
#include <libgen.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/home/drive_files.h"
#include "cli/core/home/staging.h"
#include "store/files/folder.h"
#include "store/files/owner.h"
#include "store/files/recovery.h"
#include "store/home/saved.h"
#include "store/home/settings.h"
#include "store/private/copies.h"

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

static FTS *open_tree(char *root, struct fault *f)
{
	FTS *tree = fts_open((char *const[]){ root, nullptr }, FTS_PHYSICAL | FTS_NOCHDIR, nullptr);
	if (!tree)
		folder_fault(f, root, "cannot be read");
	return tree;
}

/* Returns the next entry below the root, with each directory before its content. */
static FTSENT *next_entry(FTS *tree)
{
	FTSENT *e;
	do
		e = fts_read(tree);
	while (e && (e->fts_level == 0 || e->fts_info == FTS_DP || e->fts_info == FTS_NS));
	return e;
}

/* --- saving --- */

static int pack_entry(struct sealed *stream, const FTSENT *e, const char *name, struct fault *f)
{
	uint8_t message[SEALED_BYTES_MAX];
	size_t head = (size_t)snprintf((char *)message, sizeof message, HOME_FILES "/%s", name) + 1;
	put_u32(message + head, e->fts_statp->st_mode);
	head += sizeof(uint32_t);
	if (e->fts_info == FTS_D)
		return sealed_add(stream, (struct span){ message, head }, f);
	if (e->fts_info != FTS_F) {
		const ssize_t size = readlink(e->fts_path, (char *)message + head, PATH_MAX - 1);
		if (size < 0)
			return folder_fault(f, e->fts_path, "cannot be read");
		return sealed_add(stream, (struct span){ message, head + (size_t)size }, f);
	}
	const int fd = open(e->fts_path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	FILE *file = fd < 0 ? nullptr : fdopen(fd, "r");
	if (!file)
		return folder_fault(f, e->fts_path, "cannot be opened");
	const int rc = sealed_add_file(stream, (struct span){ message, head }, file, e->fts_path,
				       f);
	fclose(file);
	return rc;
}

int home_files_pack(struct sealed *stream, const char *home, home_file_left_out *left_out,
		    void *ctx, struct fault *f)
{
	char root[PATH_MAX];
	if (!realpath(home, root))
		return folder_fault(f, home, "cannot be read");
	FTS *tree = open_tree(root, f);
	if (!tree)
		return -1;
	int rc = 0;
	for (FTSENT *e; rc == 0 && (e = next_entry(tree));) {
		const char *name = e->fts_path + strlen(root) + 1;
		const int needed = S_ISDIR(e->fts_statp->st_mode) ? R_OK | X_OK : R_OK;
		if (is_excluded(e->fts_path, name, e->fts_statp)) {
			fts_set(tree, e, FTS_SKIP);
		} else if (e->fts_info != FTS_SL && access(e->fts_path, needed) < 0) {
			left_out(ctx, e->fts_path);
			fts_set(tree, e, FTS_SKIP);
		} else {
			rc = pack_entry(stream, e, name, f);
		}
	}
	fts_close(tree);
	return rc;
}

/* --- restoring --- */

/* Returns false if the path leads through a link or "..", and so perhaps to another directory. */
static bool is_direct(const char *path)
{
	char copy[PATH_MAX], real[PATH_MAX];
	struct stat st;
	snprintf(copy, sizeof copy, "%s", path);
	const char *parent = dirname(copy);
	if (lstat(path, &st) == 0 && !S_ISREG(st.st_mode))
		return false;
	return realpath(parent, real) && !strcmp(parent, real);
}

/* The owner of an unpacked file can always read and remove it. */
static int unpack_entry(const char *path, mode_t mode, struct span content, struct fault *f)
{
	char target[PATH_MAX];
	if (S_ISLNK(mode)) {
		snprintf(target, sizeof target, "%.*s", (int)content.size, content.data);
		return made_link(path, target, f);
	}
	if (S_ISDIR(mode))
		return made_folder(nullptr, path, f) < 0 ? -1 : made_mode(path, mode | S_IRWXU, f);
	return made_append(path, content, f) < 0 ? -1 : made_mode(path, mode | 0600, f);
}

int home_files_unpack(const char *name, struct span content, const char *staged, struct fault *f)
{
	char root[PATH_MAX], path[PATH_MAX];
	if (!realpath(staged, root))
		return folder_fault(f, staged, "cannot be read");
	if (made_path(root, HOME_FILES, path, f) < 0 || made_folder(nullptr, path, f) < 0
	    || made_path(root, name, path, f) < 0)
		return -1;
	if (content.size < sizeof(uint32_t) || !is_direct(path))
		return fault_set(f, FAULT_UNPROVED,
				 "%.300s is damaged or incomplete. Use another backup", name);
	const struct span rest = { content.data + sizeof(uint32_t),
				   content.size - sizeof(uint32_t) };
	return unpack_entry(path, get_u32(content.data), rest, f);
}

static int restore_entry(const FTSENT *e, const char *to, struct fault *f)
{
	const mode_t mode = e->fts_statp->st_mode;
	char target[PATH_MAX] = "";
	if (S_ISDIR(mode))
		return made_folder(nullptr, to, f) < 0 ? -1 : made_mode(to, mode, f);
	if (S_ISREG(mode))
		return made_copy(nullptr, e->fts_path, to, (size_t)e->fts_statp->st_size + 1, mode,
				 f);
	if (readlink(e->fts_path, target, sizeof target - 1) < 0)
		return folder_fault(f, e->fts_path, "cannot be read");
	return made_link(to, target, f);
}

int home_files_restore(const char *staged, const char *home, struct fault *f)
{
	char root[PATH_MAX], to[PATH_MAX];
	struct stat there;
	if (made_path(staged, HOME_FILES, root, f) < 0)
		return -1;
	FTS *tree = open_tree(root, f);
	if (!tree)
		return -1;
	int rc = 0;
	for (FTSENT *e; rc == 0 && (e = next_entry(tree));) {
		if (made_path(home, e->fts_path + strlen(root) + 1, to, f) < 0)
			rc = -1;
		else if (lstat(to, &there) < 0)
			rc = restore_entry(e, to, f);
		else if (stat(to, &there) < 0 || !S_ISDIR(there.st_mode))
			fts_set(tree, e, FTS_SKIP);
	}
	fts_close(tree);
	return rc;
}
