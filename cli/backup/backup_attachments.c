/* Copies attachments into a backup and back. */
#include "cli/backup/backup_attachments.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/home/home.h"
#include "proto/tree/digest.h"
#include "store/files/folder.h"
#include "store/files/owner.h"

#define HASH_DIGITS 64
#define READERS ".readers"
#define DELETED ".deleted"
#define PART ".part"

struct folders {
	struct carrying *k;
	const char *from_path, *to_path;
	uint64_t done_bytes, total_bytes;
	int from, to, earlier;        /* earlier may be -1 */
	struct fault *f;
};

static bool is_hash(const char *name)
{
	return strspn(name, "0123456789abcdef") == HASH_DIGITS;
}

bool attachment_is_name(const char *name)
{
	return is_hash(name) && name[HASH_DIGITS] == '\0';
}

/* What stands beside a file: who may fetch it, or that it was deleted. */
static bool is_note(const char *name)
{
	return is_hash(name) && (!strcmp(name + HASH_DIGITS, READERS) ||
				 !strcmp(name + HASH_DIGITS, DELETED));
}

static int open_folder(const char *path)
{
	return open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC | O_NOFOLLOW);
}

/* Calls each for every name in the folder, which may be missing. On -1, f is set. */
static int for_each(const char *path, int (*each)(void *ctx, const char *name), struct folders *d)
{
	d->from_path = path;
	d->from = open_folder(path);
	if (d->from < 0)
		return errno == ENOENT ? 0 : folder_fault(d->f, path, "cannot be opened");
	*d->f = (struct fault){ 0 };
	int rc = folder_each(d->from, each, d);
	if (rc < 0 && d->f->code == FAULT_NONE)
		folder_fault(d->f, path, "cannot be read");
	close(d->from);
	return rc;
}

/* --- one file --- */

/* Reads the file and copies it, unless to is -1. *good: its hash matches its name. */
static int read_through(int from, int to, const char *name, bool *good, uint64_t *size)
{
	uint8_t part[1 << 16];
	struct digest digest;
	struct hash is;
	char text[HASH_DIGITS + 1];
	long got;
	digest_init(&digest);
	*size = 0;
	while ((got = folder_read(from, part, sizeof part, *size)) > 0) {
		digest_add(&digest, part, (size_t)got);
		if (to >= 0 && folder_write(to, (struct span){ part, (size_t)got }, *size) < 0)
			return -1;
		*size += (uint64_t)got;
	}
	digest_end(&digest, &is);
	hex_write(text, is.b, HASH_SIZE);
	*good = got == 0 && (is_note(name) || !strcmp(text, name));
	return 0;
}

static int open_file(int folder, const char *name)
{
	return openat(folder, name, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
}

static bool is_good(int folder, const char *name, uint64_t *size)
{
	int fd = open_file(folder, name);
	bool good = false;
	if (fd < 0)
		return false;
	read_through(fd, -1, name, &good, size);
	close(fd);
	return good;
}

/* Copies the file under a temporary name. *good is false if it was damaged; then no file is
 * left. */
static int write_copy(const struct folders *d, int in, const char *name, const char *path,
		      bool *good, uint64_t *size)
{
	char part[PATH_MAX + sizeof PART];
	struct owner was;
	snprintf(part, sizeof part, "%s" PART, path);
	owner_enter(&was, path);
	int out = open(part, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600);
	owner_leave(&was);
	if (out < 0)
		return folder_fault(d->f, part, "cannot be created");
	int rc = read_through(in, out, name, good, size);
	if (rc == 0 && *good && (fsync(out) < 0 || rename(part, path) < 0))
		rc = -1;
	if (rc < 0)
		folder_fault(d->f, path, "cannot be written");
	if (rc < 0 || !*good)
		unlink(part);
	close(out);
	return rc;
}

static int copy(const struct folders *d, const char *name, bool *good, uint64_t *size)
{
	char path[PATH_MAX];
	int in = open_file(d->from, name);
	*good = false;
	if (in < 0)
		return 0;
	int rc = made_path(d->to_path, name, path, d->f);
	if (rc == 0 && access(path, F_OK) < 0)
		rc = made_note(d->k->made, path, d->f);
	if (rc == 0)
		rc = write_copy(d, in, name, path, good, size);
	close(in);
	return rc;
}

/* --- all of them --- */

static void count(struct carrying *k, const char *name, uint64_t size)
{
	if (!attachment_is_name(name))
		return;
	k->files++;
	k->bytes += size;
}

static void tell_damaged(const struct folders *d, const char *name)
{
	struct fault why;
	fault_set(&why, FAULT_UNPROVED, "the attachment %.300s/%s is damaged or cannot be read, "
					"and was skipped",
		  d->from_path, name);
	d->k->tell(d->k->ctx, &why);
}

static bool is_there(const struct folders *d, const char *name, uint64_t *size)
{
	if (attachment_is_name(name))
		return is_good(d->to, name, size);
	return !d->k->made->replaces && faccessat(d->to, name, F_OK, AT_SYMLINK_NOFOLLOW) == 0;
}

/* Makes a hard link to the file in an earlier backup, which takes no space. */
static bool is_linked(const struct folders *d, const char *name, uint64_t *size)
{
	char path[PATH_MAX];
	struct fault ignored;
	return attachment_is_name(name) && d->earlier >= 0 && is_good(d->earlier, name, size) &&
	       linkat(d->earlier, name, d->to, name, 0) == 0 &&
	       made_path(d->to_path, name, path, &ignored) == 0 &&
	       made_note(d->k->made, path, &ignored) == 0;
}

/* An older backup in the same folder may have what was deleted since. */
static void drop_deleted(const struct folders *d, const char *name)
{
	char file[HASH_DIGITS + 1];
	if (!d->k->made->replaces || !is_note(name) || strcmp(name + HASH_DIGITS, DELETED) != 0)
		return;
	snprintf(file, sizeof file, "%.*s", HASH_DIGITS, name);
	unlinkat(d->to, file, 0);
}

/* A restore leaves out a file that the home has deleted since the backup. */
static bool is_deleted_since(const struct folders *d, const char *name)
{
	char mark[HASH_DIGITS + sizeof DELETED], path[PATH_MAX];
	snprintf(mark, sizeof mark, "%.*s" DELETED, HASH_DIGITS, name);
	return !d->k->made->replaces && attachment_is_name(name) &&
	       faccessat(d->to, mark, F_OK, AT_SYMLINK_NOFOLLOW) == 0 &&
	       home_path(d->from_path, mark, path) && access(path, F_OK) < 0;
}

static bool has_name(int folder, const char *hash, const char *suffix)
{
	char name[HASH_DIGITS + sizeof DELETED];
	snprintf(name, sizeof name, "%.*s%s", HASH_DIGITS, hash, suffix);
	return faccessat(folder, name, F_OK, AT_SYMLINK_NOFOLLOW) == 0;
}

/* A list of readers never fills a gap, because it may have been revoked since. */
static bool is_gap(const struct folders *d, const char *name)
{
	return strcmp(name + HASH_DIGITS, READERS) != 0 && !has_name(d->to, name, "") &&
	       !has_name(d->to, name, DELETED);
}

static uint64_t size_of(int folder, const char *name)
{
	struct stat st;
	return attachment_is_name(name) && fstatat(folder, name, &st, AT_SYMLINK_NOFOLLOW) == 0 ?
		(uint64_t)st.st_size : 0;
}

static int add_to_total(void *ctx, const char *name)
{
	struct folders *d = ctx;
	d->total_bytes += size_of(d->from, name);
	return 0;
}

static void show_progress(struct folders *d, const char *name)
{
	if (!d->total_bytes)
		return;
	progress_update(d->k->progress, MIN(d->done_bytes, d->total_bytes), d->total_bytes,
			d->k->files);
	d->done_bytes += size_of(d->from, name);
}

static int carry(void *ctx, const char *name)
{
	struct folders *d = ctx;
	uint64_t size = 0;
	bool good = true;
	if ((!attachment_is_name(name) && !is_note(name)) || is_deleted_since(d, name) ||
	    (d->k->fills_gaps && !is_gap(d, name)))
		return 0;
	show_progress(d, name);
	drop_deleted(d, name);
	if (!is_there(d, name, &size) && !is_linked(d, name, &size) &&
	    copy(d, name, &good, &size) < 0)
		return -1;
	if (good)
		count(d->k, name, size);
	else
		tell_damaged(d, name);
	return 0;
}

int attachments_carry(struct carrying *k, const char *from, const char *to, struct fault *f)
{
	struct folders d = { .k = k, .to_path = to, .f = f };
	if (access(from, F_OK) < 0 && errno == ENOENT)
		return 0;
	if (made_folder(k->made, to, f) < 0)
		return -1;
	d.to = open_folder(to);
	if (d.to < 0)
		return folder_fault(f, to, "cannot be opened");
	d.earlier = k->earlier ? open_folder(k->earlier) : -1;
	int rc = k->progress && k->progress->shown ? for_each(from, add_to_total, &d) : 0;
	if (rc == 0)
		rc = for_each(from, carry, &d);
	if (rc == 0)
		rc = folder_sync(d.to, to, f);
	if (d.earlier >= 0)
		close(d.earlier);
	close(d.to);
	return rc;
}

static int backup_attachments_look(void *ctx, const char *name)
{
	const struct folders *d = ctx;
	uint64_t size = 0;
	if (!attachment_is_name(name))
		return 0;
	if (is_good(d->from, name, &size))
		count(d->k, name, size);
	else
		tell_damaged(d, name);
	return 0;
}

int attachments_look(struct carrying *k, const char *folder, struct fault *f)
{
	struct folders d = { .k = k, .f = f };
	return for_each(folder, backup_attachments_look, &d);
}

/* --- removal of an old backup --- */

int attachments_cover_one(const char *name, const char *new, struct fault *f)
{
	char path[PATH_MAX], mark[HASH_DIGITS + sizeof DELETED];
	if (!attachment_is_name(name) || made_exists(new, name))
		return 0;
	snprintf(mark, sizeof mark, "%s" DELETED, name);
	if (home_path(new, mark, path) && access(path, F_OK) == 0)
		return 0;
	return fault_set(f, FAULT_REFUSED, "the old backup contains an attachment that the new "
					   "backup lacks (hash %.16s...)",
			 name);
}

static int is_covered(void *ctx, const char *name)
{
	const struct folders *d = ctx;
	return attachments_cover_one(name, d->to_path, d->f);
}

int attachments_cover(const char *old, const char *new, struct fault *f)
{
	struct folders d = { .to_path = new, .f = f };
	return for_each(old, is_covered, &d);
}

/* Files left incomplete by a crash also begin with a hash. */
static int is_ours(void *ctx, const char *name)
{
	const struct folders *d = ctx;
	return is_hash(name) ? 0 : fault_set(d->f, FAULT_REFUSED,
		"the directory contains files that are not part of a backup");
}

static int remove_one(void *ctx, const char *name)
{
	const struct folders *d = ctx;
	return unlinkat(d->from, name, 0) == 0 ? 0 : folder_fault(d->f, name, "cannot be removed");
}

int attachments_remove(const char *folder, struct fault *f)
{
	struct folders d = { .f = f };
	if (for_each(folder, is_ours, &d) < 0 || for_each(folder, remove_one, &d) < 0)
		return -1;
	return rmdir(folder) == 0 || errno == ENOENT ? 0 : folder_fault(f, folder, "cannot be removed");
}
