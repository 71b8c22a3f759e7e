/* The status of any indicator in any group of a sum, by the rule of status.h. Pure. */
#ifndef TRAC_FIGURE_BREAKDOWN_H
#define TRAC_FIGURE_BREAKDOWN_H

#include "proto/figure/figure_sum.h"
#include "proto/figure/status.h"

/* The question that a sum answers. */
struct breakdown {
	struct backlog_scope scope;
	bool has_origin; /* it selects devices by their origin */
	unsigned by_count;
	const Trac__GroupBy *by;
};

/* What the backlog means for one group of a sum. */
struct group_backlog {
	struct backlog_counts counts;
	bool by_recipient; /* the group is a destination, a public or a prescriber */
	bool is_remainder; /* of these, the one for which nothing is known */
	bool by_party;
	bool is_unresolved; /* reports are not broken down in this way */
};

/* Prepares a backlog for the groups of a question. */
void breakdown_prepare(const struct breakdown *how, struct backlog *b);
struct group_backlog breakdown_select(const struct breakdown *how, const struct backlog *b,
				      const char *group);
struct qualified figure_qualify(const struct figure *g, uint64_t numerator,
				const struct group_backlog *group);
/* Like figure_is_told(). A group with hand-overs also has a row for an indicator that is not yet
 * known, because a missing row means 0. */
bool figure_has_row(const struct figure *g, const uint64_t measure[MEASURE_COUNT], unsigned along,
		    bool grouped, const struct qualified *q);

#endif
