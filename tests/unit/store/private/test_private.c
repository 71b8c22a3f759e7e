/* The private database: transactions, checksums, snapshots and versions. */
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "store/private/copies.h"
#include "store/private/facts.h"
#include "store/private/recipients.h"
#include "store/private/sql.h"
#include "store/private/wal.h"

static char home[64], path[128];
static struct fault f;

static int make_home(void **state)
{
	(void)state;
	strcpy(home, "/tmp/test-private-XXXXXX");
	if (!mkdtemp(home))
		return -1;
	snprintf(path, sizeof path, "%s/" PRIVATE_PATH, home);
	return 0;
}

static int remove_home(void **state)
{
	char directory[128];
	(void)state;
	snprintf(directory, sizeof directory, "%s/" PRIVATE_DIRECTORY, home);
	unlink(path);
	snprintf(path, sizeof path, "%s/" PRIVATE_SUSPECT, home);
	unlink(path);
	rmdir(directory);
	return rmdir(home);
}

static struct private_db *open_home(enum private_mode mode)
{
	struct private_db *db = private_open(home, mode, &f);
	if (!db)
		fail_msg("%s", f.text);
	return db;
}

static int64_t number_of(struct private_db *db, const char *name)
{
	int64_t value;
	assert_int_not_equal(fact_get_number(db, name, &value, &f), -1);
	return value;
}

static void reading_creates_nothing(void **state)
{
	(void)state;
	struct private_db *db = open_home(PRIVATE_READ);
	assert_int_equal(number_of(db, "a"), 0);
	assert_int_equal(fact_set_number(db, "a", 1, &f), -1);
	private_close(db);
	assert_int_equal(access(path, F_OK), -1);
}

static void transactions_nest(void **state)
{
	int64_t commits;
	(void)state;
	struct private_db *db = open_home(PRIVATE_WRITE), *same = open_home(PRIVATE_READ);
	assert_ptr_equal(db, same);
	private_close(same);
	assert_int_equal(private_begin(db, &f), 0);
	assert_int_equal(fact_set_number(db, "kept", 1, &f), 0);
	assert_int_equal(private_begin(db, &f), 0);
	assert_int_equal(fact_set_number(db, "dropped", 1, &f), 0);
	assert_int_equal(private_end(db, -1, &f), -1);
	assert_int_equal(private_end(db, 0, &f), 0);
	private_close(db);
	db = open_home(PRIVATE_READ);
	assert_int_equal(number_of(db, "kept"), 1);
	assert_int_equal(number_of(db, "dropped"), 0);
	assert_int_equal(sql_number(db, "SELECT count(*) FROM history", NULL, &commits, &f), 1);
	assert_int_equal(commits, 1);
	assert_int_equal(private_check(db, &f), 0);
	private_close(db);
}

static void a_snapshot_is_a_database(void **state)
{
	char copy[128];
	(void)state;
	snprintf(copy, sizeof copy, "%s/copy", home);
	struct private_db *db = open_home(PRIVATE_WRITE);
	assert_int_equal(fact_set_number(db, "a", 7, &f), 0);
	assert_int_equal(private_snapshot(db, copy, &f), 0);
	private_close(db);
	db = private_open_file(copy, &f);
	assert_non_null(db);
	assert_int_equal(private_check(db, &f), 0);
	assert_int_equal(number_of(db, "a"), 7);
	private_close(db);
	unlink(copy);
}

static void zeros_inside_a_value_are_detected(void **state)
{
	static uint8_t value[20000], zeros[512];
	char copy[128];
	struct buffer b;
	struct stat s;
	(void)state;
	memset(value, 'v', sizeof value);
	struct private_db *db = open_home(PRIVATE_WRITE);
	assert_int_equal(fact_set_text(db, "long", (struct span){ value, sizeof value }, &f), 0);
	private_close(db);
	const int fd = open(path, O_WRONLY);
	if (fd < 0)
		abort();
	assert_int_equal(fstat(fd, &s), 0);
	assert_int_equal(pwrite(fd, zeros, sizeof zeros, s.st_size - 6144), sizeof zeros);
	close(fd);
	db = open_home(PRIVATE_READ);
	buffer_init(&b, sizeof value);
	assert_int_equal(fact_get_text(db, "long", &b, &f), -1);
	assert_true(private_is_damage(&f));
	assert_int_equal(private_check(db, &f), -1);
	snprintf(copy, sizeof copy, "%s/copy", home);
	assert_int_equal(private_snapshot(db, copy, &f), -1);
	assert_true(private_is_damage(&f));
	buffer_clear(&b);
	private_close(db);
}

static void emptied_and_newer_files_are_refused(void **state)
{
	(void)state;
	struct private_db *db = open_home(PRIVATE_WRITE);
	assert_int_not_equal(sql_run(db, "PRAGMA user_version = 3", NULL, &f), -1);
	private_close(db);
	assert_null(private_open(home, PRIVATE_WRITE, &f));
	assert_int_equal(f.code, FAULT_CONFIG);
	assert_int_equal(truncate(path, 0), 0);
	assert_null(private_open(home, PRIVATE_WRITE, &f));
	assert_true(private_is_damage(&f));
}

static int set_numbers(struct private_db *db, int64_t value)
{
	char name[300];
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < 2000; i++) {
		snprintf(name, sizeof name, "%0250u", i * 7919 % 2000);
		rc = fact_set_number(db, name, value, &f);
	}
	return rc;
}

/* With a small cache, SQLite writes pages to the WAL early, and overwrites them there. */
static bool write_large_transactions(void)
{
	int64_t ignored;
	struct private_db *db = private_open(home, PRIVATE_DAEMON, &f);
	return db && wal_maintain(db, &f) == 0
	       && sql_number(db, "PRAGMA cache_size = 10", NULL, &ignored, &f) == 0
	       && private_begin(db, &f) == 0 && private_end(db, set_numbers(db, 1), &f) == 0
	       && private_begin(db, &f) == 0 && set_numbers(db, 2) == 0
	       && private_end(db, -1, &f) < 0 && fact_set_number(db, "last", 3, &f) == 0;
}

static void a_wal_is_recovered_after_a_crash(void **state)
{
	char wal[sizeof path + 8];
	int64_t count;
	int status;
	(void)state;
	if (fork() == 0)
		_exit(!write_large_transactions());
	assert_true(wait(&status) > 0 && status == 0);
	snprintf(wal, sizeof wal, "%s-wal", path);
	assert_int_equal(access(wal, F_OK), 0);
	struct private_db *db = open_home(PRIVATE_READ);
	assert_int_equal(number_of(db, "last"), 3);
	sql_number(db, "SELECT count(*) FROM facts WHERE value = 1", NULL, &count, &f);
	assert_int_equal(count, 2000);
	assert_int_equal(private_check(db, &f), 0);
	private_close(db);
	assert_int_equal(access(wal, F_OK), -1);
}

static bool file_has(const char *suffix, const char *text)
{
	char name[sizeof path + 8];
	struct span file;
	snprintf(name, sizeof name, "%s%s", path, suffix);
	assert_int_equal(copies_map(name, &file), 0);
	const bool has = memmem(file.data, file.size, text, strlen(text)) != NULL;
	copies_unmap(file);
	return has;
}

/* Rows that arrive out of order move between pages, and leave copies in their unused parts. */
static void deleted_rows_leave_both_files(void **state)
{
	char name[300];
	(void)state;
	struct private_db *db = open_home(PRIVATE_DAEMON);
	assert_int_equal(wal_maintain(db, &f), 0);
	assert_int_equal(private_begin(db, &f), 0);
	for (int i = 0; i < 5000; i++) {
		snprintf(name, sizeof name, "%04d %s %*d", i * 7919 % 5000,
			 i % 10 ? "other" : "Kerbrat", i * 31 % 200, 0);
		assert_int_equal(fact_set_number(db, name, 1, &f), 0);
	}
	assert_int_equal(private_end(db, 0, &f), 0);
	assert_true(file_has("-wal", "Kerbrat"));
	assert_int_equal(sql_run(db, "DELETE FROM facts WHERE instr(name, 'Kerbrat')", NULL, &f),
			 500);
	assert_false(file_has("-wal", "Kerbrat") || file_has("", "Kerbrat"));
	private_close(db);
}

static void a_checkpoint_needs_the_write_lock(void **state)
{
	struct sql_rows r;
	(void)state;
	struct private_db *db = open_home(PRIVATE_DAEMON);
	assert_int_equal(wal_maintain(db, &f), 0);
	sql_select(&r, db, "PRAGMA wal_checkpoint(PASSIVE)", NULL);
	assert_true(sql_next(&r));
	assert_true(sql_column_int(&r, 1) > 0);     /* frames in the WAL */
	assert_int_equal(sql_column_int(&r, 2), 0); /* frames that were copied */
	assert_int_equal(sql_finish(&r, &f), 0);
	private_close(db);
}

/* More rows than a segment of word keys has. */
enum { COMMON_KEY = -7, ROWS = 1100 };

static int put_recipient(struct private_db *db, unsigned number)
{
	const struct recipient one = { .id = { (uint8_t)number, (uint8_t)(number >> 8) } };
	const int64_t row = recipient_put(db, &one, (struct span){ one.id, 1 }, &f);
	if (row < 0 || recipient_add_key(db, row, (int32_t)number, &f) < 0
	    || recipient_add_word_key(db, row, (int32_t)number, &f) < 0)
		return -1;
	return recipient_add_common_key(db, row, COMMON_KEY, &f);
}

static unsigned rows_with(struct private_db *db, bool is_word, int32_t key)
{
	struct recipient_list list = { 0 };
	const int rc = (is_word ? recipient_list_by_word : recipient_list_by_key)(db, key, &list,
										  &f);
	assert_int_equal(rc, 0);
	const unsigned count = list.count;
	recipient_list_clear(&list);
	return count;
}

static void common_keys_survive_rollbacks_and_deletions(void **state)
{
	(void)state;
	struct private_db *db = open_home(PRIVATE_WRITE);
	int64_t keys;
	assert_int_equal(private_begin(db, &f), 0);
	assert_int_equal(put_recipient(db, 0), 0);
	private_end(db, -1, &f);
	assert_int_equal(private_begin(db, &f), 0);
	for (unsigned i = 0; i <= ROWS; i++) /* the last replaces the first */
		assert_int_equal(put_recipient(db, i % ROWS), 0);
	for (unsigned i = 0; i < ROWS; i++) {
		assert_int_equal(rows_with(db, true, COMMON_KEY), ROWS - i);
		const uint8_t id[EVENT_ID_SIZE] = { (uint8_t)i, (uint8_t)(i >> 8) };
		assert_int_equal(rows_with(db, false, (int32_t)i), 1);
		assert_int_equal(rows_with(db, true, (int32_t)i), 1);
		assert_int_equal(recipient_delete(db, id, &f), 0);
		assert_int_equal(rows_with(db, true, (int32_t)i), 0);
	}
	assert_int_equal(sql_number(db, "SELECT hash FROM recipient_keys", NULL, &keys, &f), 0);
	assert_int_equal(private_end(db, 0, &f), 0);
	private_close(db);
}

static void a_recipient_is_not_committed_without_its_keys(void **state)
{
	(void)state;
	struct private_db *db = open_home(PRIVATE_WRITE);
	assert_int_equal(private_begin(db, &f), 0);
	assert_int_equal(put_recipient(db, 1), 0);
	assert_int_equal(recipient_add_key(db, 99, 1, &f), -1); /* there is no such row */
	assert_int_equal(private_end(db, 0, &f), -1);
	assert_int_equal(rows_with(db, false, 1), 0);
	private_close(db);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, make_home, remove_home)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(reading_creates_nothing),
		TEST(transactions_nest),
		TEST(common_keys_survive_rollbacks_and_deletions),
		TEST(a_recipient_is_not_committed_without_its_keys),
		TEST(a_snapshot_is_a_database),
		TEST(zeros_inside_a_value_are_detected),
		TEST(a_wal_is_recovered_after_a_crash),
		TEST(deleted_rows_leave_both_files),
		TEST(a_checkpoint_needs_the_write_lock),
		TEST(emptied_and_newer_files_are_refused),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
