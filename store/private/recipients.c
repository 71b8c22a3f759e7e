/* Reads and writes the table of recipients and its search keys. */
#include "store/private/recipients.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/event/id.h"
#include "store/private/connection.h"
#include "store/private/sql.h"

#define SELECT_ROWS "SELECT event, month, is_leaving, id FROM recipients "
/* A common key belongs to any one row of a block of consecutive ids, and finds the whole block. */
#define BLOCK_SIZE 64
/* The keys of words are sorted by segments of consecutive ids first. New rows then change a few
 * adjacent pages instead of one page for each word, and a search looks into every segment. */
#define SEGMENT_SIZE 1024
#define SEGMENT_STEP (INT64_C(1) << 33)

/* A word's key as it is stored: above all keys of devices, and odd if it is common. */
static int64_t word_hash(int64_t row, int32_t key, bool is_common)
{
	return (row / SEGMENT_SIZE + 1) * SEGMENT_STEP + (int64_t)(uint32_t)key * 2 + is_common;
}

void recipient_list_clear(struct recipient_list *list)
{
	free(list->one);
	*list = (struct recipient_list){ 0 };
}

static int select_rows(struct private_db *db, const char *sql, const struct sql_value *args,
		       struct recipient_list *list, struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db, sql, args);
	while (sql_next(&r)) {
		ARRAY_MORE(list->one, list->count, list->room);
		const struct span id = sql_column_blob(&r, 0);
		list->last_number = sql_column_int(&r, 3);
		if (id.size != EVENT_ID_SIZE)
			continue;
		struct recipient *row = &list->one[list->count++];
		memcpy(row->id, id.data, EVENT_ID_SIZE);
		row->month = (uint16_t)sql_column_int(&r, 1);
		row->is_leaving = sql_column_int(&r, 2) != 0;
	}
	return sql_finish(&r, f);
}

int recipient_list_all(struct private_db *db, struct recipient_list *list, struct fault *f)
{
	return select_rows(db, SELECT_ROWS "ORDER BY id", NULL, list, f);
}

int recipient_list_more(struct private_db *db, unsigned most, struct recipient_list *list,
			struct fault *f)
{
	return select_rows(db, SELECT_ROWS "WHERE id > ? ORDER BY id LIMIT ?",
			   SQL_ARGS(sql_int(list->last_number), sql_int(most)), list, f);
}

int recipient_list_newest(struct private_db *db, unsigned most, struct recipient_list *list,
			  struct fault *f)
{
	return select_rows(db,
			   "SELECT * FROM (" SELECT_ROWS "ORDER BY id DESC LIMIT ?) ORDER BY id",
			   SQL_ARGS(sql_int(most)), list, f);
}

int recipient_list_versions(struct private_db *db, const uint8_t id[EVENT_ID_SIZE],
			    struct recipient_list *list, struct fault *f)
{
	static const char select[] = SELECT_ROWS
		"WHERE event BETWEEN ?1 AND ?2 AND substr(event, -length(?3)) = ?3";
	uint8_t last[EVENT_ID_SIZE];
	memset(last, 0xff, sizeof last);
	memcpy(last, id, COPY_ID_HEAD);
	return select_rows(db, select,
			   SQL_ARGS(sql_blob(id, COPY_ID_HEAD), sql_blob(last, sizeof last),
				    sql_blob(id + EVENT_ID_SIZE - COPY_ID_TAIL, COPY_ID_TAIL)),
			   list, f);
}

int recipient_list_by_key(struct private_db *db, int32_t key, struct recipient_list *list,
			  struct fault *f)
{
	static const char select[] = SELECT_ROWS
		"WHERE id IN (SELECT recipient FROM recipient_keys WHERE hash = ?) ORDER BY id";
	return select_rows(db, select, SQL_ARGS(sql_int(key)), list, f);
}

int recipient_list_by_word(struct private_db *db, int32_t key, struct recipient_list *list,
			   struct fault *f)
{
	static const char select[] =
		"WITH RECURSIVE segment (word) AS (VALUES (?1) UNION ALL SELECT word + ?2 FROM segment "
		"WHERE word + ?2 <= (SELECT max(hash) FROM recipient_keys)) " SELECT_ROWS
		"WHERE id IN (SELECT r.id FROM segment CROSS JOIN recipient_keys CROSS JOIN recipients r "
		"WHERE hash BETWEEN word AND word + 1 "
		"AND r.id >= iif(hash = word, recipient, recipient - recipient % ?3) "
		"AND r.id < iif(hash = word, recipient + 1, recipient - recipient % ?3 + ?3)) "
		"ORDER BY id";
	return select_rows(db, select,
			   SQL_ARGS(sql_int(word_hash(0, key, false)), sql_int(SEGMENT_STEP),
				    sql_int(BLOCK_SIZE)),
			   list, f);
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
	return sql_bytes(db, "SELECT sealed FROM recipients WHERE event = ?",
			 SQL_ARGS(sql_blob(id, EVENT_ID_SIZE)), out, FAULT_WORDS("the event"), f);
}

/* A row without its keys could not be found or erased. A savepoint would prevent that too, but it
 * copies every page that the row changes. */
static int run_or_abandon(struct private_db *db, const char *sql, const struct sql_value *args,
			  struct fault *f)
{
	assert(db->depth > 0);
	const int rc = sql_run(db, sql, args, f);
	if (rc < 0)
		sqlite3_exec(db->sqlite, "ROLLBACK", NULL, NULL, NULL);
	return rc;
}

/* INSERT OR REPLACE would need a statement journal for every row. */
int64_t recipient_put(struct private_db *db, const struct recipient *row, struct span sealed,
		      struct fault *f)
{
	static const char insert[] =
		"INSERT OR IGNORE INTO recipients (event, month, is_leaving, sealed) "
		"VALUES (?, ?, ?, ?)";
	const struct sql_value event = sql_blob(row->id, EVENT_ID_SIZE);
	const struct sql_value *args = SQL_ARGS(event, sql_int(row->month),
						sql_int(row->is_leaving),
						sql_blob(sealed.data, sealed.size));
	int rc = run_or_abandon(db, insert, args, f);
	if (rc == 0)
		rc = recipient_delete(db, row->id, f) < 0 ? -1
							  : run_or_abandon(db, insert, args, f);
	return rc < 0 ? -1 : sql_last_id(db);
}

static int insert_key(struct private_db *db, int64_t row, int64_t hash, struct fault *f)
{
	static const char insert[] = "INSERT OR IGNORE INTO recipient_keys VALUES (?, ?)";
	return run_or_abandon(db, insert, SQL_ARGS(sql_int(hash), sql_int(row)), f) < 0 ? -1 : 0;
}

int recipient_add_key(struct private_db *db, int64_t row, int32_t key, struct fault *f)
{
	return insert_key(db, row, key, f);
}

int recipient_add_word_key(struct private_db *db, int64_t row, int32_t key, struct fault *f)
{
	return insert_key(db, row, word_hash(row, key, false), f);
}

int recipient_add_common_key(struct private_db *db, int64_t row, int32_t key, struct fault *f)
{
	struct block_key *known = &db->block_keys[(uint32_t)key % BLOCK_KEYS_MAX];
	if (known->is_set && known->key == key && known->block == row / BLOCK_SIZE)
		return 0;
	if (insert_key(db, row, word_hash(row, key, true), f) < 0)
		return -1;
	*known = (struct block_key){ true, key, row / BLOCK_SIZE };
	return 0;
}

int recipient_delete(struct private_db *db, const uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	/* Another row of the block inherits the common keys. Without one, the update is ignored. */
	static const char hand_on[] =
		"UPDATE OR IGNORE recipient_keys SET recipient = (SELECT max(id) FROM recipients "
		"WHERE id <> recipient AND id >= recipient - recipient % ?2 "
		"AND id < recipient - recipient % ?2 + ?2) "
		"WHERE recipient = (SELECT id FROM recipients WHERE event = ?1) AND +hash > ?3 "
		"AND hash % 2 = 1";
	const struct sql_value event = sql_blob(id, EVENT_ID_SIZE);
	memset(db->block_keys, 0, sizeof db->block_keys);
	if (sql_run(db, hand_on, SQL_ARGS(event, sql_int(BLOCK_SIZE), sql_int(INT32_MAX)), f) < 0)
		return -1;
	return sql_run(db, "DELETE FROM recipients WHERE event = ?", SQL_ARGS(event), f) < 0 ? -1
											     : 0;
}
