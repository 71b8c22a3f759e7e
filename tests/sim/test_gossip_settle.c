/* Tests of the state machine alone: how long a node in doubt about its own log waits for
 * answers. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/sim/lone.h"

/* A hub has no peers in its settings, so it waits for whoever links to it, and for two other
 * hubs. */
static void doubt_without_dials_ends_by_time(void **state)
{
	const struct gossip_config config = {
		.member = "us", .network = NET, .starts_in_quarantine = true, .own_watermark = 2
	};
	struct lone *b = lone_begin(6, 3);

	(void)state;
	gossip_destroy(b->core);
	b->core = gossip_create(&config, b->registry);
	log_is(b, 1, 2, 2, 2, 2);
	step(b, (struct gossip_event){ .type = GOSSIP_ON_START });
	log_is(b, 1, 2, 2, 2, 2);
	b->now += 2 * TWO_HUBS_MS;
	step(b, (struct gossip_event){ .type = GOSSIP_ON_TICK });
	assert_int_equal(0, count(b, GOSSIP_DO_RESUME));     /* nobody was there yet */
	greet(b, 1, 3);
	b->now += TWO_HUBS_MS - 1;
	hear(b, 1, &(struct gossip){ .type = GOSSIP_PING });
	assert_int_equal(0, count(b, GOSSIP_DO_RESUME));
	b->now++;
	step(b, (struct gossip_event){ .type = GOSSIP_ON_TICK });
	assert_int_equal(1, count(b, GOSSIP_DO_RESUME));
	lone_end(b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(doubt_without_dials_ends_by_time),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
