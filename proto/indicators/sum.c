/* Converts cells to terms, and adds terms to the measures of their groups. */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/base/keyed_hash.h"
#include "proto/indicators/internal.h"

/* --- terms --- */

static_assert(TERM_FIRST_COLUMN + SUM_COUNT <= TERM_FIRST_POINT, "points come last");

/* A hash loses its highest bits, so that the key cannot wrap around. */
static struct term term_of(enum point_kind kind, uint64_t value, uint64_t count)
{
	const uint64_t point = (value << POINT_KIND_BITS | kind) & INT64_MAX;
	return (struct term){ TERM_FIRST_POINT + point, count };
}

static enum point_kind donor_kind(const char *party)
{
	for (int type = 0; type <= TRAC__DONOR_TYPE__DONOR_ASSOCIATION; type++) {
		const char *word = word_of(&trac__donor_type__descriptor, type, false);
		if (word && *word == *party && !strcmp(word, party))
			return POINT_DONOR_TYPE;
	}
	return POINT_DONOR;
}

static unsigned write_range_terms(const struct contribution *c, struct term *out)
{
	uint64_t trait[TRAIT_COUNT] = { 0 };
	unsigned count = 0;
	if (c->counter == COUNT_HIDDEN)
		traits_add(c, trait);
	for (unsigned i = 0; i < TRAIT_COUNT; i++) {
		if (trait[i])
			out[count++] = (struct term){ TERM_FIRST_TRAIT + i, trait[i] };
	}
	if (c->counter == COUNT_TOTAL && c->detail < SUM_COUNT)
		out[count++] = (struct term){ TERM_FIRST_COLUMN + c->detail, c->number };
	return count;
}

static unsigned write_terms(const struct contribution *c, uint64_t presence, bool with_party,
			    struct term *out)
{
	if (RANGE_COUNTERS >> c->counter & 1)
		return write_range_terms(c, out);
	const bool is_hand_over = c->counter == COUNT_DISTRIBUTED || c->counter == COUNT_FURTHER;
	uint64_t measure[MEASURE_COUNT] = { c->counter <= COUNT_STOCK ? presence : 0 };
	char code[PARTY_MAX + 1];
	unsigned count = 0;
	measure_cell(c, is_hand_over ? carbon_factor(c->device_type, c->month, NULL) : -1, measure);
	for (unsigned i = 0; i < MEASURE_COUNT; i++) {
		if (measure[i])
			out[count++] = (struct term){ i, measure[i] };
	}
	if (c->counter == COUNT_DELAY || c->counter == COUNT_STOCK)
		out[count++] = term_of(c->counter == COUNT_DELAY ? POINT_DELAY : POINT_STOCK,
				       c->detail, c->number);
	if (!with_party || !*c->party)
		return count;
	if (c->counter == COUNT_COLLECTED) {
		out[count++] = term_of(donor_kind(c->party), hash_text(c->party), presence);
	} else if (c->counter == COUNT_DISTRIBUTED || c->counter == COUNT_STATED) {
		prescriber_code(c->party, code);
		out[count++] = term_of(POINT_PRESCRIBER, hash_text(code), presence);
	}
	return count;
}

unsigned cell_terms(const struct contribution *c, int presence, struct term out[CELL_TERMS_MAX])
{
	return write_terms(c, (uint64_t)(int64_t)presence, presence != 0, out);
}

/* --- the sum --- */

static bool is_of_place(Trac__GroupBy by)
{
	return by == TRAC__GROUP_BY__BY_MONTH || by == TRAC__GROUP_BY__BY_QUARTER
	       || by == TRAC__GROUP_BY__BY_YEAR || by == TRAC__GROUP_BY__BY_DEPARTMENT
	       || by == TRAC__GROUP_BY__BY_REGION;
}

struct figure_sum *figure_sum_create(const Trac__GroupBy *by, unsigned count)
{
	assert(count <= FIGURE_DIMENSIONS_MAX);
	struct figure_sum *s = calloc(1, sizeof *s);
	s->seed = keyed_hash_text("");
	s->by_place = true;
	for (unsigned i = 0; i < count; i++) {
		s->by[s->by_count++] = by[i];
		s->by_place &= is_of_place(by[i]);
	}
	return s;
}

void figure_sum_destroy(struct figure_sum *s)
{
	if (!s)
		return;
	free(s->group);
	free(s->point);
	free(s->structure);
	hashtable_clear(&s->by_point);
	hashtable_clear(&s->by_group);
	free(s);
}

void figure_sum_ask(struct figure_sum *s, const struct figure *g)
{
	s->asked = true;
	s->source |= figure_source(g);
	/* These statuses depend on other measures. */
	if (s->source & 1u << COUNT_STATED)
		s->source |= RANGE_COUNTERS | 1u << COUNT_FURTHER | 1u << COUNT_REPEATED;
	if (g->numerator == MEASURE_WEIGHED_GRAMS)
		s->source |= 1u << COUNT_DISTRIBUTED | 1u << COUNT_STATED;
	if (figure_optional_sum(g) >= 0)
		s->source |= SOURCE_STRUCTURES | 1u << COUNT_COLLECTED | 1u << COUNT_REFURBISHED
			     | 1u << COUNT_DISTRIBUTED | 1u << COUNT_STATED | 1u << COUNT_COST
			     | 1u << COUNT_TRAINING;
}

unsigned figure_sum_source(const struct figure_sum *s)
{
	return s->asked ? s->source : ~0u;
}

bool figure_sum_needs_points(const struct figure_sum *s)
{
	return figure_sum_source(s) & (SOURCE_STRUCTURES | SOURCE_PARTIES | SOURCE_DAYS);
}

void figure_sum_frame(struct figure_sum *s, const struct figure_frame *frame)
{
	s->frame = *frame;
}

bool figure_sum_is_coarse(const struct figure_sum *s)
{
	for (unsigned i = 0; i < s->by_count; i++) {
		if (!is_of_place(s->by[i]) && s->by[i] != TRAC__GROUP_BY__BY_STRUCTURE)
			return false;
	}
	return true;
}

/* Finds or adds a point. Returns NULL on failure. */
static struct point *find_point(struct figure_sum *s, enum point_kind kind, uint64_t value)
{
	const uint32_t group = s->group_last;
	const uint64_t hash =
		hash_number((value << POINT_KIND_BITS | kind) + s->seed * (group + 1));
	for (uint32_t i = hashtable_find(&s->by_point, hash); i != HASHTABLE_END;
	     i = hashtable_next(&s->by_point, i)) {
		if (s->point[i].group == group)
			return &s->point[i];
	}
	if (s->point_count == FIGURE_POINTS_MAX)
		s->failed = SUM_POINTS;
	else {
		ARRAY_MORE(s->point, s->point_count, s->point_room);
		hashtable_add(&s->by_point, hash);
		s->point[s->point_count++] = (struct point){ group, kind, value, 0 };
	}
	return s->failed ? NULL : &s->point[s->point_count - 1];
}

/* Returns the sums of a workshop in the current group, or NULL on failure. */
static struct structure_sum *find_structure(struct figure_sum *s, const char *name)
{
	struct point *at = find_point(s, POINT_STRUCTURE, keyed_hash_text(name));
	if (at && !at->a) {
		ARRAY_MORE(s->structure, s->structure_count, s->structure_room);
		s->structure[s->structure_count] = (struct structure_sum){ 0 };
		at->a = ++s->structure_count;
	}
	return at ? &s->structure[at->a - 1] : NULL;
}

static void add_point(struct figure_sum *s, uint16_t month, enum point_kind kind, uint64_t value,
		      uint64_t count)
{
	static const struct {
		unsigned source;
		enum measure distinct;
	} use[1 << POINT_KIND_BITS] = {
		[POINT_DELAY] = { 1u << COUNT_DELAY, MEASURE_NONE },
		[POINT_STOCK] = { 1u << COUNT_STOCK, MEASURE_NONE },
		[POINT_DONOR] = { SOURCE_PARTIES, MEASURE_DONORS },
		[POINT_DONOR_TYPE] = { SOURCE_PARTIES, MEASURE_DONOR_TYPES },
		[POINT_PRESCRIBER] = { SOURCE_PARTIES, MEASURE_PRESCRIBERS },
	};
	if (!(figure_sum_source(s) & use[kind].source))
		return;
	if (kind == POINT_STOCK)
		value = stock_days(&(struct contribution){ .month = month,
							   .detail = (uint16_t)value },
				   s->frame.today);
	struct point *at = find_point(s, kind, value);
	if (at && use[kind].distinct && !at->a)
		s->group[at->group].measure[use[kind].distinct]++;
	if (at)
		at->a += count;
}

static const uint8_t kept_of[MEASURE_COUNT] = {
	[MEASURE_SOLIDARITY] = KEPT_SOLIDARITY,
	[MEASURE_DISTRIBUTED] = KEPT_DISTRIBUTED,
	[MEASURE_GOAL_KNOWN] = KEPT_GOAL_KNOWN,
	[MEASURE_GIVEN_HERE] = KEPT_GIVEN_HERE,
	[MEASURE_COLLECTED] = KEPT_COLLECTED,
	[MEASURE_REFURBISHED] = KEPT_REFURBISHED,
	[MEASURE_COST_TECHNICAL] = KEPT_TECHNICAL,
	[MEASURE_COST_ALL] = KEPT_COST,
	[MEASURE_WORK_MINUTES] = KEPT_MINUTES,
	[MEASURE_COST_BEFORE_TAX] = KEPT_BEFORE_TAX,
	[MEASURE_COST_WITH_TAX] = KEPT_WITH_TAX,
	[MEASURE_SUBSIDY] = KEPT_SUBSIDY,
	[MEASURE_PEOPLE] = KEPT_PEOPLE,
};

int figure_optional_sum(const struct figure *g)
{
	const int kept =
		kept_of[g->numerator == MEASURE_PEOPLE_MINUTES ? MEASURE_PEOPLE : g->numerator];
	return kept >= KEPT_BEFORE_TAX && !g->denominator ? kept - KEPT_BEFORE_TAX : -1;
}

void figure_sum_add_terms(struct figure_sum *s, const struct contribution *like,
			  const struct term *term, unsigned count)
{
	struct figure_group *g = figure_group_of(s, like);
	struct structure_sum *workshop = g && figure_sum_source(s) & SOURCE_STRUCTURES
						 ? find_structure(s, like->structure)
						 : NULL;
	for (const struct term *t = term; g && t < term + count; t++) {
		if (t->key >= TERM_FIRST_POINT) {
			const uint64_t point = t->key - TERM_FIRST_POINT;
			add_point(s, like->month, point % (1 << POINT_KIND_BITS),
				  point >> POINT_KIND_BITS, t->count);
		} else if (t->key == MEASURE_NONE) {
			g->has_activity = true;
		} else {
			g->measure[t->key] += t->count;
			if (workshop && t->key < MEASURE_COUNT)
				workshop->of[kept_of[t->key]] += t->count;
		}
	}
}

void figure_sum_add(struct figure_sum *s, const struct contribution *cell)
{
	struct term term[CELL_TERMS_MAX];
	const unsigned count = write_terms(cell, 1, figure_sum_source(s) & SOURCE_PARTIES, term);
	figure_sum_add_terms(s, cell, term, count);
}

/* --- the result --- */

static int group_compare(const void *left, const void *right)
{
	const struct figure_group *a = left, *b = right;
	return strcmp(a->name, b->name);
}

static void report_failure(const struct figure_sum *s, struct fault *f)
{
	static const char less[] = "request one indicator, or narrow the request with --from, "
				   "--to, --department or --member";
	if (s->failed == SUM_GROUPS)
		fault_set(f, FAULT_LIMIT,
			  "the requested indicators have more than %d groups, "
			  "which is the limit: %s",
			  FIGURE_GROUPS_MAX, less);
	else
		fault_set(f, FAULT_LIMIT,
			  "the requested indicators cover too many donors, "
			  "referring organisations and durations (over %d in "
			  "total): %s",
			  FIGURE_POINTS_MAX, less);
}

static void never_below_0(uint64_t *sum, unsigned count)
{
	for (unsigned i = 0; i < count; i++)
		sum[i] = (int64_t)sum[i] < 0 ? 0 : sum[i];
}

/* Raising the lower end of a range leaves its upper end, and what the log has added to it. */
static void raise_ranges(struct figure_group *g)
{
	for (unsigned i = 0; i < RANGED_MEASURES; i++) {
		const uint64_t lower = g->measure[range_rule[i].measure];
		const uint64_t raised = (int64_t)lower < 0 ? -lower : 0;
		g->added[i].lower += raised;
		g->added[i].width -= raised < g->added[i].width ? raised : g->added[i].width;
	}
}

const struct figure_group *figure_sum_finish(struct figure_sum *s, unsigned *count, struct fault *f)
{
	if (!s->failed && s->group_count == 0)
		figure_group_of(s, NULL);
	if (s->failed) {
		report_failure(s, f);
		return NULL;
	}
	/* A sum is negative while a report still includes a device that has come back. */
	for (unsigned i = 0; i < s->group_count; i++) {
		raise_ranges(&s->group[i]);
		never_below_0(s->group[i].measure, MEASURE_COUNT);
	}
	for (unsigned i = 0; i < s->structure_count; i++)
		never_below_0(s->structure[i].of, KEPT_COUNT);
	figure_finish(s);
	qsort(s->group, s->group_count, sizeof *s->group, group_compare);
	*count = s->group_count;
	return s->group;
}
