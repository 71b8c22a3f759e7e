/* Tests of the state machine alone: links, publishing and limits. */
#include <malloc.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "proto/fork/evidence.h"
#include "proto/members/request.h"
#include "tests/sim/lone.h"

/* --- greetings --- */

static void dialler_greets_first(void **state)
{
	struct lone *b = lone_begin(4, 1);
	struct gossip g = greeting_of(3);

	(void)state;
	link_up(b, 1, 2, false);
	assert_non_null(sent(b, GOSSIP_GREETING));
	link_up(b, 2, 3, true);
	assert_null(sent(b, GOSSIP_GREETING));
	g.greeting.digest[0] ^= 1;
	hear(b, 2, &g);
	assert_non_null(sent(b, GOSSIP_GREETING));
	assert_non_null(sent(b, GOSSIP_SUMMARY));
	lone_end(b);
}

static void expect_refused(struct lone *b, uint32_t link, const struct gossip *g, const char *word)
{
	link_up(b, link, 3, true);
	hear(b, link, g);
	assert_int_equal(1, count(b, GOSSIP_DO_CLOSE));
	assert_non_null(strstr(effect(b, GOSSIP_DO_CLOSE)->error->text, word));
	/* messages on the closed link are ignored */
	hear(b, link, g);
	assert_int_equal(0, count(b, GOSSIP_DO_CLOSE));
}

static void wrong_greetings_are_refused(void **state)
{
	struct lone *b = lone_begin(4, 1);
	struct gossip g;

	(void)state;
	g = greeting_of(3);
	g.greeting.version = 2;
	expect_refused(b, 1, &g, "versions, 2");
	g = greeting_of(3);
	snprintf(g.greeting.network, sizeof g.greeting.network, "other.example");
	expect_refused(b, 2, &g, "other.example");
	g = greeting_of(3);
	g.greeting.scope = 1;
	expect_refused(b, 3, &g, "scope 1");
	g = greeting_of(2);
	expect_refused(b, 4, &g, "link key of \"m3\"");
	g = greeting_of(1);
	expect_refused(b, 5, &g, "connects to itself");
	g = greeting_of(3);
	memset(g.greeting.member, 0, sizeof g.greeting.member);
	expect_refused(b, 6, &g, "invalid member name");
	lone_end(b);
}

static void unknown_keys_are_refused(void **state)
{
	struct lone *b = lone_begin(4, 1);
	struct gossip g = greeting_of(3);

	(void)state;
	link_up(b, 1, 77, true);
	assert_int_equal(1, count(b, GOSSIP_DO_CLOSE));
	/* a node that we dialled may be missing in our member log, but must not use a known name */
	link_up(b, 2, 77, false);
	assert_int_equal(0, count(b, GOSSIP_DO_CLOSE));
	hear(b, 2, &g);
	assert_int_equal(1, count(b, GOSSIP_DO_CLOSE));
	lone_end(b);
}

static void the_first_hub_is_believed_unverified(void **state)
{
	struct lone *b = lone_begin(0, 0);
	const struct gossip g = greeting_of(2);
	struct gossip_connection l;

	(void)state;
	link_up(b, 1, 2, false);
	hear(b, 1, &g);
	assert_int_equal(0, count(b, GOSSIP_DO_CLOSE));
	assert_true(gossip_read_connection(b->core, 0, &l));
	assert_true(l.is_ready);
	assert_null(l.member);
	/* the member log arrives and gives this key to another member */
	for (unsigned i = 0; i < 2; i++)
		add_member(b, i, false);
	add_member(b, 2, true);
	step(b, (struct gossip_event){ .type = GOSSIP_ON_MEMBERS });
	assert_int_equal(0, count(b, GOSSIP_DO_CLOSE));
	assert_int_equal(1, count(b, GOSSIP_DO_UPDATE_DIALS));
	assert_true(gossip_read_connection(b->core, 0, &l));
	assert_string_equal("m2", l.member->name);
	lone_end(b);
}

/* A node that was made anew from its keys does not know the members. */
static void strangers_may_only_bring_the_member_log(void **state)
{
	struct lone *b = lone_begin(0, 0);
	const struct gossip letter = { .type = GOSSIP_LETTER };
	struct gossip_status n;

	(void)state;
	greet(b, 1, 2);
	greet(b, 2, 3);
	assert_int_equal(0, count(b, GOSSIP_DO_CLOSE));
	hear_head(b, 1, 1, 5);         /* of our log: we ask who is known to be a member */
	assert_int_equal(0, count(b, GOSSIP_DO_STORE_CHECKPOINT));
	hear(b, 1, &letter);
	assert_int_equal(2, status(b).counters.ignored);
	for (uint32_t i = 0; i < STRANGERS_MAX; i++)
		link_up(b, 100 + i, 100 + i, true);
	gossip_read_status(b->core, &n);
	assert_int_equal(STRANGERS_MAX, n.connections);
	b->now++;
	greet(b, 3, 2);
	/* each is judged by what it brought */
	for (unsigned i = 0; i < 3; i++)
		add_member(b, i, i == 2);
	step(b, (struct gossip_event){ .type = GOSSIP_ON_MEMBERS });
	assert_int_equal(STRANGERS_MAX - 1, count(b, GOSSIP_DO_CLOSE));
	link_up(b, 4, 5, true);
	assert_int_equal(1, count(b, GOSSIP_DO_CLOSE));
	lone_end(b);
}

static void silence_is_pinged_then_dropped(void **state)
{
	struct lone *b = lone_begin(4, 1);
	const struct gossip_event tick = { .type = GOSSIP_ON_TICK };

	(void)state;
	greet(b, 1, 3);
	link_up(b, 2, 2, true);
	b->now += GREETING_MS;
	step(b, tick);
	assert_int_equal(1, count(b, GOSSIP_DO_CLOSE));   /* it did not greet in time */
	assert_int_equal(2, effect(b, GOSSIP_DO_CLOSE)->connection);
	b->now += PING_MS - GREETING_MS;
	step(b, tick);
	assert_non_null(sent(b, GOSSIP_PING));
	step(b, tick);
	assert_null(sent(b, GOSSIP_PING));
	b->now += DEAD_MS - PING_MS;
	step(b, tick);
	assert_int_equal(1, count(b, GOSSIP_DO_CLOSE));
	lone_end(b);
}

static void links_are_bounded(void **state)
{
	struct lone *b = lone_begin(4, 1);
	struct gossip_status n;

	(void)state;
	for (uint32_t i = 0; i < LINKS_PER_KEY + 3; i++)
		link_up(b, i, 3, true);
	assert_int_equal(1, count(b, GOSSIP_DO_CLOSE));
	gossip_read_status(b->core, &n);
	assert_int_equal(LINKS_PER_KEY, n.connections);
	for (uint32_t i = 0; i < LINKS_MAX + 10; i++)
		link_up(b, 100 + i, 1000 + i, false);
	assert_int_equal(1, count(b, GOSSIP_DO_CLOSE));
	gossip_read_status(b->core, &n);
	assert_int_equal(LINKS_MAX, n.connections);
	lone_end(b);
}

/* --- publishing --- */

static void signed_when_it_can_be_heard(void **state)
{
	struct lone *b = lone_begin(4, 1);

	(void)state;
	log_is(b, 1, 3, 0, 0, 0);
	assert_int_equal(0, count(b, GOSSIP_DO_SIGN));
	greet(b, 1, 3);
	assert_int_equal(1, count(b, GOSSIP_DO_SIGN));
	log_is(b, 1, 3, 3, 3, 3);
	assert_int_equal(1, count(b, GOSSIP_DO_SEND_CHECKPOINT));
	log_is(b, 1, 1000, 3, 3, 3);
	assert_int_equal(0, count(b, GOSSIP_DO_SIGN));
	b->now += SIGN_MS;
	step(b, (struct gossip_event){ .type = GOSSIP_ON_TICK });
	assert_int_equal(1, count(b, GOSSIP_DO_SIGN));
	assert_int_equal(3, gossip_signed_size(b->core));
	lone_end(b);
}

static void never_signed_before_admission(void **state)
{
	struct lone *b = lone_begin(1, 0);

	(void)state;
	log_is(b, 1, 3, 0, 0, 0);
	greet(b, 1, 0);
	assert_int_equal(0, count(b, GOSSIP_DO_SIGN));
	add_member(b, 1, false);
	step(b, (struct gossip_event){ .type = GOSSIP_ON_MEMBERS });
	assert_int_equal(1, count(b, GOSSIP_DO_SIGN));
	lone_end(b);
}

static void eager_to_few_lazy_to_others(void **state)
{
	struct lone *b = lone_begin(40, 1);

	(void)state;
	for (unsigned i = 2; i < 32; i++)
		greet(b, i, i);
	log_is(b, 1, 1, 1, 1, 1);
	assert_int_equal(EAGER_LINKS, count(b, GOSSIP_DO_SEND_CHECKPOINT));
	log_is(b, 1, 2, 2, 2, 2);
	assert_int_equal(EAGER_LINKS, count(b, GOSSIP_DO_SEND_CHECKPOINT));
	b->now += LAZY_MS;
	step(b, (struct gossip_event){ .type = GOSSIP_ON_TICK });
	/* one message per link, however many changes there were */
	assert_in_range(count(b, GOSSIP_DO_SEND_CHECKPOINT), 30 - EAGER_LINKS, 30);
	b->now += LAZY_MS;
	step(b, (struct gossip_event){ .type = GOSSIP_ON_TICK });
	assert_int_equal(0, count(b, GOSSIP_DO_SEND_CHECKPOINT));
	lone_end(b);
}

static void hubs_are_dialled(void **state)
{
	struct lone *b = lone_begin(20, 8);
	const struct member *m[8];
	struct buffer out;
	struct fault f;
	char first[MEMBER_NAME_MAX + 1];

	(void)state;
	assert_int_equal(2, gossip_list_dials(b->core, m, 8));
	assert_int_equal(TRAC__ROLE__HUB, m[0]->role);
	assert_int_equal(1, gossip_list_dials(b->core, m, 1));
	snprintf(first, sizeof first, "%s", m[0]->name);
	buffer_init(&out, ENTRY_SIZE_MAX);
	assert_int_equal(0, revoke_write(&out, first, 0, TRAC__REVOKE_REASON__RETIRED, 1, &f));
	apply(b, &out);
	step(b, (struct gossip_event){ .type = GOSSIP_ON_MEMBERS });
	assert_int_equal(2, gossip_list_dials(b->core, m, 8));
	assert_string_not_equal(first, m[0]->name);
	assert_string_not_equal(first, m[1]->name);
	lone_end(b);
}

static void the_authority_is_dialled_with_fewer_than_two_hubs(void **state)
{
	(void)state;
	for (unsigned hubs = 0; hubs <= 2; hubs++) {
		struct lone *b = lone_begin(6, hubs);
		const struct member *m[8];
		char *address = "tcp://server.example:7500";
		struct buffer move = { .max = ENTRY_SIZE_MAX };
		assert_int_equal(0, move_write(&move, "m0", 1, &address, 1, &(struct fault){ 0 }));
		apply(b, &move);
		step(b, (struct gossip_event){ .type = GOSSIP_ON_MEMBERS });
		const unsigned count = gossip_list_dials(b->core, m, 8);
		assert_int_equal(count, hubs == 0 ? 1 : 2);
		assert_int_equal(m[count - 1]->role == TRAC__ROLE__AUTHORITY, hubs < 2);
		lone_end(b);
	}
}

/* --- bounds --- */

static void a_full_hub_takes_a_few_megabytes(void **state)
{
	struct lone *b = lone_begin(514, 2);
	const struct gossip g = { .type = GOSSIP_SUMMARY };
	[[maybe_unused]] const size_t before = mallinfo2().uordblks;

	(void)state;
	for (unsigned i = 2; i < 514; i++) {
		greet(b, i, i);
		hear(b, i, &g);
	}
	for (unsigned i = 2; i < 514; i++)
		log_is(b, i, 5, 5, 5, 5);
#ifndef __SANITIZE_ADDRESS__
	/* 26 bytes per link and log */
	assert_in_range(mallinfo2().uordblks - before, 1024 * 1024, 9 * 1024 * 1024);
#endif
	assert_int_equal(LINKS_MAX, status(b).connections);
	lone_end(b);
}

static void unknown_pairs_are_ignored(void **state)
{
	struct lone *b = lone_begin(4, 1);
	const struct gossip g = { .type = GOSSIP_PING };
	const struct fault f = { .code = FAULT_UNPROVED, .text = "" };

	(void)state;
	step(b, (struct gossip_event){ .type = GOSSIP_ON_START });
	step(b, (struct gossip_event){ .type = GOSSIP_ON_DISCONNECT, .connection = 9 });
	step(b,
	     (struct gossip_event){ .type = GOSSIP_ON_UNUSED, .connection = 9, .log = log_of(88) });
	step(b,
	     (struct gossip_event){
		     .type = GOSSIP_ON_INVALID, .connection = 9, .log = log_of(88), .error = &f });
	hear(b, 9, &g);
	link_up(b, 1, 3, true);
	hear(b, 1, &g);            /* before the greeting */
	assert_int_equal(0, count(b, GOSSIP_DO_SEND) + count(b, GOSSIP_DO_CLOSE));
	link_up(b, 1, 3, true);    /* the same link twice */
	assert_int_equal(1, status(b).connections);
	assert_in_range(status(b).counters.ignored, 5, 5);
	lone_end(b);
}

/* --- forks --- */

static void members_are(struct lone *b, const struct log_id *log, uint64_t held, uint64_t seen,
			uint64_t forked)
{
	step(b, (struct gossip_event){ .type = GOSSIP_ON_LOG, .log = *log,
		.state = { .held = held, .proved = held, .target = seen, .seen = seen,
			   .seen_mark = seen, .target_mark = seen, .fork_level = forked } });
}

/* Returns the digest in the hello message to a new peer. */
static struct hash told_by(struct lone *b)
{
	static uint32_t link = 100;
	struct hash digest;

	link_up(b, link++, 2, false);
	memcpy(digest.b, sent(b, GOSSIP_GREETING)->greeting.digest, sizeof digest.b);
	return digest;
}

/* After the authority's key was replaced, a fork of the member log is settled and forgotten. */
static void a_fork_that_is_settled_is_forgotten(void **state)
{
	struct lone *b = lone_begin(4, 1);
	const struct gossip nothing = { .type = GOSSIP_SUMMARY };
	const struct log_id *log = registry_log(b->registry);
	struct log_id branch;
	struct hash before, after;

	(void)state;
	evidence_branch_id(log, &branch);
	greet(b, 1, 3);
	hear(b, 1, &nothing);
	members_are(b, log, 5, 5, 0);
	before = told_by(b);
	members_are(b, log, 5, 5, 1);
	assert_non_null(effect(b, GOSSIP_DO_SEND_EVIDENCE));
	members_are(b, &branch, 0, 6, 0);
	after = told_by(b);
	assert_false(hash_equal(&before, &after));
	members_are(b, log, 5, 5, 0);
	after = told_by(b);
	assert_true(hash_equal(&before, &after));
	/* another fork is reported again */
	members_are(b, log, 5, 5, 1);
	assert_non_null(effect(b, GOSSIP_DO_SEND_EVIDENCE));
	lone_end(b);
}

/* The digest does not show which branch a node holds, so equal digests must not end the search for
 * the final version. */
static void the_final_version_is_requested_until_it_is_held(void **state)
{
	struct lone *b = lone_begin(4, 1);
	const struct log_id log = log_of(3);
	const struct epoch_request closing = { NET, "m3", 2, 5, .root = { { 7 } } };
	struct gossip_log_state stored = { .held = 4, .proved = 4, .target = 4, .seen = 4,
					   .seen_mark = 1, .fork_level = 1 };
	struct buffer statement;
	struct fault f;

	(void)state;
	greet(b, 1, 2);
	step(b, (struct gossip_event){ .type = GOSSIP_ON_LOG, .log = log, .state = stored });
	buffer_init(&statement, ENTRY_SIZE_MAX);
	assert_int_equal(0, epoch_write(&statement, &closing, 1, &f));
	apply(b, &statement);
	step(b, (struct gossip_event){ .type = GOSSIP_ON_MEMBERS });
	assert_non_null(sent(b, GOSSIP_GREETING));
	assert_non_null(sent(b, GOSSIP_SUMMARY));

	for (int is_held = 0; is_held < 2; is_held++) {
		struct gossip hello = greeting_of(2);

		b->now += 5000;
		memcpy(hello.greeting.digest, told_by(b).b, HASH_SIZE);
		hear(b, 1, &hello);
		assert_int_equal(is_held, sent(b, GOSSIP_SUMMARY) == NULL);
		stored.held = stored.proved = stored.target = stored.seen = closing.size;
		stored.seen_mark = root_mark(closing.root.b);
		step(b, (struct gossip_event){ GOSSIP_ON_LOG, .log = log, .state = stored });
	}
	lone_end(b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(dialler_greets_first),
		cmocka_unit_test(wrong_greetings_are_refused),
		cmocka_unit_test(unknown_keys_are_refused),
		cmocka_unit_test(the_first_hub_is_believed_unverified),
		cmocka_unit_test(strangers_may_only_bring_the_member_log),
		cmocka_unit_test(silence_is_pinged_then_dropped),
		cmocka_unit_test(links_are_bounded),
		cmocka_unit_test(signed_when_it_can_be_heard),
		cmocka_unit_test(never_signed_before_admission),
		cmocka_unit_test(eager_to_few_lazy_to_others),
		cmocka_unit_test(hubs_are_dialled),
		cmocka_unit_test(the_authority_is_dialled_with_fewer_than_two_hubs),
		cmocka_unit_test(a_full_hub_takes_a_few_megabytes),
		cmocka_unit_test(unknown_pairs_are_ignored),
		cmocka_unit_test(a_fork_that_is_settled_is_forgotten),
		cmocka_unit_test(the_final_version_is_requested_until_it_is_held),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
