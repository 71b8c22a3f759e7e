/* Tests of the state machine alone: a member that is revoked while linked learns of it and gets
 * nothing else. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "proto/members/request.h"
#include "tests/sim/lone.h"

/* Members 0 to 3. Member 3 is linked, then revoked, which gives the member log 5 statements. */
static struct lone *revoked_begin(void)
{
	struct lone *b = lone_begin(4, 1);
	struct buffer out;
	struct fault f;

	greet(b, 1, 3);
	buffer_init(&out, ENTRY_SIZE_MAX);
	assert_int_equal(0, revoke_write(&out, "m3", 0, TRAC__REVOKE_REASON__MISBEHAVED, 1, &f));
	apply(b, &out);
	step(b, (struct gossip_event){ .type = GOSSIP_ON_LOG, .log = *registry_log(b->registry),
		.state = { .held = 5, .proved = 5, .target = 5, .seen = 5 } });
	step(b, (struct gossip_event){ .type = GOSSIP_ON_MEMBERS });
	assert_int_equal(0, count(b, GOSSIP_DO_CLOSE));
	assert_true(gossip_may_connect(b->core, registry_by_name(b->registry, "m3")));
	return b;
}

static void ask(struct lone *b, const struct log_id *log)
{
	const struct gossip g = { .type = GOSSIP_WANT,
				  .want = { .log = *log, .end = 5, .tree_size = 5 } };

	hear(b, 1, &g);
}

static void it_reads_the_member_log_and_is_dropped(void **state)
{
	struct lone *b = revoked_begin();
	const struct gossip ping = { .type = GOSSIP_PING };
	const struct log_id other = log_of(2);

	(void)state;
	log_is(b, 2, 5, 5, 5, 5);
	hear(b, 1, &ping);
	assert_int_equal(0, count(b, GOSSIP_DO_SEND));
	ask(b, &other);
	assert_int_equal(0, count(b, GOSSIP_DO_SEND_ENTRIES));
	ask(b, registry_log(b->registry));
	assert_int_equal(1, count(b, GOSSIP_DO_SEND_ENTRIES));
	assert_int_equal(1, count(b, GOSSIP_DO_CLOSE));
	assert_int_equal(1, count(b, GOSSIP_DO_UPDATE_DIALS));
	assert_false(gossip_may_connect(b->core, registry_by_name(b->registry, "m3")));
	lone_end(b);
}

static void it_does_not_stay_by_asking_nothing(void **state)
{
	struct lone *b = revoked_begin();
	const struct gossip_event tick = { .type = GOSSIP_ON_TICK };

	(void)state;
	b->now += FAREWELL_MS - 1;
	step(b, tick);
	assert_int_equal(0, count(b, GOSSIP_DO_CLOSE));
	b->now++;
	step(b, tick);
	assert_int_equal(1, count(b, GOSSIP_DO_CLOSE));
	/* the revoked member cannot link again */
	link_up(b, 2, 3, true);
	assert_int_equal(1, count(b, GOSSIP_DO_CLOSE));
	lone_end(b);
}

static void a_revoked_hub_cannot_end_a_quarantine(void **state)
{
	const struct gossip_config config = { .member = "us", .network = NET,
					    .starts_in_quarantine = true };
	struct lone *b = lone_begin(6, 3);
	struct buffer out;
	struct fault f;

	(void)state;
	gossip_destroy(b->core);
	b->core = gossip_create(&config, b->registry);
	step(b, (struct gossip_event){ .type = GOSSIP_ON_START });
	log_is(b, 1, 0, 0, 0, 0);
	greet(b, 1, 3);
	buffer_init(&out, ENTRY_SIZE_MAX);
	assert_int_equal(0, revoke_write(&out, "m3", 0, TRAC__REVOKE_REASON__MISBEHAVED, 1, &f));
	apply(b, &out);
	step(b, (struct gossip_event){ .type = GOSSIP_ON_MEMBERS });
	greet(b, 2, 2);
	assert_int_equal(0, count(b, GOSSIP_DO_RESUME));
	greet(b, 3, 4);
	assert_int_equal(1, count(b, GOSSIP_DO_RESUME));
	lone_end(b);
}

/* An older version closes the link at once, with this message. */
static void a_peer_is_believed_until_another_greets(void **state)
{
	struct lone *b = lone_begin(4, 1);
	struct gossip bye = { .type = GOSSIP_BYE, .bye = { .code = FAULT_REFUSED } };

	(void)state;
	greet(b, 1, 3);
	snprintf(bye.bye.text, sizeof bye.bye.text, "link: \"m2\" has been revoked by the authority "
		 "of " NET ": ask it why");
	hear(b, 1, &bye);
	assert_false(gossip_is_revoked(b->core));
	snprintf(bye.bye.text, sizeof bye.bye.text, "link: \"us\" has been revoked by the authority "
		 "of " NET ": ask it why");
	hear(b, 1, &bye);
	assert_true(gossip_is_revoked(b->core));
	greet(b, 2, 2);
	assert_false(gossip_is_revoked(b->core));
	lone_end(b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(it_reads_the_member_log_and_is_dropped),
		cmocka_unit_test(it_does_not_stay_by_asking_nothing),
		cmocka_unit_test(a_revoked_hub_cannot_end_a_quarantine),
		cmocka_unit_test(a_peer_is_believed_until_another_greets),
	};

	return cmocka_run_group_tests_name("core_revoked", tests, NULL, NULL);
}
