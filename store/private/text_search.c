/* Queries the typed texts by a part of them. */
#include "store/private/text_search.h"

#include "store/private/sql.h"

/* Even a scan uses an index, which is much smaller than the table. */
#define SELECT_KEYS(text, index) \
	"SELECT k.key, " text " FROM texts t INDEXED BY " index \
	" CROSS JOIN text_keys k ON k.text = t.id WHERE "
#define SELECT_BY_WORDS SELECT_KEYS("''", "texts_by_folded")
#define SELECT_BY_LETTERS SELECT_KEYS("t.text", "texts_by_letters")
#define LETTERS "replace(t.folded, ' ', '')"
#define PART_LETTERS "replace(?1, ' ', '')"
#define IS_CODE " AND +k.key GLOB 'x-*'"

int texts_search(struct private_db *db, enum text_search how, const char *part,
		 text_search_visit *visit, void *ctx, struct fault *f)
{
	static const char *const query[] = {
		[TEXT_HAS_WORD_START] = SELECT_BY_WORDS
		"instr(t.folded, ?1) AND instr(' ' || t.folded, ' ' || ?1)",
		[TEXT_HAS_PART] = SELECT_BY_WORDS "instr(t.folded, ?1)",
		[TEXT_BEGINS_WITH_LETTERS] = SELECT_BY_LETTERS LETTERS
		" BETWEEN " PART_LETTERS " AND " PART_LETTERS " || char(0x10ffff)" IS_CODE,
		[TEXT_HAS_LETTERS] = SELECT_KEYS("t.text", "texts_by_folded") "instr(" LETTERS
									      ", " PART_LETTERS
									      ")" IS_CODE,
		[TEXT_FIELDS_WITH_PART] =
			("SELECT DISTINCT substr(text, 1, instr(text, '.') - 1), '' "
			 "FROM texts INDEXED BY texts_by_folded WHERE instr(folded, ?1)"),
	};
	struct sql_rows r;
	sql_select(&r, db, query[how], SQL_ARGS(sql_text(part)));
	while (sql_next(&r) && visit(ctx, sql_column_text(&r, 0), sql_column_text(&r, 1)))
		continue;
	return sql_finish(&r, f);
}
