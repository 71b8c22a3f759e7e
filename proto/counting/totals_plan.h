/*
 * Decides which totals a workshop sends. Pure.
 *
 * By default, a total has at least ten hand-overs that can count in I03, and none that an earlier
 * total has had. No difference between two totals then shows a household, and a new total never
 * widens a range. With the workshop's consent, each month that is not exact gets a total of its
 * own, which replaces the earlier ones.
 */
#ifndef TRAC_COUNTING_TOTALS_PLAN_H
#define TRAC_COUNTING_TOTALS_PLAN_H

#include <stdint.h>

#define TOTAL_HAND_OVERS_MIN 10
#define TOTAL_MONTHS_MAX 32

enum plan_action {
	PLAN_NOTHING,
	PLAN_ADD,     /* A new total gets the hand-overs that no earlier one has had. */
	PLAN_REPLACE, /* A new total gets all of them, and the earlier ones are withdrawn. */
};

struct plan_month {
	bool is_due;
	uint64_t waiting, withdrawn; /* as a hub counts them */
	uint64_t valid;              /* hand-overs that its totals still cover */
	bool may_differ;             /* Even as many hand-overs as they have may be other ones. */

	enum plan_action action;
	/* The caller counts the hand-overs of the action, without those whose details are lost. */
	uint64_t counted, countable;
	unsigned total; /* the number of its new total, from 1; or 0 */
};

/* A total that is in force. */
struct plan_total {
	unsigned count;
	uint16_t month[TOTAL_MONTHS_MAX]; /* indexes in the plan */
	bool is_unread;   /* A hub cannot read it, and the workshop cannot repeat it. */
	bool is_obsolete; /* It is a report of 1.6.0 or earlier, which states no changes. */
};

struct totals_plan {
	bool has_consent;
	bool is_last; /* The workshop retires, so no later hand-over can complete a small total. */
	unsigned month_count, sent_count;
	struct plan_month *month;
	struct plan_total *sent;
	unsigned total_count; /* of new totals */
};

/* Returns how many of the hand-overs that totals cover may no longer count as these say. */
uint64_t coverage_withdrawn(uint64_t logged, uint64_t covered, uint64_t changes, uint64_t seen);
/* Sets the action of each month. */
void totals_choose(struct totals_plan *p);
/* Assigns the counted months to new totals. The action of the others becomes PLAN_NOTHING. */
void totals_assign(struct totals_plan *p);
/* Returns true if the plan withdraws that total. */
bool totals_replace(const struct totals_plan *p, const struct plan_total *t);
/* Returns true if a new total, or its difference from an earlier one, may be small. */
bool totals_have_few(const struct totals_plan *p);

#endif
