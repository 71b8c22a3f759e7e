/* Laws of the rule that decides which totals a workshop sends, on random years. */
#include "proto/counting/totals_plan.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "tests/unit/store_help.h"

#define ROUNDS 20

/* The truth about a month, beside what the plan sees. */
struct truth {
	uint64_t fresh; /* valid hand-overs that no total has as they are */
	uint64_t stale; /* hand-overs in a total that have changed or were undone since */
};

struct year {
	struct plan_year plan;
	struct truth month[12];
};

static void live_a_month(struct year *y, unsigned round, unsigned most)
{
	for (unsigned i = 0; i < 12 && i <= round; i++) {
		struct plan_month *m = &y->plan.month[i];
		struct truth *t = &y->month[i];
		const uint64_t added = i == round ? dice(most) : dice(12) == 0;
		m->logged += added;
		t->fresh += added;
		if (m->logged == t->fresh || dice(12) > 0)
			continue;
		const bool is_edit = dice(2);
		m->changes += 1 + dice(12); /* The same hand-over may be edited many times. */
		m->logged -= !is_edit;
		t->fresh += is_edit;
		t->stale++;
	}
}

/* Returns how many hand-overs a hub can tie to the difference from the earlier totals. */
static uint64_t send(struct year *y, unsigned months, enum month_cover cover)
{
	uint64_t concerned = 0;
	for (unsigned i = 0; i < 12; i++) {
		struct plan_month *m = &y->plan.month[i];
		if (!(months >> i & 1))
			continue;
		concerned += y->month[i].fresh > y->month[i].stale ? y->month[i].fresh
								   : y->month[i].stale;
		*m = (struct plan_month){ m->logged, m->changes, .cover = cover,
					  .covered = m->logged, .seen = m->changes };
		y->month[i] = (struct truth){ 0 };
	}
	return concerned;
}

static struct totals_plan plan_round(struct year *y, unsigned round)
{
	y->plan.due = round < 12 ? round + 1 : 12;
	for (unsigned i = 0; i < 12; i++) {
		y->plan.month[i].counted = y->plan.month[i].logged;
		y->plan.month[i].renewed = y->month[i].fresh;
	}
	return totals_plan(&y->plan);
}

static uint64_t count_waiting(const struct year *y)
{
	uint64_t waiting = 0;
	for (const struct truth *t = y->month; t < y->month + 12; t++)
		waiting += t->fresh > t->stale ? t->fresh : t->stale;
	return waiting;
}

static void run_round(struct year *y, unsigned round)
{
	const struct totals_plan plan = plan_round(y, round);
	assert_false(plan.is_few || plan.alone >> 11);
	for (unsigned i = 0; i < 12; i++) {
		if (!(plan.alone >> i & 1))
			continue;
		assert_int_equal(y->plan.month[i].cover, COVER_NONE);
		assert_true(send(y, 1U << i, COVER_ALONE) >= TOTAL_HAND_OVERS_MIN);
	}
	if (plan.sends_rest) {
		const uint64_t concerned = send(y, plan.rest, COVER_REST);
		assert_true(round >= 11 && (concerned == 0 || concerned >= TOTAL_HAND_OVERS_MIN));
		assert_true(!plan.has_breakdown || y->plan.breakdown == BREAKDOWN_UNSENT);
		if (plan.has_breakdown || y->plan.breakdown != BREAKDOWN_UNSENT)
			y->plan.breakdown = plan.has_breakdown ? BREAKDOWN_VALID
							       : BREAKDOWN_WITHDRAWN;
	}
	assert_true(round < 11 || count_waiting(y) < TOTAL_HAND_OVERS_MIN);
}

static void no_total_concerns_fewer_than_ten_and_no_ten_wait(void **state)
{
	(void)state;
	for (unsigned seed = 0; seed < 3000; seed++) {
		struct year y = { 0 };
		dice_seed(seed);
		const unsigned most = 2 + (unsigned)dice(25);
		for (unsigned round = 0; round < ROUNDS; round++) {
			live_a_month(&y, round, most);
			run_round(&y, round);
		}
	}
}

static void a_request_sends_all_that_waits(void **state)
{
	(void)state;
	for (unsigned seed = 0; seed < 1000; seed++) {
		struct year y = { 0 };
		dice_seed(seed);
		for (unsigned round = 0; round < ROUNDS; round++) {
			live_a_month(&y, round, 20);
			y.plan.is_forced = dice(3) == 0;
			const struct totals_plan plan = plan_round(&y, round);
			bool is_few = false;
			for (unsigned i = 0; i < 12; i++)
				send(&y, plan.alone & 1U << i, COVER_ALONE);
			if (plan.sends_rest) {
				const uint64_t concerned = send(&y, plan.rest, COVER_REST);
				is_few = concerned > 0 && concerned < TOTAL_HAND_OVERS_MIN;
			}
			assert_int_equal(plan.is_few, is_few);
			assert_true(!y.plan.is_forced || count_waiting(&y) == 0);
		}
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_total_concerns_fewer_than_ten_and_no_ten_wait),
		cmocka_unit_test(a_request_sends_all_that_waits),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
