/* Tests of emptied entries: proofs, checks and repairs hold, and the bytes are gone. */
#include "store/log/emptied.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "proto/wire/unpack.h"
#include "store/log/branch.h"
#include "store/log/checked.h"
#include "store/log/tree_row.h"
#include "store/upkeep/check.h"
#include "tests/unit/store_help.h"

#define ORIGIN "fne.example/atelier-a"
#define NAME "Kowalczyk"

static struct span entry_of(unsigned i, char text[64])
{
	snprintf(text, 64, "entry %u%s", i, i == 3 ? " of " NAME : "");
	return text_span(text);
}

static void fill(struct store *s, const char *origin, unsigned count)
{
	struct txn *t = must_begin(s, true);
	const uint32_t log = log_open(t, origin);
	char text[64];
	for (unsigned i = 0; i < count; i++) {
		const struct span entry = entry_of(i, text);

		assert_int_equal(log_append(t, log, &entry, 1, NULL), 0);
	}
	must_commit(t);
}

/* Empties entry 3, whose copy would be entry 9. */
static void empty(struct store *s, uint32_t log)
{
	struct txn *t = must_begin(s, true);
	Trac__Gap g = TRAC__GAP__INIT;
	struct hash hash, copy;
	assert_true(tree_leaf(t, log, 3, &hash));
	assert_true(tree_leaf(t, log, 9, &copy));
	g.has_index = g.has_copy = g.has_hash = g.has_copy_hash = true;
	g.index = 3;
	g.copy = 9;
	g.hub = "lille";
	g.hash = (ProtobufCBinaryData){ HASH_SIZE, hash.b };
	g.copy_hash = (ProtobufCBinaryData){ HASH_SIZE, copy.b };
	assert_int_equal(entry_empty(t, log, &g), 0);
	must_commit(t);
}

static void root_of(struct store *s, struct hash *root)
{
	struct txn *t = must_begin(s, false);
	struct tree_reader reader;
	struct log_tree lt;
	log_tree(&lt, &reader, t, 1);
	assert_int_equal(tree_root(&reader, log_size(t, 1), root), 0);
	txn_abort(t);
}

static void must_be_whole(struct store *s)
{
	struct check_report r = { 0 };
	struct fault f;
	assert_int_equal(store_check(s, &r, &f), 0);
	assert_int_equal(r.bad, 0);
}

/* Whether the file has the name, anywhere. */
static bool file_says(const char *dir, const char *file)
{
	char command[300];
	snprintf(command, sizeof command, "grep -qs " NAME " %s/%s", dir, file);
	return system(command) == 0;
}

static void what_is_emptied_is_as_good_as_before(void **state)
{
	const char *dir = scratch_create();
	struct store *s = must_open(dir, STORE_WRITE);
	struct hash before, after;
	struct emptied e;
	struct span bytes;
	struct fault f;
	(void)state;
	fill(s, ORIGIN, 20);
	root_of(s, &before);
	empty(s, 1);
	root_of(s, &after);
	assert_true(hash_equal(&before, &after));
	struct txn *t = must_begin(s, false);
	assert_true(checked_entry(t, 1, 3, &bytes, &f));
	Trac__Event *gap = gap_read(bytes);
	assert_non_null(gap);
	unpack_free(gap);
	assert_int_equal(checked_log(t, 1, 0, &f), 0);
	assert_true(emptied_next(t, 0, 0, &e));
	assert_int_equal(e.log, 1);
	assert_int_equal(e.index, 3);
	assert_true(e.bytes);
	assert_false(emptied_next(t, 1, 4, &e));
	txn_abort(t);
	must_be_whole(s);
	store_close(s);
	scratch_remove(dir);
}

/* Only a copy of the file has none of its bytes. */
static void a_copy_of_the_store_is_clean(void **state)
{
	const char *dir = scratch_create();
	struct store *s = must_open(dir, STORE_WRITE);
	char path[300];
	struct fault f;
	bool compact;
	(void)state;
	fill(s, ORIGIN, 200);
	empty(s, 1);
	snprintf(path, sizeof path, "%s/copy", dir);
	FILE *copy = fopen(path, "w+");
	assert_non_null(copy);
	assert_int_equal(store_copy(s, fileno(copy), &compact, &f), 0);
	assert_true(compact);
	fclose(copy);
	assert_false(file_says(dir, "copy"));
	store_close(s);
	s = store_open(path, STORE_FILE, &f);
	assert_non_null(s);
	must_be_whole(s);
	store_close(s);
	scratch_remove(dir);
}

/* A row with pages of its own has what was in memory behind its end: a name that went long ago. */
static void a_copy_has_nothing_beside_its_rows(void **state)
{
	const char *dir = scratch_create();
	struct store *s = must_open(dir, STORE_WRITE);
	char path[300], text[9000];
	struct span value;
	struct fault f;
	bool compact;
	(void)state;
	for (unsigned i = 0; i + 100 < sizeof text; i += sizeof NAME - 1)
		memcpy(text + i, NAME, sizeof NAME - 1);
	for (uint8_t round = 0; round < 4; round++) {
		for (uint8_t i = 0; i < 40; i++) {
			const uint8_t key[2] = { i, 'n' };
			struct txn *t = must_begin(s, true);

			txn_put(t, TABLE_WATCH, (struct span){ key, 2 },
				(struct span){ (uint8_t *)text, 1500 });
			must_commit(t);
			t = must_begin(s, true);
			txn_delete(t, TABLE_WATCH, (struct span){ key, 2 });
			must_commit(t);
		}
		for (uint8_t i = 0; i < 40; i++) {
			const uint8_t key[2] = { i, 'k' };
			struct txn *t = must_begin(s, true);
			uint8_t large[8192];

			memset(large, 'a' + i % 26, sizeof large);
			txn_put(t, TABLE_WATCH, (struct span){ key, 2 },
				(struct span){ large, 2100U + 150U * i });
			must_commit(t);
		}
	}
	snprintf(path, sizeof path, "%s/copy", dir);
	FILE *copy = fopen(path, "w+");
	assert_non_null(copy);
	assert_int_equal(store_copy(s, fileno(copy), &compact, &f), 0);
	fclose(copy);
	assert_false(file_says(dir, "copy"));
	store_close(s);
	s = store_open(path, STORE_FILE, &f);
	assert_non_null(s);
	struct txn *t = must_begin(s, false);
	for (uint8_t i = 0; i < 40; i++) {
		const uint8_t key[2] = { i, 'k' };

		assert_true(txn_get(t, TABLE_WATCH, (struct span){ key, 2 }, &value));
		assert_int_equal(value.size, 2100 + 150 * i);
		for (size_t k = 0; k < value.size; k++)
			assert_int_equal(value.data[k], 'a' + i % 26);
	}
	txn_abort(t);
	store_close(s);
	scratch_remove(dir);
}

/* The daemon replaces its file while it runs. */
static void a_store_renews_its_file(void **state)
{
	const char *dir = scratch_create();
	struct store *s = must_open(dir, STORE_WRITE);
	struct hash before, after;
	struct emptied e;
	struct fault f;
	(void)state;
	store_stays(s);
	fill(s, ORIGIN, 200);
	root_of(s, &before);
	empty(s, 1);
	assert_true(file_says(dir, "data.mdb"));
	if (store_renew(s, &f))
		fail_msg("%s", f.text);
	assert_false(file_says(dir, "data.mdb"));
	assert_true(store_is_there(s));
	root_of(s, &after);
	assert_true(hash_equal(&before, &after));
	struct txn *t = must_begin(s, true);
	emptied_clean(t, 1797000000000);
	assert_int_equal(emptied_clean_ms(t), 1797000000000);
	must_commit(t);
	t = must_begin(s, false);
	assert_true(emptied_next(t, 0, 0, &e));
	assert_false(e.bytes);
	txn_abort(t);
	fill(s, "fne.example/atelier-b", 10);
	must_be_whole(s);
	store_close(s);
	s = must_open(dir, STORE_WRITE);
	must_be_whole(s);
	store_close(s);
	scratch_remove(dir);
}

/* An administrator has moved the file to a larger disk. */
static void a_linked_store_is_renewed_where_it_is(void **state)
{
	const char *dir = scratch_create();
	char link[300], moved[300], to[300];
	struct fault f;
	(void)state;
	store_close(must_open(dir, STORE_WRITE));
	snprintf(link, sizeof link, "%s/data.mdb", dir);
	snprintf(moved, sizeof moved, "%s/moved.mdb", dir);
	assert_int_equal(rename(link, moved), 0);
	assert_int_equal(symlink("moved.mdb", link), 0);
	struct store *s = must_open(dir, STORE_WRITE);
	fill(s, ORIGIN, 200);
	empty(s, 1);
	if (store_renew(s, &f))
		fail_msg("%s", f.text);
	assert_false(file_says(dir, "moved.mdb"));
	assert_int_equal(readlink(link, to, sizeof to), strlen("moved.mdb"));
	store_close(s);
	scratch_remove(dir);
}

/* Somebody else has emptied it: it comes with its hash, and older versions refuse the store. */
static void gaps_are_taken_over(void **state)
{
	const char *dir = scratch_create();
	struct store *s = must_open(dir, STORE_WRITE);
	struct span entry[20], bytes;
	struct hash before, after;
	char text[20][64];
	struct emptied e;
	(void)state;
	fill(s, ORIGIN, 20);
	root_of(s, &before);
	empty(s, 1);
	struct txn *t = must_begin(s, true);
	assert_true(log_entry(t, 1, 3, &bytes));
	uint8_t *gap = malloc(bytes.size);
	memcpy(gap, bytes.data, bytes.size);
	for (unsigned i = 0; i < 20; i++)
		entry[i] = i == 3 ? (struct span){ gap, bytes.size } : entry_of(i, text[i]);
	const uint32_t log = log_open(t, ORIGIN "/branch");
	assert_int_equal(log_append(t, log, entry, 20, NULL), 0);
	must_commit(t);
	free(gap);
	t = must_begin(s, true);
	struct frontier now;
	assert_true(log_frontier(t, log, &now));
	frontier_root(&now, &after);
	assert_true(hash_equal(&before, &after));
	assert_true(branch_repeats(t, log, 3));
	assert_true(emptied_next(t, log, 0, &e));
	assert_false(e.bytes);
	emptied_forget(t, &e);
	assert_false(emptied_next(t, log, 0, &e));
	must_commit(t);
	must_be_whole(s);
	store_close(s);
	scratch_remove(dir);
}

/* Somebody records the bytes of a gap: they are an entry like any other. */
static void a_false_gap_has_its_own_hash(void **state)
{
	const char *dir = scratch_create();
	struct store *s = must_open(dir, STORE_WRITE);
	struct span bytes, entry;
	struct emptied e;
	struct hash leaf;
	struct fault f;
	(void)state;
	fill(s, ORIGIN, 20);
	empty(s, 1);
	struct txn *t = must_begin(s, true);
	assert_true(log_entry(t, 1, 3, &bytes));
	uint8_t *copy = malloc(bytes.size);
	memcpy(copy, bytes.data, bytes.size);
	entry = (struct span){ copy, bytes.size };
	hash_leaf(copy, bytes.size, &leaf);
	const uint32_t log = log_open(t, "fne.example/atelier-b");
	assert_int_equal(log_append_hashed(t, log, &entry, &leaf, 1, NULL), 0);
	assert_true(checked_entry(t, log, 0, &bytes, &f));
	assert_false(emptied_next(t, log, 0, &e));
	must_commit(t);
	free(copy);
	must_be_whole(s);
	store_close(s);
	scratch_remove(dir);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_is_emptied_is_as_good_as_before),
		cmocka_unit_test(a_copy_of_the_store_is_clean),
		cmocka_unit_test(a_copy_has_nothing_beside_its_rows),
		cmocka_unit_test(a_store_renews_its_file),
		cmocka_unit_test(a_linked_store_is_renewed_where_it_is),
		cmocka_unit_test(gaps_are_taken_over),
		cmocka_unit_test(a_false_gap_has_its_own_hash),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
