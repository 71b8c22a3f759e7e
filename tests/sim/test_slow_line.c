/* A workshop uploads a backlog over a slow line, and peers that only pretend to be slow. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "tests/sim/lone.h"
#include "tests/sim/story.h"

#define SERVERS 3
#define SHOP 3
#define BACKLOG 6000

static void refuse_complaints(struct world *w, const char *line)
{
	(void)w;
	if (strstr(line, "tells:") || strstr(line, "drops"))
		fail_msg("%s", line);
}

/* The workshop is connected to three servers, and has just recorded its backlog. */
static struct story *begin_upload(unsigned kbit, bool are_servers_linked)
{
	static const char *const names[] = { "authority", "hub-1", "hub-2", "shop" };
	struct story *s = story_begin(SERVERS + 1, SERVERS - 1, names);
	for (unsigned i = 0; i < SERVERS; i++) {
		for (unsigned k = 0; k < i && are_servers_linked; k++)
			node_dials(s->w, i, k);
		node_dials(s->w, SHOP, i);
		node_start(s->w, i);
	}
	node_start(s->w, SHOP);
	story_run(s, 5000);
	story_expect_equal(s);
	s->w->line = refuse_complaints;
	s->w->node[SHOP].kbit = kbit;
	s->w->node[SHOP].sent_bytes = 0;
	s->w->delay_min = s->w->delay_max = 150;
	node_record(s->w, SHOP, BACKLOG);
	return s;
}

/* Returns the bytes that the workshop has sent when all nodes agree. */
static uint64_t finish_upload(struct story *s)
{
	story_run(s, 3000000);
	story_expect_equal(s);
	const uint64_t sent = s->w->node[SHOP].sent_bytes;
	story_end(s);
	return sent;
}

static void a_backlog_crosses_the_line_once(void **state)
{
	(void)state;
	for (unsigned kbit = 256; kbit >= 16; kbit /= 4) {
		const uint64_t three_copies = finish_upload(begin_upload(kbit, false));
		assert_in_range(finish_upload(begin_upload(kbit, true)), 1, three_copies * 2 / 5);
	}
}

static void another_server_continues_if_the_first_fails(void **state)
{
	struct story *s = begin_upload(64, true);
	(void)state;
	story_run(s, 8000);
	assert_in_range(s->w->node[AUTHORITY].log[SHOP + 1].count, 1, BACKLOG / 2);
	node_stop(s->w, AUTHORITY);
	finish_upload(s);
}

/* One frame then takes longer than any limit on silence. */
static void a_long_message_does_not_end_the_connection(void **state)
{
	struct story *s = begin_upload(256, true);
	(void)state;
	story_run(s, 4000);
	s->w->node[SHOP].kbit = 1;
	story_run(s, 400000);
	s->w->node[SHOP].kbit = 256;
	finish_upload(s);
}

/* --- a single core --- */

static void pass_second(struct lone *b, uint32_t busy_link)
{
	b->now += 1000;
	step(b, (struct gossip_event){ .type = busy_link ? GOSSIP_ON_TRAFFIC : GOSSIP_ON_TICK,
				       .connection = busy_link });
}

/* Ten entries of member 3 are requested over link 1. */
static struct lone *begin_fetch(void)
{
	struct lone *b = lone_begin(5, 1);
	greet(b, 1, 3);
	hear_head(b, 1, 3, 10);
	log_is(b, 3, 0, 0, 10, 10);
	assert_non_null(sent(b, GOSSIP_WANT));
	return b;
}

static void silence_repeats_no_request_and_ends_the_connection(void **state)
{
	struct lone *b = begin_fetch();
	(void)state;
	for (unsigned i = 0; i < CALM_DEAD_MS / 1000 && !count(b, GOSSIP_DO_CLOSE); i++) {
		pass_second(b, 0);
		assert_null(sent(b, GOSSIP_WANT));
		assert_int_equal(0, count(b, GOSSIP_DO_RAISE_ALERT));
	}
	assert_int_equal(1, count(b, GOSSIP_DO_CLOSE));
	lone_end(b);
}

static void a_peer_that_trickles_bytes_is_replaced(void **state)
{
	struct lone *b = begin_fetch();
	const int64_t asked_ms = b->now;
	(void)state;
	greet(b, 2, 4);
	hear_head(b, 2, 3, 10);
	while (!sent(b, GOSSIP_WANT) && b->now <= asked_ms + WANT_BUSY_MS) {
		hear(b, 2, &(struct gossip){ .type = GOSSIP_PONG });
		pass_second(b, 1);
	}
	assert_int_equal(asked_ms + WANT_BUSY_MS, b->now);
	assert_non_null(sent(b, GOSSIP_WANT));
	lone_end(b);
}

static void a_peer_that_never_answers_pings_is_reported(void **state)
{
	struct lone *b = begin_fetch();
	(void)state;
	for (unsigned i = 0;
	     i < SILENT_MAX * WANT_LOST_MS / 1000 && !count(b, GOSSIP_DO_RAISE_ALERT); i++)
		pass_second(b, 1);
	assert_int_equal(1, count(b, GOSSIP_DO_RAISE_ALERT));
	assert_non_null(strstr(effect(b, GOSSIP_DO_RAISE_ALERT)->error->text, "did not send them"));
	lone_end(b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_backlog_crosses_the_line_once),
		cmocka_unit_test(another_server_continues_if_the_first_fails),
		cmocka_unit_test(a_long_message_does_not_end_the_connection),
		cmocka_unit_test(silence_repeats_no_request_and_ends_the_connection),
		cmocka_unit_test(a_peer_that_trickles_bytes_is_replaced),
		cmocka_unit_test(a_peer_that_never_answers_pings_is_reported),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
