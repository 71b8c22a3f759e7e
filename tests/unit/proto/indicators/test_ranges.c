/* Laws of totals, on random devices: a hub's ranges contain what the events say in clear, and a
 * total stays the same if an odd device has another household. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "proto/base/array.h"
#include "proto/indicators/internal.h"
#include "proto/redaction/recipient.h"
#include "proto/wire/unpack.h"
#include "tests/unit/events.h"
#include "tests/unit/store_help.h"
#include "tests/unit/stories.h"

#define MONTHS 5
#define FIRST_MONTH MONTH_NUMBER(2023, 11)
#define PICK(...) \
	((const char *const[]){ \
		__VA_ARGS__ })[dice(sizeof(const char *[]){ __VA_ARGS__ } / sizeof(char *))]

/* --- devices --- */

struct household {
	const char *public, *department;
};

struct device {
	unsigned month;
	const char *type, *donor, *origin, *wipe, *mode, *details;
	bool is_declared, was_lent, is_withdrawn;
	struct household household;
};

static struct device some_device(void)
{
	return (struct device){
		FIRST_MONTH + (unsigned)dice(MONTHS),
		PICK("laptop", "laptop", "laptop", "laptop", "desktop", "smartphone", "screen", ""),
		PICK("company", "school"),
		PICK("31555", "31555", "46042"),
		PICK("success", "success", "success", "success", "failure"),
		PICK("donation", "donation", "donation", "solidarity_sale price=40",
		     "market_sale price=250", "loan"),
		PICK("", "priority_district=yes", "priority_district=no need=n-7f3a9c21",
		     "prescriber_type=ccas"),
		.is_declared = dice(8) > 0,
		.was_lent = dice(8) == 0,
		.household = { PICK("low_income", "low_income", "precarious", "everyone"),
			       PICK("31", "31", "31", "46", "82") },
	};
}

static void give(struct story *s, const char *mode, struct household h, const char *details)
{
	char pairs[300];
	snprintf(pairs, sizeof pairs,
		 LAPTOP "recipient_type=final_user mode=%s public=%s department=%s %s", mode,
		 h.public, h.department, details);
	story_tell(s, "envie", "made_available", pairs);
}

static struct story *live(const struct device *d)
{
	struct story *s = story_begin();
	char pairs[300];
	snprintf(pairs, sizeof pairs, LAPTOP "origin=external donor_type=%s origin_commune=%s%s%s",
		 d->donor, d->origin, *d->type ? " device_type=" : "", d->type);
	story_tell(s, "envie", "received", pairs);
	snprintf(pairs, sizeof pairs, LAPTOP "medium=S3Z9NB0K:ssd result=%s", d->wipe);
	story_tell(s, "envie", "data_erased", pairs);
	for (unsigned turn = !d->was_lent; turn < 2; turn++) {
		if (d->is_declared)
			story_tell(s, "envie", "refurbished_declared", LAPTOP);
		if (turn == 1)
			break;
		give(s, "loan", (struct household){ "everyone", "48" }, "");
		story_tell(s, "envie", "returned", LAPTOP "reason=loan_ended");
		story_tell(s, "envie", "data_erased", pairs);
	}
	give(s, d->mode, d->household, d->details);
	return s;
}

/* --- cells --- */

struct cells {
	unsigned count, room;
	struct contribution *at;
};

struct collecting {
	struct cells *to;
	unsigned month;          /* replaces that of the story, unless it is 0 */
	struct private_use *use; /* for each event of the story */
	int sign;
};

static void add_cell(struct cells *to, struct contribution c)
{
	ARRAY_MORE(to->at, to->count, to->room);
	to->at[to->count++] = c;
}

static void collect(void *ctx, const struct contribution *cell)
{
	const struct collecting *w = ctx;
	struct contribution c = *cell;
	c.month = w->month ? (uint16_t)w->month : c.month;
	if (w->use)
		private_use_add(&w->use[c.at->index], &c, w->sign);
	if (w->to)
		add_cell(w->to, c);
}

static void count(const struct life_input *input, unsigned events, struct collecting w)
{
	struct history h = history_of(input, events);
	lives_contribute(&h.lives, &h.parts,
			 &(struct contribution_sink){ .add = collect, .ctx = &w });
	history_clear(&h);
}

/* Counts a device in clear and as the log has it, and adds it to a total. Each may be NULL. Returns
 * the number of its hand-overs. */
static unsigned count_device(const struct device *d, struct cells *clear, struct cells *logged,
			     struct total *total)
{
	static struct private_use use[16];
	struct story *s = live(d);
	struct total ignored = {};
	unsigned hand_overs = 0;
	memset(use, 0, sizeof use);
	count(s->input, s->count, (struct collecting){ clear, d->month, use, 1 });
	for (unsigned i = 0; i < s->count; i++) {
		Trac__Event *e = (Trac__Event *)s->input[i].event;
		e->has_kept = recipient_is_told(e);
		recipient_hide(e, STAYS_PRICE);
	}
	count(s->input, s->count, (struct collecting){ logged, d->month, use, -1 });
	for (unsigned i = 0; i < sizeof use / sizeof *use; i++)
		hand_overs += total_add_use(total ? total : &ignored, &use[i]);
	total_clear(&ignored);
	story_end(s);
	return hand_overs;
}

static void write_total(struct total *total, const unsigned covered[MONTHS], struct buffer *out)
{
	Trac__CoveredMonth month[MONTHS], *list[MONTHS];
	Trac__HandOvers header = TRAC__HAND_OVERS__INIT;
	header.covered = list;
	header.has_month = true;
	for (unsigned i = 0; i < MONTHS; i++) {
		trac__covered_month__init(&month[i]);
		month[i].has_month = month[i].has_hand_overs = true;
		month[i].month = FIRST_MONTH + i;
		month[i].department = (char *)"31";
		month[i].hand_overs = covered[i];
		if (covered[i]) {
			list[header.n_covered++] = &month[i];
			header.month = month[i].month;
		}
	}
	*out = (struct buffer){ .max = ENTRY_SIZE_MAX };
	total_write(total, &header, out);
	total_clear(total);
}

static void hear(struct buffer *written, uint8_t number, struct cells *hub)
{
	uint8_t id[EVENT_ID_SIZE] = { number };
	Trac__Event *e = event_open((struct span){ written->data, written->used },
				    &(struct fault){});
	assert_non_null(e);
	e->has_id = e->has_time_ms = true;
	e->id = (ProtobufCBinaryData){ sizeof id, id };
	e->time_ms = SAMPLE_NOW_MS;
	e->commune = (char *)"31555";
	count(&(struct life_input){ .event = e, .author = "envie", .valid = true }, 1,
	      (struct collecting){ .to = hub });
	unpack_free(e);
	buffer_clear(written);
}

/* --- answers --- */

static int compare_cells(const void *left, const void *right)
{
	const struct contribution *a = left, *b = right;
	if (a->counter != b->counter)
		return b->counter - a->counter; /* COUNT_POOLED comes first. */
	return a->month != b->month ? a->month - b->month : a->detail - b->detail;
}

static void evaluate(struct cells *cells, const struct indicator_query *q, struct evaluation *e)
{
	const struct figures_query months = q->cells;
	*e = (struct evaluation){ q, .sum = figure_sum_create(q->by, q->by_count) };
	e->ranges = ranges_create(q, e->sum);
	qsort(cells->at, cells->count, sizeof *cells->at, compare_cells);
	for (const struct contribution *c = cells->at; c < cells->at + cells->count; c++) {
		const bool is_later = months.to_month && c->month > months.to_month;
		if (c->month < months.from_month || (is_later && c->counter != COUNT_POOLED))
			continue;
		if (c->counter == COUNT_COVERAGE)
			backlog_add_cell(&e->backlog, c);
		else if (RANGE_COUNTERS >> c->counter & 1)
			ranges_add_cell(e->ranges, c);
		else if (figures_asked(&q->cells, c))
			figure_sum_add(e->sum, c);
	}
	assert_int_equal(evaluation_finish(e, &(struct fault){}), 0);
}

static struct indicator_row find_row(const struct evaluation *e, const struct figure *g,
				     const char *group)
{
	for (unsigned i = 0; i < e->group_count; i++) {
		if (!strcmp(e->group[i].name, group))
			return figure_qualify(g, &e->group[i], &e->of_group[i]);
	}
	return (struct indicator_row){};
}

static struct indicator_query some_query(void)
{
	static const Trac__GroupBy by[] = { TRAC__GROUP_BY__BY_MONTH, TRAC__GROUP_BY__BY_YEAR,
					    TRAC__GROUP_BY__BY_TYPE, TRAC__GROUP_BY__BY_ORIGIN,
					    TRAC__GROUP_BY__BY_DESTINATION };
	struct indicator_query q = {};
	for (unsigned i = 0; i < sizeof by / sizeof *by && q.by_count < 2; i++) {
		if (dice(4) == 0)
			q.by[q.by_count++] = by[i];
	}
	q.cells.from_month = (uint16_t)(dice(2) ? 0 : FIRST_MONTH + dice(3));
	q.cells.to_month = (uint16_t)(dice(2) ? 0 : FIRST_MONTH + 2 + dice(3));
	snprintf(q.cells.origin, sizeof q.cells.origin, "%s", dice(6) ? "" : "31");
	snprintf(q.cells.destination, sizeof q.cells.destination, "%s", dice(6) ? "" : "46");
	return q;
}

/* At a hub, the group without a destination has the hand-overs whose destination it lacks. */
static bool is_comparable(const struct evaluation *hub, unsigned group, const struct figure *g)
{
	const bool by_destination = hub->along & ALONG_DESTINATION;
	return !(hub->along & ~g->narrowed) && !(g->narrowed & NEEDS_PEOPLE)
	       && (!by_destination || hub->of_group[group].has_destination);
}

struct tally_of_checks {
	unsigned exact, ranges;
};

static void check_rows(const struct evaluation *clear, const struct evaluation *hub,
		       struct tally_of_checks *checks)
{
	for (unsigned i = 0; i < hub->group_count; i++) {
		const char *group = hub->group[i].name;
		for (const struct figure *g = figures; g->id; g++) {
			const struct indicator_row told = find_row(hub, g, group);
			const struct indicator_row truth = find_row(clear, g, group);
			if (!is_comparable(hub, i, g) || told.value.status == FIGURE_UNKNOWN)
				continue;
			if (truth.numerator < told.value.number
			    || truth.numerator > told.value.at_most
			    || (g->denominator && truth.denominator != told.denominator))
				fail_msg("%s in \"%s\" is %lu/%lu, but the hub has %lu to %lu/%lu",
					 g->id, group, truth.numerator, truth.denominator,
					 told.value.number, told.value.at_most, told.denominator);
			checks->exact += truth.numerator && told.value.status == FIGURE_EXACT;
			checks->ranges += told.value.status == FIGURE_AT_LEAST;
		}
	}
}

static void check_answers(struct cells *clear, struct cells *hub, struct tally_of_checks *checks)
{
	for (unsigned i = 0; i < 12; i++) {
		const struct indicator_query q = some_query();
		struct evaluation truth, told;
		evaluate(clear, &q, &truth);
		evaluate(hub, &q, &told);
		check_rows(&truth, &told, checks);
		evaluation_clear(&truth);
		evaluation_clear(&told);
	}
}

/* --- the laws --- */

static void withdraw(const struct device *d, unsigned hand_overs, struct cells *hub)
{
	add_cell(hub, (struct contribution){ COUNT_COVERAGE, .month = (uint16_t)d->month,
					     .detail = COVERAGE_CHANGED, .department = "31",
					     .structure = "envie", .number = hand_overs });
}

/* A device waits, or is in a total of its month, or in one of two totals of several months. */
static void every_range_contains_the_truth(void **)
{
	enum { TOTALS = MONTHS + 2 };
	struct tally_of_checks checks = {};
	for (unsigned round = 0; round < 60; round++) {
		struct cells clear = {}, hub = {};
		struct total total[TOTALS] = {};
		unsigned covered[TOTALS][MONTHS] = {};
		for (unsigned i = 0; i < TOTALS; i++)
			total[i].is_detailed = dice(3) == 0;
		for (uint64_t left = 1 + dice(60); left > 0; left--) {
			struct device d = some_device();
			const unsigned month = d.month - FIRST_MONTH;
			const unsigned in = round % 2 && dice(2) ? MONTHS + (unsigned)dice(2)
								 : month;
			const bool waits = round % 3 == 0 && dice(6) == 0;
			d.is_withdrawn = round % 4 == 0 && !waits && dice(10) == 0;
			if (round % 5 == 0 && dice(10) == 0)
				d.household.public = "not_known";
			const unsigned n = count_device(&d, d.is_withdrawn ? nullptr : &clear,
							d.is_withdrawn ? nullptr : &hub,
							waits ? nullptr : &total[in]);
			covered[in][month] += waits ? 0 : n;
			if (d.is_withdrawn)
				withdraw(&d, n, &hub);
		}
		for (unsigned i = 0; i < TOTALS; i++) {
			struct buffer written;
			write_total(&total[i], covered[i], &written);
			hear(&written, (uint8_t)(1 + i), &hub);
		}
		if (clear.count)
			check_answers(&clear, &hub, &checks);
		free(clear.at);
		free(hub.at);
	}
	assert_true(checks.exact > 5000 && checks.ranges > 5000);
}

static bool has_same_total(const struct device *a, const struct device *b, unsigned count)
{
	struct buffer written[2];
	for (unsigned world = 0; world < 2; world++) {
		struct total total = {};
		unsigned covered[MONTHS] = {};
		for (const struct device *d = world ? b : a; d < (world ? b : a) + count; d++)
			covered[d->month - FIRST_MONTH] += count_device(d, nullptr, nullptr,
									&total);
		write_total(&total, covered, &written[world]);
	}
	const bool is_same = span_equal((struct span){ written[0].data, written[0].used },
					(struct span){ written[1].data, written[1].used });
	buffer_clear(&written[0]);
	buffer_clear(&written[1]);
	return is_same;
}

static bool can_count(const struct device *d)
{
	return d->is_declared && *d->type && strcmp(d->type, "screen") != 0
	       && !strcmp(d->wipe, "success");
}

static bool is_market_sale(const struct device *d)
{
	return !strncmp(d->mode, "market", 6);
}

/*
 * The logs have nothing of the households, so a hub cannot tell two worlds with the same total
 * apart. Any two devices that can count may swap their households, whatever the log shows of them.
 * Any other device may have any household.
 */
static void a_total_does_not_tell_which_household_has_a_device(void **)
{
	enum { DEVICES = 12 };
	unsigned swaps = 0, changes = 0;
	for (unsigned round = 0; round < 300; round++) {
		struct device real[DEVICES], other[DEVICES];
		for (unsigned i = 0; i < DEVICES; i++)
			real[i] = other[i] = some_device();
		if (!can_count(&real[0])) {
			other[0].household = some_device().household;
			changes++;
		} else if (can_count(&real[1])
			   && is_market_sale(&real[0]) == is_market_sale(&real[1])) {
			other[0].household = real[1].household;
			other[1].household = real[0].household;
			swaps++;
		}
		assert_true(has_same_total(real, other, DEVICES));
	}
	assert_true(swaps > 30 && changes > 30);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_range_contains_the_truth),
		cmocka_unit_test(a_total_does_not_tell_which_household_has_a_device),
	};
	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
