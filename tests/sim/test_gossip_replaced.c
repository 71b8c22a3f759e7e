/* Tests of the state machine alone: a member's previous link key fetches only the member log, and
 * a quarantine with a second instance or with next keys knows when its log is complete. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "proto/members/request.h"
#include "tests/sim/lone.h"

#define MEMBERS 4
#define STATEMENTS (MEMBERS + 1)

static void replace_keys_of_m3(struct lone *b)
{
	struct rotation q = { .network = NET, .name = "m3" };
	struct buffer statement;
	struct fault f;
	key_of(30, q.sign_key, 1);
	key_of(30, q.link_key, 9);
	buffer_init(&statement, ENTRY_SIZE_MAX);
	assert_int_equal(rotate_write(&statement, &q, 1, &f), 0);
	apply(b, &statement);
	step(b, (struct gossip_event){ .type = GOSSIP_ON_MEMBERS });
	step(b, (struct gossip_event){ GOSSIP_ON_LOG, .log = *registry_log(b->registry),
				       .state = { .held = STATEMENTS,
						  .proved = STATEMENTS,
						  .target = STATEMENTS,
						  .seen = STATEMENTS } });
}

static void connect_as_m3(struct lone *b, uint32_t id, uint64_t members_size)
{
	struct gossip hello = greeting_of(3);
	hello.greeting.members_size = members_size;
	link_up(b, id, 3, true);
	hear(b, id, &hello);
}

static unsigned count_frames(struct lone *b, struct log_id log)
{
	const struct gossip want = {
		GOSSIP_WANT, .want = { .log = log, .end = STATEMENTS, .tree_size = STATEMENTS }
	};
	hear(b, 1, &want);
	return count(b, GOSSIP_DO_SEND_ENTRIES);
}

static void expect_only_the_member_log(struct lone *b)
{
	struct gossip_connection c;
	log_is(b, 2, STATEMENTS, STATEMENTS, STATEMENTS, STATEMENTS);
	assert_int_equal(count(b, GOSSIP_DO_SEND_CHECKPOINT), 0);
	assert_int_equal(count_frames(b, log_of(2)), 0);
	assert_int_equal(count_frames(b, *registry_log(b->registry)), 1);
	hear_head(b, 1, 3, 9);
	assert_int_equal(count(b, GOSSIP_DO_STORE_CHECKPOINT), 0);
	assert_true(gossip_find_connection(b->core, 1, &c));
	assert_null(c.member);
}

static void an_open_connection_loses_its_rights(void **state)
{
	struct lone *b = lone_begin(MEMBERS, 1);
	(void)state;
	connect_as_m3(b, 1, MEMBERS);
	replace_keys_of_m3(b);
	assert_int_equal(count(b, GOSSIP_DO_SEND_CHECKPOINT), 1);
	expect_only_the_member_log(b);
	lone_end(b);
}

static void a_new_connection_is_accepted_until_it_knows_the_new_keys(void **state)
{
	struct lone *b = lone_begin(MEMBERS, 1);
	(void)state;
	log_is(b, 3, 7, 7, 7, 7);
	replace_keys_of_m3(b);
	connect_as_m3(b, 1, MEMBERS);
	assert_int_equal(sent(b, GOSSIP_GREETING)->greeting.your_size, 7);
	hear(b, 1, &(struct gossip){ .type = GOSSIP_SUMMARY });
	assert_int_equal(count(b, GOSSIP_DO_SEND_CHECKPOINT), 1);
	expect_only_the_member_log(b);
	connect_as_m3(b, 2, STATEMENTS);
	assert_int_equal(count(b, GOSSIP_DO_CLOSE), 1);
	lone_end(b);
}

static bool is_log_complete(const struct lone *b)
{
	struct gossip_decision d;
	gossip_decide_signing(b->core, &d);
	assert_int_equal(d.verdict, GOSSIP_SIGN_NO);
	return d.is_log_complete;
}

static void a_log_is_complete_whatever_the_keys(void **state)
{
	const struct gossip_config config = { .member = "us",
					      .network = NET,
					      .starts_in_quarantine = true };
	struct lone *b = lone_begin(MEMBERS, 1);
	struct gossip hello = greeting_of(2);
	(void)state;
	gossip_destroy(b->core);
	b->core = gossip_create(&config, b->registry);
	step(b, (struct gossip_event){ .type = GOSSIP_ON_START });
	log_is(b, 1, 0, 0, 0, 0);
	assert_false(is_log_complete(b));
	hello.greeting.twin = TWIN_BEFORE;
	link_up(b, 2, 2, true);
	hear(b, 2, &hello);
	assert_true(is_log_complete(b));
	set(b, (struct gossip_event){ GOSSIP_SET_SUSPENDED, .is_set = true });
	assert_true(is_log_complete(b));
	log_is(b, 1, 0, 0, 9, 9);
	assert_false(is_log_complete(b));
	lone_end(b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_open_connection_loses_its_rights),
		cmocka_unit_test(a_new_connection_is_accepted_until_it_knows_the_new_keys),
		cmocka_unit_test(a_log_is_complete_whatever_the_keys),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
