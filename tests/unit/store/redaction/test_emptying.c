/* Tests of what a hub's word empties: nothing that it has not signed, nothing that says more than a
 * name, and no figure changes. */
#include "store/redaction/redaction.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "proto/redaction/erases.h"
#include "proto/wire/unpack.h"
#include "store/derived/derived.h"
#include "store/index/names.h"
#include "store/log/emptied.h"
#include "store/log/tree_row.h"
#include "store/snapshot/snapshot.h"
#include "store/upkeep/check.h"
#include "tests/unit/events.h"
#include "tests/unit/logs.h"
#include "tests/unit/store_help.h"

#define DEVICE "serial=PF0S0001 maker=LENOVO "
#define WIPE DEVICE "medium.serial=S4X1 medium.type=ssd level=purge technique=ata_secure_erase " \
	"tool=nwipe verification=full "

static struct {
	const char *dir;
	struct store *s;
	struct index *x;
	struct redaction *r;
	struct figures *g;
	uint32_t log;
	bool signed_by_hub;
} it;

static bool author(void *ctx, const char *origin, uint64_t index, char *name)
{
	(void)ctx, (void)origin, (void)index;
	strcpy(name, "atelier-a");
	return true;
}

static bool confirmed(void *ctx, const char *origin, const Trac__Gap *gap)
{
	(void)ctx, (void)gap;
	assert_string_equal(origin, "fne.example/atelier-a");
	return it.signed_by_hub;
}

static void record(struct span entry)
{
	struct fault f;
	uint64_t index;
	struct txn *t = must_begin(it.s, true);
	assert_int_equal(log_append(t, it.log, &entry, 1, &index), 0);
	must_commit(t);
	assert_int_equal(index_add(it.x, (struct position){ it.log, index }, entry, &f), 0);
}

static void record_new(const char *kind, const char *pairs, unsigned number)
{
	struct buffer b;
	buffer_init(&b, ENTRY_SIZE_MAX);
	event_build(&b, kind, pairs, number);
	record(SPAN(b));
	buffer_clear(&b);
}

static int set_up(void **state)
{
	const struct figures_rules rules = { .author = author, .confirmed = confirmed };
	struct fault f;
	(void)state;
	it.dir = scratch_create();
	it.s = must_open(it.dir, STORE_WRITE);
	struct txn *t = must_begin(it.s, true);
	it.log = log_open(t, "fne.example/atelier-a");
	must_commit(t);
	it.x = index_create(it.s, &f);
	it.r = redaction_create(it.s, it.x, rules);
	it.g = figures_create(it.s, it.x, rules);
	it.signed_by_hub = true;
	record_new("received", DEVICE "label=PC-Kowalczyk origin=external donor_type=company "
		   "lot=Kowalczyk", 1);
	record_new("data_erased", WIPE "result=failure lot=Kowalczyk", 2);
	record_new("audited", "label=PC-Kowalczyk decision=parts", 3);
	record_new("received", "serial=PF0S0002 maker=LENOVO origin=external donor_type=school", 4);
	return 0;
}

static int tear_down(void **state)
{
	struct check_report r = { 0 };
	struct fault f;
	(void)state;
	assert_int_equal(index_flush(it.x, &f), 0);
	assert_int_equal(store_check(it.s, &r, &f), 0);
	assert_int_equal(r.bad, 0);
	figures_destroy(it.g);
	redaction_destroy(it.r);
	index_destroy(it.x);
	store_close(it.s);
	scratch_remove(it.dir);
	return 0;
}

static void fold(void)
{
	int64_t left = 1;
	struct fault f;
	for (enum redaction_state s; (s = redaction_search(it.r)) != REDACTION_DONE;)
		assert_true(s == REDACTION_SEARCHING || redaction_write(it.r, &f) == 0);
	while (left > 0)
		left = figures_catch_up(it.g, 100, &f);
	if (left < 0)
		fail_msg("%s", f.text);
}

static const char *alias_of(void *ctx, const char *text)
{
	(void)ctx;
	return strcmp(text, "Kowalczyk") ? "x-bcdfghjkmnpq" : "x-qpnmkjhgfdcb";
}

static const char *gone = "kowalczyk";

/* Records the copy of an entry; change may falsify it. Returns its index. */
static uint64_t record_copy(uint64_t index, void (*change)(Trac__Event *e))
{
	struct txn *t = must_begin(it.s, false);
	struct span bytes;
	struct buffer b;
	struct fault f;
	const uint64_t at = log_size(t, it.log);
	assert_true(log_entry(t, it.log, index, &bytes));
	Trac__Event *e = event_open(bytes, &f);
	txn_abort(t);
	assert_true(erases_name(e, index, gone, alias_of, NULL) > 0);
	if (change)
		change(e);
	buffer_init(&b, ENTRY_SIZE_MAX);
	pack(e, &b);
	record(SPAN(b));
	buffer_clear(&b);
	unpack_free(e);
	return at;
}

/* Records that a hub has confirmed it. */
static void record_word(uint64_t index, uint64_t copy)
{
	struct txn *t = must_begin(it.s, false);
	Trac__Event e = TRAC__EVENT__INIT;
	Trac__Gap g = TRAC__GAP__INIT, *only = &g;
	struct hash hash, copy_hash;
	uint8_t id[EVENT_ID_SIZE];
	struct buffer b;
	assert_true(tree_leaf(t, it.log, index, &hash) && tree_leaf(t, it.log, copy, &copy_hash));
	txn_abort(t);
	event_sample_id((unsigned)(100 + copy), id);
	e.has_id = g.has_index = g.has_copy = g.has_hash = g.has_copy_hash = true;
	e.id = (ProtobufCBinaryData){ sizeof id, id };
	g.index = index;
	g.copy = copy;
	g.hash = (ProtobufCBinaryData){ HASH_SIZE, hash.b };
	g.copy_hash = (ProtobufCBinaryData){ HASH_SIZE, copy_hash.b };
	g.hub = "lille";
	e.n_gap = 1;
	e.gap = &only;
	buffer_init(&b, ENTRY_SIZE_MAX);
	pack(&e, &b);
	record(SPAN(b));
	buffer_clear(&b);
}

static bool is_emptied(uint64_t index)
{
	struct txn *t = must_begin(it.s, false);
	struct span bytes;
	assert_true(log_entry(t, it.log, index, &bytes));
	Trac__Event *gap = gap_read(bytes);
	txn_abort(t);
	unpack_free(gap);
	return gap != NULL;
}

/* All counters, as bytes. */
static void counters_of(struct txn *t, struct buffer *b)
{
	struct span key, value;
	struct walk w;
	buffer_init(b, 1 << 20);
	walk_begin(&w, t, TABLE_COUNTERS, (struct span){ NULL, 0 });
	while (walk_next(&w, &key, &value)) {
		write_span(b, key);
		write_span(b, value);
	}
	walk_end(&w);
	assert_true(b->used > 0);
}

static void counters(struct buffer *b)
{
	struct txn *t = must_begin(it.s, false);
	counters_of(t, b);
	txn_abort(t);
}

static unsigned names_like(const char *text)
{
	static struct names_found found;
	const struct names_query q = { .text = text, .after = "", .inside = true };
	struct txn *t = must_begin(it.s, false);
	struct fault f;
	assert_int_equal(index_search(it.x, t, &q, &found, &f), 0);
	txn_abort(t);
	return found.count;
}

static void a_name_goes_and_no_figure_changes(void **state)
{
	struct buffer before, after;
	(void)state;
	fold();
	counters(&before);
	assert_int_equal(names_like("kowalczyk"), 1);
	for (uint64_t i = 0; i < 3; i++)
		record_word(i, record_copy(i, NULL));
	fold();
	for (uint64_t i = 0; i < 3; i++)
		assert_true(is_emptied(i));
	assert_false(is_emptied(3));
	assert_int_equal(names_like("kowalczyk"), 0);
	assert_int_equal(names_like("bcdfgh"), 1);
	counters(&after);
	assert_int_equal(before.used, after.used);
	assert_memory_equal(before.data, after.data, before.used);
	buffer_clear(&before);
	buffer_clear(&after);
}

/* Folds the first entries of the log, as for a publication of that day. */
static void counters_at(uint64_t size, struct buffer *out)
{
	const struct figures_rules rules = { .author = author };
	struct log_end end = { .size = size };
	char dir[4200];
	struct tree_reader reader;
	struct log_tree lt;
	struct fault f;
	snprintf(dir, sizeof dir, "%s/past", it.dir);
	assert_int_equal(index_flush(it.x, &f), 0);
	struct past *p = past_create(it.s, it.x, dir, false, &f);
	struct txn *t = must_begin(it.s, false);
	log_tree(&lt, &reader, t, it.log);
	assert_int_equal(tree_root(&reader, size, &end.root), 0);
	assert_int_equal(past_bound(p, t, "fne.example/atelier-a", &end, &f), 0);
	txn_abort(t);
	while (past_fold(p, &rules, 2, &f) > 0)
		;
	t = past_begin(p, &f);
	counters_of(t, out);
	txn_abort(t);
	past_destroy(p);
}

/* What was published before a name was erased can be counted again. */
static void a_horizon_of_before_counts_the_same(void **state)
{
	struct buffer before, after;
	(void)state;
	fold();
	counters_at(4, &before);
	for (uint64_t i = 0; i < 3; i++)
		record_word(i, record_copy(i, NULL));
	fold();
	assert_true(is_emptied(0));
	counters_at(4, &after);
	assert_int_equal(before.used, after.used);
	assert_memory_equal(before.data, after.data, before.used);
	buffer_clear(&after);
	/* and so does a later one, which has both */
	counters_at(10, &after);
	assert_int_equal(before.used, after.used);
	assert_memory_equal(before.data, after.data, before.used);
	buffer_clear(&before);
	buffer_clear(&after);
}

static void succeed(Trac__Event *e)
{
	e->data_erased->result = TRAC__OUTCOME__SUCCESS;
}

static void point_elsewhere(Trac__Event *e)
{
	e->erases = 0;
}

static void what_is_not_confirmed_stays(void **state)
{
	(void)state;
	it.signed_by_hub = false;
	record_word(1, record_copy(1, NULL));
	fold();
	assert_false(is_emptied(1));
	/* The member log may name the hub only later. */
	it.signed_by_hub = true;
	redaction_rules_changed(it.r);
	fold();
	assert_true(is_emptied(1));
}

/* Whatever a hub has signed. */
static void a_failed_wipe_stays_a_failed_wipe(void **state)
{
	(void)state;
	record_word(1, record_copy(1, succeed));
	record_word(1, record_copy(1, point_elsewhere));
	record_word(1, 3);
	fold();
	assert_false(is_emptied(1));
	record_word(1, record_copy(1, NULL));
	fold();
	assert_true(is_emptied(1));
}

/* A node that was offline, or comes back from a backup, gets the copy only as a gap. */
static void a_copy_may_be_emptied_first(void **state)
{
	(void)state;
	const uint64_t copy = record_copy(1, NULL);
	gone = "qpnmkjhgfdcb";
	record_word(copy, record_copy(copy, NULL));
	gone = "kowalczyk";
	fold();
	assert_true(is_emptied(copy));
	record_word(1, copy);
	fold();
	assert_true(is_emptied(1));
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
	const struct CMUnitTest tests[] = {
		TEST(a_name_goes_and_no_figure_changes),
		TEST(a_horizon_of_before_counts_the_same),
		TEST(what_is_not_confirmed_stays),
		TEST(a_failed_wipe_stays_a_failed_wipe),
		TEST(a_copy_may_be_emptied_first),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
