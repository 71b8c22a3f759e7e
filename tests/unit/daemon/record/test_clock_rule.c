/* Tests of the rule that decides how far the machine's clock is trusted. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "daemon/record/clock_rule.h"

#define MINUTE INT64_C(60000)
#define HOUR (60 * MINUTE)
#define DAY (24 * HOUR)
#define YEAR (365 * DAY)
/* The true time. */
#define NOW (CLOCK_RELEASED_MS + 2 * YEAR)

struct row {
	enum clock_basis basis;
	enum clock_trust trust;
	int64_t pause_ms; /* since the last run, which had the right time */
	int64_t error_ms; /* of this machine */
	size_t count;
	int64_t other_ms[3]; /* the errors of the witnesses */
	const char *words;   /* of the message; NULL: there is none */
};

static const struct row rows[] = {
	/* alone */
	{ CLOCK_ASSUMED, CLOCK_TRUSTED, 100 * DAY, 0, 0, { 0 }, NULL },
	{ CLOCK_ASSUMED, CLOCK_DOUBTFUL, 200 * DAY, 0, 0, { 0 }, "recover --clock" },
	{ CLOCK_VERIFIED, CLOCK_DOUBTFUL, 0, YEAR, 0, { 0 }, "suspended" },
	{ CLOCK_CONFIRMED, CLOCK_DOUBTFUL, 0, YEAR, 0, { 0 }, "suspended" },
	{ CLOCK_VERIFIED, CLOCK_TRUSTED, 0, -20 * MINUTE, 0, { 0 }, NULL },
	{ CLOCK_VERIFIED, CLOCK_WRONG, 0, -HOUR, 0, { 0 }, "the last event" },
	{ CLOCK_ASSUMED, CLOCK_WRONG, 0, -3 * YEAR, 0, { 0 }, "not released" },
	/* a majority */
	{ CLOCK_ASSUMED, CLOCK_TRUSTED, YEAR, 0, 1, { 0 }, NULL },
	{ CLOCK_ASSUMED, CLOCK_TRUSTED, DAY, 0, 2, { YEAR, 0 }, "the node a shows" },
	{ CLOCK_ASSUMED, CLOCK_TRUSTED, DAY, 0, 3, { 0, 0, -HOUR }, "the node c shows" },
	{ CLOCK_ASSUMED, CLOCK_TRUSTED, DAY, 10 * MINUTE, 2, { 0, 0 }, "that is wrong" },
	{ CLOCK_VERIFIED, CLOCK_WRONG, DAY, HOUR, 2, { 0, 0 }, "recover --clock" },
	{ CLOCK_VERIFIED, CLOCK_WRONG, DAY, HOUR, 3, { YEAR, 0, 0 }, "the node b shows" },
	{ CLOCK_VERIFIED, CLOCK_WRONG, 0, -3 * YEAR, 1, { -3 * YEAR }, "not released" },
	{ CLOCK_CONFIRMED, CLOCK_TRUSTED, 0, 0, 2, { YEAR, YEAR }, "that is wrong" },
	/* a tie */
	{ CLOCK_VERIFIED, CLOCK_TRUSTED, 0, 0, 1, { 30 * DAY }, "that is wrong" },
	{ CLOCK_VERIFIED, CLOCK_TRUSTED, DAY, 0, 1, { HOUR }, "that is wrong" },
	{ CLOCK_VERIFIED, CLOCK_TRUSTED, DAY, 0, 1, { YEAR }, "that is wrong" },
	{ CLOCK_VERIFIED, CLOCK_TRUSTED, DAY, 0, 1, { -16 * YEAR }, "that is wrong" },
	{ CLOCK_VERIFIED, CLOCK_DOUBTFUL, DAY, 0, 1, { 30 * DAY }, "suspended" },
	{ CLOCK_VERIFIED, CLOCK_DOUBTFUL, DAY, 30 * DAY, 1, { 0 }, "suspended" },
	{ CLOCK_VERIFIED, CLOCK_DOUBTFUL, YEAR, 0, 1, { YEAR }, "suspended" },
	{ CLOCK_ASSUMED, CLOCK_DOUBTFUL, 0, 0, 1, { -YEAR }, "suspended" },
	{ CLOCK_VERIFIED, CLOCK_WRONG, DAY, YEAR, 1, { 0 }, "recover --clock" },
};

static void evaluate_rows(void **state)
{
	static const char *const name[] = { "a", "b", "c" };
	(void)state;
	for (const struct row *r = rows; r < rows + sizeof rows / sizeof *rows; r++) {
		struct clock_witness witness[3];
		struct clock_verdict v;
		const struct clock_facts c = {
			.now_ms = NOW + r->error_ms,
			.last_event_ms = NOW - r->pause_ms,
			.history = { .accepted_ms = NOW - r->pause_ms, .basis = r->basis },
			.count = (unsigned)r->count,
			.witness = witness,
		};
		for (size_t i = 0; i < r->count; i++)
			witness[i] = (struct clock_witness){ name[i], r->error_ms - r->other_ms[i],
							     false };
		clock_evaluate(&c, &v);
		if (v.trust != r->trust || !v.why.code != !r->words
		    || (r->words && !strstr(v.why.text, r->words)))
			fail_msg("row %td: %d, %s", r - rows, v.trust,
				 v.why.code ? v.why.text : "");
		assert_int_equal(v.history.accepted_ms,
				 v.trust == CLOCK_TRUSTED ? c.now_ms : c.history.accepted_ms);
	}
}

/* Evaluates that time, and keeps the history for the next call. */
static enum clock_trust run_at(struct clock_facts *c, int64_t now_ms)
{
	struct clock_verdict v;
	c->now_ms = now_ms;
	clock_evaluate(c, &v);
	c->history = v.history;
	return v.trust;
}

static void wait_for_a_witness_after_a_jump(void **state)
{
	struct clock_facts c = { .history = { .accepted_ms = NOW, .basis = CLOCK_VERIFIED },
				 .awaits_witness = true };
	(void)state;
	assert_int_equal(run_at(&c, NOW + MINUTE), CLOCK_TRUSTED);
	assert_int_equal(run_at(&c, NOW + YEAR), CLOCK_UNCHECKED);
	assert_int_equal(run_at(&c, NOW + DAY), CLOCK_UNCHECKED);
	c.awaits_witness = false;
	assert_int_equal(run_at(&c, NOW + DAY), CLOCK_TRUSTED);
}

static void only_the_last_jump_can_be_undone(void **state)
{
	struct clock_facts c = { .last_event_ms = NOW + 9 * DAY };
	(void)state;
	run_at(&c, NOW);
	run_at(&c, NOW + 5 * DAY);
	run_at(&c, NOW + 9 * DAY);
	assert_int_equal(run_at(&c, NOW + 4 * DAY), CLOCK_WRONG);
	assert_int_equal(run_at(&c, NOW + 5 * DAY), CLOCK_TRUSTED);
	c.last_event_ms = 0;
	assert_int_equal(run_at(&c, NOW), CLOCK_DOUBTFUL);
}

static void a_denial_lasts_until_the_clock_is_set_back(void **state)
{
	const struct clock_witness both[] = { { "a", 30 * DAY, false }, { "b", 30 * DAY, false } };
	struct clock_facts c = { .history.accepted_ms = NOW, .count = 2, .witness = both };
	(void)state;
	assert_int_equal(run_at(&c, NOW + 30 * DAY), CLOCK_WRONG);
	c.count = 0;
	assert_int_equal(run_at(&c, NOW + 31 * DAY), CLOCK_DOUBTFUL);
	assert_int_equal(run_at(&c, NOW + DAY), CLOCK_TRUSTED);
	assert_int_equal(run_at(&c, NOW + 31 * DAY), CLOCK_TRUSTED);
}

static void one_workshop_of_several_decides_nothing(void **state)
{
	struct clock_witness w[] = { { "a", -YEAR, true }, { "b", 1, true }, { "c", 2, true } };
	(void)state;
	assert_int_equal(clock_median(w, 1).ahead_ms, -YEAR);
	assert_int_equal(clock_median(w, 2).ahead_ms, 1);
	assert_int_equal(clock_median(w, 3).ahead_ms, 1);
}

static void a_slow_answer_is_no_error(void **state)
{
	(void)state;
	assert_int_equal(clock_ahead(NOW, NOW + HOUR, NOW), 0);
	assert_int_equal(clock_ahead(NOW, NOW + HOUR, NOW + HOUR), 0);
	assert_int_equal(clock_ahead(NOW, NOW + HOUR, NOW - DAY), DAY);
	assert_int_equal(clock_ahead(NOW, NOW + HOUR, NOW + HOUR + DAY), -DAY);
}

static void a_given_date_is_not_the_clock(void **state)
{
	Trac__Event e = TRAC__EVENT__INIT;
	(void)state;
	e.time_ms = e.recorded_ms = NOW;
	assert_true(clock_dated(&e));
	e.time_ms = NOW - HOUR;
	assert_false(clock_dated(&e));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(evaluate_rows),
		cmocka_unit_test(wait_for_a_witness_after_a_jump),
		cmocka_unit_test(only_the_last_jump_can_be_undone),
		cmocka_unit_test(a_denial_lasts_until_the_clock_is_set_back),
		cmocka_unit_test(one_workshop_of_several_decides_nothing),
		cmocka_unit_test(a_slow_answer_is_no_error),
		cmocka_unit_test(a_given_date_is_not_the_clock),
	};
	return cmocka_run_group_tests_name("clock rule", tests, NULL, NULL);
}
