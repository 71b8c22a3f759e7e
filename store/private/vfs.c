/* Wraps SQLite's default file system layer. */
#include "store/private/vfs.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <sodium.h>
#include <sqlite3.h>

#include "proto/base/bytes.h"
#include "store/private/suspension.h"

#define CONTENT_SIZE (VFS_PAGE_SIZE - VFS_CHECKSUM_SIZE)

/* The WAL has a header and then frames, each with a header and a page. A frame's header begins
 * with the page's number. Both headers end with a running checksum of the file so far. See
 * https://sqlite.org/fileformat2.html#walformat and https://sqlite.org/walformat.html#locks. */
#define WAL_HEADER_SIZE 32
#define FRAME_HEADER_SIZE 24
#define FRAME_SIZE (FRAME_HEADER_SIZE + VFS_PAGE_SIZE)
#define FRAME_SUMMED_SIZE 8 /* of its header */
#define WAL_SUM_SIZE 8
#define WAL_SALT_AT 16
#define FRAME_SALT_AT 8
#define WAL_SALT_SIZE 8
#define WAL_WRITE_LOCK 0
#define WAL_BACKFILL_LOCK 3
/* These are offsets in the header of the database. The second is that of the application id. */
#define READ_VERSION_AT 19
#define GENERATION_AT 68
#define VERSION_WITHOUT_WAL 1

static sqlite3_vfs *plain_vfs;
static const sqlite3_io_methods *plain_io, *plain_wal_io;
static sqlite3_io_methods wal_io;
/* A checkpoint copies pages as they are, so that a page that was damaged in the WAL neither gets a
 * valid checksum nor keeps the others from being copied. */
static bool is_checkpointing;
static const sqlite3_file *wal_writer; /* the database whose WAL_WRITE_LOCK is held */

/* --- pages --- */

/* SipHash-2-4, keyed by the page's offset so that a page in the wrong place is detected too. */
static void compute_checksum(const uint8_t *page, sqlite3_int64 offset,
			     uint8_t out[VFS_CHECKSUM_SIZE])
{
	uint8_t key[crypto_shorthash_siphash24_KEYBYTES] = { 0 };
	put_u64(key, (uint64_t)offset);
	crypto_shorthash_siphash24(out, page, CONTENT_SIZE, key);
}

void vfs_seal(uint8_t *page, int64_t offset)
{
	compute_checksum(page, offset, page + CONTENT_SIZE);
}

bool vfs_is_intact(const uint8_t *page, int64_t offset)
{
	uint8_t expected[VFS_CHECKSUM_SIZE];
	compute_checksum(page, offset, expected);
	return memcmp(expected, page + CONTENT_SIZE, VFS_CHECKSUM_SIZE) == 0;
}

static int read_verified(sqlite3_file *file, void *to, int size, sqlite3_int64 offset)
{
	uint8_t page[VFS_PAGE_SIZE];
	const sqlite3_int64 inside = offset % VFS_PAGE_SIZE, start = offset - inside;
	/* SQLite reads parts of the header without a lock, and later the whole first page. */
	if (start == 0 && size < VFS_PAGE_SIZE)
		return plain_io->xRead(file, to, size, offset);
	if (inside + size > VFS_PAGE_SIZE)
		return SQLITE_IOERR_DATA;
	const int status = plain_io->xRead(file, page, VFS_PAGE_SIZE, start);
	if (status != SQLITE_OK)
		return status == SQLITE_IOERR_SHORT_READ ? SQLITE_IOERR_DATA : status;
	if (!vfs_is_intact(page, start))
		return SQLITE_IOERR_DATA;
	memcpy(to, page + inside, (size_t)size);
	return SQLITE_OK;
}

/* secure_delete overwrites deleted rows, but when SQLite moves rows between pages it leaves copies
 * in the gap between a page's cell pointers and its cells. Other kinds of pages begin with a page
 * number, whose first byte is below 2 in any file of less than 128 GiB. */
static void clear_gap(uint8_t *page, bool is_first)
{
	enum {
		FILE_HEADER = 100,
		INDEX_INNER = 2,
		TABLE_INNER = 5,
		INDEX_LEAF = 10,
		TABLE_LEAF = 13
	};
	const size_t at = is_first ? FILE_HEADER : 0;
	const bool is_inner = page[at] == INDEX_INNER || page[at] == TABLE_INNER;
	if (!is_inner && page[at] != INDEX_LEAF && page[at] != TABLE_LEAF)
		return;
	const size_t cells = page[at + 3] << 8 | page[at + 4];
	const size_t start = at + (is_inner ? 12 : 8) + 2 * cells;
	const size_t end = page[at + 5] << 8 | page[at + 6];
	if (start < end && end <= CONTENT_SIZE)
		memset(page + start, 0, end - start);
}

/* This changes the page in SQLite's cache, from which the next journal is written. Any program can
 * then roll that journal back. */
static void finish_page(const void *cached, sqlite3_int64 offset)
{
	clear_gap((uint8_t *)cached, offset == 0);
	vfs_seal((uint8_t *)cached, offset);
}

static int write_with_checksum(sqlite3_file *file, const void *from, int size, sqlite3_int64 offset)
{
	if (size != VFS_PAGE_SIZE || offset % VFS_PAGE_SIZE)
		return SQLITE_IOERR_WRITE;
	if (!is_checkpointing)
		finish_page(from, offset);
	return plain_io->xWrite(file, from, size, offset);
}

/* --- the WAL --- */

static int control_file(sqlite3_file *file, int operation, void *argument)
{
	if (operation == SQLITE_FCNTL_CKPT_START || operation == SQLITE_FCNTL_CKPT_DONE)
		is_checkpointing = operation == SQLITE_FCNTL_CKPT_START;
	return plain_io->xFileControl(file, operation, argument);
}

static bool excludes_others(sqlite3_file *file)
{
	int level = SQLITE_LOCK_NONE;
	plain_io->xFileControl(file, SQLITE_FCNTL_LOCKSTATE, &level);
	return level > SQLITE_LOCK_SHARED;
}

/* An attempt that fails may still leave a lock that keeps new readers out. */
static int lock_file(sqlite3_file *file, int level)
{
	const bool begins = level > SQLITE_LOCK_SHARED && !excludes_others(file);
	if (begins)
		suspension_defer();
	const int status = plain_io->xLock(file, level);
	if (begins && !excludes_others(file))
		suspension_allow();
	return status;
}

static int unlock_file(sqlite3_file *file, int level)
{
	const bool ends = excludes_others(file);
	const int status = plain_io->xUnlock(file, level);
	if (ends)
		suspension_allow();
	return status;
}

/* A checkpoint that cannot get the write lock continues without it. Before SQLite 3.51.3, it can
 * then lose the transaction of a writer that restarts the WAL, so it is stopped here. */
static int lock_wal(sqlite3_file *file, int lock, int count, int flags)
{
	const bool is_exclusive = flags == (SQLITE_SHM_LOCK | SQLITE_SHM_EXCLUSIVE);
	if (lock == WAL_BACKFILL_LOCK && is_exclusive && wal_writer != file)
		return SQLITE_BUSY;
	if (is_exclusive)
		suspension_defer();
	const int status = plain_io->xShmLock(file, lock, count, flags);
	if (is_exclusive ? status != SQLITE_OK : flags & SQLITE_SHM_EXCLUSIVE)
		suspension_allow();
	if (lock == WAL_WRITE_LOCK && status == SQLITE_OK)
		wal_writer = is_exclusive ? file : NULL;
	return status;
}

static sqlite3_int64 offset_of_frame_page(const uint8_t *header)
{
	return ((sqlite3_int64)get_u32(header) - 1) * VFS_PAGE_SIZE;
}

/* Each open WAL has this behind the part that belongs to SQLite's default layer. */
static sqlite3_file **database_of(sqlite3_file *wal)
{
	return (sqlite3_file **)((char *)wal + plain_vfs->szOsFile);
}

/* Returns true if the WAL has copies of the first page, and the database is newer than all. */
static bool is_outdated(sqlite3_file *wal, const uint8_t header[WAL_HEADER_SIZE])
{
	uint8_t page[VFS_PAGE_SIZE], frame[FRAME_SIZE];
	if (read_verified(*database_of(wal), page, sizeof page, 0) != SQLITE_OK)
		return false;
	bool has_older = false;
	for (sqlite3_int64 at = WAL_HEADER_SIZE;
	     plain_wal_io->xRead(wal, frame, sizeof frame, at) == SQLITE_OK; at += FRAME_SIZE) {
		const uint8_t *copy = frame + FRAME_HEADER_SIZE;
		if (get_u32(frame) != 1 || !vfs_is_intact(copy, 0)
		    || memcmp(frame + FRAME_SALT_AT, header + WAL_SALT_AT, WAL_SALT_SIZE) != 0)
			continue;
		if (get_u32(copy + GENERATION_AT) >= get_u32(page + GENERATION_AT))
			return false;
		has_older = true;
	}
	return has_older;
}

/* SQLite reads the header only when it recovers a WAL, with all writers locked out. Without a valid
 * header, it takes the WAL for empty. */
static int read_wal_header(sqlite3_file *wal, uint8_t header[WAL_HEADER_SIZE])
{
	const int status = plain_wal_io->xRead(wal, header, WAL_HEADER_SIZE, 0);
	if (status == SQLITE_OK && is_outdated(wal, header))
		memset(header, 0, WAL_HEADER_SIZE);
	return status;
}

static int read_wal(sqlite3_file *file, void *to, int size, sqlite3_int64 offset)
{
	uint8_t frame[FRAME_SIZE];
	if (offset == 0 && size == WAL_HEADER_SIZE)
		return read_wal_header(file, to);
	if (size != VFS_PAGE_SIZE || is_checkpointing)
		return plain_wal_io->xRead(file, to, size, offset);
	const int status = plain_wal_io->xRead(file, frame, FRAME_SIZE, offset - FRAME_HEADER_SIZE);
	if (status != SQLITE_OK)
		return status == SQLITE_IOERR_SHORT_READ ? SQLITE_IOERR_DATA : status;
	memcpy(to, frame + FRAME_HEADER_SIZE, VFS_PAGE_SIZE);
	return vfs_is_intact(to, offset_of_frame_page(frame)) ? SQLITE_OK : SQLITE_IOERR_DATA;
}

/* SQLite creates a WAL in the byte order of the machine. */
static void add_to_wal_sum(uint8_t stored[WAL_SUM_SIZE], const uint8_t *data, size_t size)
{
	uint32_t first = get_u32(stored), second = get_u32(stored + sizeof first), word[2];
	for (size_t at = 0; at < size; at += sizeof word) {
		memcpy(word, data + at, sizeof word);
		first += word[0] + second;
		second += word[1] + first;
	}
	put_u32(stored, first);
	put_u32(stored + sizeof first, second);
}

/* A page is finished before it enters the WAL, so that the checkpoint of any program is valid.
 * SQLite has already written the frame's header, whose checksum must therefore be corrected. */
static int write_wal(sqlite3_file *file, const void *from, int size, sqlite3_int64 offset)
{
	if (size <= WAL_HEADER_SIZE)
		return plain_wal_io->xWrite(file, from, size, offset);
	const sqlite3_int64 start = offset - FRAME_HEADER_SIZE;
	if (size != VFS_PAGE_SIZE || start % FRAME_SIZE != WAL_HEADER_SIZE)
		return SQLITE_IOERR_WRITE;
	const sqlite3_int64 last_header_end = start == WAL_HEADER_SIZE ? start
								       : start - VFS_PAGE_SIZE;
	uint8_t frame[FRAME_SIZE], *const sum = frame + FRAME_HEADER_SIZE - WAL_SUM_SIZE;
	int status = plain_wal_io->xRead(file, frame, FRAME_HEADER_SIZE, start);
	if (status == SQLITE_OK)
		status = plain_wal_io->xRead(file, sum, WAL_SUM_SIZE,
					     last_header_end - WAL_SUM_SIZE);
	if (status != SQLITE_OK)
		return status;
	finish_page(from, offset_of_frame_page(frame));
	add_to_wal_sum(sum, frame, FRAME_SUMMED_SIZE);
	add_to_wal_sum(sum, from, VFS_PAGE_SIZE);
	memcpy(frame + FRAME_HEADER_SIZE, from, VFS_PAGE_SIZE);
	return plain_wal_io->xWrite(file, frame, FRAME_SIZE, start);
}

sqlite3_file *vfs_wal(sqlite3 *sqlite)
{
	sqlite3_file *file = NULL;
	sqlite3_file_control(sqlite, "main", SQLITE_FCNTL_JOURNAL_POINTER, (void *)&file);
	return file && file->pMethods == &wal_io ? file : NULL;
}

void vfs_list_wal_pages(sqlite3_file *wal, uint32_t first, uint32_t count, bool *is_in_wal)
{
	uint8_t header[FRAME_HEADER_SIZE];
	sqlite3_int64 at = WAL_HEADER_SIZE;
	for (; plain_wal_io->xRead(wal, header, sizeof header, at) == SQLITE_OK; at += FRAME_SIZE) {
		const uint32_t page = get_u32(header) - 1;
		if (page >= first && page - first < count)
			is_in_wal[page - first] = true;
	}
}

/* --- creating files --- */

int vfs_share(int fd, mode_t mode, const struct stat *like)
{
	const uid_t owner = geteuid() == 0 ? like->st_uid : geteuid();
	struct stat s;
	if (fstat(fd, &s) < 0)
		return -1;
	/* This fails for a user outside the group, who then shares the file with nobody. */
	if ((s.st_uid != owner || s.st_gid != like->st_gid) && fchown(fd, owner, like->st_gid) < 0)
		mode &= 0700;
	/* File systems without modes, such as FAT, refuse this. */
	(void)fchmod(fd, mode);
	return 0;
}

int vfs_create_file(const char *path, mode_t mode, const char *like)
{
	struct stat model;
	if (stat(like, &model) < 0)
		return -1;
	const int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0)
		return -1;
	if (vfs_share(fd, mode, &model) == 0)
		return close(fd);
	close(fd);
	errno = EIO;
	return -1;
}

int vfs_rename_new(const char *from, const char *to)
{
	int rc = renameat2(AT_FDCWD, from, AT_FDCWD, to, RENAME_NOREPLACE);
	if (rc < 0 && errno == EINVAL)
		rc = link(from, to);
	const int error = errno;
	unlink(from);
	errno = error;
	return rc < 0 && error != EEXIST ? -1 : 0;
}

/* SQLite creates a journal only under the write lock, and after any rollback. A file that is still
 * there is therefore useless, and may belong to a user who was killed before sharing it. */
static int create_journal(const char *path)
{
	const char *database = sqlite3_filename_database(path);
	struct stat s;
	unlink(path);
	if (stat(database, &s) == 0 && vfs_create_file(path, s.st_mode & 0666, database) == 0)
		return SQLITE_OK;
	return errno == ENOSPC || errno == EDQUOT ? SQLITE_FULL : SQLITE_READONLY;
}

/* Other processes may open the file at any time, so it gets its name only when it is shared. After
 * a failure, SQLite tries by itself and reports the reason. */
static void create_beside(const char *database, const char *suffix)
{
	char path[PATH_MAX + 8], other[PATH_MAX + 32];
	struct stat s;
	snprintf(path, sizeof path, "%s%s", database, suffix);
	if (access(path, F_OK) == 0 || stat(database, &s) < 0)
		return;
	snprintf(other, sizeof other, "%s.new%ld", path, (long)getpid());
	unlink(other);
	if (vfs_create_file(other, s.st_mode & 0666, database) == 0)
		vfs_rename_new(other, path);
}

static int open_wal(const char *path, sqlite3_file *file, int flags, int *out)
{
	struct stat s;
	create_beside(sqlite3_filename_database(path), "-wal");
	create_beside(sqlite3_filename_database(path), "-shm");
	/* With this flag, SQLite flushes the directory together with its first write. The process
	 * that wrote the first frame has done that already. */
	if (stat(path, &s) == 0 && s.st_size > WAL_HEADER_SIZE)
		flags &= ~SQLITE_OPEN_CREATE;
	const int status = plain_vfs->xOpen(plain_vfs, path, file, flags, out);
	if (status != SQLITE_OK)
		return status;
	plain_wal_io = file->pMethods;
	wal_io = *plain_wal_io;
	wal_io.xRead = read_wal;
	wal_io.xWrite = write_wal;
	file->pMethods = &wal_io;
	*database_of(file) = sqlite3_database_file_object(path);
	return SQLITE_OK;
}

static int open_file(sqlite3_vfs *vfs, const char *path, sqlite3_file *file, int flags, int *out)
{
	static sqlite3_io_methods verified_io;
	int status = SQLITE_OK;
	(void)vfs;
	file->pMethods = NULL;
	if (flags & SQLITE_OPEN_WAL)
		return open_wal(path, file, flags, out);
	if ((flags & SQLITE_OPEN_MAIN_JOURNAL) && (flags & SQLITE_OPEN_CREATE))
		status = create_journal(path);
	if (status == SQLITE_OK)
		status = plain_vfs->xOpen(plain_vfs, path, file, flags, out);
	if (status != SQLITE_OK || !(flags & SQLITE_OPEN_MAIN_DB) || !file->pMethods)
		return status;
	plain_io = file->pMethods;
	verified_io = *plain_io;
	verified_io.iVersion = 2; /* A memory map would bypass the checksums. */
	verified_io.xFileControl = control_file;
	verified_io.xLock = lock_file;
	verified_io.xUnlock = unlock_file;
	verified_io.xShmLock = lock_wal;
	verified_io.xRead = read_verified;
	verified_io.xWrite = write_with_checksum;
	file->pMethods = &verified_io;
	return SQLITE_OK;
}

/* SQLite would apply a WAL even to a database that has none. It asks for that file only while it
 * holds a lock on the database, so the header cannot change here. */
static int find_file(sqlite3_vfs *vfs, const char *path, int flags, int *is_found)
{
	const int status = plain_vfs->xAccess(plain_vfs, path, flags, is_found);
	const char *suffix = strrchr(path, '-');
	(void)vfs;
	if (status != SQLITE_OK || !*is_found || !suffix || strcmp(suffix, "-wal") != 0)
		return status;
	uint8_t page[VFS_PAGE_SIZE];
	if (read_verified(sqlite3_database_file_object(path), page, sizeof page, 0) != SQLITE_OK
	    || page[READ_VERSION_AT] != VERSION_WITHOUT_WAL)
		return SQLITE_OK;
	*is_found = false;
	return unlink(path) == 0 || errno == ENOENT || errno == EROFS ? SQLITE_OK : SQLITE_READONLY;
}

const char *vfs_name(void)
{
	static sqlite3_vfs vfs;
	if (!plain_vfs) {
		/* Memory statistics take a lock for each allocation. */
		sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
		plain_vfs = sqlite3_vfs_find(NULL);
		vfs = *plain_vfs;
		vfs.zName = "tracd";
		vfs.szOsFile += (int)sizeof(sqlite3_file *);
		vfs.xOpen = open_file;
		vfs.xAccess = find_file;
		sqlite3_vfs_register(&vfs, 0);
	}
	return vfs.zName;
}
