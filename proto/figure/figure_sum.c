/* Sums cells into measures. */
#include "proto/figure/figure_sum.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/base/limits.h"
#include "proto/event/event.h"
#include "proto/figure/stated.h"
#include "proto/figure/sum.h"

static bool is_of_place(Trac__GroupBy by)
{
	return by == TRAC__GROUP_BY__BY_MONTH || by == TRAC__GROUP_BY__BY_QUARTER ||
	       by == TRAC__GROUP_BY__BY_YEAR || by == TRAC__GROUP_BY__BY_DEPARTMENT ||
	       by == TRAC__GROUP_BY__BY_REGION;
}

struct figure_sum *figure_sum_create(const Trac__GroupBy *by, unsigned count)
{
	struct figure_sum *s = calloc(1, sizeof *s);
	assert(count <= FIGURE_DIMENSIONS_MAX);
	if (!s)
		return NULL;
	s->carbon.grams = -1;
	for (int type = 0; type < DONOR_WORDS; type++)
		s->donor_word[type] = word_of(&trac__donor_type__descriptor, type, false);
	s->by_place = true;
	for (unsigned i = 0; i < count; i++) {
		s->by[s->by_count++] = by[i];
		s->by_place = s->by_place && is_of_place(by[i]);
	}
	return s;
}

void figure_sum_ask(struct figure_sum *s, const struct figure *g)
{
	s->asked = true;
	s->source |= figure_source(g);
}

unsigned figure_sum_source(const struct figure_sum *s)
{
	return s->asked ? s->source : ~0u;
}

void figure_sum_frame(struct figure_sum *s, const struct figure_frame *frame)
{
	s->frame = *frame;
}

void figure_sum_destroy(struct figure_sum *s)
{
	if (!s)
		return;
	free(s->group);
	free(s->point);
	free(s->name);
	free(s->structure);
	hashtable_clear(&s->by_point);
	hashtable_clear(&s->by_name);
	hashtable_clear(&s->by_group);
	free(s);
}

enum figure_detail figure_sum_detail(const struct figure_sum *s)
{
	const unsigned source = figure_sum_source(s);
	enum figure_detail detail = source & SOURCE_STRUCTURES ? DETAIL_STRUCTURE : DETAIL_NONE;
	if (source & (SOURCE_PARTIES | SOURCE_PUBLICS))
		return DETAIL_ALL;
	for (unsigned i = 0; i < s->by_count; i++) {
		const Trac__GroupBy by = s->by[i];
		if (by == TRAC__GROUP_BY__BY_STRUCTURE)
			detail = DETAIL_STRUCTURE;
		if (by == TRAC__GROUP_BY__BY_PARTY || by == TRAC__GROUP_BY__BY_ORIGIN ||
		    by == TRAC__GROUP_BY__BY_DESTINATION || by == TRAC__GROUP_BY__BY_PUBLIC ||
		    by == TRAC__GROUP_BY__BY_DONOR_TYPE)
			return DETAIL_ALL;
	}
	return detail;
}

/* --- points --- */

static void days_add(struct figure_sum *s, uint32_t group, enum point_kind kind, unsigned days,
		     uint64_t number)
{
	struct point *at = figure_point(s, group, kind, days);
	if (at)
		at->a += number;
}

/* Whether the points are all parties, and those of a group come together: cells are in the order of
 * months and départements. */
static bool are_parties_in_order(const struct figure_sum *s)
{
	const unsigned others = SOURCE_STRUCTURES | 1u << COUNT_DELAY | 1u << COUNT_STOCK |
				1u << COUNT_STATED;
	return !(figure_sum_source(s) & others) && s->by_count == 2 &&
	       s->by[0] == TRAC__GROUP_BY__BY_MONTH && s->by[1] == TRAC__GROUP_BY__BY_DEPARTMENT;
}

/* Counts a party in a group once. */
static void party_add(struct figure_sum *s, uint32_t group, enum point_kind kind, enum measure of,
		      const char *name)
{
	const struct point *last = s->point_count ? &s->point[s->point_count - 1] : NULL;
	if (last && (last->group != group || last->kind != kind) && are_parties_in_order(s)) {
		/* the last group is counted, and what is small is fast */
		hashtable_cut(&s->by_point, 0);
		s->point_count = 0;
	}
	const unsigned before = s->point_count;
	figure_point(s, group, kind, figure_name(s, name));
	s->group[group].measure[of] += s->point_count - before;
}

/* The sums of a structure in a group; NULL: it failed. */
static struct structure_sum *structure_of(struct figure_sum *s, uint32_t group, const char *name)
{
	struct point *at = figure_point(s, group, POINT_STRUCTURE, figure_name(s, name));
	if (!at)
		return NULL;
	if (at->a)
		return &s->structure[at->a - 1];
	if (!ARRAY_MORE(s->structure, s->structure_count, s->structure_room)) {
		s->failed = SUM_NO_MEMORY;
		return NULL;
	}
	s->structure[s->structure_count] = (struct structure_sum){ 0 };
	at->a = ++s->structure_count;
	return &s->structure[at->a - 1];
}

/* --- cells --- */

/* The factor of a cell. Neighbours mostly have the same one. */
static int64_t carbon_of(struct figure_sum *s, const struct contribution *c)
{
	if (c->counter != COUNT_DISTRIBUTED && c->counter != COUNT_FURTHER)
		return -1;
	if (c->device_type != s->carbon.device_type || c->month != s->carbon.month) {
		s->carbon.device_type = c->device_type;
		s->carbon.month = c->month;
		s->carbon.grams = carbon_factor(c->device_type, c->month, NULL);
	}
	return s->carbon.grams;
}

static void measures_keep(const uint64_t *measure, struct structure_sum *out)
{
	static const enum measure kept[KEPT_COUNT] = {
		[KEPT_SOLIDARITY] = MEASURE_SOLIDARITY, [KEPT_DISTRIBUTED] = MEASURE_DISTRIBUTED,
		[KEPT_GOAL_KNOWN] = MEASURE_GOAL_KNOWN, [KEPT_GIVEN_HERE] = MEASURE_GIVEN_HERE,
		[KEPT_REFURBISHED] = MEASURE_REFURBISHED, [KEPT_COST] = MEASURE_COST_ALL,
		[KEPT_TECHNICAL] = MEASURE_COST_TECHNICAL, [KEPT_MINUTES] = MEASURE_WORK_MINUTES,
	};
	for (unsigned i = 0; i < KEPT_COUNT; i++)
		out->of[i] = measure[kept[i]];
}

/* Adds a cell to its group, and what it changed there to its structure. */
static void structure_add(struct figure_sum *s, struct figure_group *g,
			  const struct contribution *c)
{
	struct structure_sum *to = structure_of(s, (uint32_t)(g - s->group), c->structure);
	struct structure_sum before, after;
	if (!to)
		return;
	measures_keep(g->measure, &before);
	measure_cell(c, carbon_of(s, c), g->measure);
	measures_keep(g->measure, &after);
	for (unsigned i = 0; i < KEPT_COUNT; i++)
		to->of[i] += after.of[i] - before.of[i];
}

/* A party is a name, or the type of a donor who is not named. */
static enum measure donor_measure(const struct figure_sum *s, const char *party)
{
	for (unsigned type = 0; type < DONOR_WORDS; type++) {
		const char *word = s->donor_word[type];
		if (word && *word == *party && !strcmp(word, party))
			return MEASURE_DONOR_TYPES;
	}
	return MEASURE_DONORS;
}

/* Keeps what medians and numbers of parties are drawn from. */
static void points_keep(struct figure_sum *s, uint32_t group, const struct contribution *c)
{
	const bool parties = figure_sum_source(s) & SOURCE_PARTIES && *c->party;
	if (parties && c->counter == COUNT_COLLECTED)
		party_add(s, group, POINT_DONOR, donor_measure(s, c->party), c->party);
	if (parties && (c->counter == COUNT_DISTRIBUTED || c->counter == COUNT_STATED)) {
		char code[PARTY_MAX + 1];
		prescriber_code(c->party, code);
		party_add(s, group, POINT_PRESCRIBER, MEASURE_PRESCRIBERS, code);
	}
	if (c->counter == COUNT_DELAY)
		days_add(s, group, POINT_DELAY, c->detail, c->number);
	if (c->counter == COUNT_STOCK)
		days_add(s, group, POINT_STOCK, stock_days(c, s->frame.today), c->number);
}

void figure_sum_add(struct figure_sum *s, const struct contribution *c)
{
	struct figure_group *g = s->failed ? NULL : figure_group_of(s, c);
	if (!g)
		return;
	if ((figure_sum_source(s) & SOURCE_STRUCTURES) &&
	    (c->counter == COUNT_DISTRIBUTED || c->counter == COUNT_REFURBISHED ||
	     c->counter == COUNT_COST || c->counter == COUNT_STATED))
		structure_add(s, g, c);
	else
		measure_cell(c, carbon_of(s, c), g->measure);
	points_keep(s, (uint32_t)(g - s->group), c);
}

static int group_compare(const void *left, const void *right)
{
	const struct figure_group *a = left, *b = right;
	return strcmp(a->name, b->name);
}

static bool is_ordered(const struct figure_sum *s)
{
	for (unsigned i = 1; i < s->group_count; i++) {
		if (strcmp(s->group[i - 1].name, s->group[i].name) > 0)
			return false;
	}
	return true;
}

static void failed_say(const struct figure_sum *s, struct fault *f)
{
	static const char less[] = "request one indicator, or narrow the request with --from, "
				   "--to, --department or --member";
	if (s->failed == SUM_GROUPS)
		fault_set(f, FAULT_LIMIT, "the requested indicators have more than %d groups, "
					  "which is the limit: %s",
			  FIGURE_GROUPS_MAX,
			  less);
	else if (s->failed == SUM_POINTS)
		fault_set(f, FAULT_LIMIT, "the requested indicators cover too many donors, "
					  "referring organisations and durations (over %d in "
					  "total): %s",
					  FIGURE_POINTS_MAX, less);
	else
		fault_set(f, FAULT_LIMIT, "not enough memory to add up the indicators: %s", less);
}

static void never_below_0(uint64_t *sum, unsigned count)
{
	for (unsigned i = 0; i < count; i++)
		sum[i] = (int64_t)sum[i] < 0 ? 0 : sum[i];
}

const struct figure_group *figure_sum_finish(struct figure_sum *s, unsigned *count,
					     struct fault *f)
{
	assert(s && count);
	/* a sum of nothing has a group as well */
	if (!s->failed && s->group_count == 0)
		figure_group_of(s, NULL);
	if (s->failed) {
		failed_say(s, f);
		return NULL;
	}
	/* a device came back, and its workshop has not stated that yet */
	for (unsigned i = 0; i < s->group_count; i++)
		never_below_0(s->group[i].measure, MEASURE_COUNT);
	for (unsigned i = 0; i < s->structure_count; i++)
		never_below_0(s->structure[i].of, KEPT_COUNT);
	figure_finish(s);
	/* one figure by month and département is in order: groups are large to move */
	if (!is_ordered(s))
		qsort(s->group, s->group_count, sizeof *s->group, group_compare);
	*count = s->group_count;
	return s->group;
}
