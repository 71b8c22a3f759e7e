/* Reads from the store what the counters lack (proto/figure/backlog.h). */
#ifndef TRAC_DERIVED_COVERAGE_H
#define TRAC_DERIVED_COVERAGE_H

#include "proto/figure/breakdown.h"
#include "proto/figure/horizon.h"
#include "proto/members/registry.h"
#include "store/derived/figures.h"

/* When a person last recorded an event at that member, by its clock; 0: never. The entries that
 * tracd writes by itself, such as monthly reports, do not count. at: only the entries of that
 * snapshot; NULL: all. */
int64_t coverage_last_recorded(struct txn *t, const struct member *m,
			       const struct horizon_text *at);

/* Adds the hand-overs that reports do not cover. It uses only stated_by and changes of the query.
 * Call it first, on an empty backlog, and clear that in any case. */
int coverage_read_hand_overs(struct txn *counters, const struct figures_query *q, struct backlog *b,
			     struct fault *f);
/* Adds the workshops that are silent at now_ms, except the member `self`. */
int coverage_read_silent(struct txn *t, const struct registry *r, const char *self,
			 const struct horizon_text *at, int64_t now_ms, struct backlog *b,
			 struct fault *f);

/* Describes a question for breakdown_select(). The result borrows from the arguments. */
struct breakdown coverage_breakdown(const struct figures_query *q, const Trac__GroupBy *by,
				    unsigned by_count);

#endif
