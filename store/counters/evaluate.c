/* Reads the sums and the backlog that a question needs. */
#include <string.h>

#include "proto/calendar/civil.h"
#include "proto/calendar/commune.h"
#include "proto/members/standalone.h"
#include "store/counters/internal.h"
#include "store/validity/validity.h"
#include "store/watchlist/watchlist.h"

/* --- sums --- */

/* Reads the next cell up to a month, or up to the end if that is 0. */
static bool next_cell(struct cell_walk *w, unsigned to_month, struct contribution *cell)
{
	struct span key, value;
	while (cell_walk_next(w, &key, &value)) {
		if (cell_read(key, value, cell))
			return !to_month || cell->month <= to_month;
	}
	return false;
}

void cells_sum(struct txn *t, const struct figures_query *q, const struct tally *changes,
	       unsigned counters, struct figure_sum *sum, struct ranges *ranges)
{
	struct contribution cell;
	struct cell_walk w;
	counters &= figure_sum_source(sum) & ~(ranges ? 1u << COUNT_POOLED : RANGE_COUNTERS);
	for (unsigned counter = 1; counter <= COUNTER_LAST; counter++) {
		if (!(counters & 1u << counter))
			continue;
		cell_walk_begin(&w, t, changes, (uint8_t)counter, q->from_month);
		while (next_cell(&w, q->to_month, &cell)) {
			const bool is_of_range = RANGE_COUNTERS & 1u << counter;
			if (is_of_range && figures_asked_of(q, &cell))
				ranges_add_cell(ranges, &cell);
			else if (!is_of_range && figures_asked(q, &cell))
				figure_sum_add(sum, &cell);
		}
		cell_walk_end(&w);
	}
}

static void read_pooled_totals(struct txn *t, const struct figures_query *q, struct ranges *ranges)
{
	struct contribution cell;
	struct cell_walk w;
	cell_walk_begin(&w, t, NULL, COUNT_POOLED, q->from_month);
	while (next_cell(&w, ranges_last_month(ranges), &cell)) {
		if (figures_asked_of(q, &cell))
			ranges_add_cell(ranges, &cell);
	}
	cell_walk_end(&w);
}

static bool summaries_suffice(const struct figures_query *q, const struct tally *changes,
			      const struct figure_sum *sum)
{
	return figure_sum_is_coarse(sum) && !*q->origin && !*q->destination && !q->has_agreement
	       && (!changes || changes->count == 0);
}

int figures_sum(struct txn *t, const struct figures_query *q, const struct tally *changes,
		struct figure_sum *sum)
{
	if (summaries_suffice(q, changes, sum))
		summaries_sum(t, q, sum, NULL, NULL);
	else
		cells_sum(t, q, changes, ~0u, sum, NULL);
	return txn_failed(t) ? -1 : 0;
}

static struct figure_sum *create_sum(const struct evaluation *e, const struct indicator_query *q)
{
	struct figure_sum *sum = figure_sum_create(q->by, q->by_count);
	figure_sum_frame(sum, &e->frame);
	for (unsigned i = 0; i < q->figure_count; i++)
		figure_sum_ask(sum, q->figure[i]);
	return sum;
}

/* --- the backlog --- */

void coverage_read_member(struct txn *t, const char *member, enum coverage end, struct backlog *out)
{
	const size_t size = strlen(member);
	struct contribution c;
	struct cell_walk w;
	struct span key, value;
	cell_walk_begin(&w, t, NULL, COUNT_COVERAGE, 0);
	while (cell_walk_next(&w, &key, &value)) {
		/* Most cells are of other members, and are not worth decoding. */
		if (key.size < CELL_FIXED + size || memcmp(key.data + CELL_FIXED, member, size) != 0
		    || !cell_read(key, value, &c))
			continue;
		if (c.detail < end && !strcmp(c.structure, member))
			backlog_add_cell(out, &c);
	}
	cell_walk_end(&w);
}

/* Adds the hand-overs and reports from a month on. The backlog of a snapshot covers all months,
 * because a publication asks for one year at a time. */
static void read_hand_overs(const struct counters_source *s, const struct figures_query *q,
			    struct backlog *out)
{
	struct contribution c;
	struct cell_walk w;
	cell_walk_begin(&w, s->counters, s->changes, COUNT_COVERAGE,
			s->snapshot ? 0 : q->from_month);
	while (next_cell(&w, s->snapshot ? 0 : q->to_month, &c)) {
		if (c.detail < COVERAGE_TOTAL || !q->stated_by
		    || !strcmp(q->stated_by, c.structure))
			backlog_add_cell(out, &c);
	}
	cell_walk_end(&w);
}

/* Counts the workshops, and adds the silent ones to the backlog. */
static void read_workshops(const struct counters_source *s, struct evaluation *e)
{
	struct last_events ends = { 0 };
	if (!s->snapshot)
		last_events_read(s->logs, &ends);
	for (unsigned i = 0; i < registry_count(s->registry); i++) {
		const struct member *m = registry_member(s->registry, i);
		const bool is_workshop = m->role == TRAC__ROLE__WORKSHOP;
		char department[4];
		if (!is_workshop && (s->snapshot || !is_standalone(m->origin)))
			continue;
		struct last_event end = last_events_find(&ends, m->origin);
		e->frame.workshops++;
		e->frame.reporting += m->epoch > 1
				      || (s->snapshot ? horizon_find(s->snapshot, m->origin) != NULL
						      : end.size > 0);
		if (!is_workshop || !member_may_link(m) || (s->self && !strcmp(m->name, s->self)))
			continue;
		commune_department(m->commune, department);
		if (!end.last_ms)
			end.last_ms = coverage_last_recorded(s->logs, m, s->snapshot);
		if (workshop_is_silent(end.last_ms, s->now_ms))
			backlog_add_silence(&e->backlog, m->name, department, end.last_ms,
					    last_entry_ms(s->logs, m, s->snapshot));
	}
	last_events_clear(&ends);
}

/* A month whose total matches its hand-overs changes no status of a question that the summaries can
 * answer, and they show which months those are. They do not show what a workshop may know of the
 * others' totals. */
static void read_sum_and_backlog(const struct counters_source *s, struct evaluation *e)
{
	const struct figures_query *q = &e->query->cells;
	const bool needs_cells = !summaries_suffice(q, s->changes, e->sum);
	const bool needs_all = needs_cells || s->snapshot || q->stated_by;
	if (figure_sum_source(e->sum) & RANGE_COUNTERS) {
		e->ranges = ranges_create(e->query, e->sum);
		read_pooled_totals(s->counters, q, e->ranges);
	}
	if (needs_cells)
		cells_sum(s->counters, q, s->changes, ~0u, e->sum, e->ranges);
	else
		summaries_sum(s->counters, q, e->sum, e->ranges, needs_all ? NULL : &e->backlog);
	if (needs_all)
		read_hand_overs(s, q, &e->backlog);
}

struct fork_reading {
	const struct horizon_text *snapshot;
	struct backlog *backlog;
};

/* A snapshot must give the same answer later. It was made during the doubt if it has exactly the
 * common entries. */
static void add_fork(void *ctx, const struct open_fork *fork)
{
	const struct fork_reading *r = ctx;
	const struct horizon_log *log = r->snapshot ? horizon_find(r->snapshot, fork->origin)
						    : NULL;
	char department[4];
	if (r->snapshot && (log ? log->size : 0) != fork->common)
		return;
	commune_department(fork->author->commune, department);
	backlog_add_fork(r->backlog, fork->author->name, department);
}

int counters_evaluate(const struct counters_source *s, const struct indicator_query *q,
		      struct evaluation *out, struct fault *f)
{
	*out = (struct evaluation){ .query = q, .frame.today = s->now_ms / DAY_MS };
	out->large = watch_count(s->counters, WATCH_LARGE, q->cells.structure);
	read_workshops(s, out);
	contest_visit_open(s->logs, s->registry, add_fork,
			   &(struct fork_reading){ s->snapshot, &out->backlog });
	out->sum = create_sum(out, q);
	read_sum_and_backlog(s, out);
	struct indicator_query total;
	const bool needs_total = evaluation_needs_total(out, &total);
	out->total = needs_total ? create_sum(out, &total) : NULL;
	if (out->total)
		figures_sum(s->counters, &total.cells, s->changes, out->total);
	if (txn_failed(s->counters) || txn_failed(s->logs))
		return fault_set(f, FAULT_IO, "cannot read the counters of the indicators");
	return evaluation_finish(out, f);
}
