/* Laws of the rule that decides which totals a workshop sends, on random years. */
#include "proto/counting/totals_plan.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "tests/unit/store_help.h"

#define MONTHS 24
#define TOTALS_MAX (MONTHS * MONTHS)

/* The hand-overs of a month. */
struct truth {
	uint64_t fresh, screens; /* in no total; the screens cannot count in I03 */
	uint64_t valid, stale;   /* in a total; the stale ones were undone since */
};

struct workshop {
	struct truth truth[MONTHS];
	struct plan_month month[MONTHS];
	struct plan_total sent[TOTALS_MAX];
	struct totals_plan plan;
};

static void live_a_month(struct workshop *w, unsigned now, unsigned most)
{
	for (unsigned i = 0; i <= now; i++) {
		struct truth *t = &w->truth[i];
		t->fresh += i == now ? dice(most) : dice(12) == 0;
		t->screens += dice(20) == 0;
		if (t->valid && dice(20) == 0) {
			t->valid--;
			t->stale++;
		}
	}
}

static void make_plan(struct workshop *w, unsigned now, bool has_consent)
{
	w->plan = (struct totals_plan){ has_consent, .month_count = MONTHS,
					.sent_count = w->plan.sent_count, .month = w->month,
					.sent = w->sent };
	for (unsigned i = 0; i < MONTHS; i++) {
		const struct truth *t = &w->truth[i];
		w->month[i] = (struct plan_month){ i <= now, t->fresh + t->screens, t->stale,
						   t->valid, .may_differ = t->stale > 0 };
	}
	totals_choose(&w->plan);
	for (unsigned i = 0; i < MONTHS; i++) {
		struct plan_month *m = &w->month[i];
		if (m->action == PLAN_NOTHING)
			continue;
		m->counted = m->waiting + (m->action == PLAN_REPLACE ? m->valid : 0);
		m->countable = m->counted - w->truth[i].screens;
	}
	totals_assign(&w->plan);
}

/* Returns the fewest countable hand-overs of a new total. */
static uint64_t send(struct workshop *w)
{
	uint64_t fewest = UINT64_MAX;
	unsigned count = 0;
	for (unsigned i = 0; i < w->plan.sent_count; i++) {
		if (!totals_replace(&w->plan, &w->sent[i]))
			w->sent[count++] = w->sent[i];
	}
	for (unsigned number = 1; number <= w->plan.total_count; number++) {
		struct plan_total total = {};
		uint64_t countable = 0;
		for (unsigned i = 0; i < MONTHS; i++) {
			const struct plan_month *m = &w->month[i];
			struct truth *t = &w->truth[i];
			if (m->total != number)
				continue;
			total.month[total.count++] = (uint16_t)i;
			countable += m->countable;
			*t = m->action == PLAN_REPLACE
				     ? (struct truth){ .valid = m->counted }
				     : (struct truth){ 0, 0, t->valid + m->counted, t->stale };
		}
		w->sent[count++] = total;
		fewest = countable < fewest ? countable : fewest;
	}
	w->plan.sent_count = count;
	return fewest;
}

static void no_total_has_fewer_than_ten_or_replaces_another_and_no_ten_wait(void **)
{
	for (unsigned round = 0; round < 300; round++) {
		static struct workshop w;
		w = (struct workshop){};
		for (unsigned now = 0; now < MONTHS; now++) {
			uint64_t waiting = 0;
			live_a_month(&w, now, 2 + round % 30);
			make_plan(&w, now, false);
			for (unsigned i = 0; i < MONTHS; i++)
				assert_int_not_equal(w.month[i].action, PLAN_REPLACE);
			assert_true(send(&w) >= TOTAL_HAND_OVERS_MIN);
			for (unsigned i = 0; i < MONTHS; i++)
				waiting += w.truth[i].fresh;
			assert_true(waiting < TOTAL_HAND_OVERS_MIN);
		}
	}
}

static void consent_gives_each_month_exact_totals_of_its_own(void **)
{
	for (unsigned round = 0; round < 300; round++) {
		static struct workshop w;
		w = (struct workshop){};
		for (unsigned now = 0; now < MONTHS; now++) {
			const bool has_consent = dice(5) == 0;
			live_a_month(&w, now, 2 + round % 30);
			make_plan(&w, now, has_consent);
			const bool asks = totals_have_few(&w.plan);
			assert_true(send(&w) >= TOTAL_HAND_OVERS_MIN || asks);
			for (unsigned i = 0; has_consent && i < MONTHS; i++)
				assert_false(w.truth[i].fresh || w.truth[i].screens
					     || w.truth[i].stale);
			for (unsigned i = 0; has_consent && i < w.plan.sent_count; i++)
				assert_int_equal(w.sent[i].count, 1);
		}
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_total_has_fewer_than_ten_or_replaces_another_and_no_ten_wait),
		cmocka_unit_test(consent_gives_each_month_exact_totals_of_its_own),
	};
	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
