/* Reads and writes the table of recipients and its search keys. */
#include "store/private/recipients.h"

#include <stdlib.h>
#include <string.h>

#include "proto/wire/array.h"
#include "store/private/sql.h"

#define SELECT_ROWS "SELECT event, month, is_leaving FROM recipients "

void recipient_list_clear(struct recipient_list *list)
{
	free(list->one);
	*list = (struct recipient_list){ 0 };
}

static int select_rows(struct private_db *db, const char *sql, const struct sql_value *args,
		       struct recipient_list *list, struct fault *f)
{
	struct sql_rows r;
	bool has_room = true;
	sql_select(&r, db, sql, args);
	while (sql_next(&r) && (has_room = ARRAY_MORE(list->one, list->count, list->room))) {
		const struct span id = sql_column_blob(&r, 0);
		if (id.size != EVENT_ID_SIZE)
			continue;
		struct recipient *row = &list->one[list->count++];
		memcpy(row->id, id.data, EVENT_ID_SIZE);
		row->month = (uint16_t)sql_column_int(&r, 1);
		row->is_leaving = sql_column_int(&r, 2) != 0;
	}
	if (sql_finish(&r, f) < 0)
		return -1;
	return has_room ? 0 : fault_set(f, FAULT_FULL, "no memory for recipients");
}

int recipient_list_all(struct private_db *db, struct recipient_list *list, struct fault *f)
{
	return select_rows(db, SELECT_ROWS "ORDER BY id", NULL, list, f);
}

int recipient_list_by_key(struct private_db *db, int32_t key, struct recipient_list *list,
			  struct fault *f)
{
	return select_rows(db,
			   SELECT_ROWS "JOIN recipient_keys ON recipient = id WHERE hash = ? "
				       "ORDER BY recipient",
			   SQL_ARGS(sql_int(key)), list, f);
}

int recipient_list_by_id(struct private_db *db, const uint8_t id[EVENT_ID_SIZE],
			 struct recipient_list *list, struct fault *f)
{
	return select_rows(db, SELECT_ROWS "WHERE event = ?", SQL_ARGS(sql_blob(id, EVENT_ID_SIZE)),
			   list, f);
}

int recipient_get_sealed(struct private_db *db, const uint8_t id[EVENT_ID_SIZE], struct buffer *out,
			 struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db, "SELECT sealed FROM recipients WHERE event = ?",
		   SQL_ARGS(sql_blob(id, EVENT_ID_SIZE)));
	const bool found = sql_next(&r);
	if (found) {
		const struct span sealed = sql_column_blob(&r, 0);
		write_bytes(out, sealed.data, sealed.size);
	}
	if (sql_finish(&r, f) < 0)
		return -1;
	return out->failed ? fault_set(f, FAULT_FULL, "no memory for recipients") : found;
}

int recipient_put(struct private_db *db, const struct recipient *row, struct span sealed,
		  struct fault *f)
{
	const int rc = sql_run(
		db,
		"INSERT OR REPLACE INTO recipients (event, month, is_leaving, sealed) VALUES (?, ?, ?, ?)",
		SQL_ARGS(sql_blob(row->id, EVENT_ID_SIZE), sql_int(row->month),
			 sql_int(row->is_leaving), sql_blob(sealed.data, sealed.size)),
		f);
	return rc < 0 ? -1 : 0;
}

int recipient_add_key(struct private_db *db, const uint8_t id[EVENT_ID_SIZE], int32_t key,
		      struct fault *f)
{
	const int rc = sql_run(db,
			       "INSERT OR IGNORE INTO recipient_keys (hash, recipient) "
			       "VALUES (?, (SELECT id FROM recipients WHERE event = ?))",
			       SQL_ARGS(sql_int(key), sql_blob(id, EVENT_ID_SIZE)), f);
	return rc < 0 ? -1 : 0;
}

int recipient_delete(struct private_db *db, const uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	const int rc = sql_run(db, "DELETE FROM recipients WHERE event = ?",
			       SQL_ARGS(sql_blob(id, EVENT_ID_SIZE)), f);
	return rc < 0 ? -1 : 0;
}
