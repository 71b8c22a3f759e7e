/* Reads the sums and the backlog that a question needs. */
#include <stdio.h>
#include <string.h>

#include "proto/calendar/commune.h"
#include "proto/event/event.h"
#include "proto/members/standalone.h"
#include "proto/wire/unpack.h"
#include "store/counters/internal.h"
#include "store/db/guard.h"
#include "store/validity/validity.h"
#include "store/watchlist/watchlist.h"

#define DAY_MS INT64_C(86400000)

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
	       unsigned counters, struct figure_sum *sum)
{
	struct contribution cell;
	struct cell_walk w;
	for (unsigned counter = 1; counter <= COUNTER_LAST; counter++) {
		if (!(counters & figure_sum_source(sum) & 1u << counter))
			continue;
		cell_walk_begin(&w, t, changes, (uint8_t)counter, q->from_month);
		while (next_cell(&w, q->to_month, &cell)) {
			if (figures_asked(q, &cell))
				figure_sum_add(sum, &cell);
		}
		cell_walk_end(&w);
	}
}

int figures_sum(struct txn *t, const struct figures_query *q, const struct tally *changes,
		struct figure_sum *sum)
{
	if (figure_sum_is_coarse(sum) && !*q->origin && !*q->destination && !q->has_agreement
	    && (!changes || changes->count == 0))
		summaries_sum(t, q, sum);
	else
		cells_sum(t, q, changes, ~0u, sum);
	return txn_failed(t) ? -1 : 0;
}

static struct figure_sum *read_sum(const struct counters_source *s, const struct evaluation *e,
				   const struct indicator_query *q)
{
	struct figure_sum *sum = figure_sum_create(q->by, q->by_count);
	if (!sum)
		return NULL;
	figure_sum_frame(sum, &e->frame);
	for (unsigned i = 0; i < q->figure_count; i++)
		figure_sum_ask(sum, q->figure[i]);
	figures_sum(s->counters, &q->cells, s->changes, sum);
	return sum;
}

/* --- the backlog --- */

/* Entries that are read from the end of a log. tracd writes a few each month. */
#define SEARCH_MAX 4096

/* A report that replaces an earlier one is followed by the correction of that one. */
static bool is_by_person(struct txn *t, struct position at, const Trac__Event *e)
{
	if (e->body_case != TRAC__EVENT__BODY_CORRECTED || at.index == 0)
		return e->body_case != TRAC__EVENT__BODY__NOT_SET;
	const ProtobufCBinaryData *id = &e->corrected->replacement;
	Trac__Event *before = event_stored(t, (struct position){ at.log, at.index - 1 });
	const bool is_of_report = before && before->hand_overs && id->len == EVENT_ID_SIZE
				  && before->id.len == id->len
				  && !memcmp(before->id.data, id->data, id->len);
	unpack_free(before);
	return !is_of_report;
}

/* The copy of a redacted event has the time of its original, so the search continues after it.
 * It then sets *may_change, because removing the original adds no entry to the log. */
static int64_t search_last(struct txn *t, uint32_t log, uint64_t size, bool *may_change)
{
	int64_t last_ms = 0;
	bool is_found = false;
	for (uint64_t back = 1; back <= size && back <= SEARCH_MAX && !is_found; back++) {
		const struct position at = { log, size - back };
		struct span entry;
		if (!log_entry(t, log, at.index, &entry) || !event_has_body(entry))
			continue;
		Trac__Event *e = event_open(entry, &(struct fault){ 0 });
		if (e && is_by_person(t, at, e)) {
			const int64_t ms = e->has_recorded_ms ? e->recorded_ms : e->time_ms;
			last_ms = ms > last_ms ? ms : last_ms;
			is_found = !e->has_erases;
			*may_change |= !is_found;
		}
		unpack_free(e);
	}
	return last_ms;
}

/* A ROW_LAST_EVENT has the size of its log, the time, and a guard. */
#define LAST_EVENT_SIZE 16

void coverage_note_log(struct txn *t, uint32_t log, uint64_t size)
{
	uint8_t room[4], value[LAST_EVENT_SIZE + GUARD_SIZE];
	const struct span key = log_key(room, ROW_LAST_EVENT, log);
	bool may_change = false;
	put_u64(value, size);
	put_u64(value + 8, (uint64_t)search_last(t, log, size, &may_change));
	if (may_change || !get_u64(value + 8))
		txn_delete(t, TABLE_DEVICES, key);
	else
		txn_put(t, TABLE_DEVICES, key, guard_put(key, value, LAST_EVENT_SIZE));
}

static int64_t last_in_log(struct txn *t, uint32_t log, uint64_t size)
{
	uint8_t key[4];
	struct span row;
	if (txn_get(t, TABLE_DEVICES, log_key(key, ROW_LAST_EVENT, log), &row)
	    && row.size == LAST_EVENT_SIZE + GUARD_SIZE && get_u64(row.data) == size)
		return (int64_t)get_u64(row.data + 8);
	return search_last(t, log, size, &(bool){ false });
}

int64_t coverage_last_recorded(struct txn *t, const struct member *m, const struct horizon_text *at)
{
	char origin[ORIGIN_MAX + 16];
	int64_t last_ms = 0;
	snprintf(origin, sizeof origin, "%s", m->origin);
	for (unsigned epoch = m->epoch; epoch > 0 && !last_ms; epoch--) {
		const struct horizon_log *then = at ? horizon_find(at, origin) : NULL;
		const uint32_t log = log_find(t, origin);
		if (log && (!at || then))
			last_ms = last_in_log(t, log, then ? then->size : log_size(t, log));
		char *suffix = strrchr(origin, '/');
		if (epoch > 2)
			snprintf(suffix, sizeof origin - (size_t)(suffix - origin), "/%u",
				 epoch - 1);
		else if (epoch == 2)
			*suffix = '\0';
	}
	return last_ms;
}

uint64_t coverage_private_hand_overs(struct txn *t, const char *member, unsigned first_month,
				     unsigned last_month)
{
	struct contribution c;
	struct cell_walk w;
	uint64_t count = 0;
	cell_walk_begin(&w, t, NULL, COUNT_COVERAGE, first_month);
	while (next_cell(&w, last_month, &c)) {
		if (c.detail < COVERAGE_MONTHLY && !strcmp(c.structure, member))
			count += c.number;
	}
	cell_walk_end(&w);
	return count;
}

uint64_t coverage_unreported(struct txn *t, const char *member)
{
	struct contribution c;
	struct cell_walk w;
	uint64_t total = 0;
	int64_t balance = 0; /* A report covers only the hand-overs of its own month. */
	cell_walk_begin(&w, t, NULL, COUNT_COVERAGE, 0);
	for (unsigned month = 0; next_cell(&w, 0, &c); month = c.month) {
		if (c.month != month) {
			total += balance > 0 ? (uint64_t)balance : 0;
			balance = 0;
		}
		if (c.detail <= COVERAGE_MONTHLY && !strcmp(c.structure, member))
			balance += c.detail == COVERAGE_MONTHLY ? -(int64_t)c.number
								: (int64_t)c.number;
	}
	cell_walk_end(&w);
	return total + (balance > 0 ? (uint64_t)balance : 0);
}

/* Returns true for the cell of an early report that a later one will extend. A workshop's own rows
 * are always complete, and a snapshot or an answer to a workshop is the same in all versions. */
static bool is_unfinished(const struct counters_source *s, const struct figures_query *q,
			  const struct contribution *c)
{
	if (c->detail != COVERAGE_MONTHLY || s->changes || s->snapshot || q->stated_by
	    || c->month < report_month_at(s->now_ms))
		return false;
	const struct member *m = registry_by_name(s->registry, c->structure);
	return m && member_may_link(m);
}

/* The backlog of a snapshot covers all months, because a publication asks for one year at a
 * time. */
static void read_hand_overs(const struct counters_source *s, const struct figures_query *q,
			    struct backlog *out)
{
	struct contribution c;
	struct cell_walk w;
	cell_walk_begin(&w, s->counters, s->changes, COUNT_COVERAGE,
			s->snapshot ? 0 : q->from_month);
	while (next_cell(&w, s->snapshot ? 0 : q->to_month, &c)) {
		if (c.detail < COVERAGE_MONTHLY || !q->stated_by
		    || !strcmp(q->stated_by, c.structure))
			backlog_add_cell(out, &c);
		if (is_unfinished(s, q, &c))
			backlog_mark_unfinished(out, &c);
	}
	cell_walk_end(&w);
}

/* Counts the workshops, and adds the silent ones to the backlog. */
static void read_workshops(const struct counters_source *s, struct evaluation *e)
{
	for (unsigned i = 0; i < registry_count(s->registry); i++) {
		const struct member *m = registry_member(s->registry, i);
		const bool is_workshop = m->role == TRAC__ROLE__WORKSHOP;
		char department[4];
		if (!is_workshop && (s->snapshot || !is_standalone(m->origin)))
			continue;
		const uint32_t log = log_find(s->logs, m->origin);
		e->frame.workshops++;
		e->frame.reporting += m->epoch > 1
				      || (s->snapshot ? horizon_find(s->snapshot, m->origin) != NULL
						      : log && log_size(s->logs, log) > 0);
		if (!is_workshop || !member_may_link(m) || (s->self && !strcmp(m->name, s->self)))
			continue;
		commune_department(m->commune, department);
		backlog_add_workshop(&e->backlog, m->name, department,
				     coverage_last_recorded(s->logs, m, s->snapshot), s->now_ms);
	}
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
	read_hand_overs(s, &q->cells, &out->backlog);
	read_workshops(s, out);
	contest_visit_open(s->logs, s->registry, add_fork,
			   &(struct fork_reading){ s->snapshot, &out->backlog });
	out->sum = read_sum(s, out, q);
	struct indicator_query total;
	const bool needs_total = out->sum && evaluation_needs_total(out, &total);
	out->total = needs_total ? read_sum(s, out, &total) : NULL;
	if (!out->sum || (needs_total && !out->total))
		return fault_set(f, FAULT_FULL, "not enough memory for the indicators");
	if (txn_failed(s->counters) || txn_failed(s->logs))
		return fault_set(f, FAULT_IO, "cannot read the counters of the indicators");
	return evaluation_finish(out, f);
}
