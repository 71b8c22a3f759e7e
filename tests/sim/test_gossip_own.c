/* Tests of the state machine alone: what others know, or claim to know, of this node's log. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "tests/sim/lone.h"

static const struct gossip_event tick = { .type = GOSSIP_ON_TICK };

/* Member m links and claims to have that many entries of our log. */
static void claim(struct lone *b, uint32_t link, unsigned member, uint64_t size)
{
	struct gossip g = greeting_of(member);

	g.greeting.digest[0] ^= 1;
	g.greeting.your_size = size;
	link_up(b, link, member, true);
	hear(b, link, &g);
}

static void claim_again(struct lone *b, uint32_t link, uint64_t size)
{
	const struct log_size item = { .log = log_of(1), .seen = size };
	struct gossip g = { .type = GOSSIP_SUMMARY };

	g.summary.count = 1;
	g.summary.item = &item;
	hear(b, link, &g);
}

static bool in_quarantine(const struct lone *b)
{
	struct gossip_status n;

	gossip_read_status(b->core, &n);
	return n.is_quarantined;
}

static void rejected(struct lone *b, uint32_t link)
{
	const struct fault f = { .code = FAULT_UNPROVED, .text = "it does not prove" };

	step(b, (struct gossip_event){ .type = GOSSIP_ON_INVALID,
				       .connection = link,
				       .log = log_of(1),
				       .error = &f });
}

static void a_claim_delays_once_a_link(void **state)
{
	struct lone *b = lone_begin(4, 1);

	(void)state;
	log_is(b, 1, 3, 0, 0, 0);
	claim(b, 1, 3, 9);
	assert_int_equal(0, count(b, GOSSIP_DO_SIGN) + count(b, GOSSIP_DO_RAISE_ALERT));
	b->now += PROVE_MS - 1;
	claim_again(b, 1, 12);
	assert_int_equal(0, count(b, GOSSIP_DO_SIGN));
	b->now++;
	step(b, tick);
	assert_int_equal(1, count(b, GOSSIP_DO_SIGN));
	assert_false(in_quarantine(b));
	lone_end(b);
}

static void a_member_that_claims_is_soon_ignored(void **state)
{
	struct lone *b = lone_begin(4, 1);
	int64_t held_up_ms = 0, signed_ms = 0;
	uint64_t size = 3;

	(void)state;
	greet(b, 1000, 2);
	/* a new link every second for ten minutes */
	for (uint32_t link = 1; link <= 600; link++) {
		const int64_t until = b->now + 1000;
		const struct gossip ping = { .type = GOSSIP_PING };

		log_is(b, 1, size, size - 1, size - 1, size - 1);
		claim(b, link, 3, 1000000);
		hear(b, 1000, &ping);
		for (; b->now < until; b->now += 50) {
			step(b, tick);
			if (count(b, GOSSIP_DO_SIGN) == 0 && b->now > signed_ms + SIGN_MS)
				held_up_ms += 50;
			signed_ms = count(b, GOSSIP_DO_SIGN) ? b->now : signed_ms;
		}
		step(b, (struct gossip_event){ .type = GOSSIP_ON_DISCONNECT, .connection = link });
		size++;
	}
	assert_in_range(held_up_ms, 1000, 70000);
	lone_end(b);
}

static void nothing_is_signed_while_a_head_of_ours_is_verified(void **state)
{
	struct lone *b = lone_begin(4, 1);

	(void)state;
	greet(b, 1, 3);
	greet(b, 2, 2);
	log_is(b, 1, 5, 3, 3, 3);
	hear_head(b, 1, 1, 3);
	assert_int_equal(0, count(b, GOSSIP_DO_STORE_CHECKPOINT));   /* equal to what we signed */
	hear_head(b, 1, 1, 9);
	assert_int_equal(1, count(b, GOSSIP_DO_STORE_CHECKPOINT));
	hear_head(b, 2, 1, 8);
	b->now += SIGN_FIRST_MS;
	step(b, tick);
	assert_int_equal(0, count(b, GOSSIP_DO_SIGN));
	/* one head is forged, the other is not verified yet */
	rejected(b, 2);
	assert_int_equal(1, count(b, GOSSIP_DO_CLOSE));
	assert_int_equal(0, count(b, GOSSIP_DO_SIGN));
	rejected(b, 1);
	assert_int_equal(1, count(b, GOSSIP_DO_CLOSE));
	greet(b, 3, 0);
	assert_int_equal(1, count(b, GOSSIP_DO_SIGN));
	/* a peer that lied is ignored and not waited for */
	claim(b, 4, 3, 20);
	hear_head(b, 4, 1, 20);
	assert_int_equal(0, count(b, GOSSIP_DO_STORE_CHECKPOINT));
	b->now += SIGN_MS;
	step(b, tick);
	assert_int_equal(1, count(b, GOSSIP_DO_SIGN));
	lone_end(b);
}

static void stale(struct lone *b, bool forked)
{
	struct gossip_event ev = { GOSSIP_ON_UNUSED, .connection = 1, .log = log_of(1) };

	ev.unused.cause = forked ? GOSSIP_UNUSED_CONFLICT : GOSSIP_UNUSED_STALE;
	step(b, ev);
}

static void a_stored_head_is_a_proof(void **state)
{
	struct lone *b = lone_begin(4, 1);

	(void)state;
	greet(b, 1, 2);
	hear_head(b, 1, 1, 9);
	log_is(b, 1, 3, 2, 9, 9);
	assert_true(in_quarantine(b));
	assert_int_equal(1, count(b, GOSSIP_DO_RAISE_ALERT));
	assert_non_null(strstr(effect(b, GOSSIP_DO_RAISE_ALERT)->error->text, "hold 9 signed entries"));
	assert_non_null(strstr(effect(b, GOSSIP_DO_RAISE_ALERT)->error->text, "has signed only 2."));
	assert_int_equal(1, count(b, GOSSIP_DO_HOLD));
	assert_int_equal(0, count(b, GOSSIP_DO_SEND));
	assert_int_equal(2, gossip_signed_size(b->core));
	/* unsigned entries are in quarantine: fetch the log, and greet again the peer with more
	 * entries */
	log_is(b, 1, 2, 2, 9, 9);
	assert_int_equal(2, sent(b, GOSSIP_WANT)->want.start);
	assert_int_equal(9, sent(b, GOSSIP_WANT)->want.end);
	assert_non_null(sent(b, GOSSIP_GREETING));
	log_is(b, 1, 5, 2, 9, 9);
	assert_int_equal(0, count(b, GOSSIP_DO_SIGN) + count(b, GOSSIP_DO_RESUME));
	/* all entries are here, but other peers may still claim more */
	log_is(b, 1, 9, 9, 9, 9);
	assert_int_equal(0, count(b, GOSSIP_DO_SIGN) + count(b, GOSSIP_DO_RESUME));
	b->now += ANSWER_MS;
	step(b, tick);
	assert_int_equal(1, count(b, GOSSIP_DO_RESUME));
	assert_int_equal(0, count(b, GOSSIP_DO_SIGN));
	assert_false(in_quarantine(b));
	log_is(b, 1, 10, 9, 9, 9);
	assert_int_equal(1, count(b, GOSSIP_DO_SIGN));
	lone_end(b);
}

static bool second_is_told(const struct lone *b)
{
	for (unsigned i = 0; i < b->fx.count; i++) {
		const struct gossip_effect *x = &b->fx.item[i];

		if (x->type == GOSSIP_DO_RAISE_ALERT && !strncmp(x->error->text, "a second node", 13))
			return true;
	}
	return false;
}

/* Two nodes with the same keys and no common hub: an old copy signs nothing before it learns
 * that it is one. */
static void who_signs_behind_us_is_a_second_node(void **state)
{
	struct lone *b = lone_begin(4, 1);

	(void)state;
	greet(b, 1, 3);
	hear_head(b, 1, 1, 9);
	log_is(b, 1, 2, 2, 9, 9);
	assert_true(in_quarantine(b));
	assert_false(second_is_told(b));
	lone_end(b);

	b = lone_begin(4, 1);
	log_is(b, 1, 1, 0, 0, 0);
	greet(b, 1, 3);
	b->now += SIGN_FIRST_MS;
	step(b, tick);
	assert_int_equal(1, count(b, GOSSIP_DO_SIGN));
	log_is(b, 1, 1, 1, 1, 1);
	hear_head(b, 1, 1, 2);
	log_is(b, 1, 1, 1, 2, 2);
	assert_true(in_quarantine(b));
	assert_true(second_is_told(b));
	lone_end(b);
}

static void a_head_that_contradicts_the_tail_comes_again(void **state)
{
	struct lone *b = lone_begin(4, 1);

	(void)state;
	greet(b, 1, 2);
	log_is(b, 1, 12, 4, 4, 4);
	assert_int_equal(1, count(b, GOSSIP_DO_SIGN));   /* not yet committed */
	hear_head(b, 1, 1, 9);
	stale(b, false);
	assert_false(in_quarantine(b));
	hear_head(b, 1, 1, 9);
	stale(b, true);
	assert_true(in_quarantine(b));
	assert_int_equal(0, count(b, GOSSIP_DO_CLOSE));
	assert_int_equal(1, count(b, GOSSIP_DO_HOLD));
	hear_head(b, 1, 1, 9);
	assert_int_equal(0, count(b, GOSSIP_DO_STORE_CHECKPOINT));
	log_is(b, 1, 4, 4, 4, 4);
	assert_non_null(sent(b, GOSSIP_GREETING));
	b->now += 2 * ANSWER_MS;
	step(b, tick);
	assert_int_equal(0, count(b, GOSSIP_DO_RESUME));   /* 9 entries were proved */
	hear_head(b, 1, 1, 9);
	assert_int_equal(1, count(b, GOSSIP_DO_STORE_CHECKPOINT));
	log_is(b, 1, 9, 9, 9, 9);
	assert_int_equal(1, count(b, GOSSIP_DO_RESUME));
	lone_end(b);
}

static void two_signed_histories_end_the_log(void **state)
{
	struct lone *b = lone_begin(4, 1);
	struct gossip_status n;

	(void)state;
	greet(b, 1, 3);
	log_is(b, 1, 4, 4, 4, 4);
	hear_head(b, 1, 1, 9);
	stale(b, true);
	assert_int_equal(1, count(b, GOSSIP_DO_HOLD));
	gossip_read_status(b->core, &n);
	assert_true(n.is_quarantined && n.is_forked);
	log_is(b, 1, 4, 4, 4, 4);
	step(b, (struct gossip_event){ .type = GOSSIP_ON_CONSENT });
	b->now += 10 * ANSWER_MS;
	step(b, tick);
	assert_int_equal(0, count(b, GOSSIP_DO_RESUME) + count(b, GOSSIP_DO_SIGN));
	lone_end(b);
}

/* --- peers from the settings --- */

static void dials(struct lone *b, unsigned first, unsigned count)
{
	uint8_t key[DIALS_MAX][LINK_KEY_SIZE];

	for (unsigned i = 0; i < count; i++)
		key_of(first + i, key[i], 9);
	set(b, (struct gossip_event){ GOSSIP_SET_PEERS, .peers = { key, count } });
}

static void a_configured_address_is_waited_for(void **state)
{
	struct lone *b = lone_begin(5, 2);

	(void)state;
	dials(b, 3, 1);
	log_is(b, 1, 3, 2, 2, 2);
	claim(b, 1, 3, 9);
	for (unsigned i = 0; i < 20; i++) {
		b->now += PROVE_MS / 2;
		claim_again(b, 1, 9);
		assert_int_equal(0, count(b, GOSSIP_DO_SIGN));
		/* the operator is told which peer does not prove its claim */
		assert_int_equal(i == 1, count(b, GOSSIP_DO_RAISE_ALERT));
	}
	/* the peer withdraws its claim */
	claim_again(b, 1, 2);
	assert_int_equal(1, count(b, GOSSIP_DO_SIGN));
	lone_end(b);
}

static void a_peer_answers_once_and_we_never(void **state)
{
	struct lone *b = lone_begin(5, 2);
	uint8_t key[3][LINK_KEY_SIZE];
	struct gossip_status n;

	(void)state;
	key_of(3, key[0], 9);
	key_of(3, key[1], 9);
	key_of(1, key[2], 9);
	set(b, (struct gossip_event){ GOSSIP_SET_PEERS, .peers = { key, 3 } });
	claim(b, 1, 3, 0);
	gossip_read_status(b->core, &n);
	assert_int_equal(1, n.reported);
	assert_int_equal(1, n.configured);
	lone_end(b);
}

static void in_doubt(struct lone *b, uint64_t fence_size)
{
	const struct gossip_config config = { .member = "us",
					      .network = NET,
					      .starts_in_quarantine = true,
					      .own_watermark = fence_size };

	gossip_destroy(b->core);
	b->core = gossip_create(&config, b->registry);
	dials(b, 3, 2);
	log_is(b, 1, 2, 2, 2, 2);
	step(b, (struct gossip_event){ .type = GOSSIP_ON_START });
	assert_int_equal(1, count(b, GOSSIP_DO_HOLD));
	log_is(b, 1, 2, 2, 2, 2);
}

static void doubt_ends_when_all_have_answered(void **state)
{
	struct lone *b = lone_begin(6, 3);

	(void)state;
	in_doubt(b, 2);
	claim(b, 1, 3, 2);
	claim(b, 2, 2, 2);       /* not a peer from the settings */
	b->now += 10 * ANSWER_MS;
	claim_again(b, 1, 2);
	assert_int_equal(0, count(b, GOSSIP_DO_RESUME));
	claim(b, 3, 4, 5);
	assert_int_equal(0, count(b, GOSSIP_DO_RESUME));
	claim_again(b, 3, 1);
	/* a size alone is no answer: the entries may belong to another history */
	assert_int_equal(0, count(b, GOSSIP_DO_RESUME));
	hear_head(b, 1, 1, 2);
	assert_int_equal(1, count(b, GOSSIP_DO_STORE_CHECKPOINT));
	log_is(b, 1, 2, 2, 2, 2);
	assert_int_equal(0, count(b, GOSSIP_DO_RESUME));
	hear_head(b, 3, 1, 1);
	log_is(b, 1, 2, 2, 2, 2);
	assert_int_equal(1, count(b, GOSSIP_DO_RESUME));
	lone_end(b);
}

static void a_report_counts_if_its_peer_is_configured_later(void **state)
{
	struct lone *b = lone_begin(6, 3);

	(void)state;
	in_doubt(b, 2);
	claim(b, 1, 2, 2);
	hear_head(b, 1, 1, 2);
	log_is(b, 1, 2, 2, 2, 2);
	assert_int_equal(0, count(b, GOSSIP_DO_RESUME));
	dials(b, 2, 1);
	step(b, tick);
	b->now += 10 * ANSWER_MS;
	step(b, tick);
	assert_int_equal(1, count(b, GOSSIP_DO_RESUME));
	lone_end(b);
}

static void a_claim_counts_if_its_peer_is_configured_later(void **state)
{
	struct lone *b = lone_begin(5, 2);

	(void)state;
	log_is(b, 1, 3, 2, 2, 2);
	claim(b, 1, 3, 9);
	dials(b, 3, 1);
	b->now += 2 * PROVE_MS;
	step(b, tick);
	assert_int_equal(0, count(b, GOSSIP_DO_SIGN));
	claim_again(b, 1, 2);
	assert_int_equal(1, count(b, GOSSIP_DO_SIGN));
	lone_end(b);
}

static void consent_stands_for_those_who_are_silent(void **state)
{
	const struct gossip_event consent = { .type = GOSSIP_ON_CONSENT };
	struct lone *b = lone_begin(6, 3);

	(void)state;
	in_doubt(b, 2);
	step(b, consent);
	assert_int_equal(0, count(b, GOSSIP_DO_RESUME));   /* no peer has answered yet */
	claim(b, 1, 3, 2);
	assert_int_equal(1, count(b, GOSSIP_DO_RESUME));
	lone_end(b);
	/* consent does not replace entries that the fence proves */
	b = lone_begin(6, 3);
	in_doubt(b, 3);
	claim(b, 1, 3, 2);
	claim(b, 2, 4, 2);
	step(b, consent);
	assert_int_equal(0, count(b, GOSSIP_DO_RESUME));
	lone_end(b);
}

/* --- two nodes with one name --- */

static struct gossip greeting_of_instance(unsigned member, uint64_t instance)
{
	struct gossip g = greeting_of(member);

	g.greeting.instance = instance_of(instance << 6, false);
	return g;
}

static void a_second_instance_is_told(void **state)
{
	struct lone *b = lone_begin(4, 1);
	const struct gossip one = greeting_of_instance(3, 7), two = greeting_of_instance(3, 8);

	(void)state;
	link_up(b, 1, 3, true);
	hear(b, 1, &one);
	assert_int_equal(TWIN_NONE, sent(b, GOSSIP_GREETING)->greeting.twin);
	/* the same instance with a second link */
	link_up(b, 2, 3, true);
	hear(b, 2, &one);
	assert_int_equal(TWIN_NONE, sent(b, GOSSIP_GREETING)->greeting.twin);
	step(b, (struct gossip_event){ .type = GOSSIP_ON_DISCONNECT, .connection = 2 });
	b->now += 10;
	link_up(b, 3, 3, true);
	hear(b, 3, &two);
	assert_int_equal(2 + 1 /* ping */, count(b, GOSSIP_DO_SEND) - !!sent(b, GOSSIP_SUMMARY));
	for (unsigned i = 0; i < b->fx.count; i++) {
		const struct gossip_effect *x = &b->fx.item[i];

		if (x->type == GOSSIP_DO_SEND && x->message->type == GOSSIP_GREETING)
			assert_int_equal(x->connection == 3 ? TWIN_BEFORE : TWIN_AFTER,
					 x->message->greeting.twin);
	}
	/* the first instance is gone, and the second is told */
	step(b, (struct gossip_event){ .type = GOSSIP_ON_DISCONNECT, .connection = 1 });
	assert_int_equal(3, effect(b, GOSSIP_DO_SEND)->connection);
	assert_int_equal(TWIN_NONE, sent(b, GOSSIP_GREETING)->greeting.twin);
	lone_end(b);
}

static void who_came_second_signs_nothing(void **state)
{
	struct lone *b = lone_begin(4, 1);
	struct gossip g = greeting_of(3);

	(void)state;
	dials(b, 3, 1);
	log_is(b, 1, 3, 2, 2, 2);
	link_up(b, 1, 3, false);
	g.greeting.twin = TWIN_BEFORE;
	hear(b, 1, &g);
	assert_int_equal(1, count(b, GOSSIP_DO_RAISE_ALERT));
	b->now += 2 * PROVE_MS;
	step(b, tick);
	assert_int_equal(0, count(b, GOSSIP_DO_SIGN));
	g.greeting.twin = TWIN_AFTER;
	hear(b, 1, &g);
	assert_int_equal(1, count(b, GOSSIP_DO_RAISE_ALERT));
	assert_int_equal(1, count(b, GOSSIP_DO_SIGN));
	lone_end(b);
}

static void a_stored_proof_holds_from_the_start(void **state)
{
	const struct gossip_config config = { .member = "us", .network = NET };
	struct lone *b = lone_begin(4, 1);

	(void)state;
	gossip_destroy(b->core);
	b->core = gossip_create(&config, b->registry);
	log_is(b, 1, 20, 4, 9, 9);
	assert_int_equal(1, count(b, GOSSIP_DO_RAISE_ALERT));
	assert_true(in_quarantine(b));
	step(b, (struct gossip_event){ .type = GOSSIP_ON_START });
	greet(b, 1, 3);
	b->now += 2 * SIGN_FIRST_MS;
	step(b, tick);
	assert_int_equal(0, count(b, GOSSIP_DO_SIGN));
	lone_end(b);
}

/* A member that may have lost its store receives the head of its own log first. */
static void a_members_own_head_is_told_first(void **state)
{
	struct lone *b = lone_begin(1200, 1);
	const struct gossip nothing = { .type = GOSSIP_SUMMARY };

	(void)state;
	for (unsigned i = 2; i < 1200; i++)
		log_is(b, i, 5, 5, 5, 5);
	claim(b, 1, 1150, 0);
	hear(b, 1, &nothing);
	assert_int_equal(HEADS_BURST, count(b, GOSSIP_DO_SEND_CHECKPOINT));
	assert_memory_equal(log_of(1150).b, effect(b, GOSSIP_DO_SEND_CHECKPOINT)->log.b,
			    LOG_ID_SIZE);
	lone_end(b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_claim_delays_once_a_link),
		cmocka_unit_test(a_member_that_claims_is_soon_ignored),
		cmocka_unit_test(nothing_is_signed_while_a_head_of_ours_is_verified),
		cmocka_unit_test(a_stored_head_is_a_proof),
		cmocka_unit_test(who_signs_behind_us_is_a_second_node),
		cmocka_unit_test(a_head_that_contradicts_the_tail_comes_again),
		cmocka_unit_test(two_signed_histories_end_the_log),
		cmocka_unit_test(a_configured_address_is_waited_for),
		cmocka_unit_test(a_peer_answers_once_and_we_never),
		cmocka_unit_test(a_report_counts_if_its_peer_is_configured_later),
		cmocka_unit_test(a_claim_counts_if_its_peer_is_configured_later),
		cmocka_unit_test(doubt_ends_when_all_have_answered),
		cmocka_unit_test(consent_stands_for_those_who_are_silent),
		cmocka_unit_test(a_second_instance_is_told),
		cmocka_unit_test(who_came_second_signs_nothing),
		cmocka_unit_test(a_stored_proof_holds_from_the_start),
		cmocka_unit_test(a_members_own_head_is_told_first),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
