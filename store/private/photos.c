/* Queries and changes the table of photos. */
#include "store/private/photos.h"

#include <string.h>

#include "proto/tree/tree.h"
#include "store/private/removals.h"

static struct sql_value device_key(const char *device, struct hash *room)
{
	hash_bytes(device, strlen(device), room);
	return sql_blob(room, sizeof *room);
}

static int insert(struct private_db *db, const char *device, int64_t now_ms, struct span jpeg,
		  struct fault *f)
{
	struct photos_usage all;
	struct hash key;
	if (photos_count(db, INT64_MAX, &all, f) < 0)
		return -1;
	if (all.bytes + jpeg.size > PHOTOS_BYTES_MAX)
		return fault_set(f, FAULT_LIMIT,
				 "the %d MB reserved for photos are full: delete old photos in the "
				 "settings of the web application",
				 PHOTOS_BYTES_MAX / 1000 / 1000);
	return sql_run(
		db,
		"INSERT INTO photos (device, time_ms, size, jpeg) SELECT ?1, ?2, length(?3), ?3 "
		"WHERE NOT EXISTS (SELECT 1 FROM photos WHERE device = ?1 AND jpeg = ?3)",
		SQL_ARGS(device_key(device, &key), sql_int(now_ms), sql_blob(jpeg.data, jpeg.size)),
		f);
}

int photos_add(struct private_db *db, const char *device, int64_t now_ms, struct span jpeg,
	       struct fault *f)
{
	if (jpeg.size > PHOTO_BYTES_MAX)
		return fault_set(f, FAULT_LIMIT,
				 "the photo is larger than %d kB: use a smaller one",
				 PHOTO_BYTES_MAX / 1000);
	if (private_begin(db, f) < 0)
		return -1;
	return private_end(db, insert(db, device, now_ms, jpeg, f), f) < 0 ? -1 : 0;
}

int photos_list(struct private_db *db, const char *device, struct photo *out, unsigned room,
		struct fault *f)
{
	struct sql_rows r;
	struct hash key;
	unsigned count = 0;
	sql_select(&r, db, "SELECT id, time_ms FROM photos WHERE device = ? ORDER BY id",
		   SQL_ARGS(device_key(device, &key)));
	while (count < room && sql_next(&r))
		out[count++] = (struct photo){ sql_column_int(&r, 0), sql_column_int(&r, 1) };
	return sql_finish(&r, f) < 0 ? -1 : (int)count;
}

int photos_read(struct private_db *db, int64_t id, struct photo *out, struct buffer *jpeg,
		struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db, "SELECT time_ms, jpeg FROM photos WHERE id = ?", SQL_ARGS(sql_int(id)));
	const bool exists = sql_next(&r);
	if (exists)
		*out = (struct photo){ id, sql_column_int(&r, 0) };
	if (exists && jpeg)
		write_bytes(jpeg, sql_column_blob(&r, 1).data, sql_column_blob(&r, 1).size);
	if (sql_finish(&r, f) < 0)
		return -1;
	return exists ? 0 : fault_set(f, FAULT_ABSENT, "this photo has been deleted");
}

int photos_move(struct private_db *db, const char *from, const char *to, struct fault *f)
{
	struct hash old_key, new_key;
	const int rc = sql_amend(db, "UPDATE photos SET device = ? WHERE device = ?",
				 SQL_ARGS(device_key(to, &new_key), device_key(from, &old_key)), f);
	return rc < 0 ? -1 : 0;
}

int photos_remove(struct private_db *db, int64_t id, struct fault *f)
{
	return removals_remove(db, REMOVAL_PHOTO, "id = ?", SQL_ARGS(sql_int(id)), f) < 0 ? -1 : 0;
}

/* In small transactions, because each delays all other users of the database. */
int photos_remove_before(struct private_db *db, int64_t time_ms, struct fault *f)
{
	int removed;
	do
		removed =
			removals_remove(db, REMOVAL_PHOTO,
					"id IN (SELECT id FROM photos WHERE time_ms < ? LIMIT 20)",
					SQL_ARGS(sql_int(time_ms)), f);
	while (removed > 0);
	return removed;
}

int photos_count(struct private_db *db, int64_t before_ms, struct photos_usage *out,
		 struct fault *f)
{
	struct sql_rows r;
	*out = (struct photos_usage){ 0 };
	sql_select(&r, db, "SELECT count(*), sum(size) FROM photos WHERE time_ms < ?",
		   SQL_ARGS(sql_int(before_ms)));
	if (sql_next(&r))
		*out = (struct photos_usage){ (uint64_t)sql_column_int(&r, 0),
					      (uint64_t)sql_column_int(&r, 1) };
	return sql_finish(&r, f);
}
