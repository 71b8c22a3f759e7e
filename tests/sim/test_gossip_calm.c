/* Tests of the state machine alone: alerts that end, and effects that are requested again. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "tests/sim/lone.h"

static const struct gossip_event tick = { .type = GOSSIP_ON_TICK };

static void greet_twin(struct lone *b, uint32_t link, unsigned twin, uint64_t size)
{
	struct gossip g = greeting_of(3);

	g.greeting.digest[0] ^= 1;
	g.greeting.twin = twin;
	g.greeting.your_size = size;
	hear(b, link, &g);
}

static void dial_hub(struct lone *b)
{
	uint8_t key[1][LINK_KEY_SIZE];

	key_of(3, key[0], 9);
	set(b, (struct gossip_event){ GOSSIP_SET_PEERS, .peers = { key, 1 } });
	link_up(b, 1, 3, false);
}

/* Whether the effect ends the alert of that topic. */
static bool takes_back(const struct lone *b, uint64_t topic)
{
	const struct gossip_effect *x = effect(b, GOSSIP_DO_CLEAR_ALERT);

	return x && x->topic == topic;
}

static void a_twin_that_is_gone_is_taken_back(void **state)
{
	struct lone *b = lone_begin(4, 1);

	(void)state;
	dial_hub(b);
	for (unsigned i = 0; i < 2; i++) {
		greet_twin(b, 1, TWIN_BEFORE, 0);
		/* reported again when it returns */
		assert_int_equal(1, count(b, GOSSIP_DO_RAISE_ALERT));
		assert_int_equal(TOPIC_TWIN, effect(b, GOSSIP_DO_RAISE_ALERT)->topic);
		assert_int_equal(0, count(b, GOSSIP_DO_CLEAR_ALERT));
		greet_twin(b, 1, TWIN_NONE, 0);
		assert_true(takes_back(b, TOPIC_TWIN));
	}
	greet_twin(b, 1, TWIN_NONE, 0);
	assert_int_equal(0, count(b, GOSSIP_DO_CLEAR_ALERT));
	/* without a link nothing is known about the twin */
	greet_twin(b, 1, TWIN_AFTER, 0);
	assert_int_equal(1, count(b, GOSSIP_DO_RAISE_ALERT));
	step(b, (struct gossip_event){ .type = GOSSIP_ON_DISCONNECT, .connection = 1 });
	assert_int_equal(1, count(b, GOSSIP_DO_CLEAR_ALERT));
	lone_end(b);
}

static void a_claim_that_is_over_is_taken_back(void **state)
{
	struct lone *b = lone_begin(4, 1);

	(void)state;
	dial_hub(b);
	log_is(b, 1, 3, 2, 2, 2);
	greet_twin(b, 1, TWIN_NONE, 9);
	b->now += PROVE_MS;
	step(b, tick);
	assert_int_equal(1, count(b, GOSSIP_DO_RAISE_ALERT));
	assert_int_equal(TOPIC_CLAIM, effect(b, GOSSIP_DO_RAISE_ALERT)->topic);
	assert_int_equal(0, count(b, GOSSIP_DO_CLEAR_ALERT));
	greet_twin(b, 1, TWIN_NONE, 2);
	assert_true(takes_back(b, TOPIC_CLAIM));
	lone_end(b);
}

static void undone(struct lone *b, enum gossip_effect_type effect)
{
	step(b, (struct gossip_event){ .type = GOSSIP_ON_FAILED, .failed = effect });
}

/* Member 3 is the only hub. The answer of a workshop would not end a quarantine. */
static struct lone *begin_with_hub(void)
{
	struct lone *b = lone_begin(3, 0);

	add_member(b, 3, true);
	step(b, (struct gossip_event){ .type = GOSSIP_ON_MEMBERS });
	return b;
}

static void what_could_not_be_put_aside_is_asked_for_again(void **state)
{
	struct lone *b = lone_begin(4, 1);

	(void)state;
	greet(b, 1, 3);
	hear_head(b, 1, 1, 9);
	log_is(b, 1, 4, 2, 9, 9);
	assert_int_equal(1, count(b, GOSSIP_DO_HOLD));
	undone(b, GOSSIP_DO_HOLD);
	/* the effect was not performed: nothing may be fetched over the existing entries */
	log_is(b, 1, 2, 2, 9, 9);
	assert_int_equal(0, count(b, GOSSIP_DO_HOLD));
	assert_null(sent(b, GOSSIP_WANT));
	b->now += UNDONE_MS;
	step(b, tick);
	assert_int_equal(1, count(b, GOSSIP_DO_HOLD));
	step(b, tick);
	assert_int_equal(0, count(b, GOSSIP_DO_HOLD));
	log_is(b, 1, 2, 2, 9, 9);
	assert_non_null(sent(b, GOSSIP_WANT));
	lone_end(b);
}

static void what_could_not_be_put_back_goes_aside_first(void **state)
{
	struct lone *b = begin_with_hub();

	(void)state;
	dial_hub(b);
	greet_twin(b, 1, TWIN_NONE, 0);
	log_is(b, 1, 4, 2, 9, 9);
	log_is(b, 1, 2, 2, 9, 9);
	/* all entries are here, and no peer claims more: leave quarantine */
	log_is(b, 1, 9, 9, 9, 9);
	assert_int_equal(1, count(b, GOSSIP_DO_RESUME));
	undone(b, GOSSIP_DO_RESUME);
	/* only a part was moved back: it must not be signed without the rest */
	log_is(b, 1, 10, 9, 9, 9);
	b->now += UNDONE_MS - 1;
	step(b, tick);
	assert_int_equal(0, count(b, GOSSIP_DO_SIGN) + count(b, GOSSIP_DO_RESUME)
				    + count(b, GOSSIP_DO_HOLD));
	b->now++;
	step(b, tick);
	assert_int_equal(1, count(b, GOSSIP_DO_HOLD));
	log_is(b, 1, 9, 9, 9, 9);
	assert_int_equal(1, count(b, GOSSIP_DO_RESUME));
	log_is(b, 1, 10, 9, 9, 9);
	assert_int_equal(1, count(b, GOSSIP_DO_SIGN));
	lone_end(b);
}

static void nothing_comes_back_while_held(void **state)
{
	struct lone *b = begin_with_hub();

	(void)state;
	dial_hub(b);
	greet_twin(b, 1, TWIN_NONE, 0);
	log_is(b, 1, 4, 2, 9, 9);
	log_is(b, 1, 2, 2, 9, 9);
	/* the keys of this node do not continue the log, so entries cannot be appended to it */
	set(b, (struct gossip_event){ GOSSIP_SET_SUSPENDED, .is_set = true });
	log_is(b, 1, 9, 9, 9, 9);
	assert_int_equal(0, count(b, GOSSIP_DO_RESUME));
	set(b, (struct gossip_event){ GOSSIP_SET_SUSPENDED, .is_set = false });
	step(b, tick);
	assert_int_equal(1, count(b, GOSSIP_DO_RESUME));
	lone_end(b);
}

/* An authority without peers cannot tell whether it is new or an old copy; only the operator
 * can. */
static void an_authority_alone_asks_its_operator(void **state)
{
	struct gossip_config config = {
		.member = "m0", .network = NET, .starts_in_quarantine = true, .is_authority = true
	};
	const struct gossip_event consent = { .type = GOSSIP_ON_CONSENT };
	struct lone *b = lone_begin(1, 0);

	(void)state;
	for (config.members_watermark = 0; config.members_watermark < 3;
	     config.members_watermark += 2) {
		gossip_destroy(b->core);
		b->core = gossip_create(&config, b->registry);
		step(b, (struct gossip_event){ .type = GOSSIP_ON_START });
		log_is(b, 0, 0, 0, 0, 0);
		step(b, (struct gossip_event){
				.type = GOSSIP_ON_LOG,
				.log = *registry_log(b->registry),
				.state = { .held = 1, .proved = 1, .target = 1, .seen = 1 } });
		b->now += 100 * ANSWER_MS;
		step(b, tick);
		assert_int_equal(0, count(b, GOSSIP_DO_RESUME));
		step(b, consent);
		/* consent does not replace entries that the fence proves */
		assert_int_equal(config.members_watermark == 0, count(b, GOSSIP_DO_RESUME));
	}
	lone_end(b);
	b = lone_begin(4, 1);
	gossip_destroy(b->core);
	config.members_watermark = 0;
	b->core = gossip_create(&config, b->registry);
	step(b, (struct gossip_event){ .type = GOSSIP_ON_START });
	log_is(b, 0, 0, 0, 0, 0);
	step(b, consent);
	assert_int_equal(0, count(b, GOSSIP_DO_RESUME));
	lone_end(b);
}

static void a_signature_that_failed_waits(void **state)
{
	struct lone *b = lone_begin(4, 1);

	(void)state;
	greet(b, 1, 3);
	log_is(b, 1, 3, 2, 2, 2);
	b->now += SIGN_FIRST_MS;
	step(b, tick);
	assert_int_equal(1, count(b, GOSSIP_DO_SIGN));
	undone(b, GOSSIP_DO_SIGN);
	b->now += UNDONE_MS - 1;
	step(b, tick);
	assert_int_equal(0, count(b, GOSSIP_DO_SIGN));
	b->now++;
	step(b, tick);
	assert_int_equal(1, count(b, GOSSIP_DO_SIGN));
	lone_end(b);
}

/* The hub greets on that link, then stays silent until the link is closed. */
static void greet_and_fall_silent(struct lone *b, uint32_t link, bool small_packets_pass)
{
	link_up(b, link, 3, false);
	greet_twin(b, link, TWIN_NONE, 0);
	for (int i = 0; i < 9 && !effect(b, GOSSIP_DO_CLOSE); i++) {
		b->now += DEAD_MS / 8;
		if (small_packets_pass)
			step(b, (struct gossip_event){ .type = GOSSIP_ON_BLOCKAGE,
						       .connection = link });
		step(b, tick);
	}
	assert_int_equal(1, count(b, GOSSIP_DO_CLOSE));
}

static void a_line_that_loses_large_packets_is_named(void **state)
{
	struct lone *b = lone_begin(4, 1);

	(void)state;
	for (uint32_t outage = 10; outage < 13; outage++) {
		greet_and_fall_silent(b, outage, false);
		assert_int_equal(0, count(b, GOSSIP_DO_RAISE_ALERT));
	}
	greet_and_fall_silent(b, 1, true);
	/* once: it may have been switched off */
	assert_int_equal(0, count(b, GOSSIP_DO_RAISE_ALERT));
	greet_and_fall_silent(b, 2, true);
	assert_int_equal(1, count(b, GOSSIP_DO_RAISE_ALERT));
	assert_non_null(strstr(effect(b, GOSSIP_DO_RAISE_ALERT)->error->text, "over 1,400 bytes"));
	/* the other side is informed by a small packet, too */
	assert_non_null(strstr(effect(b, GOSSIP_DO_CLOSE)->error->text, "over 1,400 bytes"));
	link_up(b, 3, 3, false);
	greet_twin(b, 3, TWIN_NONE, 0);
	assert_int_equal(0, count(b, GOSSIP_DO_CLEAR_ALERT));
	b->now += PING_MS;
	greet_twin(b, 3, TWIN_NONE, 0);
	step(b, tick);
	/* Only a pong shows that both directions work. */
	assert_int_equal(0, count(b, GOSSIP_DO_CLEAR_ALERT));
	assert_non_null(sent(b, GOSSIP_PING));
	hear(b, 3, &(struct gossip){ .type = GOSSIP_PONG });
	assert_true(takes_back(b, topic_of(TOPIC_LINE, "m3")));
	lone_end(b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_twin_that_is_gone_is_taken_back),
		cmocka_unit_test(a_claim_that_is_over_is_taken_back),
		cmocka_unit_test(what_could_not_be_put_aside_is_asked_for_again),
		cmocka_unit_test(what_could_not_be_put_back_goes_aside_first),
		cmocka_unit_test(nothing_comes_back_while_held),
		cmocka_unit_test(an_authority_alone_asks_its_operator),
		cmocka_unit_test(a_signature_that_failed_waits),
		cmocka_unit_test(a_line_that_loses_large_packets_is_named),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
