/* Verifies and copies the private database, page by page. */
#include <stdlib.h>
#include <unistd.h>

#include "store/private/connection.h"
#include "store/private/sql.h"
#include "store/private/vfs.h"
#include "store/private/wal.h"

/* 4 MiB, which takes a few milliseconds. */
#define PAGES_PER_LOCK 1024
/* SQLite never writes the page that contains its lock bytes. */
#define LOCK_PAGE (0x40000000 / VFS_PAGE_SIZE)

/* A page that is in the WAL may be missing from the main file, or be written there just now. It is
 * verified after the next checkpoint. */
static int check_pages(struct private_db *db, uint32_t *next, uint32_t count, struct fault *f)
{
	uint8_t page[VFS_PAGE_SIZE];
	sqlite3_file *file = NULL, *wal = vfs_wal(db->sqlite);
	bool *is_in_wal = calloc(count + 1, sizeof *is_in_wal);
	int status = SQLITE_OK;
	if (wal)
		vfs_list_wal_pages(wal, *next, count, is_in_wal);
	sqlite3_file_control(db->sqlite, "main", SQLITE_FCNTL_FILE_POINTER, (void *)&file);
	for (uint32_t i = 0; status == SQLITE_OK && i < count; i++) {
		if (*next != LOCK_PAGE && !is_in_wal[i])
			status = file->pMethods->xRead(file, page, sizeof page,
						       (sqlite3_int64)*next * VFS_PAGE_SIZE);
		*next += status == SQLITE_OK;
	}
	free(is_in_wal);
	return status == SQLITE_OK ? 0 : connection_fault(db, status, f);
}

int private_check_part(struct private_db *db, uint32_t *next, uint32_t count, struct fault *f)
{
	int64_t pages = 0;
	if (!*db->path)
		return 0;
	if (private_begin_read(db, f) < 0)
		return -1;
	int rc = sql_number(db, "PRAGMA page_count", NULL, &pages, f) < 0 ? -1 : 0;
	if (rc == 0 && pages == 0)
		rc = connection_fault(db, SQLITE_CORRUPT, f);
	if (rc == 0 && *next < pages)
		rc = check_pages(db, next, pages - *next < count ? pages - *next : count, f);
	if (rc == 0 && *next >= pages)
		*next = 0;
	return private_end(db, rc, f);
}

int private_check(struct private_db *db, struct fault *f)
{
	struct fault ignored;
	uint32_t next = 0;
	int rc;
	wal_purge(db, WAL_WAIT_MS, &ignored);
	do
		rc = private_check_part(db, &next, PAGES_PER_LOCK, f);
	while (rc == 0 && next > 0);
	return rc;
}

int private_check_home(const char *home, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_AS_STORED, f);
	const int rc = db ? private_check(db, f) : -1;
	private_close(db);
	return rc;
}

/* The source is locked while its pages are read, but not while the copy is flushed. */
static int copy_pages(struct private_db *from, struct private_db *to, struct fault *f)
{
	int64_t pages;
	if (private_begin_read(from, f) < 0)
		return -1;
	if (sql_number(from, "PRAGMA page_count", NULL, &pages, f) < 0)
		return private_end(from, -1, f);
	sqlite3_backup *copy = sqlite3_backup_init(to->sqlite, "main", from->sqlite, "main");
	int status = copy ? sqlite3_backup_step(copy, -1) : SQLITE_NOMEM;
	sqlite3_backup_finish(copy);
	const bool is_source = status == SQLITE_IOERR_DATA || (status & 0xff) == SQLITE_CORRUPT;
	if (status == SQLITE_DONE)
		return private_end(from, 0, f);
	return private_end(from, connection_fault(is_source ? from : to, status, f), f);
}

/* The copy has the header of its source, which may ask for a WAL. Returns a result code. */
static int finish_copy(struct private_db *copy)
{
	enum { WRITE_VERSION_AT = 18, READ_VERSION_AT = 19, WITHOUT_WAL = 1 };
	uint8_t page[VFS_PAGE_SIZE];
	sqlite3_file *file = NULL;
	sqlite3_file_control(copy->sqlite, "main", SQLITE_FCNTL_FILE_POINTER, (void *)&file);
	int status = file->pMethods->xRead(file, page, sizeof page, 0);
	page[WRITE_VERSION_AT] = page[READ_VERSION_AT] = WITHOUT_WAL;
	if (status == SQLITE_OK)
		status = file->pMethods->xWrite(file, page, sizeof page, 0);
	return status == SQLITE_OK ? file->pMethods->xSync(file, SQLITE_SYNC_FULL) : status;
}

int private_snapshot(struct private_db *db, const char *path, struct fault *f)
{
	struct private_db *copy = connection_create(path, 0600, f);
	if (!copy)
		return -1;
	int rc = connection_run(copy, "PRAGMA synchronous = OFF", f);
	if (rc == 0)
		rc = copy_pages(db, copy, f);
	const int status = rc == 0 ? finish_copy(copy) : SQLITE_OK;
	if (status != SQLITE_OK)
		rc = connection_fault(copy, status, f);
	private_close(copy);
	if (rc < 0)
		unlink(path);
	return rc;
}
