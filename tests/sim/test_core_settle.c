/* Tests of the core alone: how long a node in doubt about its own log waits for answers. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "daemon/core/state.h"
#include "tests/sim/lone.h"

/* A hub has no peers in its settings, so it waits for whoever links to it, and for two other
 * hubs. */
static void doubt_without_dials_ends_by_time(void **state)
{
	const struct core_config config = { .member = "us", .network = NET, .scope = 3,
					    .doubt = true, .fence_size = 2 };
	struct lone *b = lone_begin(6, 3);

	(void)state;
	core_destroy(b->core);
	b->core = core_create(&config, b->registry);
	log_is(b, 1, 2, 2, 2, 2);
	step(b, (struct core_event){ .type = EV_START });
	log_is(b, 1, 2, 2, 2, 2);
	b->now += 2 * TWO_HUBS_MS;
	step(b, (struct core_event){ .type = EV_TICK });
	assert_int_equal(0, count(b, FX_RESUME));     /* nobody was there yet */
	greet(b, 1, 3);
	b->now += TWO_HUBS_MS - 1;
	hear(b, 1, &(struct gossip){ .type = GOSSIP_PING });
	assert_int_equal(0, count(b, FX_RESUME));
	b->now++;
	step(b, (struct core_event){ .type = EV_TICK });
	assert_int_equal(1, count(b, FX_RESUME));
	lone_end(b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(doubt_without_dials_ends_by_time),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
