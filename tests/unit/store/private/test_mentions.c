/* Every column of the private database that can hold text is searched, or is listed here. */
#include "store/private/mentions.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "store/private/sql.h"

/* A whole table is "name.*". */
static const char without_names[] =
	/* Only tracd can read these, and it searches the recipients. */
	" recipients.* counter_blocks.* counter_months.* counter_changes.* counter_forgotten.*"
	/* These are derived from other columns, and change with them. */
	" name_word.* texts.folded donors.folded person.name_key"
	/* These hold the product's own words, dates, codes and hashes. */
	" facts.* migrated_files.* text_keys.* certificates.* imported_lists.* erased.* tokens.*"
	" member_listings.* member_contacts.* delivery_positions.* imported_rows.* merged_people.*"
	" household_communes.* open_requests.* request_corrections.* unmatched_hand_overs.*"
	" requests.code requests.district requests.charter request_steps.event request_steps.code"
	" actions.id actions.kind actions.hand_over actions.entries actions.events trays.action"
	" tray_items.place placements.event placements.due placements.correction notes.day"
	" donors.number saved_answers.topic saved_answers.key person.code review_items.state"
	" review_items.sha256 review_items.kept review_items.format review_items.event"
	" review_items.codes"
	" inbox_reports.bench inbox_reports.format inbox_reports.sha256"
	/* No program can find a name in a picture; doc/privacy.md says so. */
	" photos.* ";

static struct fault f;

static bool is_listed(const char *table, const char *column)
{
	char one[128], all[128];
	snprintf(one, sizeof one, " %s.%s ", table, column);
	snprintf(all, sizeof all, " %s.* ", table);
	return strstr(without_names, one) || strstr(without_names, all);
}

/* Inserts a row that has the name in one column, and 1, '' or 16 zero bytes in the others. */
static void plant(struct private_db *db, const char *table, const char *column)
{
	char sql[1024];
	struct sql_rows r;
	sql_select(
		&r, db,
		"SELECT group_concat(CASE WHEN name = ?2 THEN '''for Guivarch''' WHEN pk THEN 'NULL'"
		" WHEN type = 'INTEGER' THEN '1' WHEN type = 'BLOB' THEN 'zeroblob(16)'"
		" ELSE '''''' END) FROM pragma_table_info(?1)",
		SQL_ARGS(sql_text(table), sql_text(column)));
	assert_true(sql_next(&r));
	snprintf(sql, sizeof sql, "INSERT INTO %s VALUES (%s)", table, sql_column_text(&r, 0));
	assert_int_equal(sql_finish(&r, &f), 0);
	assert_int_equal(sql_run(db, sql, NULL, &f), 1);
}

static void check_column(const char *table, const char *column)
{
	char sql[256];
	int64_t left;
	struct private_db *db = private_open_memory(&f);
	assert_non_null(db);
	plant(db, table, column);
	if (mentions_each(db, "Guivarch", NULL, NULL, &f) != 1)
		fail_msg("%s.%s is not in the list of places of mentions.c", table, column);
	assert_int_equal(mentions_each(db, "Guivar", NULL, NULL, &f), 0);
	assert_int_equal(mentions_erase(db, "Guivarch", &f), 1);
	snprintf(sql, sizeof sql, "SELECT count(*) FROM %s WHERE instr(%s, 'Guivarch')", table,
		 column);
	assert_int_equal(sql_number(db, sql, NULL, &left, &f), 1);
	assert_int_equal(left, 0);
	private_close(db);
}

static void every_column_is_searched_or_listed(void **state)
{
	struct private_db *schema = private_open_memory(&f);
	struct sql_rows r;
	unsigned searched = 0;
	(void)state;
	sql_select(&r, schema,
		   "SELECT t.name, c.name FROM sqlite_schema t, pragma_table_info(t.name) c WHERE"
		   " t.type = 'table' AND t.name NOT GLOB 'sqlite_*' AND c.type <> 'INTEGER'",
		   NULL);
	while (sql_next(&r)) {
		if (is_listed(sql_column_text(&r, 0), sql_column_text(&r, 1)))
			continue;
		check_column(sql_column_text(&r, 0), sql_column_text(&r, 1));
		searched++;
	}
	assert_int_equal(sql_finish(&r, &f), 0);
	assert_true(searched > 0);
	private_close(schema);
}

int main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(every_column_is_searched_or_listed) };
	return cmocka_run_group_tests(tests, NULL, NULL);
}
