/* The state of a sum, and the functions that the files of this module share. */
#ifndef TRAC_INDICATORS_INTERNAL_H
#define TRAC_INDICATORS_INTERNAL_H

#include "proto/base/hashtable.h"
#include "proto/indicators/indicators.h"

/* The key of a point's term, less TERM_FIRST_POINT, has one of these in its lowest bits, and a
 * value above them. */
enum point_kind {
	POINT_DELAY,      /* value: days */
	POINT_STOCK,      /* value: the day of the month in a term, and the age in a point */
	POINT_DONOR,      /* value: the hash of a name, as for the next two */
	POINT_DONOR_TYPE, /* a donor of whom only the type is known */
	POINT_PRESCRIBER,
	POINT_STRUCTURE, /* only in points */
};
#define POINT_KIND_BITS 3

/* An item of a histogram, or a distinct party or workshop, in one group. */
struct point {
	uint32_t group, kind;
	uint64_t value;
	uint64_t a; /* the number of devices; for a workshop, the index of its sums plus 1 */
};

/* The measures that are also summed for each workshop. The last OPTIONAL_SUMS are optional. */
/* clang-format off */
enum kept {
	KEPT_NONE, KEPT_SOLIDARITY, KEPT_DISTRIBUTED, KEPT_GOAL_KNOWN, KEPT_GIVEN_HERE,
	KEPT_COLLECTED, KEPT_REFURBISHED, KEPT_TECHNICAL, KEPT_COST, KEPT_MINUTES,
	KEPT_BEFORE_TAX, KEPT_WITH_TAX, KEPT_SUBSIDY, KEPT_PEOPLE, KEPT_COUNT
};
/* clang-format on */

struct structure_sum {
	uint64_t of[KEPT_COUNT];
};

struct figure_sum {
	unsigned by_count;
	Trac__GroupBy by[FIGURE_DIMENSIONS_MAX];
	bool asked; /* only for some indicators, which need `source` */
	unsigned source;
	bool by_place; /* the month and the département decide the group */
	unsigned group_count, group_room, group_last;
	uint16_t last_month; /* of the cell that went to group_last, like last_department */
	char last_department[4];
	struct figure_group *group;
	struct hashtable by_group;
	unsigned point_count, point_room;
	struct point *point;
	struct hashtable by_point;
	uint64_t seed; /* of by_point, because other members choose the names */
	unsigned structure_count, structure_room;
	struct structure_sum *structure;
	struct figure_frame frame;
	enum { SUM_WELL, SUM_GROUPS, SUM_POINTS } failed;
};

/* Computes the measures that are not sums. */
void figure_finish(struct figure_sum *s);
/* Returns the age of a cell of COUNT_STOCK, in days. */
unsigned stock_days(const struct contribution *c, int64_t today);
/* Returns the number of the optional sum on which an indicator depends, or -1. */
int figure_optional_sum(const struct figure *g);
unsigned indicator_query_along(const struct indicator_query *q);

/* The parts of a question that select from the backlog. */
struct breakdown {
	struct backlog_scope scope;
	bool has_origin;
	unsigned by_count;
	const Trac__GroupBy *by;
};

/* Removes the months that are fully reported, which invalidates `kept` and `yearly`. */
void backlog_drop_reported(struct backlog *b);
/* Does so if the question allows it, because it makes breakdown_select() faster. */
void breakdown_prepare(const struct breakdown *how, struct backlog *b);
struct group_backlog breakdown_select(const struct breakdown *how, const struct backlog *b,
				      const char *group);
/* Returns true for a count of low-income households if some recipient's situation is not stated. */
bool figure_lacks_situations(const struct figure *g, const uint64_t measure[MEASURE_COUNT]);
struct qualified figure_qualify(const struct figure *g, const uint64_t measure[MEASURE_COUNT],
				const struct group_backlog *group);

#endif
