/* Wraps SQLite's default file system layer. */
#include "store/private/vfs.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <sodium.h>
#include <sqlite3.h>

#include "proto/wire/bytes.h"

#define CONTENT_SIZE (VFS_PAGE_SIZE - VFS_CHECKSUM_SIZE)

static sqlite3_vfs *plain_vfs;
static const sqlite3_io_methods *plain_io;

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
static int write_with_checksum(sqlite3_file *file, const void *from, int size, sqlite3_int64 offset)
{
	uint8_t *page = (uint8_t *)from;
	if (size != VFS_PAGE_SIZE || offset % VFS_PAGE_SIZE)
		return SQLITE_IOERR_WRITE;
	clear_gap(page, offset == 0);
	vfs_seal(page, offset);
	return plain_io->xWrite(file, page, size, offset);
}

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

static int open_file(sqlite3_vfs *vfs, const char *path, sqlite3_file *file, int flags, int *out)
{
	static sqlite3_io_methods verified_io;
	int status = SQLITE_OK;
	(void)vfs;
	file->pMethods = NULL;
	if ((flags & SQLITE_OPEN_MAIN_JOURNAL) && (flags & SQLITE_OPEN_CREATE))
		status = create_journal(path);
	if (status == SQLITE_OK)
		status = plain_vfs->xOpen(plain_vfs, path, file, flags, out);
	if (status != SQLITE_OK || !(flags & SQLITE_OPEN_MAIN_DB) || !file->pMethods)
		return status;
	plain_io = file->pMethods;
	verified_io = *plain_io;
	verified_io.iVersion = 1; /* no memory map and no WAL, which would bypass the checksums */
	verified_io.xRead = read_verified;
	verified_io.xWrite = write_with_checksum;
	file->pMethods = &verified_io;
	return SQLITE_OK;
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
		vfs.xOpen = open_file;
		sqlite3_vfs_register(&vfs, 0);
	}
	return vfs.zName;
}
