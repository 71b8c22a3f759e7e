/* Copies stores to backups and back: under a temporary name, then checked, then renamed. */
#include "store/upkeep/backup.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "store/files/folder.h"
#include "store/files/owner.h"
#include "store/upkeep/check.h"
#include "store/upkeep/check_keys.h"

#define TEMPORARY_MAX (PATH_MAX + 8)

/* --- contents of a store --- */

static int weigh(struct backup *b, struct store *s, bool *known, struct fault *f)
{
	struct backup_weight w;
	if (backup_weigh(s, b->own, &w, f))
		return -1;
	*known = w.known;
	b->logs = w.logs;
	b->entries = w.entries;
	b->own_entries = w.own_entries;
	b->bytes = store_bytes(s);
	return 0;
}

/* --- the check --- */

struct checking {
	struct backup *backup;
	struct check_keys *keys;
	struct fault first;            /* difference; code 0: none */
};

static void backup_tell(void *ctx, const struct fault *difference)
{
	struct checking *k = ctx;
	if (!k->first.code)
		k->first = *difference;
}

static void progress(void *ctx, uint64_t entries)
{
	const struct checking *k = ctx;
	if (k->backup->progress)
		k->backup->progress(k->backup->ctx, entries);
}

static int is_signed(void *ctx, const char *origin, struct span note, struct fault *f)
{
	const struct checking *k = ctx;
	return check_keys_signed(k->keys, origin, note, f);
}

static int backup_check(struct backup *b, struct store *s, enum own_key *own, struct fault *f)
{
	struct checking k = { .backup = b };
	struct check_report r = {
		.tell = backup_tell, .progress = progress, .is_signed = is_signed, .ctx = &k,
	};
	bool known;
	k.keys = check_keys_create(s, b->authority, b->keyless ? NULL : b->own, f);
	if (!k.keys)
		return -1;
	*own = b->keyless ? OWN_KEY_PRESENT : check_keys_own(k.keys);
	int rc = store_check(s, &r, f);
	check_keys_destroy(k.keys);
	if (!rc && *own == OWN_KEY_OTHERS)
		return fault_set(f, FAULT_REFUSED, "the backup belongs to another node: its log %s "
						   "was never signed with this node's key",
						   b->own->name);
	if (!rc && r.bad) {
		*f = k.first;
		return fault_prefix(f, "%s failed verification (problems found: %llu)", b->name,
				    (unsigned long long)r.bad);
	}
	return rc ? rc : weigh(b, s, &known, f);
}

static int check_file(struct backup *b, const char *file, enum own_key *own, struct fault *f)
{
	struct store *s = store_open(file, STORE_FILE, f);
	const int rc = s ? backup_check(b, s, own, f) : -1;
	store_close(s);
	return rc;
}

/* --- files --- */

/* Opens the temporary file, and overwrites the remains of a crash. */
static int temporary_open(const char *file, char path[TEMPORARY_MAX], struct fault *f)
{
	struct owner was;
	if (snprintf(path, TEMPORARY_MAX, "%s.new", file) >= TEMPORARY_MAX)
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", file);
	owner_enter(&was, path);
	int fd = open(path, O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600);
	owner_leave(&was);
	return fd < 0 ? folder_fault(f, path, "cannot create this file") : fd;
}

static int sync_folder(const char *file, struct fault *f)
{
	char folder[PATH_MAX];
	snprintf(folder, sizeof folder, "%s", file);
	char *slash = strrchr(folder, '/');
	if (slash)
		slash[slash == folder] = '\0';
	return folder_sync_path(slash ? folder : ".", f);
}

static int put_in_place(const char *temporary, const char *file, struct fault *f)
{
	if (renameat2(AT_FDCWD, temporary, AT_FDCWD, file, RENAME_NOREPLACE) == 0)
		return sync_folder(file, f);
	if (errno == EEXIST)
		return fault_set(f, FAULT_REFUSED, "%s already exists, and a database is never "
				 "overwritten", file);
	return folder_fault(f, file, "cannot move the new file into place");
}

/* --- backup --- */

static int copy_out(struct backup *b, struct store *s, const char *file, struct fault *f)
{
	char temporary[TEMPORARY_MAX];
	enum own_key own;
	int fd = temporary_open(file, temporary, f);
	if (fd < 0)
		return -1;
	int rc = store_copy(s, fd, &b->compact, f);
	if (!rc && fsync(fd))
		rc = folder_fault(f, temporary, "cannot flush this file to disk");
	if (!rc)
		rc = store_finish_copy(s, temporary, b->journal ? replay_copy_add : NULL,
				       b->journal, f);
	if (!rc)
		rc = check_file(b, temporary, &own, f);
	if (!rc)
		rc = put_in_place(temporary, file, f);
	if (rc)
		unlink(temporary);
	close(fd);
	return rc;
}

struct store *store_backup_open(const char *store, struct fault *f)
{
	struct store *s = store_open(store, STORE_READ_ONLY, f);
	/* Without the lock file, tracd cannot run either, so nothing writes to the store. */
	return s || f->code != FAULT_FULL ? s : store_open(store, STORE_UNLOCKED, f);
}

int store_backup(struct backup *b, const char *store, const char *file, struct fault *f)
{
	struct store *s = store_backup_open(store, f);
	const int rc = s ? copy_out(b, s, file, f) : -1;
	store_close(s);
	return rc;
}

int store_backup_describe(const struct verifier *own, const char *file, struct buffer *out,
		      struct fault *f)
{
	struct store *s = store_open(file, STORE_FILE, f);
	const int rc = s ? backup_describe(s, own, out, f) : -1;
	store_close(s);
	return rc;
}

int store_backup_covers(const struct verifier *own, char *told, const char *place,
			     const char *new, struct fault *f)
{
	struct store *s = store_open(new, STORE_FILE, f);
	const int rc = s ? backup_judge(told, s, own, place, f) : -1;
	store_close(s);
	return rc;
}

int store_backup_weigh(const struct verifier *own, const char *file, struct backup_weight *out,
		       struct fault *f)
{
	struct store *s = store_open(file, STORE_FILE, f);
	const int rc = s ? backup_weigh(s, own, out, f) : -1;
	store_close(s);
	return rc;
}

bool store_backup_is_of(const char *store, const char *file)
{
	struct fault ignored;
	struct store *a = store_open(store, STORE_READ_ONLY, &ignored);
	struct store *b = store_open(file, STORE_FILE, &ignored);
	const bool is_same = a && b && !memcmp(store_uuid(a), store_uuid(b), STORE_UUID_SIZE);
	store_close(b);
	store_close(a);
	return is_same;
}

/* --- restore --- */

static int copy_bytes(int from, int to, const char *path, struct fault *f)
{
	uint8_t part[1 << 16];
	size_t at = 0;
	for (;;) {
		ssize_t got = read(from, part, sizeof part);
		if (got < 0 && errno == EINTR)
			continue;
		if (got < 0)
			return folder_fault(f, path, "cannot read this file");
		if (got == 0)
			return fsync(to) ? folder_fault(f, path,
				"cannot flush the copy of this file to disk") : 0;
		if (folder_write(to, (struct span){ part, (size_t)got }, at) < 0)
			return folder_fault(f, path, "cannot write a copy of this file");
		at += (size_t)got;
	}
}

static int copy_in(const char *file, int to, struct fault *f)
{
	int from = open(file, O_RDONLY | O_CLOEXEC);
	if (from < 0)
		return folder_fault(f, file, "cannot open this file");
	int rc = copy_bytes(from, to, file, f);
	close(from);
	return rc;
}

/* Checks that the backup has the own log of this node. */
static int check_own(struct backup *b, const char *file, struct fault *f)
{
	struct store *s = store_open(file, STORE_FILE, f);
	bool known = false;
	int rc = s ? weigh(b, s, &known, f) : -1;
	store_close(s);
	if (rc || known)
		return rc;
	return fault_set(f, FAULT_REFUSED, "the backup belongs to another node: it does not "
			 "contain the log %s",
			 b->own->name);
}

/* Refuses a replaced key, because its signatures are not accepted any more. A key that is unknown
 * to the backup may be newer: tracd waits until the member log names it. */
static int check_key(struct backup *b, enum own_key own, struct fault *f)
{
	b->key_is_new = own == OWN_KEY_UNKNOWN;
	if (own != OWN_KEY_REPLACED || b->has_next)
		return 0;
	return fault_set(f, FAULT_REFUSED, "the keys for %s are outdated: they were replaced before "
					   "this backup was made. Restore into an empty data "
					   "directory, with the keys of this backup or newer ones",
					   b->own->name);
}

int store_backup_look(struct backup *b, const char *file, struct fault *f)
{
	enum own_key own;
	return check_file(b, file, &own, f) || check_key(b, own, f) ? -1 : check_own(b, file, f);
}

int store_restore(struct backup *b, const char *file, const char *store, struct fault *f)
{
	char data[PATH_MAX], temporary[TEMPORARY_MAX];
	if (snprintf(data, sizeof data, "%s/data.mdb", store) >= (int)sizeof data)
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", store);
	if (access(data, F_OK) == 0)
		return fault_set(f, FAULT_REFUSED, "%s already exists, and a database is never "
				 "overwritten", data);
	int fd = temporary_open(data, temporary, f);
	if (fd < 0)
		return -1;
	int rc = copy_in(file, fd, f);
	if (!rc)
		rc = store_backup_look(b, temporary, f);
	if (!rc)
		rc = put_in_place(temporary, data, f);
	if (rc)
		unlink(temporary);
	close(fd);
	return rc;
}
