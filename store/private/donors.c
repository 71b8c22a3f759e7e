/* Queries and changes the table of donors. */
#include "store/private/donors.h"

#include <stdio.h>

#include "proto/redaction/name.h"
#include "store/private/saved_answers.h"
#include "store/private/sql.h"

#define SELECT "SELECT number, name FROM donors d "
/* A user has chosen another name for the donor since. */
#define IS_OLD \
	"EXISTS (SELECT 1 FROM saved_answers WHERE topic = '" SAVED_DONOR_NAME \
	"' AND key = d.number AND value <> d.name)"

static const char *fold_donor(const char *name, char out[NAME_FOLDED_SIZE])
{
	char *to = out;
	name_fold(name, out);
	for (const char *from = out; *from; from++) {
		if (*from != ' ')
			*to++ = *from;
	}
	*to = '\0';
	return out;
}

static int visit_rows(struct private_db *db, const char *sql, struct sql_value value,
		      donor_visit *visit, void *ctx, struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db, sql, SQL_ARGS(value));
	while (sql_next(&r))
		visit(ctx, sql_column_text(&r, 0), sql_column_text(&r, 1));
	return sql_finish(&r, f);
}

int donors_select_by_name(struct private_db *db, const char *name, donor_visit *visit, void *ctx,
			  struct fault *f)
{
	char folded[NAME_FOLDED_SIZE];
	return visit_rows(db, SELECT "WHERE folded = ? ORDER BY id",
			  sql_text(fold_donor(name, folded)), visit, ctx, f);
}

int donors_select_by_number(struct private_db *db, const char *number, donor_visit *visit,
			    void *ctx, struct fault *f)
{
	return visit_rows(db, SELECT "WHERE number = ? AND NOT " IS_OLD " ORDER BY id",
			  sql_text(number), visit, ctx, f);
}

int donors_select_newest(struct private_db *db, unsigned limit, donor_visit *visit, void *ctx,
			 struct fault *f)
{
	return visit_rows(db, SELECT "WHERE NOT " IS_OLD " ORDER BY id DESC LIMIT ?",
			  sql_int(limit), visit, ctx, f);
}

int donors_add(struct private_db *db, const char *number, const char *name, struct fault *f)
{
	char folded[NAME_FOLDED_SIZE];
	const int rc = sql_run(
		db,
		"INSERT INTO donors (number, name, folded) SELECT ?1, ?2, ?3 "
		"WHERE NOT EXISTS (SELECT 1 FROM donors WHERE number = ?1 AND folded = ?3)",
		SQL_ARGS(sql_text(number), sql_text(name), sql_text(fold_donor(name, folded))), f);
	return rc < 0 ? -1 : 0;
}

int donors_select_own_names(struct private_db *db, const char *number, const char *name,
			    donor_visit *visit, void *ctx, struct fault *f)
{
	char folded[NAME_FOLDED_SIZE];
	struct sql_rows r;
	sql_select(&r, db,
		   SELECT "WHERE number = ?1 AND (" IS_OLD " OR folded = ?2) AND NOT EXISTS "
			  "(SELECT 1 FROM donors WHERE folded = d.folded AND number <> ?1) "
			  "ORDER BY id DESC",
		   SQL_ARGS(sql_text(number), sql_text(fold_donor(name, folded))));
	while (sql_next(&r))
		visit(ctx, sql_column_text(&r, 0), sql_column_text(&r, 1));
	return sql_finish(&r, f);
}

int donors_rename(struct private_db *db, const char *number, const char *name, struct fault *f)
{
	char folded[NAME_FOLDED_SIZE];
	if (donors_add(db, number, name, f) < 0)
		return -1;
	const int rc = sql_run(
		db, "UPDATE donors SET name = ? WHERE number = ? AND folded = ?",
		SQL_ARGS(sql_text(name), sql_text(number), sql_text(fold_donor(name, folded))), f);
	if (rc < 0)
		return -1;
	return saved_answers_set(db, SAVED_DONOR_NAME, number, name, f);
}

int donors_get_type(struct private_db *db, const char *number, int *type, struct fault *f)
{
	int64_t value;
	const int rc = sql_number(db, "SELECT value FROM saved_answers WHERE topic = ? AND key = ?",
				  SQL_ARGS(sql_text(SAVED_DONOR_TYPE), sql_text(number)), &value,
				  f);
	*type = rc > 0 ? (int)value : 0;
	return rc < 0 ? -1 : 0;
}

int donors_set_type(struct private_db *db, const char *number, int type, struct fault *f)
{
	char value[16];
	snprintf(value, sizeof value, "%d", type);
	return saved_answers_set(db, SAVED_DONOR_TYPE, number, value, f);
}

int donors_add_alias(struct private_db *db, const char *code, const char *text, struct fault *f)
{
	const int rc =
		sql_run(db,
			"INSERT INTO saved_answers (topic, key, value) "
			"SELECT ?1, ?2 || '/' || (ifnull(max(id), 0) + 1), ?3 FROM saved_answers",
			SQL_ARGS(sql_text(SAVED_DONOR_ALIAS), sql_text(code), sql_text(text)), f);
	return rc < 0 ? -1 : 0;
}

int donors_select_aliases(struct private_db *db, donor_visit *visit, void *ctx, struct fault *f)
{
	return visit_rows(db,
			  "SELECT substr(key, 1, instr(key, '/') - 1), value FROM saved_answers "
			  "WHERE topic = ? ORDER BY id",
			  sql_text(SAVED_DONOR_ALIAS), visit, ctx, f);
}
