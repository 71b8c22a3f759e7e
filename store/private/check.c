/* Verifies and copies the private database, page by page. */
#include <unistd.h>

#include "store/private/connection.h"
#include "store/private/sql.h"
#include "store/private/vfs.h"

/* 4 MiB, which takes a few milliseconds. */
#define PAGES_PER_LOCK 1024
/* SQLite never writes the page that contains its lock bytes. */
#define LOCK_PAGE (0x40000000 / VFS_PAGE_SIZE)

int private_check_part(struct private_db *db, uint32_t *next, uint32_t count, struct fault *f)
{
	uint8_t page[VFS_PAGE_SIZE];
	sqlite3_file *file = NULL;
	int64_t pages = 0;
	if (!*db->path)
		return 0;
	if (private_begin_read(db, f) < 0)
		return -1;
	int rc = sql_number(db, "PRAGMA page_count", NULL, &pages, f) < 0 ? -1 : 0;
	if (rc == 0 && pages == 0)
		rc = connection_fault(db, SQLITE_CORRUPT, f);
	sqlite3_file_control(db->sqlite, "main", SQLITE_FCNTL_FILE_POINTER, (void *)&file);
	for (; rc == 0 && count > 0 && *next < pages; count--, ++*next) {
		const sqlite3_int64 offset = (sqlite3_int64)*next * VFS_PAGE_SIZE;
		const int status = *next == LOCK_PAGE
					   ? SQLITE_OK
					   : file->pMethods->xRead(file, page, sizeof page, offset);
		if (status != SQLITE_OK)
			rc = connection_fault(db, status, f);
	}
	if (rc == 0 && *next >= pages)
		*next = 0;
	return private_end(db, rc, f);
}

int private_check(struct private_db *db, struct fault *f)
{
	uint32_t next = 0;
	int rc;
	do
		rc = private_check_part(db, &next, PAGES_PER_LOCK, f);
	while (rc == 0 && next > 0);
	return rc;
}

int private_check_home(const char *home, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_READ, f);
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

int private_snapshot(struct private_db *db, const char *path, struct fault *f)
{
	struct private_db *copy = connection_create(path, 0600, f);
	if (!copy)
		return -1;
	int rc = connection_run(copy, "PRAGMA synchronous = OFF", f);
	if (rc == 0)
		rc = copy_pages(db, copy, f);
	sqlite3_file *file = NULL;
	sqlite3_file_control(copy->sqlite, "main", SQLITE_FCNTL_FILE_POINTER, (void *)&file);
	const int status = rc == 0 ? file->pMethods->xSync(file, SQLITE_SYNC_FULL) : SQLITE_OK;
	if (status != SQLITE_OK)
		rc = connection_fault(copy, status, f);
	private_close(copy);
	if (rc < 0)
		unlink(path);
	return rc;
}
