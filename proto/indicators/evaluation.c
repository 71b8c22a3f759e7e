/* Combines the groups of a sum with the backlog, and reads the rows of an answer. */
#include <stdlib.h>
#include <string.h>

#include "proto/indicators/internal.h"

static bool is_asked(const struct evaluation *e, const struct figure *g)
{
	const struct indicator_query *q = e->query;
	for (unsigned i = 0; i < q->figure_count; i++) {
		if (q->figure[i] == g)
			return true;
	}
	return q->figure_count == 0 && !(g->narrowed & (NEEDS_PEOPLE | NEEDS_NAME));
}

static bool is_time_or_place(Trac__GroupBy by)
{
	return by == TRAC__GROUP_BY__BY_YEAR || by == TRAC__GROUP_BY__BY_MONTH
	       || by == TRAC__GROUP_BY__BY_REGION || by == TRAC__GROUP_BY__BY_DEPARTMENT;
}

/* A group such as one item of costs does not show which workshops were active. */
bool evaluation_needs_total(const struct evaluation *e, struct indicator_query *total)
{
	*total = *e->query;
	total->by_count = 0;
	for (unsigned i = 0; i < e->query->by_count; i++) {
		if (is_time_or_place(e->query->by[i]))
			total->by[total->by_count++] = e->query->by[i];
	}
	bool is_needed = false;
	for (const struct figure *g = figures; g->id; g++)
		is_needed |= figure_optional_sum(g) >= 0 && is_asked(e, g);
	for (unsigned i = 0; i < e->query->by_count; i++)
		is_needed &= e->query->by[i] != TRAC__GROUP_BY__BY_STRUCTURE;
	return is_needed && !*e->query->cells.structure && !figure_sum_is_coarse(e->sum);
}

static const char *text_or_null(const char *text)
{
	return *text ? text : NULL;
}

/* Returns the total for the period and the place of a group, or else that group. */
static const struct figure_group *find_total(const struct indicator_query *q,
					     const struct figure_group *g,
					     const struct figure_group *total, unsigned count)
{
	char name[sizeof g->name] = "";
	const char *part = g->name;
	size_t used = 0;
	for (unsigned i = 0; count && i < q->by_count; i++) {
		const char *end = strchr(part, GROUP_SEPARATOR);
		const size_t size = end ? (size_t)(end - part) : strlen(part);
		if (is_time_or_place(q->by[i])) {
			const size_t separator = used && part[-1] == GROUP_SEPARATOR;
			memcpy(name + used, part - separator, size + separator);
			used += size + separator;
		}
		part += size + (end != NULL);
	}
	for (unsigned i = 0; i < count; i++) {
		if (!strcmp(total[i].name, name))
			return &total[i];
	}
	return g;
}

static bool is_by_device(const struct indicator_query *q)
{
	for (unsigned i = 0; i < q->by_count; i++) {
		if (q->by[i] == TRAC__GROUP_BY__BY_TYPE)
			return true;
	}
	return indicator_query_along(q) & ALONG_ORIGIN;
}

int evaluation_finish(struct evaluation *e, struct fault *f)
{
	const struct figures_query *s = &e->query->cells;
	const struct breakdown how = {
		.scope = { s->from_month, s->to_month, .area = text_or_null(s->area),
			   .structure = text_or_null(s->structure),
			   .destination = text_or_null(s->destination) },
		.by_count = e->query->by_count,
		.by = e->query->by,
		.is_by_device = is_by_device(e->query),
	};
	unsigned totals = 0;
	e->declared = e->ranges ? ranges_finish(e->ranges) : 0;
	const struct figure_group *total = e->total ? figure_sum_finish(e->total, &totals, f)
						    : NULL;
	e->group = e->total && !total ? NULL : figure_sum_finish(e->sum, &e->group_count, f);
	if (!e->group)
		return -1;
	e->of_group = calloc(e->group_count, sizeof *e->of_group);
	e->along = indicator_query_along(e->query);
	breakdown_prepare(&how, &e->backlog);
	e->open = backlog_select(&e->backlog, &how.scope);
	if (e->query->omits_statuses) /* Each group would read the whole backlog. */
		return 0;
	for (unsigned i = 0; i < e->group_count; i++) {
		const struct figure_group *g = find_total(e->query, &e->group[i], total, totals);
		struct group_backlog *to = &e->of_group[i];
		*to = breakdown_select(&how, &e->backlog, e->group[i].name);
		to->counts.is_silent |= e->large > 0;
		for (unsigned k = 0; k < OPTIONAL_SUMS; k++)
			to->is_partial[k] = g->recording[k] > 0 && g->recording[k] < g->active;
	}
	return 0;
}

bool evaluation_row(const struct evaluation *e, const struct figure *g, unsigned group,
		    struct indicator_row *out)
{
	const uint64_t *measure = e->group[group].measure;
	if (e->along & ~g->narrowed || !is_asked(e, g))
		return false;
	*out = figure_qualify(g, &e->group[group], &e->of_group[group]);
	const struct group_backlog *of = &e->of_group[group];
	const bool may_grow = out->value.at_most == NO_UPPER_END
				      ? out->value.unattributed
						|| out->value.status == FIGURE_AT_LEAST
				      : out->value.at_most > 0;
	/* A party may be a donor, and a public may be that of a request. */
	const bool is_of_users = !(of->has_party || of->has_public) || measure[MEASURE_DISTRIBUTED];
	const bool is_awaited = !e->query->omits_awaited && may_grow && is_of_users;
	return e->query->by_count == 0
	       || (!g->target && (out->numerator || out->denominator || is_awaited));
}

void evaluation_clear(struct evaluation *e)
{
	ranges_destroy(e->ranges);
	figure_sum_destroy(e->sum);
	figure_sum_destroy(e->total);
	backlog_clear(&e->backlog);
	free(e->of_group);
	*e = (struct evaluation){ 0 };
}
