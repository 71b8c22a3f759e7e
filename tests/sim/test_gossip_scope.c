/* Tests of the state machine alone: a workshop that keeps only the logs that concern it, and what
 * hubs tell it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "tests/sim/lone.h"

/* Members: the authority, us, hubs 2 and 3, workshops 4 to 7. */
#define HUBS 2
#define MEMBERS 8

static struct lone *begin(bool own, bool soon)
{
	const struct gossip_config config = { .member = "us",
					      .network = NET,
					      .hubs_to_dial = 2,
					      .seed = 7,
					      .has_limited_scope = own,
					      .wants_limited_scope = soon };
	struct lone *b = lone_begin(MEMBERS, HUBS);

	gossip_destroy(b->core);
	b->core = gossip_create(&config, b->registry);
	step(b, (struct gossip_event){ .type = GOSSIP_ON_START });
	return b;
}

static void greet_new(struct lone *b, uint32_t link, unsigned member, bool own)
{
	struct gossip g = greeting_of(member);

	g.greeting.instance = instance_of(1000 * member, own);
	link_up(b, link, member, true);
	hear(b, link, &g);
}

static const struct log_size *listed(const struct gossip *summary, unsigned member)
{
	const struct log_id id = log_of(member);

	for (uint32_t i = 0; i < summary->summary.count; i++) {
		if (!memcmp(summary->summary.item[i].log.b, id.b, LOG_ID_SIZE))
			return &summary->summary.item[i];
	}
	return NULL;
}

static void it_begins_with_the_second_hub(void **state)
{
	struct lone *b = begin(false, true);

	(void)state;
	greet_new(b, 2, 3, false);
	greet_new(b, 3, 4, false);     /* a workshop answers no questions */
	assert_int_equal(0, count(b, GOSSIP_DO_STORE_SCOPE));
	greet_new(b, 4, 0, false);     /* and the authority may be off for days */
	assert_int_equal(0, count(b, GOSSIP_DO_STORE_SCOPE));
	greet_new(b, 5, 2, false);
	assert_int_equal(1, count(b, GOSSIP_DO_STORE_SCOPE));
	assert_int_equal(4, count(b, GOSSIP_DO_CLOSE));
	set(b, (struct gossip_event){ GOSSIP_SET_SCOPE, .is_set = false });
	step(b, (struct gossip_event){ .type = GOSSIP_ON_TICK });
	assert_int_equal(1, count(b, GOSSIP_DO_STORE_SCOPE));
	assert_false(effect(b, GOSSIP_DO_STORE_SCOPE)->is_limited);
	lone_end(b);
}

static void until_then_a_new_one_waits(void **state)
{
	struct lone *b = begin(false, true);

	(void)state;
	greet(b, 1, 2);
	log_is(b, 4, 0, 0, 5, 5);
	hear_head(b, 1, 4, 5);
	assert_null(sent(b, GOSSIP_WANT));
	b->now += 31000;               /* one hub is all that there is: it holds all, as before */
	hear_head(b, 1, 4, 5);
	assert_non_null(sent(b, GOSSIP_WANT));
	lone_end(b);
}

static void it_lists_what_it_wants(void **state)
{
	struct lone *b = begin(true, false);
	const struct gossip *told;

	(void)state;
	set(b, (struct gossip_event){ GOSSIP_SET_PARTNER, .member = 5 });
	greet_new(b, 1, 2, false);
	told = sent(b, GOSSIP_SUMMARY);
	assert_non_null(told);
	assert_non_null(listed(told, 1));
	assert_non_null(listed(told, 5));      /* a partner, also before its first head */
	assert_non_null(listed(told, 3));      /* heads of hubs are known to all */
	assert_null(listed(told, 4));
	lone_end(b);
}

/* A changed peer and the anti-entropy timer each cause a summary. The sanitized build reports if
 * the second one frees the list of the first. */
static void two_summaries_of_one_step_stay_valid(void **state)
{
	struct lone *b = begin(true, false);
	const struct gossip pong = { .type = GOSSIP_PONG };
	uint8_t key[1][LINK_KEY_SIZE];
	unsigned most = 0, turn = 1;

	(void)state;
	key_of(5, key[0], 9);
	greet_new(b, 1, 2, false);
	for (int64_t end = b->now + CALM_ENTROPY_MS + 10000; b->now < end;) {
		unsigned summaries = 0;

		hear(b, 1, &pong);
		set(b, (struct gossip_event){ GOSSIP_SET_PEERS, .peers = { key, turn++ % 2 } });
		b->now += 10000;
		step(b, (struct gossip_event){ .type = GOSSIP_ON_TICK });
		for (unsigned i = 0; i < b->fx.count; i++) {
			const struct gossip *g = b->fx.item[i].message;

			summaries += g && g->type == GOSSIP_SUMMARY && listed(g, 1);
		}
		most = summaries > most ? summaries : most;
	}
	assert_int_equal(2, most);
	lone_end(b);
}

static void it_fetches_only_partners(void **state)
{
	struct lone *b = begin(true, false);

	(void)state;
	set(b, (struct gossip_event){ GOSSIP_SET_PARTNER, .member = 5 });
	greet_new(b, 1, 2, false);
	log_is(b, 4, 0, 0, 5, 5);
	hear_head(b, 1, 4, 5);
	assert_null(sent(b, GOSSIP_WANT));
	log_is(b, 5, 0, 0, 6, 6);
	hear_head(b, 1, 5, 6);
	assert_non_null(sent(b, GOSSIP_WANT));
	assert_memory_equal(log_of(5).b, sent(b, GOSSIP_WANT)->want.log.b, LOG_ID_SIZE);
	lone_end(b);
}

/* Only who hears of our log can tell that this node is an old copy. */
static void it_signs_only_before_who_hears_it(void **state)
{
	struct lone *b = begin(true, false);

	(void)state;
	greet_new(b, 1, 4, true);
	log_is(b, 1, 1, 0, 0, 0);
	b->now += SIGN_FIRST_MS + 1;
	step(b, (struct gossip_event){ .type = GOSSIP_ON_TICK });
	assert_int_equal(0, count(b, GOSSIP_DO_SIGN));
	greet_new(b, 2, 2, false);
	b->now += SIGN_FIRST_MS + 1;
	step(b, (struct gossip_event){ .type = GOSSIP_ON_TICK });
	assert_int_equal(1, count(b, GOSSIP_DO_SIGN));
	lone_end(b);
}

static void others_are_told_what_they_list(void **state)
{
	struct lone *b = begin(false, false);
	struct log_size want = { .log = log_of(5) };
	const struct gossip wants = { .type = GOSSIP_SUMMARY,
				      .summary = { .count = 1, .item = &want } };

	(void)state;
	log_is(b, 4, 3, 3, 3, 3);
	log_is(b, 5, 2, 2, 2, 2);
	greet_new(b, 1, 6, true);
	assert_null(sent(b, GOSSIP_SUMMARY));      /* it says first what it wants */
	hear(b, 1, &wants);
	assert_int_equal(1, sent(b, GOSSIP_SUMMARY)->summary.count);
	assert_int_equal(1, count(b, GOSSIP_DO_SEND_CHECKPOINT));
	assert_memory_equal(log_of(5).b, effect(b, GOSSIP_DO_SEND_CHECKPOINT)->log.b, LOG_ID_SIZE);
	log_is(b, 4, 4, 4, 4, 4);
	assert_int_equal(0, count(b, GOSSIP_DO_SEND_CHECKPOINT));
	log_is(b, 5, 3, 3, 3, 3);
	assert_int_equal(1, count(b, GOSSIP_DO_SEND_CHECKPOINT));
	lone_end(b);
}

static void only_hubs_are_asked(void **state)
{
	struct lone *b = begin(true, false);
	const struct gossip ask = { .type = GOSSIP_ASK };
	const struct gossip answer = { .type = GOSSIP_ANSWER };
	uint32_t hub[4];

	(void)state;
	greet_new(b, 1, 4, false);
	greet_new(b, 2, 2, false);
	greet_new(b, 3, 2, false);     /* a second link to the same hub */
	assert_int_equal(1, gossip_list_servers(b->core, hub, 4));
	hear(b, 2, &ask);              /* this node is no hub */
	assert_int_equal(0, count(b, GOSSIP_DO_DELIVER_QUERY));
	hear(b, 1, &answer);           /* nor is that one */
	assert_int_equal(0, count(b, GOSSIP_DO_DELIVER_QUERY));
	hear(b, 2, &answer);
	assert_int_equal(1, count(b, GOSSIP_DO_DELIVER_QUERY));
	lone_end(b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(it_begins_with_the_second_hub),
		cmocka_unit_test(until_then_a_new_one_waits),
		cmocka_unit_test(it_lists_what_it_wants),
		cmocka_unit_test(two_summaries_of_one_step_stay_valid),
		cmocka_unit_test(it_fetches_only_partners),
		cmocka_unit_test(it_signs_only_before_who_hears_it),
		cmocka_unit_test(others_are_told_what_they_list),
		cmocka_unit_test(only_hubs_are_asked),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
