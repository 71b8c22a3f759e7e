/* Finished figures, by the code that trac indicators is answered with. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/indicators/indicators.h"
#include "cli/core/output/clock.h"
#include "cli/sql/batch.h"
#include "proto/event/commune.h"
#include "store/derived/coverage.h"

/* Each way to group figures that has a view. By months, they are summed year by year: a sum has
 * FIGURE_GROUPS_MAX groups at most. */
static const struct grouping {
	const char *name;
	unsigned count;
	Trac__GroupBy by[2];
} grouping[] = {
	{ "", 0, { 0 } },
	{ "year", 1, { TRAC__GROUP_BY__BY_YEAR } },
	{ "month", 1, { TRAC__GROUP_BY__BY_MONTH } },
	{ "department", 1, { TRAC__GROUP_BY__BY_DEPARTMENT } },
	{ "year,region", 2, { TRAC__GROUP_BY__BY_YEAR, TRAC__GROUP_BY__BY_REGION } },
	{ "year,department", 2, { TRAC__GROUP_BY__BY_YEAR, TRAC__GROUP_BY__BY_DEPARTMENT } },
	{ "year,member", 2, { TRAC__GROUP_BY__BY_YEAR, TRAC__GROUP_BY__BY_STRUCTURE } },
	{ "month,department", 2, { TRAC__GROUP_BY__BY_MONTH, TRAC__GROUP_BY__BY_DEPARTMENT } },
};

static bool is_by_place(const struct grouping *how)
{
	return how->count == 1 && how->by[0] == TRAC__GROUP_BY__BY_DEPARTMENT;
}

static unsigned along(const struct grouping *how)
{
	unsigned bits = how->count > 1 || is_by_place(how) ? ALONG_WORKSHOP : 0;
	return bits | (how->count && !is_by_place(how) ? ALONG_TIME : 0);
}

static void write_place(struct copy *to, const struct grouping *how, const char *group)
{
	char name[GROUP_NAME_SIZE];
	snprintf(name, sizeof name, "%s", group);
	char *const bar = strchr(name, GROUP_SEPARATOR);
	if (bar)
		*bar = '\0';
	copy_text(to, how->name);
	copy_text(to, is_by_place(how) ? "" : name);
	copy_text(to, is_by_place(how) ? name : bar ? bar + 1 : "");
}

static void write_group(struct copy *to, const struct grouping *how,
			const struct figure_group *group, const struct group_backlog *open)
{
	char text[NUMBER_TEXT];
	for (const struct figure *g = figures; g->id; g++) {
		const uint64_t under = figure_denominator(g, group->measure);
		const Trac__Figure row = { .id = (char *)g->id,
			.numerator = group->measure[g->numerator], .denominator = under };
		const struct qualified q = figure_qualify(g, row.numerator, open);
		struct shown shown = shown_figure(&row);
		if (g->narrowed & (NEEDS_PEOPLE | NEEDS_NAME) ||
		    !figure_has_row(g, group->measure, along(how), how->count > 0, &q))
			continue;
		shown_qualify(&shown, &q);
		write_place(to, how, group->name);
		copy_text(to, g->id);
		copy_text(to, *shown_plain(&shown, text) ? text : NULL);
		copy_number(to, row.numerator);
		if (shown.divided)
			copy_number(to, under);
		else
			copy_text(to, NULL);
		copy_text(to, figure_status_name(q.status));
		copy_number(to, q.unattributed);
		copy_end(to);
	}
}

/* year: only of this one; 0: of all. years, unless it is NULL, gets a bit for each year from 2000
 * on that is a group. */
static int write_sum(struct batch *b, const struct grouping *how, unsigned year, uint64_t *years,
		     const struct backlog *backlog, struct fault *f)
{
	const struct figures_query query = { .from_month = (uint16_t)(year * 12),
		.to_month = (uint16_t)(year ? year * 12 + 11 : 0) };
	const struct breakdown asked = coverage_breakdown(&query, how->by, how->count);
	struct figure_sum *sum = figure_sum_create(how->by, how->count);
	const struct figure_group *group = NULL;
	struct figure_frame frame;
	unsigned count = 0;
	if (!sum)
		return fault_set(f, FAULT_FULL, "out of memory while computing the indicators");
	standing_frame(b->held->registry, b->txn, b->today, &frame);
	figure_sum_frame(sum, &frame);
	if (figures_sum(b->txn, &query, sum) < 0)
		fault_set(f, FAULT_IO, "cannot read the counters of the indicators");
	else
		group = figure_sum_finish(sum, &count, f);
	for (unsigned i = 0; group && i < count; i++) {
		const long of = strtol(group[i].name, NULL, 10) - 2000;
		const struct group_backlog open = breakdown_select(&asked, backlog, group[i].name);

		write_group(&b->rows[SQL_NEXT_FIGURE], how, &group[i], &open);
		if (years && of >= 0 && of < 64)
			*years |= UINT64_C(1) << of;
	}
	figure_sum_destroy(sum);
	return group ? 0 : -1;
}

int batch_figures(struct batch *b, struct fault *f)
{
	struct backlog backlog = { .count = 0 };
	uint64_t years = 0;
	int rc = coverage_read_hand_overs(b->txn, &(struct figures_query){ 0 }, &backlog, f);
	backlog_drop_reported(&backlog);
	if (rc == 0)
		rc = coverage_read_silent(b->txn, b->held->registry, "", NULL, clock_now_ms(),
					  &backlog, f);
	for (unsigned i = 0; rc == 0 && i < sizeof grouping / sizeof *grouping; i++) {
		const struct grouping *how = &grouping[i];
		const bool by_month = how->count && how->by[0] == TRAC__GROUP_BY__BY_MONTH;
		if (!by_month)
			rc = write_sum(b, how, 0, strcmp(how->name, "year") ? NULL : &years,
				       &backlog, f);
		for (unsigned year = 0; by_month && rc == 0 && year < 64; year++) {
			if (years >> year & 1)
				rc = write_sum(b, how, 2000 + year, NULL, &backlog, f);
		}
	}
	backlog_clear(&backlog);
	b->figures = rc == 0;
	return rc;
}

void batch_workshops(struct batch *b)
{
	const struct registry *r = b->held->registry;
	struct copy *const to = &b->rows[SQL_WORKSHOP];
	for (unsigned i = 0; i < registry_count(r); i++) {
		const struct member *m = registry_member(r, i);
		char department[4];
		commune_department(m->commune, department);
		copy_text(to, m->name);
		copy_text(to, m->title);
		copy_text(to, m->structure);
		copy_text(to, m->commune);
		copy_text(to, department);
		copy_text(to, department_name(department));
		copy_text(to, department_region(department));
		copy_text(to, m->revoked_from == REVOKED_NEVER ? "f" : "t");
		copy_end(to);
	}
}

int indicators_send(PGconn *to, const char *home, struct fault *f)
{
	struct copy rows;
	unsigned number = 0;
	if (copy_open(&rows, home, f) < 0)
		return -1;
	for (const struct figure *g = figures; g->id; g++) {
		copy_number(&rows, ++number);
		copy_text(&rows, g->id);
		copy_text(&rows, g->label);
		copy_text(&rows, g->label_fr);
		copy_text(&rows, unit_name(g->unit));
		copy_text(&rows, g->formula);
		copy_text(&rows, g->formula_fr);
		copy_end(&rows);
	}
	int rc = database_run(to, "begin; delete from indicator", f);
	if (rc == 0)
		rc = database_copy(to, "indicator", &rows, f);
	if (rc == 0)
		rc = database_run(to, "commit", f);
	copy_close(&rows);
	return rc;
}
