/* Copies the rows of intact pages. Indexes and derived tables are rebuilt, not copied. */
#include "store/private/salvage.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "store/files/folder.h"
#include "store/private/connection.h"
#include "store/private/copies.h"
#include "store/private/facts.h"
#include "store/private/sql.h"
#include "store/private/vfs.h"

/* After a damaged page, the following rowids are tried one by one. Beyond this many, which is more
 * than an inner page leads to, the distance doubles with each attempt. */
#define PROBES_LINEAR 65536

struct copying {
	struct private_db *from, *to; /* from is NULL if even its schema is unreadable */
	sqlite3_stmt *select, *insert;
	int64_t last; /* rowid */
	bool has_lost;
	private_conversion *convert;
	struct salvage *result;
};

static sqlite3_file *file_of(const struct private_db *db)
{
	sqlite3_file *file = NULL;
	sqlite3_file_control(db->sqlite, "main", SQLITE_FCNTL_FILE_POINTER, (void *)&file);
	return file;
}

/* --- rows --- */

/* Copies the rows after c->last. Returns SQLITE_DONE or the error of reading; a failed write sets
 * *written. */
static int copy_run(struct copying *c, int *written)
{
	int status = SQLITE_DONE;
	sqlite3_bind_int64(c->select, 1, c->last);
	while (*written == SQLITE_DONE && (status = sqlite3_step(c->select)) == SQLITE_ROW) {
		c->last = sqlite3_column_int64(c->select, 0);
		for (int i = 1; i < sqlite3_column_count(c->select); i++)
			sqlite3_bind_value(c->insert, i, sqlite3_column_value(c->select, i));
		*written = sqlite3_step(c->insert);
		sqlite3_reset(c->insert);
		c->result->rows += *written == SQLITE_DONE;
		if ((*written & 0xff) == SQLITE_CONSTRAINT) { /* it refers to a lost row */
			c->has_lost = true;
			*written = SQLITE_DONE;
		}
	}
	sqlite3_reset(c->select);
	return status;
}

static int copy_rows(struct copying *c, struct fault *f)
{
	int written = SQLITE_DONE;
	int64_t step = 1;
	c->last = 0;
	for (unsigned probes = 0; step < INT64_MAX / 8 && c->last < INT64_MAX / 2; probes++) {
		const int64_t before = c->last;
		const int status = copy_run(c, &written);
		if (written != SQLITE_DONE)
			return connection_fault(c->to, written, f);
		if (status == SQLITE_DONE)
			break;
		if (status == SQLITE_NOMEM)
			return connection_fault(c->from, status, f);
		c->has_lost = true;
		if (c->last > before)
			probes = 0;
		step = probes < PROBES_LINEAR ? 1 : 2 * step;
		c->last += step;
	}
	return 0;
}

/* Prepares the statements for the columns that the source has. Sets has_lost if the source is
 * unreadable. Without c->select, there is nothing to copy. */
static int prepare_table(struct copying *c, const char *table, struct fault *f)
{
	static const char list[] = "SELECT group_concat('\"' || name || '\"'), group_concat('?') "
				   "FROM pragma_table_info(?)";
	struct sql_rows r;
	int status = SQLITE_OK;
	sql_select(&r, c->from, list, SQL_ARGS(sql_text(table)));
	if (sql_next(&r) && !sql_column_is_null(&r, 0)) {
		char *select = sqlite3_mprintf(
			"SELECT rowid, * FROM \"%w\" WHERE rowid > ? ORDER BY rowid", table);
		char *insert = sqlite3_mprintf("INSERT INTO \"%w\" (%s) VALUES (%s)", table,
					       sql_column_text(&r, 0), sql_column_text(&r, 1));
		status = sqlite3_prepare_v2(c->to->sqlite, insert, -1, &c->insert, NULL);
		c->has_lost = sqlite3_prepare_v2(c->from->sqlite, select, -1, &c->select, NULL);
		sqlite3_free(select);
		sqlite3_free(insert);
	}
	c->has_lost |= sql_finish(&r, f) < 0 || (!c->select && !private_is_outdated(c->from));
	return status == SQLITE_OK ? 0 : connection_fault(c->to, status, f);
}

static int copy_table(struct copying *c, const char *table, struct fault *f)
{
	c->select = c->insert = NULL;
	c->has_lost = !c->from;
	int rc = c->from ? prepare_table(c, table, f) : 0;
	if (rc == 0 && c->select)
		rc = copy_rows(c, f);
	sqlite3_finalize(c->select);
	sqlite3_finalize(c->insert);
	char *list = c->result->incomplete;
	const size_t used = strlen(list);
	if (c->has_lost)
		snprintf(list + used, sizeof c->result->incomplete - used, "%s%s", used ? ", " : "",
			 table);
	return rc;
}

/* In the order of schema.sql, so that a row is copied after those that it refers to. */
static int copy_tables(struct copying *c, struct fault *f)
{
	static const char tables[] =
		"SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT GLOB 'sqlite_*'"
		" AND name <> 'history' AND sql NOT GLOB '*WITHOUT ROWID' ORDER BY rowid";
	struct sql_rows r;
	int rc = 0;
	if (private_begin(c->to, f) < 0)
		return -1;
	sql_select(&r, c->to, tables, NULL);
	while (rc == 0 && sql_next(&r))
		rc = copy_table(c, sql_column_text(&r, 0), f);
	if (rc == 0 && c->from && private_is_outdated(c->from))
		rc = c->convert(c->to, f);
	const char *const orphans =
		"DELETE FROM tray_items WHERE tray NOT IN (SELECT id FROM trays)";
	if (sql_finish(&r, f) < 0 || rc < 0 || sql_run(c->to, orphans, NULL, f) < 0
	    || fact_set_number(c->to, FACT_MIGRATED, 0, f) < 0
	    || fact_set_number(c->to, FACT_RECIPIENTS_UNINDEXED, 1, f) < 0)
		rc = -1;
	return private_end(c->to, rc, f);
}

/* --- the schema --- */

/* Reads the next page of an empty database that belongs to its schema, from the offset *at on. Its
 * other pages are leaves without cells. */
static bool next_schema_page(sqlite3_file *empty, size_t *at, size_t size, uint8_t *page)
{
	static const uint8_t no_cells[2] = { 0 };
	enum { CELL_COUNT_AT = 3 };
	for (; *at < size; *at += VFS_PAGE_SIZE) {
		if (empty->pMethods->xRead(empty, page, VFS_PAGE_SIZE, (sqlite3_int64)*at)
		    != SQLITE_OK)
			return false;
		if (*at == 0 || memcmp(page + CELL_COUNT_AT, no_cells, 2) != 0)
			return true;
	}
	return false;
}

/* The first page is not compared, because it has counters. */
static bool has_other_schema(sqlite3_file *empty, const uint8_t *image, size_t size)
{
	uint8_t page[VFS_PAGE_SIZE];
	for (size_t at = VFS_PAGE_SIZE; next_schema_page(empty, &at, size, page);
	     at += VFS_PAGE_SIZE) {
		if (vfs_is_intact(image + at, (int64_t)at) && memcmp(image + at, page, sizeof page))
			return true;
	}
	return false;
}

/* Replaces the damaged pages of the schema with those of an empty database. They are the same in
 * every database of one format, because the schema never changes and VACUUM is never run. */
static void restore_schema(sqlite3_file *empty, uint8_t *image, size_t size)
{
	enum { PAGE_COUNT_AT = 28 };
	uint8_t page[VFS_PAGE_SIZE];
	const size_t end = has_other_schema(empty, image, size) ? 0 : size;
	for (size_t at = 0; next_schema_page(empty, &at, end, page); at += VFS_PAGE_SIZE) {
		if (!vfs_is_intact(image + at, (int64_t)at))
			memcpy(image + at, page, sizeof page);
	}
	if (!vfs_is_intact(image, 0))
		return;
	/* SQLite refuses a file that is shorter than its header states. */
	put_u32(image + PAGE_COUNT_AT, (uint32_t)(size / VFS_PAGE_SIZE));
	vfs_seal(image, 0);
}

/* Writes a working copy of the damaged file, which SQLite can open. Without `empty`, the copy is
 * exact. */
static int write_working_copy(const char *path, const char *copy, struct private_db *empty,
			      struct fault *f)
{
	struct span file;
	if (copies_map(path, &file) < 0)
		return folder_fault(f, path, "cannot read this file");
	const size_t size = empty ? file.size - file.size % VFS_PAGE_SIZE : file.size;
	int rc = size > 0 ? mprotect((void *)file.data, size, PROT_READ | PROT_WRITE) : 0;
	if (rc == 0 && size > 0 && empty)
		restore_schema(file_of(empty), (uint8_t *)file.data, size);
	const int fd = rc < 0 ? -1 : open(copy, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0 || folder_write(fd, (struct span){ file.data, size }, 0) < 0)
		rc = folder_fault(f, path, "cannot write a copy of this file");
	if (fd >= 0)
		close(fd);
	copies_unmap(file);
	return rc;
}

/* --- replacing the file --- */

/* wal is NULL if the database has none. */
static int build(const char *path, const char *wal, const char *fresh, struct copying c,
		 struct fault *f)
{
	char copy[PATH_MAX + 16], wal_copy[PATH_MAX + 32];
	struct fault why;
	c.to = connection_create(fresh, 0660, f);
	snprintf(copy, sizeof copy, "%s-source", fresh);
	snprintf(wal_copy, sizeof wal_copy, "%s-wal", copy);
	unlink(copy);
	private_remove_side_files(copy);
	int rc = c.to ? write_working_copy(path, copy, c.to, f) : -1;
	if (rc == 0 && wal)
		rc = write_working_copy(wal, wal_copy, NULL, f);
	if (rc == 0 && !(c.from = private_open_file(copy, &why)) && !private_is_damage(&why)) {
		*f = why;
		rc = -1;
	}
	if (rc == 0)
		rc = copy_tables(&c, f);
	private_close(c.from);
	unlink(copy);
	private_remove_side_files(copy);
	private_close(c.to);
	return rc;
}

int salvage_home(const char *home, private_conversion *convert, struct salvage *out,
		 struct fault *f)
{
	char directory[PATH_MAX - 64], path[PATH_MAX - 32], fresh[PATH_MAX], wal[PATH_MAX];
	snprintf(directory, sizeof directory, "%s/" PRIVATE_DIRECTORY, home);
	snprintf(path, sizeof path, "%s/" PRIVATE_FILE, directory);
	snprintf(fresh, sizeof fresh, "%s.new", path);
	snprintf(wal, sizeof wal, "%s-wal", path);
	*out = (struct salvage){ 0 };
	/* Opening the database rolls back an interrupted transaction. A WAL remains only if the
	 * damage or another process prevents its removal. */
	private_close(private_open_file(path, f));
	private_disconnect();
	const bool has_wal = access(wal, F_OK) == 0;
	unlink(fresh);
	int rc = copies_set_aside(home, path, f);
	if (rc == 0 && has_wal)
		rc = copies_set_aside(home, wal, f);
	if (rc == 0)
		rc = build(path, has_wal ? wal : NULL, fresh,
			   (struct copying){ .convert = convert, .result = out }, f);
	if (rc == 0)
		private_remove_side_files(path);
	if (rc == 0 && rename(fresh, path) < 0)
		rc = folder_fault(f, path, "cannot replace this file");
	if (rc < 0)
		unlink(fresh);
	return rc < 0 ? -1 : folder_sync_path(directory, f);
}
