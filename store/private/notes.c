/* Queries and changes the table of notes. */
#include "store/private/notes.h"

#include <string.h>

#include "store/private/removals.h"

int notes_select(struct private_db *db, const char *device, note_visit *visit, void *ctx,
		 struct fault *f)
{
	struct sql_rows r;
	int rc = 0;
	sql_select(&r, db, "SELECT id, day, device, text FROM notes WHERE device = ? ORDER BY id",
		   SQL_ARGS(sql_text(device)));
	while (rc == 0 && sql_next(&r)) {
		const struct note_row row = { sql_column_int(&r, 0), sql_column_text(&r, 1),
					      sql_column_text(&r, 2), sql_column_text(&r, 3) };
		rc = visit(ctx, &row, f);
	}
	return sql_finish(&r, f) < 0 ? -1 : rc;
}

int notes_add(struct private_db *db, const struct note_row *row, struct fault *f)
{
	const int rc =
		sql_run(db,
			"INSERT INTO notes (day, device, text) SELECT ?1, ?2, ?3 "
			"WHERE NOT EXISTS (SELECT 1 FROM notes WHERE device = ?2 AND text = ?3)",
			SQL_ARGS(sql_text(row->day), sql_text(row->device), sql_text(row->text)),
			f);
	return rc < 0 ? -1 : 0;
}

/* An erasure overwrites a name with x. The rest of the note shows that a text is its original. */
static int find_erased_form(void *note, const struct note_row *row, struct fault *)
{
	const char **text = (const char **)note, *erased = strstr(row->text, "xxx");
	const char *last = strrchr(row->text, ' ');
	if (*text && erased && !strncmp(*text, row->text, (size_t)(erased - row->text))
	    && (!last || strstr(last, "xx") || strstr(*text, last)))
		*text = NULL;
	return 0;
}

int notes_import(struct private_db *db, struct note_row row, struct fault *f)
{
	if (notes_select(db, row.device, find_erased_form, (void *)&row.text, f) < 0)
		return -1;
	return row.text ? notes_add(db, &row, f) : 0;
}

int notes_remove(struct private_db *db, const char *device, const char *text, struct fault *f)
{
	const int rc = removals_remove(db, REMOVAL_NOTE, "device = ? AND text = ?",
				       SQL_ARGS(sql_text(device), sql_text(text)), f);
	return rc < 0 ? -1 : 0;
}

int notes_move(struct private_db *db, const char *from, const char *to, struct fault *f)
{
	const int rc = sql_amend(db, "UPDATE notes SET device = ? WHERE device = ?",
				 SQL_ARGS(sql_text(to), sql_text(from)), f);
	return rc < 0 ? -1 : 0;
}
