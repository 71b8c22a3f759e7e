/* Tests of the decision to sign: its verdict, its reason and the members that the node awaits. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "tests/sim/lone.h"

/* Member 0 is the authority, 1 is this node, 2 and 3 are hubs, and 4 and 5 are workshops. */
static struct lone *begin(struct gossip_config config, const char *configured)
{
	struct lone *b = lone_begin(6, 2);
	uint8_t key[DIALS_MAX][LINK_KEY_SIZE];
	for (unsigned i = 0; configured[i]; i++)
		key_of((unsigned)(configured[i] - '0'), key[i], 9);
	config.member = config.member ? config.member : "us";
	config.network = NET;
	config.peers = (struct gossip_keys){ key, (unsigned)strlen(configured) };
	gossip_destroy(b->core);
	b->core = gossip_create(&config, b->registry);
	step(b, (struct gossip_event){ .type = GOSSIP_ON_START });
	return b;
}

static void expect(const struct lone *b, enum gossip_verdict verdict, enum gossip_obstacle reason,
		   const char *awaited)
{
	struct gossip_decision d;
	char names[200] = "";
	gossip_decide_signing(b->core, &d);
	for (unsigned i = 0; i < d.awaited_count; i++)
		snprintf(names + strlen(names), 20, "%s%.9s", i ? " " : "", d.awaited[i]->name);
	assert_int_equal(d.verdict, verdict);
	assert_int_equal(d.reason, reason);
	assert_string_equal(names, awaited);
}

static void connect_with_claim(struct lone *b, unsigned member, uint64_t size)
{
	struct gossip hello = greeting_of(member);
	hello.greeting.your_size = size;
	link_up(b, member, member, true);
	hear(b, member, &hello);
}

static void an_active_node_awaits_a_receiver_and_its_configured_peers(void **state)
{
	struct lone *b = begin((struct gossip_config){ 0 }, "34");
	(void)state;
	expect(b, GOSSIP_SIGN_NO, GOSSIP_NO_RECEIVER, "m3 m4 m0 m2");
	log_is(b, 1, 3, 0, 0, 0);
	expect(b, GOSSIP_SIGN_OFFLINE_ONLY, GOSSIP_NO_RECEIVER, "m3 m4 m0 m2");
	connect_with_claim(b, 3, 0);
	expect(b, GOSSIP_SIGN_LATER, GOSSIP_MISSING_REPORTS, "m4");
	connect_with_claim(b, 4, 0);
	assert_int_equal(count(b, GOSSIP_DO_SIGN), 1);
	expect(b, GOSSIP_SIGN_LATER, GOSSIP_TOO_SOON, "");
	b->now += SIGN_MS;
	log_is(b, 1, 3, 3, 3, 3);
	expect(b, GOSSIP_SIGN_NOW, GOSSIP_NO_OBSTACLE, "");
	set(b, (struct gossip_event){ GOSSIP_SET_SUSPENDED, .is_set = true });
	expect(b, GOSSIP_SIGN_NO, GOSSIP_KEYS_SUSPENDED, "m0");
	lone_end(b);

	b = begin((struct gossip_config){ .member = "new" }, "");
	expect(b, GOSSIP_SIGN_NO, GOSSIP_NOT_ADMITTED, "m0");
	lone_end(b);
}

static void a_claim_names_its_member(void **state)
{
	struct lone *b = begin((struct gossip_config){ 0 }, "3");
	struct gossip hello = greeting_of(3);
	(void)state;
	connect_with_claim(b, 5, 9);
	expect(b, GOSSIP_SIGN_LATER, GOSSIP_UNPROVED_CLAIM, "m5");
	connect_with_claim(b, 3, 9);
	expect(b, GOSSIP_SIGN_NO, GOSSIP_UNPROVED_CLAIM, "m3 m5");
	hello.greeting.twin = TWIN_BEFORE;
	hear(b, 3, &hello);
	expect(b, GOSSIP_SIGN_NO, GOSSIP_SECOND_INSTANCE, "m3");
	hear_head(b, 5, 1, 9);
	expect(b, GOSSIP_SIGN_NO, GOSSIP_VERIFYING, "");
	log_is(b, 1, 0, 0, 9, 9);
	expect(b, GOSSIP_SIGN_NO, GOSSIP_LOG_INCOMPLETE, "m5");
	step(b, (struct gossip_event){ GOSSIP_ON_UNUSED, .log = log_of(1),
				       .unused = { GOSSIP_UNUSED_CONFLICT } });
	expect(b, GOSSIP_SIGN_NO, GOSSIP_LOG_FORKED, "m0");
	lone_end(b);
}

static void a_quarantine_names_the_missing_reports(void **state)
{
	struct lone *b = begin((struct gossip_config){ .starts_in_quarantine = true }, "34");
	(void)state;
	expect(b, GOSSIP_SIGN_NO, GOSSIP_LOG_INCOMPLETE, "");
	log_is(b, 1, 0, 0, 0, 0);
	expect(b, GOSSIP_SIGN_NO, GOSSIP_MISSING_REPORTS, "m3 m4");
	connect_with_claim(b, 3, 0);
	expect(b, GOSSIP_SIGN_NO, GOSSIP_MISSING_REPORTS, "m4");
	connect_with_claim(b, 4, 0);
	expect(b, GOSSIP_SIGN_LATER, GOSSIP_MISSING_REPORTS, "m0 m2");
	connect_with_claim(b, 2, 0);
	assert_int_equal(count(b, GOSSIP_DO_RESUME), 1);
	expect(b, GOSSIP_SIGN_NOW, GOSSIP_NO_OBSTACLE, "");
	lone_end(b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_active_node_awaits_a_receiver_and_its_configured_peers),
		cmocka_unit_test(a_claim_names_its_member),
		cmocka_unit_test(a_quarantine_names_the_missing_reports),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
