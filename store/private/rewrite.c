/* Copies all rows of an attached database, and replaces its file. */
#include "store/private/rewrite.h"

#include <libgen.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "store/files/folder.h"
#include "store/private/connection.h"
#include "store/private/sql.h"

/* Each row is a statement. Their order is that of the new schema, so a row is copied after those
 * that it refers to. The triggers fill name_word. */
static const char copy_statements[] =
	"SELECT printf('INSERT INTO main.%s (%s) SELECT %s FROM old.%s NOT INDEXED',"
	" name, columns, columns, name) FROM ("
	" SELECT t.rowid AS position, t.name, group_concat(c.name) AS columns"
	" FROM main.sqlite_schema t, pragma_table_info(t.name, 'main') c"
	" WHERE t.type = 'table' AND t.name NOT IN ('name_word', 'sqlite_sequence')"
	" AND c.name IN (SELECT name FROM pragma_table_info(t.name, 'old')) GROUP BY t.name"
	") ORDER BY position";

static int copy_tables(struct private_db *to, struct fault *f)
{
	struct sql_rows r;
	int rc = 0;
	sql_select(&r, to, copy_statements, nullptr);
	while (rc == 0 && sql_next(&r))
		rc = connection_run(to, sql_column_text(&r, 0), f);
	if (sql_finish(&r, f) < 0 || rc < 0
	    || connection_run(to, "DELETE FROM main.sqlite_sequence", f) < 0)
		return -1;
	return connection_run(to,
			      "INSERT INTO main.sqlite_sequence SELECT * FROM old.sqlite_sequence",
			      f);
}

/* With a lower generation, a WAL from an earlier copy would look current (vfs.h). */
static int continue_generation(struct private_db *to, struct fault *f)
{
	char sql[64];
	int64_t generation;
	if (sql_number(to, "PRAGMA old.application_id", nullptr, &generation, f) < 0)
		return -1;
	snprintf(sql, sizeof sql, "PRAGMA main.application_id = %lld", (long long)generation + 1);
	return connection_run(to, sql, f);
}

static int fill(struct private_db *to, const char *source, private_conversion *convert,
		struct fault *f)
{
	/* BEGIN IMMEDIATE would also lock the source for writing. */
	if (sql_note(to, "ATTACH ? AS old", SQL_ARGS(sql_text(source)), f) < 0
	    || private_begin_read(to, f) < 0)
		return -1;
	const bool is_filled = copy_tables(to, f) == 0 && continue_generation(to, f) == 0
			       && convert(to, f) == 0;
	to->changes = sqlite3_total_changes64(to->sqlite); /* The history gets no new row. */
	return private_end(to, is_filled ? 0 : -1, f);
}

int private_rewrite(struct private_db *from, const char *path, private_conversion *convert,
		    struct fault *f)
{
	/* The check reports damage with the name of the source. */
	struct private_db *to = private_check(from, f) < 0 ? nullptr
							   : connection_create(path, 0660, f);
	if (!to)
		return -1;
	const int rc = fill(to, from->path, convert, f);
	private_close(to);
	if (rc < 0)
		unlink(path);
	return rc;
}

static int replace_file(struct private_db *db, private_conversion *convert, struct fault *f)
{
	char fresh[sizeof db->path + sizeof ".new"];
	snprintf(fresh, sizeof fresh, "%s.new", db->path);
	unlink(fresh); /* A crash may have left one. */
	private_remove_side_files(fresh);
	if (private_rewrite(db, fresh, convert, f) < 0)
		return -1;
	if (rename(fresh, db->path) < 0)
		return folder_fault(f, db->path, "cannot replace this file");
	return folder_sync_path(dirname(fresh), f);
}

int private_rewrite_in_place(struct private_db *db, private_conversion *convert, struct fault *f)
{
	/* The old WAL must not outlive the old file. The transaction keeps other writers out. */
	if (connection_run(db, "PRAGMA journal_mode = DELETE", f) < 0 || private_begin(db, f) < 0)
		return -1;
	const int rc = replace_file(db, convert, f);
	private_end(db, -1, f);
	return rc;
}
