/*
 * How long the figures take at a hub that holds the events of 397 workshops.
 *
 *	figures seed DIR EVENTS    makes a store of so many events
 *	figures fold DIR           counts them
 *	figures ask DIR [FIGURE]   asks for each figure by month and département, and lists devices;
 *	                           or asks for one alone, to profile it
 *
 *	figures page DIR           makes the first page of a hub: what tracd tells, and the HTML
 *
 * Prints "key value" lines.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include "daemon/common/ipc.h"
#include "daemon/indicators/internal.h"
#include "daemon/ledger/internal.h"
#include "daemon/pages/pages.h"
#include "proto/base/limits.h"
#include "store/derived/counted.h"
#include "tests/bench/measure.h"
#include "tests/bench/seeding.h"

#define SEED 7
#define FIRST_DAY 19358                      /* 2023-01-01 */
#define ROUNDS 5
#define ROUNDS_OF_ONE 100
/* Devices of one reply: daemon/indicators/answers.c */
#define PART 4096

static bool author(void *ctx, const char *origin, uint64_t index, char *name)
{
	(void)ctx;
	(void)index;
	strcpy(name, strchr(origin, '/') + 1);
	return true;
}

/* Processor time, so that other programs of the machine do not count. */
static int64_t worked_ns(void)
{
	struct timespec t;
	clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &t);
	return t.tv_sec * INT64_C(1000000000) + t.tv_nsec;
}

static void must(int rc, const struct fault *f)
{
	if (rc < 0)
		die("%s", f->text);
}

/* --- seed --- */

struct open_store {
	struct store *store;
	struct index *index;
};

static struct open_store store_of(const char *dir)
{
	struct fault f = { 0 };
	struct open_store s = { .store = store_open(dir, STORE_WRITE, &f) };

	s.index = s.store ? index_create(s.store, &f) : NULL;
	if (!s.index)
		die("%s", f.text);
	return s;
}

static void store_done(struct open_store *s)
{
	index_destroy(s->index);
	store_close(s->store);
}

static void index_one(void *ctx, struct position at, struct span entry)
{
	struct index *x = ctx;
	struct fault f = { 0 };

	must(index_add(x, at, entry, &f), &f);
	if (index_tail(x) > INDEX_TAIL_MAX / 2)
		must(index_flush(x, &f), &f);
}

static void seed(const char *dir, uint64_t events)
{
	static const struct country four_years = { FIRST_DAY, 4 * 365 };
	struct fault f = { 0 };

	mkdir(dir, 0700);
	struct open_store s = store_of(dir);
	const struct seeding all = {
		&four_years, SEED, "fne.example", s.store, index_one, s.index,
	};
	seeding_run(&all, events);
	must(index_flush(s.index, &f), &f);
	store_done(&s);
}

static uint64_t entries(struct store *s)
{
	struct fault f = { 0 };
	struct txn *t = txn_begin(s, false, &f);
	uint64_t all = 0;

	for (uint32_t log = 1, last = log_last(t); log <= last; log++)
		all += log_size(t, log);
	txn_abort(t);
	return all;
}

/* Counts all devices anew. */
static void fold(const char *dir)
{
	const struct figures_rules rules = { .author = author };
	struct fault f = { 0 };
	struct open_store s = store_of(dir);
	struct figures *g = figures_create(s.store, s.index, rules);
	const int64_t start = worked_ns();
	int64_t left;

	must(figures_drop(g, &f), &f);
	while ((left = figures_catch_up(g, 16384, &f)) > 0)
		;
	must((int)left, &f);
	tell("fold.us_per_event",
	     (double)(worked_ns() - start) / 1000 / (double)entries(s.store));
	figures_destroy(g);
	store_done(&s);
}

/* --- ask --- */

/* Milliseconds for a figure, in so many groups. */
static double ask(struct store *s, const struct figure *g, const Trac__GroupBy *by, unsigned count,
		  int rounds)
{
	const struct figures_query all = { .from_month = 0 };
	double best = 1e9;
	unsigned groups;
	struct fault f = { 0 };

	for (int i = 0; i < rounds; i++) {
		const int64_t start = worked_ns();
		struct txn *t = txn_begin(s, false, &f);
		struct figure_sum *sum = figure_sum_create(by, count);
		if (g)
			figure_sum_ask(sum, g);
		must(figures_sum(t, &all, sum), &f);
		if (!figure_sum_finish(sum, &groups, &f))
			fprintf(stderr, "%s: %s\n", g ? g->id : "all", f.text);
		figure_sum_destroy(sum);
		txn_abort(t);
		const double ms = (double)(worked_ns() - start) / 1e6;
		best = ms < best ? ms : best;
	}
	return best;
}

static void count_one(void *ctx, const struct contribution *c, struct position at, uint64_t value)
{
	(void)c;
	(void)at;
	*(uint64_t *)ctx += value;
}

/* Lists the devices of a month, part by part as tracd does. */
static void list(struct store *s, const struct figure *g)
{
	const uint16_t march = 2025 * 12 + 2;
	const struct figures_query month = { .from_month = march, .to_month = march };
	struct counted_place place = { 0 };
	uint64_t found = 0;
	const struct counted_sink sink = { .tell = count_one, .ctx = &found };
	struct samples part = { .count = 0 };
	const int64_t start = worked_ns();
	struct fault f = { 0 };

	do {
		const int64_t from = worked_ns();
		struct txn *t = txn_begin(s, false, &f);
		must(figures_counted(t, &month, g, 20000, PART, &place, &sink, &f), &f);
		txn_abort(t);
		samples_add(&part, worked_ns() - from);
	} while (place.size > 0);
	tell("list.ms", (double)(worked_ns() - start) / 1e6);
	tell("list.devices", (double)found);
	printf("list.part.");
	samples_tell(&part);
}

static void ask_for(const char *dir, const char *only)
{
	static const Trac__GroupBy by[] = {
		TRAC__GROUP_BY__BY_MONTH, TRAC__GROUP_BY__BY_DEPARTMENT,
	};
	char key[60];
	struct fault f = { 0 };
	struct store *s = store_open(dir, STORE_READ_ONLY, &f);

	if (!s)
		die("%s", f.text);
	struct txn *t = txn_begin(s, false, &f);
	tell("cells", (double)txn_rows(t, TABLE_COUNTERS));
	txn_abort(t);
	for (const struct figure *g = figures; g->id; g++) {
		if (only && strcmp(g->id, only) != 0)
			continue;
		snprintf(key, sizeof key, "%s.month_department.ms", g->id);
		tell(key, ask(s, g, by, 2, only ? ROUNDS_OF_ONE : ROUNDS));
	}
	if (!only) {
		tell("all.ms", ask(s, NULL, NULL, 0, ROUNDS));
		tell("all.month.ms", ask(s, NULL, by, 1, ROUNDS));
		list(s, figure_find("I03"));
	}
	store_close(s);
}

/* --- page --- */

/* What tracd-http keeps for all visitors while it is fresh. */
static void page_facts(struct indicators *n, struct facts_figures *out)
{
	struct samples took = { .count = 0 };
	struct fault f = { 0 };
	struct buffer b;

	buffer_init(&b, IPC_BYTES_MAX);
	for (int i = 0; i < ROUNDS; i++) {
		const int64_t start = worked_ns();
		buffer_reset(&b);
		must(indicators_write_public_facts(n, &b, &f), &f);
		samples_add(&took, worked_ns() - start);
	}
	if (b.failed || facts_figures_read((struct span){ b.data, b.used }, out))
		die("no facts for the page");
	buffer_clear(&b);
	printf("page.facts.");
	samples_tell(&took);
}

static void page_write(const struct facts_figures *facts, const char *query)
{
	struct choice choice;
	struct fault f = { 0 };
	struct buffer out;
	static const struct imprint nobody;
	const struct page p = {
		&out, true, "Hub", "./", "", GROUP_FIGURES | GROUP_DEVICES, &nobody,
	};

	buffer_init(&out, PAGE_BYTES_MAX);
	must(choice_read(query, NULL, &choice, &f), &f);
	page_home(&p, facts, &choice);
	if (out.failed)
		die("the page is too large");
	buffer_clear(&out);
}

static void page_ask(const char *dir)
{
	static const char *const query[] = { "", "department=82", "period=2025&department=82" };
	static const uint8_t key[KEY_SIZE];
	static const struct settings settings;
	static struct ledger l = { .settings = &settings };
	struct samples took = { .count = 0 };
	struct open_store s = store_of(dir);
	struct facts_figures facts;

	l.store = s.store;
	l.index = s.index;
	l.registry = registry_create("fne.example", key);
	struct indicators n = { .ledger = &l, .settings = &settings, .store = l.store,
				.registry = l.registry, .own = &l.own };
	page_facts(&n, &facts);
	for (int i = 0; i < ROUNDS_OF_ONE; i++) {
		const int64_t start = worked_ns();
		page_write(&facts, query[i % 3]);
		samples_add(&took, worked_ns() - start);
	}
	printf("page.html.");
	samples_tell(&took);
	facts_figures_clear(&facts);
	registry_destroy(n.registry);
	store_done(&s);
}

int main(int argc, char **argv)
{
	if (argc == 4 && !strcmp(argv[1], "seed"))
		seed(argv[2], number_of(argv[3]));
	else if (argc == 3 && !strcmp(argv[1], "fold"))
		fold(argv[2]);
	else if ((argc == 3 || argc == 4) && !strcmp(argv[1], "ask"))
		ask_for(argv[2], argv[3]);
	else if (argc == 3 && !strcmp(argv[1], "page"))
		page_ask(argv[2]);
	else
		die("usage: figures seed DIR EVENTS | figures fold DIR | figures ask DIR [FIGURE] | "
		    "figures page DIR");
	return 0;
}
