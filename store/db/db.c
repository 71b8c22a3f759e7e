/* The layer over LMDB 0.9.24: opening and copying. */
#include "store/db/db.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/db/clean.h"
#include "store/db/compaction.h"
#include "store/db/db_internal.h"
#include "store/db/identity.h"
#include "store/db/locks.h"
#include "store/files/owner.h"

#define MAP_FIRST ((size_t)1 << 30)
/* LMDB's default is 126, but each request has its own reader. A slot takes 64 bytes. */
#define READERS_MAX 512

const char *const table_name[TABLE_COUNT] = {   /* in the order of enum table */
	"meta", "logs", "runs", "entries", "tree", "heads", "index", "devices", "counters",
	"names", "watch", "evidence", "cosigned", "sorted",
};

/* --- faults --- */

int db_fault(struct store *s, int rc, const char *what, struct fault *f)
{
	const char *dir = s->place.path;
	if (rc == MDB_MAP_FULL || rc == MDB_TXN_FULL) {
		s->map_was_full = true;
		return fault_set(f, FAULT_FULL, "database %s, operation \"%s\": the space reserved "
						"for the database is full. tracd enlarges it at "
						"the next write. Try again", dir, what);
	}
	if (place_is_full(&s->place, rc))
		return fault_set(f, FAULT_FULL, "database %s, operation \"%s\": the disk is full, "
				 "and nothing was changed. Free some space, then try again",
				 dir, what);
	if (rc == MDB_READERS_FULL)
		return fault_set(f, FAULT_LIMIT, "database %s, operation \"%s\": the limit of %d "
				 "readers is reached. Try again later", dir, what, READERS_MAX);
	if (rc == ENOMEM)
		return fault_set(f, FAULT_LIMIT, "database %s, operation \"%s\": not enough memory",
				 dir, what);
	if (rc == EROFS)
		return place_read_only(s->place.path, f);
	if (rc == EACCES || rc == EPERM)
		return fault_set(f, FAULT_CONFIG, "database %s, operation \"%s\": %s. Run this "
				 "command as the user who owns the database",
				 dir, what, strerror(rc));
	return fault_set(f, FAULT_IO, "database %s, operation \"%s\": %s. Stop tracd, then run "
			 "'trac store check'", dir, what, mdb_strerror(rc));
}

/* --- opening --- */

/* Opens the handles of all tables, which stay valid as long as the environment. *missing is set if
 * a table does not exist; identity_open() then gives the reason. */
static int tables_open(struct txn *t, bool *missing)
{
	for (int i = 0; i < TABLE_COUNT; i++) {
		int rc = mdb_dbi_open(t->mdb, table_name[i], t->write ? MDB_CREATE : 0,
				      &t->store->table[i]);
		/* who only reads a store of an earlier release finds the index empty: no name
		 * begins like a row of it */
		if (rc == MDB_NOTFOUND && i == TABLE_SORTED)
			t->store->table[i] = t->store->table[TABLE_NAMES];
		else if (rc == MDB_NOTFOUND && i != TABLE_META)
			*missing = true;
		else if (rc)
			return rc;
	}
	return 0;
}

static int content_read(struct txn *t, struct fault *f)
{
	struct store *s = t->store;
	const char *dir = s->place.path;
	bool missing = false;
	int rc = tables_open(t, &missing);
	if (rc && rc != MDB_NOTFOUND)
		return db_fault(s, rc, "open the tables", f);
	if (!rc && identity_open(t, t->write, dir, &s->identity, f))
		return -1;
	if (rc || missing)
		return fault_set(f, FAULT_INPUT, "%s/data.mdb contains no tracd database. Start "
				 "tracd once, or choose another directory", dir);
	return 0;
}

/* If the store is refused, it is not changed. */
static int content_open(struct store *s, bool write, struct fault *f)
{
	struct txn *t = txn_begin(s, write, f);
	if (!t)
		return -1;
	if (content_read(t, f)) {
		txn_abort(t);
		return -1;
	}
	return txn_commit(t, f);
}

int store_check_library(struct fault *f)
{
	int major, minor, patch;
	mdb_version(&major, &minor, &patch);
	if (LMDB_HAS_KNOWN_FORMAT(major, minor, patch))
		return 0;
	return fault_set(f, FAULT_CONFIG, "this machine has LMDB %d.%d.%d, whose file format tracd "
			 "cannot check or back up. Nothing was changed. Install LMDB 0.9 (on "
			 "Debian: liblmdb0)", major, minor, patch);
}

static int env_open(struct store *s, bool write, struct fault *f)
{
	/* A daemon looks up what lies anywhere. With read-ahead the disk would bring megabytes for
	 * each page, and push out what is needed next. */
	unsigned flags = (write ? MDB_NORDAHEAD : MDB_RDONLY) |
		(s->place.file ? MDB_NOSUBDIR : 0) | (s->is_unlocked ? MDB_NOLOCK : 0);
	int rc = mdb_env_create(&s->env);
	s->maps++;
	if (rc) {
		s->env = NULL;
		return db_fault(s, rc, "open", f);
	}
	rc = mdb_env_set_maxdbs(s->env, TABLE_COUNT);
	if (!rc)
		rc = mdb_env_set_maxreaders(s->env, READERS_MAX);
	if (!rc && write)
		rc = mdb_env_set_mapsize(s->env, MAP_FIRST);
	if (!rc)
		rc = mdb_env_open(s->env, s->place.path, MDB_NOTLS | flags, 0600);
	if (!rc)
		rc = mdb_reader_check(s->env, NULL);
	if (rc == MDB_INVALID || rc == MDB_VERSION_MISMATCH)
		return fault_set(f, FAULT_IO, "%s%s is not a readable LMDB database (%s). Stop "
				 "tracd, then run 'trac store repair'",
			s->place.path, s->place.file ? "" : "/data.mdb", mdb_strerror(rc));
	return rc ? db_fault(s, rc, "open", f) : 0;
}

static struct store *open_here(const char *dir, enum store_open mode, struct fault *f)
{
	bool write = mode == STORE_WRITE || mode == STORE_COPY;
	bool doubted = !write && mode >= STORE_DOUBTED;
	if (store_check_library(f) < 0)
		return NULL;
	struct store *s = calloc(1, sizeof *s);
	s->locks = -1;
	if ((mode >= STORE_FILE ? place_file(&s->place, dir, f)
				: place_claim(&s->place, dir, write, f))) {
		free(s);
		return NULL;
	}
	s->place.write = write;
	s->is_unlocked = s->place.file || mode == STORE_UNLOCKED;
	/* sync the folder after the first commit, because LMDB does not do it */
	if ((doubted && db_first_pages(s, f)) ||
	    (!s->is_unlocked && locks_prepare(s->place.folder_fd, READERS_MAX, &s->locks, f)) ||
	    env_open(s, write, f) ||
	    db_is_whole(s, f) || (doubted && db_content(s, f)) ||
	    content_open(s, write, f) || (mode == STORE_WRITE && place_sync(&s->place, f))) {
		store_close(s);
		return NULL;
	}
	place_share(&s->place);
	return s;
}

struct store *store_open(const char *dir, enum store_open mode, struct fault *f)
{
	char inside[PATH_MAX + sizeof "/data.mdb"];
	struct owner was;
	assert(dir && f && mode <= STORE_FILE);
	if (mode == STORE_FILE)
		return open_here(dir, mode, f);
	snprintf(inside, sizeof inside, "%s/data.mdb", dir);
	owner_enter(&was, inside);
	struct store *s = open_here(dir, mode, f);
	owner_leave(&was);
	return s;
}

void store_close(struct store *s)
{
	if (!s)
		return;
	assert(s->open == 0);
	tail_release(s->tail);
	if (s->env)
		mdb_env_close(s->env);
	if (s->locks >= 0)
		close(s->locks);
	place_release(&s->place);
	free(s);
}

const uint8_t *store_uuid(const struct store *s)
{
	return s->identity.uuid;
}

const uint8_t *store_salt(const struct store *s)
{
	return s->identity.salt;
}

uint64_t db_used(const struct store *s, size_t *map_size)
{
	MDB_envinfo info;
	MDB_stat stat;
	if (mdb_env_info(s->env, &info) || mdb_env_stat(s->env, &stat))
		return 0;
	if (map_size)
		*map_size = info.me_mapsize;
	return ((uint64_t)info.me_last_pgno + 1) * stat.ms_psize;
}

uint64_t store_bytes(const struct store *s)
{
	return db_used(s, NULL);
}

bool store_is_dead(const struct store *s)
{
	return s->dead;
}

void store_stays(struct store *s)
{
	place_settle(&s->place);
}

bool store_is_there(const struct store *s)
{
	return place_is_kept(&s->place);
}

uint64_t store_lost(const struct store *s)
{
	return s->lost;
}

static int copy_fault(struct store *s, int rc, struct fault *f)
{
	if (rc == ENOSPC || rc == EDQUOT || rc == EFBIG)
		return fault_set(f, FAULT_FULL, "not enough disk space for a copy of database %s",
				 s->place.path);
	return db_fault(s, rc, "copy", f);
}

int store_copy(struct store *s, int fd, bool *compact, struct fault *f)
{
	MDB_stat stat;
	int rc = mdb_env_copyfd2(s->env, fd, MDB_CP_COMPACT);

	/* LMDB cannot write a compact copy if some pages are neither used nor free */
	*compact = rc != MDB_INCOMPATIBLE;
	if (!*compact && (ftruncate(fd, 0) || lseek(fd, 0, SEEK_SET)))
		return fault_set(f, FAULT_IO, "cannot empty the output file for a second attempt "
					      "to copy database %s: %s",
				 s->place.path, strerror(errno));
	if (!*compact)
		rc = mdb_env_copyfd2(s->env, fd, 0);
	if (rc == 0 && *compact && (mdb_env_stat(s->env, &stat) || pages_clean(fd, stat.ms_psize)))
		rc = errno;
	return rc ? copy_fault(s, rc, f) : 0;
}

int store_finish_copy(const struct store *s, const char *path, store_addition *add, void *ctx,
		      struct fault *f)
{
	struct store *copy = open_here(path, STORE_COPY, f);
	struct txn *t = copy ? txn_begin(copy, true, f) : NULL;
	if (t) {
		tail_follow(t, s);
		if (add && add(ctx, t, f) < 0)
			txn_fail(t, f);
		identity_forget_journal(t);
		identity_forget_saved(t);
		tail_release(t->tail);
		t->tail = NULL;
	}
	const int rc = t ? txn_commit(t, f) : -1;
	store_close(copy);
	return rc;
}

/* LMDB's slower copy does not depend on the list of free pages, so it may succeed where the
 * sequential one declines. */
static int copy_compactly(struct store *s, const char *data, int fd, struct fault *f)
{
	const int copied = compact_copy(data, fd);
	bool compact = false;
	if (copied)
		return copied < 0 ? copy_fault(s, errno, f) : 0;
	if (store_copy(s, fd, &compact, f))
		return -1;
	if (!compact)
		return fault_set(f, FAULT_LIMIT, "cannot copy database %s: some of its pages are "
						 "lost (neither used nor free). Stop tracd, then run "
						 "'trac store repair'",
				 s->place.path);
	return 0;
}

/* Writes a compact copy beside the file. */
static int renewed_write(struct store *s, const char *data, const char *path, struct fault *f)
{
	const int fd = open(path, O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600);
	int rc = fd < 0 ? db_fault(s, errno, "copy", f) : copy_compactly(s, data, fd, f);
	if (rc == 0 && fsync(fd))
		rc = db_fault(s, errno, "copy", f);
	if (fd >= 0)
		close(fd);
	return rc;
}

static int env_reopen(struct store *s, struct fault *f)
{
	if (s->locks >= 0)
		close(s->locks);
	s->locks = -1;
	if (locks_prepare(s->place.folder_fd, READERS_MAX, &s->locks, f) || env_open(s, true, f) ||
	    content_open(s, true, f))
		return -1;
	place_share(&s->place);
	place_settle(&s->place);
	return 0;
}

int store_renew(struct store *s, struct fault *f)
{
	char named[PATH_MAX + 16], data[PATH_MAX], lock[PATH_MAX + 16], fresh[PATH_MAX + 16];
	assert(s->open == 0 && s->place.write);
	if (s->tail)
		return fault_set(f, FAULT_BUSY, "the last events are still being saved. Try again");
	snprintf(named, sizeof named, "%s/data.mdb", s->place.path);
	snprintf(lock, sizeof lock, "%s/lock.mdb", s->place.path);
	/* it may be a link: what was emptied has to go from the file there */
	if (!realpath(named, data))
		return db_fault(s, errno, "renew", f);
	snprintf(fresh, sizeof fresh, "%s.new", data);
	if (renewed_write(s, data, fresh, f)) {
		unlink(fresh);
		return -1;
	}
	mdb_env_close(s->env);
	s->env = NULL;
	s->place.data = 0;      /* until the new file is there */
	if (rename(fresh, data) == 0)
		unlink(lock);   /* it belongs to the old file, which readers may still have open */
	if (env_reopen(s, f) == 0)
		return place_sync(&s->place, f);
	s->dead = true;
	f->code = FAULT_IO;
	return -1;
}
