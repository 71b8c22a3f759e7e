/* A summary that hides a finding does not match the events. */
#include "cli/workshop/certificate/proof_summary.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static bool matches(const char *lines)
{
	const struct donation p = { .count = 2, .total = { .used = 1, .trouble = { 1 } } };
	return proof_summary_matches(&p, 2, (struct span){ (const uint8_t *)lines, strlen(lines) });
}

static void only_the_true_summary_matches(void **state)
{
	(void)state;
	assert_true(matches("% stock 0\n% reports devices=2 reused=1 claimed=2 left=1\n"));
	assert_true(matches("% stock 0\n")); /* released versions wrote none */
	assert_false(matches("% reports devices=2 reused=1 claimed=1 left=1\n"));
	assert_false(matches("% reports devices=2 reused=1 claimed=2\n"));
	assert_false(matches("% reports devices=2 reused=1 claimed=2 left=10\n"));
	assert_false(matches(
		"% reports devices=2 reused=1 claimed=2\n% reports devices=2 reused=1 claimed=2 left=1\n"));
}

int main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(only_the_true_summary_matches) };
	return cmocka_run_group_tests(tests, NULL, NULL);
}
