/* Reads and writes the tables about other members. */
#include "store/private/members.h"

#include "store/private/sql.h"

int member_listing_get(struct private_db *db, const char *member, struct buffer *out,
		       struct fault *f)
{
	return sql_bytes(db, "SELECT listing FROM member_listings WHERE member = ?",
			 SQL_ARGS(sql_text(member)), out, FAULT_WORDS("the text"), f);
}

int member_listing_set(struct private_db *db, const char *member, struct span listing,
		       struct fault *f)
{
	return sql_note(db, "INSERT OR REPLACE INTO member_listings VALUES (?, ?)",
			SQL_ARGS(sql_text(member), sql_blob(listing.data, listing.size)), f);
}

int member_contact_get(struct private_db *db, const char *member, int64_t *time_ms, struct fault *f)
{
	return sql_number(db, "SELECT time_ms FROM member_contacts WHERE member = ?",
			  SQL_ARGS(sql_text(member)), time_ms, f);
}

int member_contact_set(struct private_db *db, const char *member, int64_t time_ms, struct fault *f)
{
	return sql_note(db, "INSERT OR REPLACE INTO member_contacts VALUES (?, ?)",
			SQL_ARGS(sql_text(member), sql_int(time_ms)), f);
}

int delivery_position_get(struct private_db *db, const char *origin, int64_t *entries,
			  struct fault *f)
{
	return sql_number(db, "SELECT entries FROM delivery_positions WHERE origin = ?",
			  SQL_ARGS(sql_text(origin)), entries, f);
}

int delivery_position_set(struct private_db *db, const char *origin, int64_t entries,
			  struct fault *f)
{
	return sql_note(db, "INSERT OR REPLACE INTO delivery_positions VALUES (?, ?)",
			SQL_ARGS(sql_text(origin), sql_int(entries)), f);
}
