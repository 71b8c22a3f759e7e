/* Tests of the journal's file, with random damage, and of the tail that readers see. */
#include "store/home/journal.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "store/db/tail.h"
#include "store/log/checked.h"
#include "store/log/log.h"
#include "tests/unit/logs.h"
#include "tests/unit/store_help.h"

#define RECORDS 8
#define ENTRIES 40

static struct fault fault;
static uint8_t bytes[4 * JOURNAL_BLOCK];

struct seen {
	unsigned records; /* This has a bit for each sequence number. */
	bool has_damage;
};

static struct span entry_of(uint64_t number)
{
	return (struct span){ bytes + number, 1 + number * 37 % 300 };
}

static int visit(void *ctx, const struct journal_record *r, bool follows_damage, struct fault *f)
{
	struct seen *s = ctx;
	(void)f;
	assert_true(r->sequence < RECORDS && r->count == 1
		    && !strcmp(r->origin, "fne.example/alpha"));
	assert_true(span_equal(r->entry[0], entry_of(r->sequence)));
	assert_true(span_equal(r->rows, (struct span){ bytes, r->first }));
	s->records |= 1U << r->sequence;
	s->has_damage |= follows_damage;
	return 0;
}

static void damage_loses_only_its_own_record(void **state)
{
	struct journal j = { .fd = -1, .store = { 1 }, .key = { 2 } };
	const char *home = scratch_create();
	char path[1024];
	(void)state;
	snprintf(path, sizeof path, "%s/store", home);
	assert_int_equal(mkdir(path, 0700), 0);
	assert_int_equal(journal_allocate(&j, home, &fault), 0);
	for (uint64_t seed = 0; seed < 40; seed++) {
		size_t start[RECORDS];
		struct seen s = { 0 };
		dice_seed(seed);
		assert_false(journal_is_pending(home));
		for (unsigned i = 0; i < RECORDS; i++) {
			const struct span entry = entry_of(i),
					  rows = { bytes, dice(3 * JOURNAL_BLOCK) };
			const struct journal_record r = { i,         "fne.example/alpha",
							  rows.size, 1,
							  &entry,    rows };
			start[i] = j.end;
			assert_int_equal(journal_append(&j, &r, &fault), 0);
		}
		assert_true(journal_is_pending(home));

		const unsigned victim = (unsigned)dice(RECORDS);
		const off_t at = (off_t)(start[victim] + dice(80));
		uint8_t byte;
		assert_int_equal(pread(j.fd, &byte, 1, at), 1);
		byte ^= 1 + dice(255);
		assert_int_equal(pwrite(j.fd, &byte, 1, at), 1);
		struct buffer file;
		assert_int_equal(journal_load(home, &file, &fault), 1);
		const struct span loaded = { file.data, file.used };
		assert_int_equal(journal_scan(&j, loaded, visit, &s, &fault), 0);
		buffer_clear(&file);
		assert_int_equal(s.records, ((1U << RECORDS) - 1) & ~(1U << victim));
		assert_int_equal(s.has_damage, victim != RECORDS - 1);
		assert_int_equal(journal_erase(&j, 0, &fault), 0);
	}
	journal_close(&j);
	scratch_remove(home);
}

static void assert_log(struct txn *t, struct ram_log *model, uint64_t size)
{
	const struct tree_reader expected = ram_log_reader(model);
	struct tree_reader reader;
	struct log_tree tree;
	struct hash a, b;
	struct span entry;
	assert_int_equal(log_size(t, 1), size);
	assert_false(log_entry(t, 1, size, &entry));
	assert_int_equal(checked_log(t, 1, 0, &fault), 0);
	log_tree(&tree, &reader, t, 1);
	for (uint64_t i = 0; i < size; i++) {
		assert_true(log_entry(t, 1, i, &entry) && span_equal(entry, entry_of(i)));
		assert_true(tree_root(&reader, i + 1, &a) == 0
			    && tree_root(&expected, i + 1, &b) == 0);
		assert_true(hash_equal(&a, &b));
	}
}

/* Readers and a writer stay open while groups are added, and a write may be aborted. */
static void a_reader_cannot_tell_the_tail_from_the_store(void **state)
{
	const char *dir = scratch_create();
	struct store *s = must_open(dir, STORE_WRITE);
	struct txn *writer = must_begin(s, true);
	struct ram_log model;
	(void)state;
	assert_int_equal(log_open(writer, "fne.example/alpha"), 1);
	must_commit(writer);
	ram_log_init(&model);
	dice_seed(1);
	for (uint64_t size = 0; size < ENTRIES; size += 2) {
		const struct span entry[] = { entry_of(size), entry_of(size + 1) };
		struct txn *before = must_begin(s, false);
		writer = dice(2) ? must_begin(s, true) : NULL;
		store_add_to_tail(s, log_make_tail_group(1, size, entry, 2));
		for (unsigned i = 0; i < 2; i++)
			ram_log_append(&model, entry[i].data, entry[i].size);
		struct txn *after = must_begin(s, false);
		const bool commits = writer && dice(2);
		if (commits)
			must_commit(writer);
		else
			txn_abort(writer);
		assert_int_equal(store_has_tail(s), !commits);
		assert_log(before, &model, size);
		assert_log(after, &model, size + 2);
		txn_abort(before);
		txn_abort(after);
	}
	ram_log_clear(&model);
	store_close(s);
	scratch_remove(dir);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(damage_loses_only_its_own_record),
		cmocka_unit_test(a_reader_cannot_tell_the_tail_from_the_store),
	};
	for (size_t i = 0; i < sizeof bytes; i++)
		bytes[i] = (uint8_t)('a' + i * 7 % 23);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
