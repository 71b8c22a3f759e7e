/* A compact copy has the same rows as its original, no other page, and no deleted value. */
#include "store/db/compaction.h"

#include <fcntl.h>
#include <limits.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "store/db/check_internal.h"
#include "tests/unit/store_help.h"

#define SECRET "Kowalczyk"
#define KEYS 600
#define VALUE_MAX 14000

static const enum table tables[] = { TABLE_DEVICES, TABLE_COUNTERS, TABLE_SORTED };
#define TABLES (sizeof tables / sizeof *tables)

/* Many sizes fill their last page exactly, or nearly. */
static size_t choose_size(void)
{
	if (dice(4))
		return 1 + dice(400);
	return dice(2) ? 1 + dice(VALUE_MAX) : 4096 * (1 + dice(3)) - PAGE_HEADER - 1 + dice(3);
}

/* Each key is written or deleted at most once. Odd keys have secrets, until `erases` is set. */
static void change_rows(struct store *s, bool erases)
{
	static uint8_t value[VALUE_MAX];
	struct txn *t = must_begin(s, true);
	for (unsigned n = 0; n < KEYS; n++) {
		const uint8_t bytes[] = { (uint8_t)(n >> 8), (uint8_t)n };
		const struct span key = { bytes, sizeof bytes };
		const bool is_secret = n % 2;
		if (!(is_secret && erases) && dice(3))
			continue;
		const size_t size = choose_size();
		memset(value, 1 + (int)dice(60), size);
		for (size_t at = 0; is_secret && !erases && at + sizeof SECRET <= size; at += 64)
			memcpy(value + at, SECRET, sizeof SECRET);
		if (dice(5))
			txn_put(t, tables[n % TABLES], key, (struct span){ value, size });
		else
			txn_delete(t, tables[n % TABLES], key);
	}
	must_commit(t);
}

/* A reader in the first rounds leaves many free pages. */
static struct store *make_store(const char *dir, unsigned rounds)
{
	struct store *s = must_open(dir, STORE_WRITE);
	struct txn *reader = dice(2) ? must_begin(s, false) : NULL;
	for (unsigned i = 0; i < rounds; i++) {
		change_rows(s, i + 1 == rounds);
		if (i == rounds / 2)
			txn_abort(reader);
	}
	return s;
}

static int copy(const char *dir, char to[PATH_MAX])
{
	char from[PATH_MAX];
	snprintf(from, sizeof from, "%s/data.mdb", dir);
	snprintf(to, PATH_MAX, "%s/copy.mdb", dir);
	const int fd = open(to, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	const int rc = compact_copy(from, fd);
	struct stat st;
	assert_true(stat(to, &st) == 0 && (rc == 1 || st.st_size == 0));
	close(fd);
	return rc;
}

static void assert_same_rows(struct txn *a, struct txn *b, enum table table)
{
	struct span key, value, other;
	struct walk w;
	assert_int_equal(txn_rows(a, table), txn_rows(b, table));
	walk_begin(&w, a, table, (struct span){ NULL, 0 });
	while (walk_next(&w, &key, &value))
		assert_true(txn_get(b, table, key, &other) && span_equal(value, other));
	walk_end(&w);
}

static void assert_is_copy(struct store *s, const char *path)
{
	struct pages_sum sum;
	struct fault f;
	struct pages *p = pages_open(path, PAGES_NEWEST, &f);
	assert_non_null(p);
	pages_check(p, &sum);
	assert_int_equal(sum.bad + sum.free + sum.lost, 0);
	assert_int_equal(p->count, p->last + 1);
	assert_null(memmem(p->data, p->size, SECRET, strlen(SECRET)));
	pages_close(p);
	struct store *other = must_open(path, STORE_FILE);
	struct txn *a = must_begin(s, false), *b = must_begin(other, false);
	for (enum table table = 0; table < TABLE_COUNT; table++)
		assert_same_rows(a, b, table);
	txn_abort(a);
	txn_abort(b);
	store_close(other);
}

static void only_the_rows_remain(void **state)
{
	char path[PATH_MAX];
	(void)state;
	for (unsigned seed = 0; seed < 12; seed++) {
		const char *dir = scratch_create();
		dice_seed(seed);
		struct store *s = make_store(dir, 1 + seed);
		assert_int_equal(copy(dir, path), 1);
		assert_is_copy(s, path);
		/* A renewed file can be written, and copied again. */
		assert_int_equal(store_renew(s, &(struct fault){ 0 }), 0);
		change_rows(s, true);
		assert_int_equal(copy(dir, path), 1);
		assert_is_copy(s, path);
		store_close(s);
		scratch_remove(dir);
	}
}

/* Replaces a page of the first list of free pages with the root of the list of tables. */
static void damage_free_list(const char *dir)
{
	char path[PATH_MAX];
	snprintf(path, sizeof path, "%s/data.mdb", dir);
	struct pages *p = pages_open(path, PAGES_NEWEST, &(struct fault){ 0 });
	assert_int_equal(p->free.depth, 1);
	const uint8_t *leaf = p->data + p->free.root * p->page_size;
	const uint8_t *node = leaf + le16(leaf + PAGE_HEADER), *list = node + NODE_HEADER + 8;
	if (le16(node + 4) == NODE_LARGE)
		list = p->data + le64(list) * p->page_size + PAGE_HEADER;
	assert_true(le64(list) > 0);
	const int fd = open(path, O_WRONLY | O_CLOEXEC);
	assert_int_equal(pwrite(fd, &p->main.root, 8, list + 8 - p->data), 8);
	close(fd);
	pages_close(p);
}

static void a_wrong_free_list_loses_no_row(void **state)
{
	char path[PATH_MAX];
	const char *dir = scratch_create();
	(void)state;
	dice_seed(1);
	struct store *s = make_store(dir, 3);
	damage_free_list(dir);
	assert_int_equal(copy(dir, path), 0);
	assert_int_equal(store_renew(s, &(struct fault){ 0 }), 0);
	snprintf(path, sizeof path, "%s/data.mdb", dir);
	assert_is_copy(s, path);
	store_close(s);
	scratch_remove(dir);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_rows_remain),
		cmocka_unit_test(a_wrong_free_list_loses_no_row),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
