/* Reads and writes the tables person, merged_people and erased. */
#include "store/private/people.h"

#include "proto/redaction/name.h"
#include "store/private/removals.h"

/* ?1 is a code or a name, and ?2 its key. */
#define SELECTED \
	"(SELECT id FROM person WHERE (code = ?1 OR name_key = ?2) AND name <> '' " \
	"ORDER BY code IS NOT ?1, name <> ?1, id LIMIT 1)"
#define REMOVED "(code = ?1 AND name <> '') OR id = " SELECTED

/* The main code of an entry, and all codes that are merged into it. */
#define ALL_CODES(code) \
	"(WITH own (code) AS (SELECT " code "), " \
	"root (code) AS (SELECT ifnull(main, code) FROM own LEFT JOIN merged_people USING (code)) " \
	"SELECT code FROM root UNION SELECT code FROM merged_people WHERE main IN root)"
#define FIRST_CODES ALL_CODES("?1")
#define SECOND_CODES ALL_CODES("?2")
#define SELECTED_CODES ALL_CODES("(SELECT code FROM person WHERE id = " SELECTED ")")

int person_insert(struct private_db *db, const char *code, const char *name, struct fault *f)
{
	char key[NAME_FOLDED_SIZE];
	name_sort_key(name, key);
	const int rc = sql_run(db, "INSERT INTO person (code, name, name_key) VALUES (?, ?, ?)",
			       SQL_ARGS(sql_text(code), sql_text(name), sql_text(key)), f);
	return rc < 0 ? -1 : 0;
}

/* Returns 1 if there was a row, 0 if not, or -1. */
static int visit_people(struct sql_rows *r, person_visit *visit, void *ctx, struct fault *f)
{
	bool found = false;
	for (; sql_next(r); found = true)
		visit(ctx, sql_column_is_null(r, 0) ? NULL : sql_column_text(r, 0),
		      sql_column_text(r, 1));
	return sql_finish(r, f) < 0 ? -1 : found;
}

int person_find(struct private_db *db, const char *text, person_visit *visit, void *ctx,
		struct fault *f)
{
	char key[NAME_FOLDED_SIZE];
	struct sql_rows r;
	name_sort_key(text, key);
	sql_select(
		&r, db,
		"SELECT code, ifnull((SELECT kept.name FROM merged_people m CROSS JOIN person kept "
		"WHERE m.code = person.code AND kept.code = m.main AND kept.name <> ''), name) "
		"FROM person WHERE id = " SELECTED,
		SQL_ARGS(sql_text(text), sql_text(key)));
	return visit_people(&r, visit, ctx, f);
}

int person_each(struct private_db *db, person_visit *visit, void *ctx, struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db, "SELECT code, name FROM person WHERE name <> '' ORDER BY id", NULL);
	return visit_people(&r, visit, ctx, f) < 0 ? -1 : 0;
}

int person_each_spelling(struct private_db *db, const char *code, person_visit *visit, void *ctx,
			 struct fault *f)
{
	static const char select[] = "SELECT code, name FROM person WHERE code IN " FIRST_CODES
				     " AND name <> '' ORDER BY id";
	struct sql_rows r;
	sql_select(&r, db, select, SQL_ARGS(sql_text(code)));
	return visit_people(&r, visit, ctx, f) < 0 ? -1 : 0;
}

int person_merge(struct private_db *db, const char *code, const char *main, struct fault *f)
{
	static const char merge[] =
		"INSERT OR REPLACE INTO merged_people SELECT DISTINCT code, ?2 FROM person "
		"WHERE (code IN " FIRST_CODES " OR code IN " SECOND_CODES ") AND code <> ?2";
	if (sql_run(db, merge, SQL_ARGS(sql_text(code), sql_text(main)), f) < 0)
		return -1;
	return person_separate(db, main, f);
}

int person_separate(struct private_db *db, const char *code, struct fault *f)
{
	const int rc = sql_run(db, "DELETE FROM merged_people WHERE code = ?",
			       SQL_ARGS(sql_text(code)), f);
	return rc < 0 ? -1 : 0;
}

int person_code_is_used(struct private_db *db, const char *code, struct fault *f)
{
	int64_t id;
	return sql_number(db, "SELECT id FROM person WHERE code = ?", SQL_ARGS(sql_text(code)), &id,
			  f);
}

int person_is_role(struct private_db *db, const char *text, struct fault *f)
{
	char key[NAME_FOLDED_SIZE];
	int64_t ignored;
	name_sort_key(text, key);
	return sql_number(db,
			  "SELECT 1 FROM person WHERE name_key = ? AND name = ? AND +code IS NULL",
			  SQL_ARGS(sql_text(key), sql_text(text)), &ignored, f);
}

int person_remove(struct private_db *db, const char *text, struct fault *f)
{
	char key[NAME_FOLDED_SIZE];
	name_sort_key(text, key);
	return sql_run(db, "UPDATE person SET name = '', name_key = '' WHERE " REMOVED,
		       SQL_ARGS(sql_text(text), sql_text(key)), f);
}

int person_give_code(struct private_db *db, const char *role, const char *code, struct fault *f)
{
	const struct sql_value *args = SQL_ARGS(sql_text(role), sql_text(code));
	const int rc = sql_run(db,
			       "UPDATE actions SET person = ?2 WHERE person = ?1 AND person <> ''",
			       args, f);
	if (rc < 0)
		return -1;
	const int result = sql_run(db,
				   "UPDATE person SET code = ?2 WHERE name = ?1 AND code IS NULL",
				   args, f);
	return result < 0 ? -1 : 0;
}

int person_forget(struct private_db *db, const char *text, struct fault *f)
{
	char key[NAME_FOLDED_SIZE];
	name_sort_key(text, key);
	/* Rows that a renaming has emptied are recorded too, because a backup has their names. */
	static const char condition[] = "id = " SELECTED " OR code IN " SELECTED_CODES;
	return removals_remove(db, REMOVAL_PERSON, condition,
			       SQL_ARGS(sql_text(text), sql_text(key)), f);
}

int erased_add(struct private_db *db, const char *reference, struct fault *f)
{
	const int rc = sql_run(db, "INSERT OR IGNORE INTO erased (reference) VALUES (?)",
			       SQL_ARGS(sql_text(reference)), f);
	return rc < 0 ? -1 : 0;
}

int erased_remove(struct private_db *db, const char *reference, struct fault *f)
{
	const int rc = sql_run(db, "DELETE FROM erased WHERE reference = ?",
			       SQL_ARGS(sql_text(reference)), f);
	return rc < 0 ? -1 : 0;
}

int erased_each(struct private_db *db, void (*visit)(void *ctx, const char *reference), void *ctx,
		struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db, "SELECT reference FROM erased ORDER BY id", NULL);
	while (sql_next(&r))
		visit(ctx, sql_column_text(&r, 0));
	return sql_finish(&r, f);
}
