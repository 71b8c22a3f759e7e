/* Finished figures, by the code that trac indicators is answered with. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/indicators/indicators.h"
#include "cli/core/output/clock.h"
#include "cli/sql/batch.h"
#include "proto/calendar/commune.h"
#include "store/counters/counters.h"

/* Each way to group figures that has a view. By months, they are summed year by year: a sum has
 * FIGURE_POINTS_MAX points at most. */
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

/* Splits the name of a group into the columns `period` and `place`. */
static const char *split_group(const struct grouping *how, const char *group,
			       char period[GROUP_NAME_SIZE])
{
	const char *end = is_by_place(how) ? group : strchrnul(group, GROUP_SEPARATOR);
	snprintf(period, GROUP_NAME_SIZE, "%.*s", (int)(end - group), group);
	return end + (*end == GROUP_SEPARATOR);
}

/* Changes with anything that decides the rows of a group. */
static uint64_t group_hash(const struct evaluation *e, unsigned group)
{
	uint64_t hash = hash_text(TRAC_VERSION);
	struct indicator_row row;
	for (const struct figure *g = figures; g->id; g++) {
		if (!evaluation_row(e, g, group, &row))
			continue;
		const uint64_t part[] = { (uint64_t)(g - figures) << 8 | row.value.status,
					  row.numerator, row.denominator, row.value.number,
					  row.value.unattributed, row.value.at_most };
		for (size_t i = 0; i < sizeof part / sizeof *part; i++)
			hash = hash_number(hash ^ part[i]);
	}
	return hash;
}

static void write_group(struct batch *b, const struct grouping *how, const struct evaluation *e,
			unsigned group)
{
	struct copy *const to = &b->rows[SQL_FIGURE];
	char text[NUMBER_TEXT], period[GROUP_NAME_SIZE], name[3 * GROUP_NAME_SIZE];
	const char *place = split_group(how, e->group[group].name, period);
	struct indicator_row row;
	snprintf(name, sizeof name, "%s|%s|%s", how->name, period, place);
	if (!batch_renews_block(b, name, 0, group_hash(e, group)))
		return;
	for (const struct figure *g = figures; g->id; g++) {
		if (!evaluation_row(e, g, group, &row))
			continue;
		struct shown shown = shown_figure(&(Trac__Figure){ .id = (char *)g->id,
			.numerator = row.numerator, .denominator = row.denominator });
		shown_qualify(&shown, &row.value);
		copy_text(to, how->name);
		copy_text(to, period);
		copy_text(to, place);
		copy_text(to, g->id);
		copy_text(to, *shown_plain(&shown, text) ? text : NULL);
		copy_number(to, row.value.number);
		if (shown.divided)
			copy_number(to, row.denominator);
		else
			copy_text(to, NULL);
		copy_text(to, figure_status_name(row.value.status));
		copy_number(to, row.value.unattributed);
		copy_text(to, *shown_at_most(&shown, text) ? text : NULL);
		copy_end(to);
	}
}

/* year: only of this one; 0: of all. years, unless it is NULL, gets a bit for each year from 2000
 * on that is a group. */
static int write_sum(struct batch *b, const struct grouping *how, unsigned year, uint64_t *years,
		     struct fault *f)
{
	const struct counters_source source = { b->txn, b->txn, b->held->registry,
						.now_ms = clock_now_ms() };
	const struct indicator_query query = {
		.cells = { .from_month = (uint16_t)MONTH_NUMBER(year, 1),
			   .to_month = (uint16_t)(year ? MONTH_NUMBER(year, 12) : 0) },
		.by_count = how->count, .by = { how->by[0], how->by[1] },
	};
	struct evaluation e;
	const int rc = counters_evaluate(&source, &query, &e, f);
	for (unsigned i = 0; rc == 0 && i < e.group_count; i++) {
		const long of = strtol(e.group[i].name, NULL, 10) - 2000;
		write_group(b, how, &e, i);
		if (years && of >= 0 && of < 64)
			*years |= UINT64_C(1) << of;
	}
	evaluation_clear(&e);
	return rc;
}

int batch_figures(struct batch *b, struct fault *f)
{
	uint64_t years = 0;
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < sizeof grouping / sizeof *grouping; i++) {
		const struct grouping *how = &grouping[i];
		const bool by_month = how->count && how->by[0] == TRAC__GROUP_BY__BY_MONTH;
		if (!by_month)
			rc = write_sum(b, how, 0, strcmp(how->name, "year") ? NULL : &years, f);
		for (unsigned year = 0; by_month && rc == 0 && year < 64; year++) {
			if (years >> year & 1)
				rc = write_sum(b, how, 2000 + year, NULL, f);
		}
	}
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
