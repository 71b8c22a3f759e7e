/* Random logs that need not be true, with citations of any record. No such log crashes the rule for
 * disks, or certifies a device that has no good news. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "proto/base/hashtable.h"
#include "tests/unit/disk_claims.h"

#define LOGS 20000
#define STEPS 7

static unsigned draw(unsigned limit)
{
	static uint64_t count;
	return hash_number(++count) % limit;
}

static struct world_step draw_step(unsigned index)
{
	struct world_step step = { .operation = draw(OP_SHIP), .device = draw(4) == 0 };
	step.number = draw(3);
	if (step.operation >= OP_SEE_TWO || draw(2))
		return step;
	step.type = 1; /* A fitting describes its disk only if it has a number or a type. */
	step.cites = index == 0 || draw(4) == 0 ? CITES_ORIGINAL : 1 + 2 * draw(index);
	return step;
}

static bool is_good_news(struct world_step step)
{
	if (step.operation == OP_FIT_NEW)
		return step.device != 0; /* That disk has no data, wherever it turns up. */
	return step.operation == OP_WIPE || step.operation == OP_DESTROY
	       || step.operation == OP_GIVE_BACK || step.operation == OP_REPORT
	       || step.operation == OP_BARE_REPORT || step.operation == OP_SEE_NONE;
}

static void test_no_certificate_without_good_news(void **state)
{
	unsigned certified = 0, unfounded = 0;
	(void)state;
	for (unsigned n = 0; n < LOGS; n++) {
		struct world_step log[STEPS];
		const unsigned count = 1 + draw(STEPS);
		bool has_good_news = false;
		for (unsigned i = 0; i < count; i++) {
			log[i] = draw_step(i);
			has_good_news |= is_good_news(log[i]);
		}
		const struct disk_claims claims = disk_claims_of(log, count, WORLD_DEVICES);
		certified += claims.is_certified[0];
		unfounded += claims.is_certified[0] && !has_good_news;
	}
	assert_true(certified > 0);
	assert_int_equal(unfounded, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_no_certificate_without_good_news),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
