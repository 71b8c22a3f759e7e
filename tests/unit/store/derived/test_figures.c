/* Tests of stored figures: they equal a fold of all events, in any order and with any slices. */
/* cost: light short */
#include "store/derived/derived.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <cmocka.h>

#include "proto/event/event.h"
#include "proto/verdict/verdict.h"
#include "proto/wire/unpack.h"
#include "store/counters/counters.h"
#include "store/counters/internal.h"
#include "tests/short.h"
#include "tests/unit/events_help.h"
#include "tests/unit/store_help.h"
#include "tests/unit/stories.h"

static struct world w;
/* Entries of the last log from this index on are revoked. */
static uint64_t revoked_from;

static bool author(void *ctx, const char *origin, uint64_t index, char *name)
{
	(void)ctx;
	assert_memory_equal(origin, "fne.example/", 12);
	strcpy(name, origin + 12);
	return strcmp(name, world_author(WORLD_LOGS - 1)) != 0 || index < revoked_from;
}

static const struct figures_rules rules = { .author = author };

static bool is_asked(const struct figures_query *q, const struct contribution *c)
{
	return (!q->from_month || c->month >= q->from_month) &&
	       (!q->to_month || c->month <= q->to_month) &&
	       (!*q->area || strcmp(q->area, c->department) == 0) &&
	       (!*q->structure || strcmp(q->structure, c->structure) == 0);
}

static struct contribution counted[20000];
static unsigned counted_count;

static void keep(void *ctx, const struct contribution *c)
{
	(void)ctx;
	assert_in_range(counted_count, 0, 19999);
	counted[counted_count++] = *c;
}

/* Computes the expected figures with one fold of all events. */
static void fold_all(void)
{
	static const struct contribution_sink sink = { keep, NULL, NULL };
	static struct life_input input[WORLD_EVENTS];
	unsigned count = 0;

	for (unsigned i = 0; i < w.count; i++) {
		char origin[40], name[64];
		/* announcements do not count and cause no ambiguity */
		if (!w.item[i].event ||
		    w.item[i].event->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED)
			continue;
		snprintf(origin, sizeof origin, "fne.example/%s", w.item[i].author);
		input[count++] = (struct life_input){
			.event = w.item[i].event,
			.author = w.item[i].author,
			.index = w.item[i].at.index,
			.valid = author(NULL, origin, w.item[i].at.index, name),
		};
	}
	struct history h = history_of(input, count);
	counted_count = 0;
	lives_contribute(&h.lives, &h.parts, &sink);
	history_clear(&h);
}

/* All groups and measures as text. */
static char *told(struct figure_sum *sum)
{
	const struct figure_group *group;
	unsigned count = 0;
	struct buffer b;
	struct fault f;

	buffer_init(&b, 1 << 20);
	group = figure_sum_finish(sum, &count, &f);
	if (!group)
		fail_msg("%s", f.text);
	for (unsigned i = 0; i < count; i++) {
		write_format(&b, "[%s]", group[i].name);
		for (unsigned k = 1; k < MEASURE_COUNT; k++)
			write_format(&b, " %llu", (unsigned long long)group[i].measure[k]);
		write_format(&b, "\n");
	}
	write_u8(&b, 0);
	figure_sum_destroy(sum);
	return (char *)b.data;
}

/* The dimensions of a case; 0: none. */
struct grouped {
	unsigned count;
	Trac__GroupBy by[FIGURE_DIMENSIONS_MAX];
};

static char *brute(const struct figures_query *q, const struct grouped *g)
{
	struct figure_sum *sum = figure_sum_create(g->by, g->count);

	for (unsigned k = 0; k < counted_count; k++) {
		if (is_asked(q, &counted[k]))
			figure_sum_add(sum, &counted[k]);
	}
	return told(sum);
}

static char *asked(struct store *s, const struct figures_query *q, const struct grouped *g)
{
	struct figure_sum *sum = figure_sum_create(g->by, g->count);
	struct txn *t = must_begin(s, false);

	assert_int_equal(figures_sum(t, q, NULL, sum), 0);
	txn_abort(t);
	return told(sum);
}

struct one_sum {
	uint64_t sum;
	unsigned count;
};

static void total_add(void *ctx, const struct contribution *c, struct position at,
		      uint64_t value)
{
	struct one_sum *to = ctx;

	(void)c;
	assert_in_range(at.log, 1, WORLD_LOGS);
	to->sum += value;
	to->count++;
}

/* Sums what explains a figure, in parts of random size. */
static struct one_sum listed(struct txn *t, const struct figures_query *q, const struct figure *g)
{
	struct counted_place place = { 0 };
	struct one_sum total = { 0 };
	const struct counted_sink sink = { .tell = total_add, .ctx = &total };
	struct fault f;

	do {
		assert_int_equal(figures_counted(t, q, g, 20000, 1 + (unsigned)dice(90), &place,
						 &sink, &f), 0);
	} while (place.size > 0);
	return total;
}

/* Asks for each figure alone: that gives what a sum of all gives, and the list of its devices adds
 * up to it. */
static void lists_are_figures(struct store *s, const struct figures_query *q)
{
	struct figure_sum *all = figure_sum_create(NULL, 0);
	struct txn *t = must_begin(s, false);
	unsigned count;
	struct fault f;

	assert_int_equal(figures_sum(t, q, NULL, all), 0);
	const uint64_t *measure = figure_sum_finish(all, &count, &f)->measure;
	for (const struct figure *g = figures; g->id; g++) {
		struct figure_sum *one = figure_sum_create(NULL, 0);
		figure_sum_ask(one, g);
		assert_int_equal(figures_sum(t, q, NULL, one), 0);
		const uint64_t *alone = figure_sum_finish(one, &count, &f)->measure;
		if (alone[g->numerator] != measure[g->numerator] ||
		    alone[g->denominator] != measure[g->denominator])
			fail_msg("%s differs when asked for alone", g->id);
		figure_sum_destroy(one);
		if (figure_listed(g, &f) < 0)
			continue;
		const struct one_sum total = listed(t, q, g);
		if (g->unit != UNIT_DAYS && total.sum != measure[g->numerator])
			fail_msg("%s: %llu, but the list has %llu", g->id,
				 (unsigned long long)measure[g->numerator],
				 (unsigned long long)total.sum);
	}
	txn_abort(t);
	figure_sum_destroy(all);
}

static void check(struct store *s)
{
	static const struct figures_query query[] = {
		{ 0 }, { 0 }, { 0 }, { 0 }, { 0 }, { 0 }, { 0 },
		{ .area = "31" }, { .area = "2A" }, { .area = "974" },
		{ .structure = "w0" }, { .structure = "w3" }, { .structure = "nobody" },
		{ .from_month = 2023 * 12 + 11 }, { .to_month = 2023 * 12 + 11 },
		{ .from_month = 2024 * 12, .to_month = 2024 * 12, .structure = "w1",
		  .area = "69" },
	};

	static const struct grouped group[] = {
		{ 0 }, { 1, { TRAC__GROUP_BY__BY_MONTH } }, { 1, { TRAC__GROUP_BY__BY_REGION } },
		{ 1, { TRAC__GROUP_BY__BY_DONOR_TYPE } },
		{ 2, { TRAC__GROUP_BY__BY_MONTH, TRAC__GROUP_BY__BY_DEPARTMENT } },
		{ 2, { TRAC__GROUP_BY__BY_PUBLIC, TRAC__GROUP_BY__BY_STRUCTURE } },
		{ 3, { TRAC__GROUP_BY__BY_YEAR, TRAC__GROUP_BY__BY_TYPE,
		       TRAC__GROUP_BY__BY_PARTY } },
	};

	fold_all();
	for (unsigned i = 0; i < sizeof query / sizeof *query; i++) {
		const struct grouped *by = &group[i < 7 ? i : 0];
		char *got = asked(s, &query[i], by), *want = brute(&query[i], by);
		lists_are_figures(s, &query[i]);
		if (strcmp(got, want) != 0)
			fail_msg("query %u:\n%s\ninstead of\n%s", i, got, want);
		free(got);
		free(want);
	}
}

/* The sum of all cells for collected devices. */
static uint64_t collected_in(struct store *s)
{
	struct figure_sum *sum = figure_sum_create(NULL, 0);
	struct txn *t = must_begin(s, false);
	unsigned count;
	struct fault f;

	assert_int_equal(figures_sum(t, &(struct figures_query){ 0 }, NULL, sum), 0);
	txn_abort(t);
	uint64_t n = figure_sum_finish(sum, &count, &f)->measure[MEASURE_COLLECTED];
	assert_int_equal(count, 1);
	figure_sum_destroy(sum);
	return n;
}

static void catch_up(struct figures *g, unsigned max)
{
	int64_t left = 1, before = INT64_MAX;
	struct fault f;

	while (left > 0) {
		left = figures_catch_up(g, max, &f);
		if (left < 0)
			fail_msg("%s", f.text);
		assert_true(left < before);
		before = left;
	}
}

static unsigned rows(struct store *s, enum table table)
{
	struct span key, value;
	struct walk walk;
	unsigned n = 0;

	struct txn *t = must_begin(s, false);
	walk_begin(&walk, t, table, (struct span){ NULL, 0 });
	while (walk_next(&walk, &key, &value))
		n++;
	walk_end(&walk);
	txn_abort(t);
	return n;
}

static void figures_equal_one_fold(void **state)
{
	const char *dir = scratch_create();
	uint64_t total = 0;
	struct fault f;
	(void)state;

	for (unsigned seed = 0; seed < (is_short_run ? 2 : 8); seed++) {
		char path[4200];
		snprintf(path, sizeof path, "%s/%u", dir, seed);
		assert_int_equal(mkdir(path, 0700), 0);
		struct store *s = must_open(path, STORE_WRITE);
		dice_seed(500 + seed);
		revoked_from = seed % 2 ? 60 : UINT64_MAX;
		world_begin(&w, s, 200 + 100 * seed);
		struct index *x = index_create(s, &f);
		struct figures *g = figures_create(s, x, rules);
		for (int round = 0; round < 12; round++) {
			world_grow(&w, x, 1 + (unsigned)dice(60));
			catch_up(g, 1 + (unsigned)dice(70));
			if (dice(3) == 0)
				assert_int_equal(index_flush(x, &f), 0);
			check(s);
			if (round != 6)
				continue;
			figures_destroy(g);
			index_destroy(x);
			store_close(s);
			s = w.store = must_open(path, STORE_WRITE);
			x = index_create(s, &f);
			g = figures_create(s, x, rules);
			check(s);
		}
		/* After a revocation, the figures are computed again in other slices. */
		revoked_from = 10;
		figures_rules_changed(g);
		catch_up(g, 1000);
		check(s);
		total += counted_count;
		figures_destroy(g);
		figures_destroy(NULL);
		index_destroy(x);
		world_end(&w);
		store_close(s);
	}
	printf("%d counted\n", (int)total);
	assert_true(total > (is_short_run ? 125 : 500));
	scratch_remove(dir);
}

/* A device with more events than a fold accepts does not count, no matter when it grew. */
static void too_large_counts_nothing(void **state)
{
	const char *dir = scratch_create();
	struct store *s = must_open(dir, STORE_WRITE);
	Trac__Identifier serial = TRAC__IDENTIFIER__INIT, *list[1] = { &serial };
	Trac__Collected collected = TRAC__COLLECTED__INIT;
	Trac__Event e = TRAC__EVENT__INIT;
	uint8_t id[EVENT_ID_SIZE] = { 0 };
	struct position at = { 0 };
	struct buffer b;
	struct fault f;
	(void)state;

	revoked_from = UINT64_MAX;
	serial.has_kind = 1;
	serial.kind = TRAC__IDENTIFIER_KIND__SERIAL;
	serial.value = "5CG1234XYZ";
	serial.maker = "HP";
	e.has_id = e.has_time_ms = 1;
	e.id = (ProtobufCBinaryData){ EVENT_ID_SIZE, id };
	e.time_ms = 1700000000000;
	e.device = list;
	e.n_device = 1;
	e.body_case = TRAC__EVENT__BODY_COLLECTED;
	e.collected = &collected;
	struct index *x = index_create(s, &f);
	struct figures *g = figures_create(s, x, rules);
	buffer_init(&b, ENTRY_SIZE_MAX);
	for (int i = 0; i < LOOKUP_EVENTS_MAX + 200;) {
		int next = i < 10 ? 10 : i < LOOKUP_EVENTS_MAX ? LOOKUP_EVENTS_MAX : i + 100;
		struct txn *t = must_begin(s, true);
		at.log = log_open(t, "fne.example/w0");
		for (; i < next; i++) {
			put_u64(id + 8, (uint64_t)i);
			buffer_reset(&b);
			pack(&e, &b);
			struct span entry = { b.data, b.used };
			log_append(t, at.log, &entry, 1, &at.index);
		}
		must_commit(t);
		assert_int_equal(index_add(x, at, (struct span){ b.data, b.used }, &f), 0);
		catch_up(g, 10000);
		assert_int_equal(collected_in(s), i <= LOOKUP_EVENTS_MAX);
	}
	assert_int_equal(rows(s, TABLE_COUNTERS), 0);
	buffer_clear(&b);
	figures_destroy(g);
	index_destroy(x);
	store_close(s);
	scratch_remove(dir);
}

static uint64_t apply_stated(struct txn *t, int64_t number, int sign)
{
	struct contribution c = {
		.counter = COUNT_STATED, .month = 24300, .number = (uint64_t)number,
	};
	struct tally tally = { 0 };
	struct span key, value;
	struct walk walk;
	uint64_t sum = 0;

	tally_add(&tally, &c, (struct position){ 1, 0 }, sign);
	tally_sort(&tally);
	struct summaries summaries = { 0 };
	tally_apply(&tally, t, &summaries);
	summaries_write(&summaries, t);
	tally_clear(&tally);
	assert_false(txn_failed(t));
	walk_begin(&walk, t, TABLE_COUNTERS, (struct span){ (const uint8_t[]){ COUNT_STATED }, 1 });
	while (walk_next(&walk, &key, &value))
		sum += get_u64(value.data);
	walk_end(&walk);
	return sum;
}

static void the_longest_cell_fits_its_key(void **state)
{
	struct contribution c = { .counter = COUNT_DISTRIBUTED, .public = 1, .origin = "971",
				  .destination = "974", .number = 1 }, read;
	struct tally tally = { 0 };
	(void)state;
	memset(c.structure, 'w', MEMBER_NAME_MAX);
	memset(c.party, 'p', PARTY_MAX);
	agreement_key("SIEG", c.agreement);
	tally_add(&tally, &c, (struct position){ 1, 0 }, 1);
	assert_true(change_read(tally.change, &read));
	assert_string_equal(read.agreement, c.agreement);
	tally_clear(&tally);
}

static void a_stated_sum_may_take_back(void **state)
{
	const char *dir = scratch_create();
	struct store *s = must_open(dir, STORE_WRITE);
	struct txn *t = must_begin(s, true);

	(void)state;
	assert_int_equal(apply_stated(t, 3, 1), 3);
	assert_int_equal(apply_stated(t, -1, 1), 2);
	assert_int_equal(apply_stated(t, -1, -1), 3);
	assert_int_equal(apply_stated(t, 3, -1), 0);
	txn_abort(t);
	store_close(s);
	scratch_remove(dir);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_stated_sum_may_take_back),
		cmocka_unit_test(the_longest_cell_fits_its_key),
		cmocka_unit_test(figures_equal_one_fold),
		cmocka_unit_test(too_large_counts_nothing),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
