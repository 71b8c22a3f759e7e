/* Collects the figures of the public pages: devices by month and département, and the published
 * counts of low-income households. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/indicators/internal.h"
#include "daemon/pages/choice.h"
#include "daemon/pages/facts.h"
#include "daemon/pages/html.h"
#include "proto/base/array.h"
#include "proto/base/hashtable.h"
#include "proto/calendar/commune.h"
#include "proto/event/event.h"
#include "store/counters/counters.h"

/* --- counting --- */

struct gathering {
	struct facts_row *row;
	struct hashtable known;    /* of row */
	unsigned count, room, now; /* now: the present month */
	struct backlog backlog;
	uint64_t large;
};

/* Returns the row of a group such as "2026-03|31". */
static struct facts_row *row_of(struct gathering *g, const char group[GROUP_NAME_SIZE])
{
	const unsigned month = month_read(group);
	const char *place = group + strlen("2026-03|");
	char department[4] = "";
	uint32_t code = 0;
	snprintf(department, sizeof department, "%.*s", (int)strcspn(place, "|"), place);
	memcpy(&code, department, 3);
	const uint64_t hash = hash_number((uint64_t)month << 32 | code);
	const uint32_t at = hashtable_find(&g->known, hash);
	if (at != HASHTABLE_END)
		return &g->row[at];
	ARRAY_MORE(g->row, g->count, g->room);
	hashtable_add(&g->known, hash);
	struct facts_row *r = &g->row[g->count++];
	*r = (struct facts_row){ .month = (uint16_t)month };
	memcpy(r->place, department, 3);
	return r;
}

/* Free g->row, g->known and g->backlog in any case. */
static int gather(const struct counters_source *s, struct gathering *g, struct fault *f)
{
	static const enum published_number shown[FACTS_NUMBERS] = {
		[FACTS_OUT] = PUBLISHED_GIVEN,           [FACTS_MADE] = PUBLISHED_MADE,
		[FACTS_COLLECTED] = PUBLISHED_COLLECTED, [FACTS_MADE_SURE] = PUBLISHED_MADE_SURE,
		[FACTS_WASTE] = PUBLISHED_WASTE,
	};
	struct indicator_query q = {
		.cells = { .from_month = PUBLIC_FIRST_MONTH, .to_month = (uint16_t)g->now },
		.by_count = 2,
		.by = { TRAC__GROUP_BY__BY_MONTH, TRAC__GROUP_BY__BY_DEPARTMENT },
		.omits_statuses = true,
	};
	struct evaluation e;
	for (unsigned i = FACTS_HOUSEHOLDS; i < FACTS_NUMBERS; i++)
		q.figure[q.figure_count++] = figure_find(published_figure[shown[i]].id);
	const int rc = counters_evaluate(s, &q, &e, f);
	for (unsigned i = 0; rc == 0 && i < e.group_count; i++) {
		const struct figure_group *from = &e.group[i];
		for (unsigned k = 0; k < q.figure_count; k++) {
			const uint64_t number = from->measure[q.figure[k]->numerator];
			struct facts_row *to = number ? row_of(g, from->name) : NULL;
			if (to)
				to->number[FACTS_HOUSEHOLDS + k] = (uint32_t)number;
		}
	}
	g->backlog = e.backlog;
	g->large = e.large;
	e.backlog = (struct backlog){ 0 };
	evaluation_clear(&e);
	return rc;
}

/* --- telling --- */

static void take_told(void *ctx, const struct household_told *t)
{
	struct gathering *g = ctx;
	struct facts_row r = { .month = t->month, .is_year = true };
	if (t->months != 12)
		return;
	memcpy(r.place, t->place, sizeof r.place);
	memcpy(r.number, t->of, sizeof t->of);
	ARRAY_MORE(g->row, g->count, g->room);
	g->row[g->count++] = r;
}

static int newest_first(const void *left, const void *right)
{
	const struct facts_row *a = left, *b = right;
	return (a->month < b->month) - (a->month > b->month);
}

static int gather_rows(const struct counters_source *s, const struct published_tables *published,
		       struct facts_figures *to, struct fault *f)
{
	struct gathering g = { .now = month_at(to->made_ms, 0) };
	struct households now = { .count = 0 };
	int rc = gather(s, &g, f) < 0 ? -1 : years_count(s, &now, f);
	to->told = (uint16_t)households_last(to->made_ms);
	if (rc == 0)
		years_tell(published, &now, to->threshold, take_told, &g);
	/* leaves out what the pages do not show, and the oldest years if there is too much */
	if (g.count > 1)
		qsort(g.row, g.count, sizeof *g.row, newest_first);
	if (g.count > FACTS_ROWS_MAX)
		to->since = (uint16_t)(g.row[FACTS_ROWS_MAX].month / 12 + 1);
	while (g.count > 0
	       && (g.row[g.count - 1].month < FIRST_MONTH
		   || g.row[g.count - 1].month < MONTH_NUMBER(to->since, 1)))
		g.count--;
	to->omits_devices = g.large > 0;
	to->row = g.row;
	to->count = g.count;
	to->backlog = g.backlog;
	hashtable_clear(&g.known);
	households_clear(&now);
	return rc;
}

/* --- who reports --- */

static void take_workshops(const struct indicator_task *task, struct txn *t,
			   struct facts_figures *to)
{
	const struct indicators *self = task->indicators;
	const unsigned members = registry_count(self->registry);
	to->workshop = calloc(members + 1, sizeof *to->workshop);
	for (unsigned i = 0; i < members && to->workshops < FACTS_WORKSHOPS_MAX; i++) {
		const struct member *m = registry_member(self->registry, i);
		struct facts_workshop *w = &to->workshop[to->workshops];
		if (m->role != TRAC__ROLE__WORKSHOP || !member_may_link(m))
			continue;
		to->workshops++;
		w->last_ms = coverage_last_recorded(t, m, NULL);
		commune_department(m->commune, w->department);

		to->reporting += w->last_ms > 0 || m->epoch > 1;
		const int64_t since_ms = w->last_ms ? w->last_ms : m->admitted_ms;
		const char *title = i < task->titles.count ? task->titles.at[i] : m->title;
		if (since_ms <= to->made_ms - FACTS_SILENT_MS)
			snprintf(w->title, sizeof w->title, "%s", *title ? title : m->name);
		/* a clock that is ahead does not make the figures newer than they are */
		if (w->last_ms > to->newest_ms && w->last_ms <= to->made_ms)
			to->newest_ms = w->last_ms;
	}
}

int public_facts_prepare(struct indicator_task *task)
{
	return years_read(task->indicators, &task->published, &task->fault);
}

int public_facts_write(struct indicator_task *task, struct ledger *ledger)
{
	const struct counters_source *s = &task->source;
	const struct member *me = registry_by_name(s->registry, ledger_settings(ledger)->member);
	const uint64_t lack = cells_lack(ledger_index(ledger), s->logs);
	struct fault *f = &task->fault;
	struct facts_figures g = {
		.made_ms = s->now_ms,
		.own = ledger_own_log(ledger)->keeps_own_scope,
		.threshold = (uint16_t)ledger_settings(ledger)->publish_threshold,
		.waiting = lack > UINT32_MAX ? UINT32_MAX : (uint32_t)lack,
	};
	if (me && *me->region)
		snprintf(g.region, sizeof g.region, "R%s", me->region);
	const int rc = gather_rows(s, &task->published, &g, f);
	if (rc == 0)
		take_workshops(task, s->logs, &g);
	if (rc == 0)
		facts_figures_write(&g, &task->call->reply);
	facts_figures_clear(&g);
	return rc;
}
