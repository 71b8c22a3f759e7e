/* Reads and writes the table of single values. */
#include "store/private/facts.h"

#include <stdio.h>

#include "store/private/sql.h"

static const char select_value[] = "SELECT value FROM facts WHERE name = ?";
static const char replace_value[] = "INSERT OR REPLACE INTO facts VALUES (?, ?)";

int fact_get_number(struct private_db *db, const char *name, int64_t *out, struct fault *f)
{
	return sql_number(db, select_value, SQL_ARGS(sql_text(name)), out, f);
}

int fact_get_text(struct private_db *db, const char *name, struct buffer *out, struct fault *f)
{
	return sql_bytes(db, select_value, SQL_ARGS(sql_text(name)), out, FAULT_WORDS("the text"),
			 f);
}

int fact_get_string(struct private_db *db, const char *name, char *out, size_t size,
		    struct fault *f)
{
	struct buffer b = { .max = size - 1 };
	const int rc = fact_get_text(db, name, &b, f);
	snprintf(out, size, "%.*s", (int)b.used, rc > 0 && b.used ? (const char *)b.data : "");
	buffer_clear(&b);
	return rc;
}

static int set_value(struct private_db *db, const char *name, struct sql_value value,
		     struct fault *f)
{
	const int rc = sql_run(db, replace_value, SQL_ARGS(sql_text(name), value), f);
	return rc < 0 ? -1 : 0;
}

int fact_set_number(struct private_db *db, const char *name, int64_t value, struct fault *f)
{
	return set_value(db, name, sql_int(value), f);
}

int fact_note_number(struct private_db *db, const char *name, int64_t value, struct fault *f)
{
	return sql_note(db, replace_value, SQL_ARGS(sql_text(name), sql_int(value)), f);
}

int fact_set_text(struct private_db *db, const char *name, struct span value, struct fault *f)
{
	return set_value(db, name, sql_text_span(value), f);
}

int fact_delete(struct private_db *db, const char *name, struct fault *f)
{
	const int rc = sql_run(db, "DELETE FROM facts WHERE name = ?", SQL_ARGS(sql_text(name)), f);
	return rc < 0 ? -1 : 0;
}
