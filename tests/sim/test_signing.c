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

static void expect_names(const struct gossip_decision *d, const char *awaited)
{
	char names[200] = "";
	for (unsigned i = 0; i < d->awaited_count; i++)
		snprintf(names + strlen(names), 20, "%s%.9s", i ? " " : "", d->awaited[i]->name);
	assert_string_equal(names, awaited);
}

static void expect(const struct lone *b, enum gossip_verdict verdict, enum gossip_obstacle reason,
		   const char *awaited)
{
	struct gossip_decision d;
	gossip_decide_signing(b->core, &d);
	assert_int_equal(d.verdict, verdict);
	assert_int_equal(d.reason, reason);
	expect_names(&d, awaited);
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
				       .unused = { .cause = GOSSIP_UNUSED_CONFLICT } });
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

static void a_quarantine_awaits_the_member_log_of_its_peers(void **state)
{
	struct lone *b = begin((struct gossip_config){ .starts_in_quarantine = true }, "3");
	struct gossip hello = greeting_of(3);
	(void)state;
	log_is(b, 1, 0, 0, 0, 0);
	connect_with_claim(b, 2, 0);
	hello.greeting.members_size = 6;
	link_up(b, 3, 3, true);
	hear(b, 3, &hello);
	expect(b, GOSSIP_SIGN_NO, GOSSIP_MISSING_REPORTS, "m3");
	step(b,
	     (struct gossip_event){ GOSSIP_ON_LOG, .log = *registry_log(b->registry),
				    .state = { .held = 6, .proved = 6, .target = 6, .seen = 6 } });
	assert_int_equal(count(b, GOSSIP_DO_RESUME), 1);
	lone_end(b);
}

static void consent_awaits_a_longer_member_log_for_a_while(void **state)
{
	struct lone *b = begin((struct gossip_config){ .starts_in_quarantine = true }, "23");
	struct gossip hello = greeting_of(3);
	struct gossip_decision d;
	(void)state;
	log_is(b, 1, 0, 0, 0, 0);
	step(b, (struct gossip_event){ .type = GOSSIP_ON_CONSENT });
	hello.greeting.members_size = 6;
	link_up(b, 3, 3, true);
	hear(b, 3, &hello);
	gossip_decide_signing(b->core, &d);
	assert_int_equal(d.verdict, GOSSIP_SIGN_LATER);
	b->now = d.until_ms;
	step(b, (struct gossip_event){ .type = GOSSIP_ON_TICK });
	assert_int_equal(count(b, GOSSIP_DO_RESUME), 1);
	lone_end(b);
}

static void every_server_is_believed_about_a_second_instance(void **state)
{
	struct lone *b = begin((struct gossip_config){ 0 }, "");
	struct gossip hello = greeting_of(5);
	(void)state;
	hello.greeting.twin = TWIN_BEFORE;
	link_up(b, 5, 5, true);
	hear(b, 5, &hello);
	expect(b, GOSSIP_SIGN_NOW, GOSSIP_NO_OBSTACLE, "");
	assert_null(strstr(effect(b, GOSSIP_DO_RAISE_ALERT)->error->text, "paused"));
	hello = greeting_of(2);
	hello.greeting.twin = TWIN_BEFORE;
	link_up(b, 2, 2, true);
	hear(b, 2, &hello);
	expect(b, GOSSIP_SIGN_NO, GOSSIP_SECOND_INSTANCE, "m2");
	assert_non_null(strstr(effect(b, GOSSIP_DO_RAISE_ALERT)->error->text, "paused"));
	lone_end(b);
}

static struct lone *begin_restored_authority(void)
{
	struct lone *b = begin((struct gossip_config){ .member = "m0",
						       .is_authority = true,
						       .doubts_member_log = true },
			       "");
	step(b,
	     (struct gossip_event){ GOSSIP_ON_LOG, .log = *registry_log(b->registry),
				    .state = { .held = 6, .proved = 6, .target = 6, .seen = 6 } });
	return b;
}

static void connect_with_members(struct lone *b, unsigned member, uint64_t members_size)
{
	struct gossip hello = greeting_of(member);
	hello.greeting.members_size = members_size;
	link_up(b, member, member, true);
	hear(b, member, &hello);
}

static void expect_statement(const struct lone *b, enum gossip_verdict verdict, const char *awaited)
{
	struct gossip_decision d;
	gossip_decide_statement(b->core, &d);
	assert_int_equal(d.verdict, verdict);
	expect_names(&d, awaited);
}

static void a_restored_authority_awaits_every_member_or_consent(void **state)
{
	struct lone *b = begin_restored_authority();
	(void)state;
	expect_statement(b, GOSSIP_SIGN_NO, "us m2 m3 m4 m5");
	connect_with_members(b, 2, 6);
	connect_with_members(b, 3, 0);
	connect_with_members(b, 4, 7);
	expect_statement(b, GOSSIP_SIGN_NO, "us m4 m5");
	step(b, (struct gossip_event){ .type = GOSSIP_ON_CONSENT });
	expect_statement(b, GOSSIP_SIGN_NOW, "");
	assert_true(gossip_accepts_any_key(b->core));
	set(b, (struct gossip_event){ .type = GOSSIP_SET_STATED });
	assert_false(gossip_accepts_any_key(b->core));
	lone_end(b);
}

static void confirm(struct lone *b, const char *members)
{
	for (const char *m = members; *m; m++)
		connect_with_members(b, (unsigned)(*m - '0'), 6);
}

static void tick_after(struct lone *b, int64_t ms)
{
	b->now += ms;
	step(b, (struct gossip_event){ .type = GOSSIP_ON_TICK });
}

static void the_last_confirmation_ends_the_doubt(void **state)
{
	struct lone *b = begin_restored_authority();
	(void)state;
	confirm(b, "1234");
	tick_after(b, 10000);
	assert_true(gossip_accepts_any_key(b->core));
	confirm(b, "5");
	assert_int_equal(count(b, GOSSIP_DO_UPDATE_DIALS), 1);
	assert_false(gossip_accepts_any_key(b->core));
	expect_statement(b, GOSSIP_SIGN_NOW, "");
	lone_end(b);
}

static void a_stranger_raises_no_alert(void **state)
{
	struct lone *b = begin_restored_authority();
	struct gossip hello = greeting_of(7);
	(void)state;
	strcpy(hello.greeting.network, "other.example");
	link_up(b, 7, 7, true);
	hear(b, 7, &hello);
	assert_int_equal(count(b, GOSSIP_DO_CLOSE), 1);
	assert_int_equal(count(b, GOSSIP_DO_RAISE_ALERT), 0);
	lone_end(b);
}

static bool greets_as_uncertain(struct lone *b, unsigned member)
{
	const uint8_t no_digest[HASH_SIZE] = { 0 };
	connect_with_members(b, member, 6);
	return memcmp(sent(b, GOSSIP_GREETING)->greeting.digest, no_digest, HASH_SIZE) == 0;
}

static void a_server_is_uncertain_until_consent_or_for_a_day(void **state)
{
	(void)state;
	for (unsigned has_consent = 0; has_consent < 2; has_consent++) {
		struct lone *b = begin_restored_authority();
		assert_false(greets_as_uncertain(b, 2)); /* a hub; the other hub stays absent */
		tick_after(b, 23 * 3600000);
		assert_true(greets_as_uncertain(b, 4));
		if (has_consent)
			step(b, (struct gossip_event){ .type = GOSSIP_ON_CONSENT });
		else
			tick_after(b, 3600000);
		assert_false(greets_as_uncertain(b, 5));
		lone_end(b);
	}
}

static void an_unknown_peer_may_only_deliver_a_longer_member_log(void **state)
{
	struct lone *b = begin_restored_authority();
	const struct log_size offer = { .log = log_of(4), .seen = 9, .held = 9 };
	const uint8_t no_digest[HASH_SIZE] = { 0 };
	(void)state;
	log_is(b, 4, 3, 3, 9, 9);
	connect_with_members(b, 7, 6);
	assert_int_equal(count(b, GOSSIP_DO_CLOSE), 1);
	assert_int_equal(count(b, GOSSIP_DO_SEND), 0);

	connect_with_members(b, 8, 7);
	assert_int_equal(count(b, GOSSIP_DO_CLOSE), 0);
	assert_memory_equal(sent(b, GOSSIP_GREETING)->greeting.digest, no_digest, HASH_SIZE);
	assert_int_equal(sent(b, GOSSIP_SUMMARY)->summary.count, 1);
	assert_memory_equal(&sent(b, GOSSIP_SUMMARY)->summary.item[0].log,
			    registry_log(b->registry), sizeof offer.log);
	hear(b, 8, &(struct gossip){ GOSSIP_SUMMARY, .summary = { .item = &offer, .count = 1 } });
	assert_null(sent(b, GOSSIP_WANT));
	assert_int_equal(count(b, GOSSIP_DO_SEND_CHECKPOINT), 0);
	log_is(b, 5, 2, 2, 2, 2);
	assert_int_equal(count(b, GOSSIP_DO_SEND_CHECKPOINT), 0);
	hear(b, 8,
	     &(struct gossip){ GOSSIP_WANT,
			       .want = { .log = log_of(5), .end = 2, .tree_size = 2 } });
	assert_int_equal(count(b, GOSSIP_DO_SEND_ENTRIES), 0);
	log_is(b, 0, 1, 0, 0, 0);
	assert_int_equal(count(b, GOSSIP_DO_SIGN), 0);
	lone_end(b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_active_node_awaits_a_receiver_and_its_configured_peers),
		cmocka_unit_test(a_claim_names_its_member),
		cmocka_unit_test(a_quarantine_names_the_missing_reports),
		cmocka_unit_test(a_quarantine_awaits_the_member_log_of_its_peers),
		cmocka_unit_test(consent_awaits_a_longer_member_log_for_a_while),
		cmocka_unit_test(every_server_is_believed_about_a_second_instance),
		cmocka_unit_test(a_restored_authority_awaits_every_member_or_consent),
		cmocka_unit_test(the_last_confirmation_ends_the_doubt),
		cmocka_unit_test(a_stranger_raises_no_alert),
		cmocka_unit_test(a_server_is_uncertain_until_consent_or_for_a_day),
		cmocka_unit_test(an_unknown_peer_may_only_deliver_a_longer_member_log),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
