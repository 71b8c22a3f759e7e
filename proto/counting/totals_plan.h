/*
 * Decides which totals of a year a workshop sends. Pure.
 *
 * The decision uses only numbers that hubs can read in the log, so it reveals nothing. A month is
 * covered either by a total of its own, or by the total of the rest of its year. A new total of the
 * rest replaces the earlier one, and the totals of the months that have changed.
 */
#ifndef TRAC_COUNTING_TOTALS_PLAN_H
#define TRAC_COUNTING_TOTALS_PLAN_H

#include <stdint.h>

/* No total, and no difference of two totals, covers fewer hand-overs. */
#define TOTAL_HAND_OVERS_MIN 10

enum month_cover {
	COVER_NONE,
	COVER_ALONE,
	COVER_REST,
	COVER_DETAILED, /* a monthly report of 1.6.0 or earlier, which states no changes */
};

/* All numbers are of private hand-overs. */
struct plan_month {
	uint64_t logged, changes; /* in the log now */
	uint64_t counted;         /* those of `logged` whose details are not lost */
	uint64_t renewed;         /* those of `counted` that are new or changed since the total */
	enum month_cover cover;
	uint64_t covered, seen; /* `counted` and `changes` at the time of the total */
	bool lacks_readers;     /* a hub cannot read the total */
	bool is_early;          /* the total was sent before the month was due */
};

struct plan_year {
	struct plan_month month[12];
	unsigned due;   /* the number of months that are due */
	bool is_forced; /* by trac indicators send, or by a retirement */
	/* The rows by type of device, type of donor and origin. */
	enum { BREAKDOWN_UNSENT, BREAKDOWN_VALID, BREAKDOWN_WITHDRAWN } breakdown;
	bool lacks_readers; /* a hub cannot read the total of the rest */
};

/* The masks have a bit for each month. */
struct totals_plan {
	unsigned alone, rest;
	bool sends_rest, has_breakdown;
	bool is_few;       /* A total adds or changes fewer than TOTAL_HAND_OVERS_MIN hand-overs. */
	uint64_t added;    /* the hand-overs that the planned totals add */
	unsigned replaced; /* the number of months whose totals they change */
};

/* Returns how many of the hand-overs that a total covers may no longer count as it says. */
uint64_t coverage_withdrawn(uint64_t logged, uint64_t covered, uint64_t changes, uint64_t seen);
/* Sets `counted` and `renewed` to their upper bounds, which need no private data. */
void totals_estimate(struct plan_month *m);
/* Returns the hand-overs that a new total of the month would add, change or withdraw. */
uint64_t totals_count_waiting(const struct plan_month *m);
struct totals_plan totals_plan(const struct plan_year *y);

#endif
