/* Tests of figures at a horizon: they are what they were, whatever has come since. */
#include "store/snapshot/snapshot.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "store/counters/internal.h"
#include "store/derived/derived.h"
#include "tests/unit/events_help.h"
#include "tests/unit/store_help.h"

static struct world w;
static const char *scratch;

static bool author(void *ctx, const char *origin, uint64_t index, char *name)
{
	(void)ctx;
	(void)index;
	strcpy(name, origin + 12);
	return true;
}

static const struct figures_rules rules = { .author = author };

/* --- figures as text --- */

static void tell(struct txn *t, Trac__GroupBy by, struct buffer *out)
{
	struct figure_sum *sum = figure_sum_create(&by, by != 0);
	const struct figure_group *group;
	unsigned count = 0;
	struct fault f;

	assert_int_equal(figures_sum(t, &(struct figures_query){ 0 }, NULL, sum), 0);
	group = figure_sum_finish(sum, &count, &f);
	assert_non_null(group);
	for (unsigned i = 0; i < count; i++) {
		write_format(out, "\n[%s]", group[i].name);
		for (unsigned k = 1; k < MEASURE_COUNT; k++)
			write_format(out, " %llu", (unsigned long long)group[i].measure[k]);
	}
	figure_sum_destroy(sum);
}

/* Takes the transaction. */
static char *told(struct txn *t)
{
	struct buffer b;

	assert_non_null(t);
	buffer_init(&b, 1 << 20);
	tell(t, TRAC__GROUP_BY__BY_MONTH, &b);
	tell(t, TRAC__GROUP_BY__BY_STRUCTURE, &b);
	write_u8(&b, 0);
	txn_abort(t);
	return (char *)b.data;
}

/* --- horizons --- */

struct mark {
	unsigned count;
	struct { char origin[ORIGIN_MAX + 1]; struct log_end end; } log[16];
	char *text;                    /* owned; what was counted then */
	uint64_t measure[MEASURE_COUNT];
};

static int add_log(void *ctx, uint32_t log, const char *origin, const struct log_end *end,
		   struct fault *f)
{
	struct mark *m = ctx;

	(void)log;
	(void)f;
	assert_true(m->count < 16);
	strcpy(m->log[m->count].origin, origin);
	m->log[m->count++].end = *end;
	return 0;
}

static struct mark mark_now(struct store *s)
{
	struct mark m = { .count = 0 };
	struct txn *t = must_begin(s, false);
	struct fault f;

	assert_int_equal(past_now(t, &rules, add_log, &m, &f), 0);
	txn_abort(t);
	m.text = told(must_begin(s, false));
	struct figure_sum *sum = figure_sum_create(NULL, 0);
	t = must_begin(s, false);
	assert_int_equal(figures_sum(t, &(struct figures_query){ 0 }, NULL, sum), 0);
	txn_abort(t);
	unsigned count;
	memcpy(m.measure, figure_sum_finish(sum, &count, &f)->measure, sizeof m.measure);
	figure_sum_destroy(sum);
	return m;
}

static struct past *open_mark(struct store *s, struct index *x, const struct mark *m, bool copy)
{
	char dir[4200];
	struct fault f = { 0 };
	struct txn *t = must_begin(s, false);

	snprintf(dir, sizeof dir, "%s/past", scratch);
	struct past *p = past_create(s, x, dir, false, &f);
	if (!p)
		fail_msg("%s", f.text);
	for (unsigned i = 0; i < m->count; i++)
		assert_int_equal(past_bound(p, t, m->log[i].origin, &m->log[i].end, &f), 0);
	if (copy)
		past_begin_copy(p, t);
	else
		txn_abort(t);
	return p;
}

static void check_mark(struct store *s, struct index *x, const struct mark *m)
{
	struct past *p = open_mark(s, x, m, false);
	int64_t left = (int64_t)past_entries(p);
	struct fault f;

	while (left > 0)
		assert_true((left = past_fold(p, &rules, 1 + (unsigned)dice(50), &f)) >= 0);
	char *got = told(past_begin(p, &f));
	assert_string_equal(got, m->text);
	free(got);
	past_destroy(p);
}

/* --- what changed --- */

/* The measures that are plain sums of cells. */
static const enum measure plain[] = {
	MEASURE_COLLECTED, MEASURE_REFURBISHED, MEASURE_DISTRIBUTED, MEASURE_FNE, MEASURE_COST_ALL,
	MEASURE_WEEE_GRAMS, MEASURE_PEOPLE, MEASURE_STOCK, MEASURE_PRICE,
};

struct changed {
	uint64_t up[MEASURE_COUNT], down[MEASURE_COUNT];
	unsigned devices;
};

static int add_change(void *ctx, struct txn *t, const struct past_change *change)
{
	struct changed *all = ctx;
	unsigned late = 0;

	(void)t;
	for (unsigned i = 0; i < change->cells; i++) {
		const struct contribution *c = &change->cell[i].cell;
		measure_cell(c, carbon_factor(c->device_type, c->month, NULL),
			     change->cell[i].gone ? all->down : all->up);
	}
	for (unsigned i = 0; i < change->events; i++)
		late += !change->event[i].before && change->event[i].after;
	assert_true(late > 0);
	all->devices++;
	return 0;
}

/* The changes of all devices add up to the change of the figures. */
static void check_changes(struct store *s, struct index *x, const struct mark *a,
			  const struct mark *b)
{
	struct past_pair p = { .a = open_mark(s, x, a, false), .b = open_mark(s, x, b, false),
			       .rules_a = rules, .rules_b = rules };
	static struct changed all;
	struct fault f = { 0 };
	int64_t left;

	memset(&all, 0, sizeof all);
	while ((left = past_diff(&p, 7, add_change, &all, &f)) > 0)
		;
	assert_int_equal(left, 0);
	for (unsigned i = 0; i < sizeof plain / sizeof *plain; i++)
		assert_int_equal(a->measure[plain[i]] + all.up[plain[i]],
				 b->measure[plain[i]] + all.down[plain[i]]);
	assert_true(all.devices > 0);
	free(p.range);
	past_destroy(p.a);
	past_destroy(p.b);
}

static void catch_up(struct figures *g)
{
	struct fault f;
	int64_t left;

	while ((left = figures_catch_up(g, 1000, &f)) > 0)
		;
	assert_int_equal(left, 0);
}

static void the_past_stays(void **state)
{
	enum { ROUNDS = 6 };
	struct mark mark[ROUNDS];
	struct fault f;
	(void)state;

	for (unsigned seed = 0; seed < 6; seed++) {
		scratch = scratch_create();
		struct store *s = must_open(scratch, STORE_WRITE);
		dice_seed(70 + seed);
		world_begin(&w, s, 100 + 100 * seed);
		struct index *x = index_create(s, &f);
		struct figures *g = figures_create(s, x, rules);
		for (unsigned i = 0; i < ROUNDS; i++) {
			world_grow(&w, x, 1 + (unsigned)dice(120));
			catch_up(g);
			mark[i] = mark_now(s);
			struct past *p = open_mark(s, x, &mark[i], true);
			/* The store changes between the slices of the copy. */
			int more;
			for (unsigned n = 0; (more = past_copy(p, 1 + dice(2000), &f)) > 0; n++) {
				if (n < 2) {
					world_grow(&w, x, 3);
					catch_up(g);
				}
			}
			assert_int_equal(more, 0);
			char *copy = told(past_begin(p, &f));
			assert_string_equal(copy, mark[i].text);
			free(copy);
			past_destroy(p);
		}
		assert_string_not_equal(mark[0].text, mark[ROUNDS - 1].text);
		check_changes(s, x, &mark[0], &mark[ROUNDS - 1]);
		check_changes(s, x, &mark[ROUNDS - 2], &mark[ROUNDS - 1]);
		for (unsigned i = 0; i < ROUNDS; i++) {
			check_mark(s, x, &mark[i]);
			free(mark[i].text);
		}
		figures_destroy(g);
		index_destroy(x);
		world_end(&w);
		store_close(s);
		scratch_remove(scratch);
	}
}

/* A horizon that names more than is held, or another history, is refused. */
static void what_is_not_here_is_refused(void **state)
{
	struct store *s = must_open(scratch = scratch_create(), STORE_WRITE);
	struct fault f;
	(void)state;

	dice_seed(7);
	world_begin(&w, s, 100);
	struct index *x = index_create(s, &f);
	world_grow(&w, x, 100);
	struct mark m = mark_now(s);
	struct past *p = open_mark(s, x, &(struct mark){ .count = 0 }, false);
	struct txn *t = must_begin(s, false);
	struct log_end longer = m.log[0].end, other = longer;
	longer.size++;
	other.root.b[0] ^= 1;
	assert_int_equal(past_bound(p, t, m.log[0].origin, &longer, &f), -1);
	assert_int_equal(f.code, FAULT_ABSENT);
	assert_int_equal(past_bound(p, t, "fne.example/nobody", &other, &f), -1);
	assert_int_equal(f.code, FAULT_ABSENT);
	assert_int_equal(past_bound(p, t, m.log[0].origin, &other, &f), -1);
	assert_int_equal(f.code, FAULT_UNPROVED);
	assert_int_equal(past_entries(p), 0);
	txn_abort(t);
	past_destroy(p);
	free(m.text);
	index_destroy(x);
	world_end(&w);
	store_close(s);
	scratch_remove(scratch);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_past_stays),
		cmocka_unit_test(what_is_not_here_is_refused),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
