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
	unsigned by_count;
	const Trac__GroupBy *by;
	bool is_by_device; /* see struct group_backlog */
};

/* Removes the months that are fully reported, so that only the counts of open ones stay valid. */
void backlog_drop_reported(struct backlog *b);
/* Does so if the question allows it, because it makes breakdown_select() faster. */
void breakdown_prepare(const struct breakdown *how, struct backlog *b);
struct group_backlog breakdown_select(const struct breakdown *how, const struct backlog *b,
				      const char *group);

/* --- the measures to which totals add a range --- */

/* clang-format off */
enum range_kind {
	RANGE_PRIVATE,    /* a private property */
	RANGE_FNE,        /* the same, and each incomplete hand-over may have it */
	RANGE_LOGGED,     /* The log has it, so only a question by destination needs totals. */
	RANGE_UNSTATED,   /* No total has it, so any of the selected hand-overs may. */
	RANGE_NOT_FNE,    /* the same, except for those that count in I03 */
	RANGE_LOCAL,      /* from SUM_HERE_LEAST and SUM_HERE_MOST */
	RANGE_INCOMPLETE, /* The log counts each private hand-over, until a total has it. */
	RANGE_SUM,        /* It has no range, and covers only the totals that are selected whole. */
};
/* clang-format on */

struct range_rule {
	enum measure measure;
	enum range_kind kind;
	enum total_column column;
	enum trait base;       /* The column counts only such hand-overs. */
	enum trait selected;   /* The measure counts only such. */
	enum total_column old; /* a column of old totals that has the measure itself, or 0 */
};

extern const struct range_rule range_rule[RANGED_MEASURES];
/* Returns the index of the rule, or -1. */
int range_rule_of(enum measure m);
/* Returns the most that one hand-over adds to the measure. */
uint64_t range_weight(const struct range_rule *rule);

/* What a group has of one total, for each rule. */
struct share {
	int64_t sure[RANGED_MEASURES];     /* hand-overs that are selected, or not of the base */
	int64_t possible[RANGED_MEASURES]; /* at most so many are selected */
	int64_t repeated, made_elsewhere;
	int64_t missing; /* hand-overs of the total that the log no longer has */
};

/* Adds a month, of which the total covers that many hand-overs. */
void share_add(struct share *s, unsigned month, uint64_t covered, const uint64_t all[TRAIT_COUNT],
	       const uint64_t selected[TRAIT_COUNT]);

/* A total, or the rows of one destination in it. */
struct total_part {
	int64_t size;          /* of the whole total */
	int64_t complete;      /* its SUM_COMPLETE */
	const int64_t *column; /* of the part */
	bool is_declared;
};

struct range {
	int64_t lower, upper;
};

bool share_is_whole(const struct share *s, const struct total_part *t);
/* Returns what the selected hand-overs of that part add to the measure of a rule. */
struct range share_bound(const struct share *s, const struct total_part *t, unsigned rule);

/* Reads an indicator in a group. */
struct indicator_row figure_qualify(const struct figure *g, const struct figure_group *sums,
				    const struct group_backlog *group);

#endif
