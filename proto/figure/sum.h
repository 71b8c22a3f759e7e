/* The working data of a sum: figure_sum.c fills it, figure_finish.c draws medians and the like from
 * it, figure_group.c names groups, figure_point.c finds points. Used only by these. */
#ifndef TRAC_FIGURE_SUM_H
#define TRAC_FIGURE_SUM_H

#include "proto/base/hashtable.h"
#include "proto/figure/figure_sum.h"

#define DONOR_WORDS (TRAC__DONOR_TYPE__DONOR_ASSOCIATION + 1)

/* Values kept to compute medians and distinct parties. */
enum point_kind {
	POINT_STRUCTURE,      /* value: name; a: index of its sums + 1 */
	POINT_DONOR,          /* value: name; counted when it was added, as the next */
	POINT_PRESCRIBER,     /* value: name */
	POINT_DELAY,          /* value: days; a: number of devices */
	POINT_STOCK,          /* value: days; a: number of devices */
};

/* There are many: a number stands for a name. */
struct point {
	uint32_t group;
	uint32_t kind : 4, value : 28;
	uint64_t a;
};

/* The measures that are kept for each structure in each group, too. */
enum kept {
	KEPT_SOLIDARITY, KEPT_DISTRIBUTED, KEPT_GOAL_KNOWN, KEPT_GIVEN_HERE, KEPT_REFURBISHED,
	KEPT_TECHNICAL, KEPT_COST, KEPT_MINUTES, KEPT_COUNT
};
struct structure_sum {
	uint64_t of[KEPT_COUNT];
};

struct figure_sum {
	unsigned by_count;
	Trac__GroupBy by[FIGURE_DIMENSIONS_MAX];
	bool asked;                      /* false: for all figures */
	unsigned source;                 /* of those asked for */
	unsigned group_count, group_room;
	unsigned group_last;             /* the last one that was asked for, and what it was for */
	uint16_t last_month;
	char last_department[4];
	bool by_place;                   /* month and département decide the group of a cell */
	struct figure_group *group;      /* owned */
	struct hashtable by_group;       /* of group */
	unsigned point_count, point_room;
	struct point *point;             /* owned */
	struct hashtable by_point;       /* of point */
	unsigned name_room;
	char (*name)[MEMBER_NAME_MAX + 1];   /* owned; of members and parties */
	struct hashtable by_name;        /* of name, which it counts */
	const char *donor_word[DONOR_WORDS];   /* names of types of donors; NULL: none */
	unsigned structure_count, structure_room;
	struct structure_sum *structure; /* owned */
	struct figure_frame frame;
	struct {
		unsigned device_type, month;
		int64_t grams;
	} carbon;                        /* the last factor */
	enum { SUM_WELL, SUM_NO_MEMORY, SUM_GROUPS, SUM_POINTS } failed;
};

/* The group of a cell, which is added if there is none (figure_group.c); c may be NULL for a group
 * without a name. NULL: it failed. */
struct figure_group *figure_group_of(struct figure_sum *s, const struct contribution *c);
/* The number that stands for the name of a member or party (figure_point.c). */
unsigned figure_name(struct figure_sum *s, const char *name);
/* The point with that value, which is added if there is none. NULL: it failed. */
struct point *figure_point(struct figure_sum *s, uint32_t group, enum point_kind kind,
			   unsigned value);
/* Computes the measures that are not sums. */
void figure_finish(struct figure_sum *s);

#endif
