/* Property tests: the counters are the same bytes however the events arrive: in another order,
 * late, several times, or folded anew. */
/* cost: light short */
#include "store/derived/derived.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <cmocka.h>

#include "store/counters/internal.h"
#include "tests/short.h"
#include "tests/unit/events_help.h"
#include "tests/unit/store_help.h"

#define SEEDS (is_short_run ? 2u : 12u)

static bool author(void *ctx, const char *origin, uint64_t index, char *name)
{
	(void)ctx;
	(void)index;
	strcpy(name, origin + strlen("fne.example/"));
	return true;
}

static const struct figures_rules rules = { .author = author };

/* How the events of a world come to a second store. */
enum arrival {
	ARRIVE_DELAYED,       /* each log by itself, in pieces; one comes last */
	ARRIVE_REPEATED,      /* some are recorded again later */
	ARRIVE_SHUFFLED,      /* recorded in another order */
};

struct copy {
	struct store *store;
	struct index *index;
	struct figures *figures;
};

/* A second thread counts while more events come; sometimes its work is thrown away. */
static void fold_beside(struct copy *c)
{
	const struct figures_budget budget = { 1 + (unsigned)dice(12), 0 };
	struct figures_progress progress;
	struct fault f;

	if (dice(2) == 0)
		assert_int_equal(index_flush(c->index, &f), 0);
	if (dice(5) == 0)
		figures_pause(c->figures);
	if (figures_advance(c->figures, &budget, &progress, &f) < 0)
		fail_msg("%s", f.text);
}

static void fold(struct copy *c, bool all)
{
	int64_t left;
	struct fault f;

	do {
		left = figures_catch_up(c->figures, 1 + (unsigned)dice(200), &f);
		if (left < 0)
			fail_msg("%s", f.text);
	} while (all && left > 0);
}

static void copy_open(struct copy *c, const char *dir, unsigned number)
{
	char path[4200];
	struct fault f;

	snprintf(path, sizeof path, "%s/%u", dir, number);
	assert_int_equal(mkdir(path, 0700), 0);
	c->store = must_open(path, STORE_WRITE);
	c->index = index_create(c->store, &f);
	c->figures = figures_create(c->store, c->index, rules);
}

static void copy_close(struct copy *c)
{
	figures_destroy(c->figures);
	index_destroy(c->index);
	store_close(c->store);
}

static void copy_add(struct copy *c, const struct world *w, unsigned item)
{
	const struct span entry = { w->item[item].bytes.data, w->item[item].bytes.used };
	struct position at;
	char origin[40];
	struct fault f;

	snprintf(origin, sizeof origin, "fne.example/%s", w->item[item].author);
	struct txn *t = must_begin(c->store, true);
	at.log = log_open(t, origin);
	assert_int_equal(log_append(t, at.log, &entry, 1, &at.index), 0);
	must_commit(t);
	if (index_add(c->index, at, entry, &f))
		fail_msg("%s", f.text);
}

/* The order in which the items of a world arrive. Returns their number, with repetitions. */
static unsigned arrange(const struct world *w, enum arrival arrival, unsigned *item)
{
	unsigned next[WORLD_LOGS] = { 0 }, count = 0;

	for (unsigned i = 0; arrival != ARRIVE_DELAYED && i < w->count; i++) {
		item[count++] = i;
		if (arrival == ARRIVE_REPEATED && dice(4) == 0)
			item[count++] = (unsigned)dice(i + 1);
	}
	for (unsigned i = count; arrival == ARRIVE_SHUFFLED && i > 1; i--) {
		const unsigned other = (unsigned)dice(i), kept = item[i - 1];
		item[i - 1] = item[other];
		item[other] = kept;
	}
	while (arrival == ARRIVE_DELAYED && count < w->count) {
		/* the first log comes when the others are there */
		const bool last = next[1] + next[2] + next[3] == 3 * w->count;
		const unsigned log = last ? 0 : 1 + (unsigned)dice(WORLD_LOGS - 1);
		for (unsigned piece = 1 + (unsigned)dice(40); piece > 0 && next[log] < w->count;
		     next[log]++) {
			if (strcmp(w->item[next[log]].author, world_author(log)) != 0)
				continue;
			item[count++] = next[log];
			piece--;
		}
	}
	return count;
}

/* Such a cell counts the entries that follow a hand-over in its log, so it depends on that log. */
static bool counts_changes(struct span key, struct span value)
{
	struct contribution cell;
	return cell_read(key, value, &cell) && cell.counter == COUNT_COVERAGE
	       && cell.detail == COVERAGE_CHANGED;
}

/* The rows of the counters. */
static struct buffer counters(struct store *s, bool has_same_logs)
{
	struct txn *t = must_begin(s, false);
	struct span key, value;
	struct walk walk;
	struct buffer b;

	buffer_init(&b, 1 << 24);
	walk_begin(&walk, t, TABLE_COUNTERS, (struct span){ NULL, 0 });
	while (walk_next(&walk, &key, &value)) {
		if (!has_same_logs && counts_changes(key, value))
			continue;
		write_span(&b, key);
		write_span(&b, value);
	}
	walk_end(&walk);
	txn_abort(t);
	assert_false(b.failed);
	return b;
}

static void must_equal(struct store *a, struct store *b, bool has_same_logs, const char *what,
		       unsigned seed)
{
	struct buffer left = counters(a, has_same_logs), right = counters(b, has_same_logs);

	assert_true(left.used > 0);
	if (left.used != right.used || memcmp(left.data, right.data, left.used) != 0)
		fail_msg("%s (seed %u): other counters, %zu and %zu bytes", what, seed, left.used,
			 right.used);
	buffer_clear(&left);
	buffer_clear(&right);
}

static void arrive(const char *what, enum arrival arrival)
{
	static unsigned item[2 * WORLD_EVENTS];
	static struct world w;
	const char *dir = scratch_create();
	struct fault f;

	for (unsigned seed = 0; seed < SEEDS; seed++) {
		struct copy first, second;
		dice_seed(9000 + seed);
		copy_open(&first, dir, 2 * seed);
		copy_open(&second, dir, 2 * seed + 1);
		world_begin(&w, first.store, 60 + 20 * seed);
		world_grow(&w, first.index, 300);
		fold(&first, true);
		const unsigned count = arrange(&w, arrival, item);
		for (unsigned i = 0; i < count; i++) {
			copy_add(&second, &w, item[i]);
			if (dice(30) == 0)
				fold(&second, false);
			if (dice(20) == 0)
				fold_beside(&second);
		}
		fold(&second, true);
		must_equal(first.store, second.store, arrival == ARRIVE_DELAYED, what, seed);
		assert_int_equal(figures_discard(second.store, &f), 0);
		fold(&second, true);
		must_equal(first.store, second.store, arrival == ARRIVE_DELAYED, "folded anew",
			   seed);
		world_end(&w);
		copy_close(&first);
		copy_close(&second);
	}
	scratch_remove(dir);
}

static void late_events_count_as_others(void **state)
{
	(void)state;
	arrive("late", ARRIVE_DELAYED);
}

static void repeated_events_count_once(void **state)
{
	(void)state;
	arrive("repeated", ARRIVE_REPEATED);
}

static void order_changes_nothing(void **state)
{
	(void)state;
	arrive("shuffled", ARRIVE_SHUFFLED);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(late_events_count_as_others),
		cmocka_unit_test(repeated_events_count_once),
		cmocka_unit_test(order_changes_nothing),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
