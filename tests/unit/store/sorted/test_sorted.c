/* Tests that the sorted runs of the index are the set of what was written, whatever was merged. */
/* cost: light short */
#include "store/sorted/sorted.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "store/sorted/run.h"
#include "tests/short.h"
#include "tests/unit/store_help.h"

#define STRINGS_MAX 60000

struct string {
	uint16_t size;
	uint8_t byte[SORTED_MAX];
};

static struct {
	const char *dir;
	struct store *s;
	struct runs runs;
	struct merge *merge;
	unsigned count;
	struct string *all;            /* what must be there, sorted */
} it;

static int set_up(void **state)
{
	(void)state;
	it.dir = scratch_create();
	it.s = must_open(it.dir, STORE_WRITE);
	it.all = calloc(STRINGS_MAX, sizeof *it.all);
	return it.all ? 0 : -1;
}

static int tear_down(void **state)
{
	(void)state;
	merge_drop(&it.merge);
	runs_clear(&it.runs);
	store_close(it.s);
	scratch_remove(it.dir);
	free(it.all);
	memset(&it, 0, sizeof it);
	return 0;
}

static struct span span_of(const struct string *s)
{
	return (struct span){ s->byte, s->size };
}

static int compare(const void *a, const void *b)
{
	return span_compare(span_of(a), span_of(b));
}

/* Keys of few values, so that many strings share one; names of any length; times that rise. */
static void make(struct string *s)
{
	static const uint8_t type[] = { SORTED_TARGET, SORTED_NAME, SORTED_NAME, 'v', 'v',
					SORTED_TIMED };
	s->byte[0] = type[dice(sizeof type)];
	s->size = s->byte[0] != SORTED_NAME ? 17 :
		(uint16_t)(dice(3) ? 2 + dice(12) : 2 + dice(SORTED_MAX - 1));
	for (unsigned i = 1; i < s->size; i++)
		s->byte[i] = s->byte[0] == SORTED_NAME || i > 8 ? (uint8_t)dice(3) : 0;
	if (s->byte[0] != SORTED_NAME)
		s->byte[8] = (uint8_t)dice(200);
	if (s->byte[0] == SORTED_TIMED || s->byte[0] == SORTED_TARGET)
		s->byte[4] = (uint8_t)(it.count >> 8);
}

static void keep_once(void)
{
	unsigned kept = 0;
	qsort(it.all, it.count, sizeof *it.all, compare);
	for (unsigned i = 0; i < it.count; i++) {
		if (kept == 0 || compare(&it.all[i], &it.all[kept - 1]) != 0)
			it.all[kept++] = it.all[i];
	}
	it.count = kept;
}

struct batch {
	unsigned count, at;
	struct string string[500];
};

static bool batch_next(void *ctx, struct span *out)
{
	struct batch *b = ctx;
	if (b->at == b->count)
		return false;
	*out = span_of(&b->string[b->at++]);
	return true;
}

static void write_some(void)
{
	static struct batch b;
	b = (struct batch){ .count = 1 + dice(500) };
	for (unsigned i = 0; i < b.count; i++) {
		make(&b.string[i]);
		it.all[it.count++] = b.string[i];
	}
	qsort(b.string, b.count, sizeof *b.string, compare);
	struct txn *t = must_begin(it.s, true);
	sorted_write(t, b.count, batch_next, &b);
	must_commit(t);
	keep_once();
}

/* Everything is there once, also of what begins with some string. */
static void check_all(unsigned prefix_size)
{
	const struct string *from = &it.all[dice(it.count)];
	const struct span prefix = { from->byte, prefix_size };
	struct txn *t = must_begin(it.s, false);
	struct sorted_walk w;
	struct span got;
	unsigned i = 0;
	sorted_begin(&w, &it.runs, t, prefix, prefix);
	while (i < it.count && span_compare(span_of(&it.all[i]), prefix) < 0)
		i++;
	for (; sorted_next(&w, &got); i++) {
		assert_true(i < it.count);
		assert_true(span_equal(got, span_of(&it.all[i])));
	}
	assert_true(i == it.count || memcmp(it.all[i].byte, prefix.data, prefix.size) != 0);
	assert_false(w.damaged);
	sorted_end(&w);
	txn_abort(t);
}

/* No event with an id, and no correction of it, goes unmentioned. Few are told that are not there.
 */
static void check_mentions(void)
{
	struct txn *t = must_begin(it.s, false);
	unsigned too_many = 0, ids = 0;
	for (uint64_t id = 0; id < 200 * 256; id += 1 + dice(64)) {
		const uint64_t at = (id / 200 << 32) + id % 200;   /* as make() chooses them */
		unsigned events = 0;
		bool corrected = false;

		for (unsigned i = 0; i < it.count; i++) {
			const uint8_t *s = it.all[i].byte;
			const bool same = get_u64(s + 1) == at;

			events += s[0] == SORTED_TIMED && same;
			corrected |= s[0] == SORTED_TARGET && same;
		}
		const unsigned held = events + corrected, told = sorted_mentions(&it.runs, t, at);
		assert_true(told >= 2 || told >= held);
		too_many += told > held;
		ids++;
	}
	txn_abort(t);
	assert_true(too_many < ids / 4);
}

static void remove_one(void)
{
	const unsigned i = dice(it.count);
	struct txn *t = must_begin(it.s, true);
	merge_drop(&it.merge);
	sorted_remove(&it.runs, t, span_of(&it.all[i]));
	must_commit(t);
	it.count--;
	memmove(&it.all[i], &it.all[i + 1], (it.count - i) * sizeof *it.all);
}

static void merge_all(void)
{
	struct fault f;
	int more;
	do
		more = merge_step(&it.merge, it.s, MERGE_STEP_PAGES, &f);
	while (more > 0);
	assert_int_equal(more, 0);
}

static void what_was_written_is_there(void **state)
{
	struct fault f;
	(void)state;
	dice_seed(7);
	for (unsigned round = 0; round < (is_short_run ? 40 : 140); round++) {
		write_some();
		for (unsigned i = dice(4); i > 0; i--)
			assert_true(merge_step(&it.merge, it.s, MERGE_STEP_PAGES, &f) >= 0);
		if (dice(20) == 0)
			remove_one();          /* it drops the merge, as a kill does */
		if (round % 5 == 0)
			check_all(dice(12));
	}
	check_mentions();
	merge_all();
	check_all(0);
	check_mentions();
	struct txn *t = must_begin(it.s, false);
	runs_read(&it.runs, t);
	txn_abort(t);
	assert_true(it.runs.count < 24);
}

static void nothing_is_left_of_a_merge(void **state)
{
	struct span key, value;
	struct walk w;
	(void)state;
	dice_seed(8);
	for (unsigned i = 0; i < 64; i++)
		write_some();
	merge_all();
	struct txn *t = must_begin(it.s, false);
	runs_read(&it.runs, t);
	assert_int_equal(it.runs.count, 1);
	assert_int_equal(it.runs.run[0].level, 2);
	walk_begin(&w, t, TABLE_SORTED, (struct span){ (const uint8_t *)"", 0 });
	while (walk_next(&w, &key, &value))
		assert_true(get_u32(key.data) == 0 || get_u32(key.data) == it.runs.run[0].id);
	walk_end(&w);
	txn_abort(t);
}

int main(void)
{
#define TEST(x) cmocka_unit_test_setup_teardown(x, set_up, tear_down)
	const struct CMUnitTest tests[] = {
		TEST(what_was_written_is_there),
		TEST(nothing_is_left_of_a_merge),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
