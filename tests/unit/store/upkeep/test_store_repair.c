/* Tests of the repair: what is kept equals what was recorded, and losses are reported. */
#include "store/upkeep/repair.h"

#include <dirent.h>
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <cmocka.h>

#include "store/db/progress.h"
#include "store/log/followed.h"
#include "store/log/heads.h"
#include "store/log/run.h"
#include "store/upkeep/aside.h"
#include "tests/unit/check_help.h"
#include "tests/unit/repair_help.h"
#include "tests/unit/store_help.h"

static bool is_there(const char *name)
{
	char path[4200];

	snprintf(path, sizeof path, "%s/%s", it.dir, name);
	return access(path, F_OK) == 0;
}

static void a_good_store_is_left_alone(void **state)
{
	struct repair r;
	(void)state;

	store_close(it.s);
	must_repair(&r, true);
	assert_int_equal(r.bad, 0);
	assert_false(is_there("aside"));
	assert_false(is_there("repair"));
	it.s = must_open(it.dir, STORE_WRITE);
}

static void an_open_store_is_refused(void **state)
{
	struct repair r;
	struct fault f;
	(void)state;

	assert_int_equal(repair_it(&r, true, &f), -1);
	assert_int_equal(f.code, FAULT_BUSY);
}

static void a_foreign_log_is_cut_at_its_first_bad_entry(void **state)
{
	uint32_t log = it.w.log[1];
	uint64_t held = size_of(log);
	struct log_state was, now;
	struct repair r;
	(void)state;

	struct txn *t = must_begin(it.s, false);
	log_state(t, log, &was);
	txn_abort(t);
	harm_entry(log, 40);
	store_close(it.s);

	must_repair(&r, false);
	assert_true(r.bad > 0 && r.fetched == held - 40);
	assert_true(was_told("fne.example/w1 is damaged: the repair keeps 40 of"));
	assert_false(is_there("repair") || is_there("aside"));

	must_repair(&r, true);
	assert_int_equal(r.fetched, held - 40);
	assert_string_equal(r.old, "data-1.mdb");
	assert_true(is_there("aside/data-1.mdb"));
	it.s = must_open(it.dir, STORE_WRITE);
	all_is_good(it.s);
	t = must_begin(it.s, false);
	log_state(t, log, &now);
	assert_int_equal(now.held, 40);
	assert_int_equal(now.head[HEAD_PROVED], 0);
	assert_int_equal(now.head[HEAD_TARGET], was.head[HEAD_PROVED]);
	for (unsigned i = 0; i < it.w.count; i++) {
		const struct position at = it.w.item[i].at;
		if (at.log != log || at.index < 40)
			assert_true(is_entry(t, at.log, at.index, &it.w.item[i].bytes));
	}
	assert_int_equal(aside_find(t, "fne.example/w0"), 0);
	txn_abort(t);
}

/* Only hashes are damaged: the heads prove all entries, and no log is truncated. */
static void hashes_are_made_anew(void **state)
{
	uint8_t key[9] = { 0, 0, (uint8_t)it.w.log[2], 15, 0, 0, 0, 0, 1 };
	uint64_t held = size_of(it.w.log[2]);
	uint8_t copy[16 * HASH_SIZE];
	struct repair r;
	struct span v;
	(void)state;

	struct txn *t = must_begin(it.s, true);
	assert_true(txn_get(t, TABLE_TREE, (struct span){ key, 9 }, &v));
	memcpy(copy, v.data, v.size);
	copy[70] ^= 1;
	txn_put(t, TABLE_TREE, (struct span){ key, 9 }, (struct span){ copy, v.size });
	must_commit(t);
	store_close(it.s);
	must_repair(&r, true);
	assert_true(r.bad > 0 && r.fetched == 0 && r.lost == 0);
	it.s = must_open(it.dir, STORE_WRITE);
	all_is_good(it.s);
	assert_int_equal(size_of(it.w.log[2]), held);
}

/* Own log: signed entries come from peers; intact ones after the damage are quarantined. */
static void the_own_log_waits_for_its_peers(void **state)
{
	uint32_t log = it.w.log[0];
	uint64_t held = size_of(log);
	struct repair r;
	(void)state;

	harm_entry(log, 9);
	store_close(it.s);
	must_repair(&r, true);
	assert_int_equal(r.aside, held - 10);
	assert_int_equal(r.lost, 0);
	it.s = must_open(it.dir, STORE_WRITE);
	all_is_good(it.s);
	assert_int_equal(size_of(log), 9);
	struct txn *t = must_begin(it.s, false);
	uint32_t aside = aside_find(t, "fne.example/w0");
	assert_true(aside > 0 && log_size(t, aside) == held - 10);
	assert_true(is_entry(t, aside, 0, recorded(log, 10)));
	assert_true(aside_doubt(t, aside));
	txn_abort(t);
}

/* Statements never go to quarantine: the member log is truncated and fetched again. */
static void the_member_log_is_cut(void **state)
{
	uint32_t log = it.w.log[0];
	uint64_t held = size_of(log);
	struct repair r;
	(void)state;

	snprintf(own.name, sizeof own.name, "fne.example/none");
	memcpy(authority.key, own.key, KEY_SIZE);
	snprintf(authority.name, sizeof authority.name, "fne.example/w0");
	harm_entry(log, 9);
	store_close(it.s);
	must_repair(&r, true);
	it.s = must_open(it.dir, STORE_WRITE);
	assert_int_equal(r.aside + r.lost, 0);
	assert_int_equal(r.fetched, held - 9);
	assert_true(was_told("fetch the others again"));
	struct txn *t = must_begin(it.s, false);
	assert_int_equal(log_size(t, log), 9);
	assert_int_equal(aside_find(t, "fne.example/w0"), 0);
	txn_abort(t);
}

/* A damaged entry that was never published is reported, and its bytes are kept. */
static void an_unpublished_entry_is_named(void **state)
{
	uint32_t log = it.w.log[0];
	uint64_t held = size_of(log);
	struct log_state was;
	char text[100];
	struct repair r;
	(void)state;

	struct txn *t = must_begin(it.s, false);
	log_state(t, log, &was);
	txn_abort(t);
	uint64_t bad = was.head[HEAD_PROVED] + 1;
	assert_true(bad < held - 1);
	harm_entry(log, bad);
	store_close(it.s);
	must_repair(&r, true);
	assert_int_equal(r.lost, 1);
	assert_int_equal(r.aside + r.fetched, 0);
	snprintf(text, sizeof text, "fne.example/w0/%llu is damaged, and no peer",
		 (unsigned long long)bad);
	assert_true(was_told(text));
	snprintf(text, sizeof text, "aside/fne.example_w0-%llu-of-data-1.mdb",
		 (unsigned long long)bad);
	assert_true(is_there(text));
	it.s = must_open(it.dir, STORE_WRITE);
	all_is_good(it.s);
	t = must_begin(it.s, false);
	assert_int_equal(log_size(t, log), held + r.suspended);
	assert_true(is_entry(t, log, bad + 1, recorded(log, bad + 1)));
	assert_int_equal(aside_find(t, "fne.example/w0"), 0);
	txn_abort(t);
}

/* The fence knows a signature that the store lacks: its indexes are not used again. */
static void what_the_fence_knows_is_not_numbered_anew(void **state)
{
	uint32_t log = it.w.log[0];
	uint64_t held = size_of(log);
	const struct fence fence = { .origin = "fne.example/w0", .size = held };
	struct repair r = { .store = it.dir, .own = &own, .authority = &authority,
			    .confirmed = true, .tell = repair_tell_it, .fence = &fence };
	struct fault f;
	(void)state;

	harm_entry(log, held - 2);
	store_close(it.s);
	told_count = 0;
	assert_int_equal(store_repair(&r, &f), 0);
	assert_int_equal(r.lost, 0);
	assert_int_equal(r.aside, 1);
	it.s = must_open(it.dir, STORE_WRITE);
	assert_int_equal(size_of(log), held - 2);
}

/* Changes the last byte of a row of primary data. */
static void harm_first(enum table table)
{
	static uint8_t key[64], copy[ENTRY_SIZE_MAX];
	struct txn *t = must_begin(it.s, true);
	struct row row;

	assert_true(txn_last(t, table, &row));
	memcpy(key, row.key.data, row.key.size);
	memcpy(copy, row.value.data, row.value.size);
	copy[row.value.size - 20] ^= 1;
	row.key.data = key;
	row.value.data = copy;
	txn_put(t, table, row.key, row.value);
	must_commit(t);
}

/* A damaged row of primary data is dropped, because a copy would damage the repaired store. */
static void what_stands_alone_and_is_damaged_is_dropped(void **state)
{
	struct repair r;
	(void)state;

	harm_first(TABLE_COSIGNED);
	harm_first(TABLE_EVIDENCE);
	store_close(it.s);
	must_repair(&r, true);
	assert_true(r.bad == 2 && r.fetched == 0 && r.lost == 0);
	assert_true(was_told("new key (cosign.key)"));
	assert_true(was_told("Peers will send the evidence again"));
	it.s = must_open(it.dir, STORE_WRITE);
	all_is_good(it.s);
}

/* The quarantine and the id of the store, which the fence contains, survive a repair. */
static void doubt_and_id_outlive_a_repair(void **state)
{
	uint8_t was[STORE_UUID_SIZE];
	struct repair r;
	(void)state;

	struct txn *t = must_begin(it.s, true);
	aside_set_doubt(t, aside_open(t, "fne.example/w0"), true);
	must_commit(t);
	memcpy(was, store_uuid(it.s), sizeof was);
	harm_entry(it.w.log[1], 40);
	store_close(it.s);
	must_repair(&r, true);
	it.s = must_open(it.dir, STORE_WRITE);
	all_is_good(it.s);
	assert_memory_equal(store_uuid(it.s), was, sizeof was);
	t = must_begin(it.s, false);
	assert_true(aside_doubt(t, aside_find(t, "fne.example/w0")));
	txn_abort(t);
}

/* Shrinks the store at that time, and returns how many entries were left out. */
static uint64_t shrink_at(int64_t now_ms)
{
	struct repair r = { .store = it.dir, .own = &own, .authority = &authority, .shrink = true,
			    .now_ms = now_ms, .tell = repair_tell_it };
	struct fault f;

	store_close(it.s);
	if (store_repair(&r, &f))
		fail_msg("%s", f.text);
	it.s = must_open(it.dir, STORE_WRITE);
	return r.spared;
}

/* Older versions marked a log as spare when hubs had only said that they hold it. */
static void only_what_was_shown_within_the_hour_is_left_out(void **state)
{
	const int64_t now_ms = INT64_C(1800000000000), hour_ms = 3600000;
	const uint32_t log = it.w.log[1];
	const uint64_t held = size_of(log);
	struct txn *t = must_begin(it.s, true);
	(void)state;

	progress_put(t, SPARE_ROW, log, held);
	must_commit(t);
	assert_int_equal(shrink_at(now_ms), 0);
	t = must_begin(it.s, true);
	spare_set(t, log, held - 1, now_ms);
	must_commit(t);
	assert_int_equal(shrink_at(now_ms), 0);
	t = must_begin(it.s, true);
	spare_set(t, log, held, now_ms);
	must_commit(t);
	assert_int_equal(shrink_at(now_ms + 2 * hour_ms), 0);
	assert_int_equal(shrink_at(now_ms - hour_ms), 0);
	assert_int_equal(shrink_at(now_ms + hour_ms / 2), held);
}

int main(void)
{
#define TEST(x) cmocka_unit_test_setup_teardown(x, repair_set_up, check_tear_down)
	const struct CMUnitTest tests[] = {
		TEST(a_good_store_is_left_alone),
		TEST(an_open_store_is_refused),
		TEST(a_foreign_log_is_cut_at_its_first_bad_entry),
		TEST(hashes_are_made_anew),
		TEST(the_own_log_waits_for_its_peers),
		TEST(the_member_log_is_cut),
		TEST(an_unpublished_entry_is_named),
		TEST(what_the_fence_knows_is_not_numbered_anew),
		TEST(what_stands_alone_and_is_damaged_is_dropped),
		TEST(doubt_and_id_outlive_a_repair),
		TEST(only_what_was_shown_within_the_hour_is_left_out),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
