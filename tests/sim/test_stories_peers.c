/* Stories of peer workshops with a limited scope, and of restores while some servers are off. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/sim/story.h"

/* The simulator makes neither workshop a partner of the other. */
enum { LILLE = 1, METZ, LAC, PONT, NODES };

#define LONG_MS 300000

static const char *const names[] = { "authority", "lille", "metz", "lac", "pont" };

static void for_servers(struct world *w, void (*action)(struct world *, unsigned))
{
	for (unsigned i = AUTHORITY; i <= METZ; i++)
		action(w, i);
}

static uint64_t held(const struct story *s, unsigned node, unsigned author)
{
	return s->w->node[node].log[author + 1].count;
}

static void restart(struct world *w, unsigned id)
{
	node_stop(w, id);
	node_start(w, id);
}

/* Both workshops have a limited scope, and do not know each other. */
static struct story *begin(void)
{
	struct story *s = story_begin(NODES, 2, names);
	story_found(s);
	node_dials(s->w, METZ, AUTHORITY);
	s->w->node[LILLE].dial_members = s->w->node[METZ].dial_members = 2;
	node_start(s->w, METZ);
	for (unsigned i = LAC; i < NODES; i++) {
		node_dials(s->w, i, AUTHORITY);
		s->w->node[i].dial_members = 2;
		s->w->node[i].own_soon = true;
		node_start(s->w, i);
	}
	story_run(s, 10000);
	assert_true(s->w->node[LAC].own_scope && s->w->node[PONT].own_scope);
	return s;
}

static void add_peer(struct story *s, unsigned id, unsigned peer)
{
	node_dials(s->w, id, peer);
	restart(s->w, id);
}

static struct story *begin_with_peers(void)
{
	struct story *s = begin();
	add_peer(s, LAC, PONT);
	add_peer(s, PONT, LAC);
	story_run(s, 10000);
	return s;
}

static void record(struct story *s, unsigned id, unsigned count)
{
	node_record(s->w, id, count);
	story_run(s, 20000);
}

/* Restores a node on a new machine, where it records an event at once. */
static void restore(struct story *s, unsigned id, struct disk_copy *copy)
{
	node_stop(s->w, id);
	disk_restore(&s->w->node[id], copy, FENCE_LOST);
	disk_clear(copy);
	node_start(s->w, id);
	node_record(s->w, id, 1);
}

static void expect_quarantine(struct story *s, unsigned id)
{
	story_run(s, LONG_MS);
	assert_string_equal(s->w->failure, "");
	assert_true(s->w->node[id].in_aside);
}

static void expect_recovery(struct story *s, unsigned id, uint64_t size)
{
	story_run(s, LONG_MS);
	assert_false(s->w->node[id].in_aside);
	assert_int_equal(size, held(s, METZ, id));
	story_expect_equal(s);
	story_end(s);
}

static void peers_exchange_logs_without_servers(void **state)
{
	struct story *s = begin();
	(void)state;
	for_servers(s->w, node_stop);
	add_peer(s, LAC, PONT);
	record(s, LAC, 2);
	record(s, PONT, 3);
	assert_int_equal(0, held(s, PONT, LAC));
	assert_int_equal(0, held(s, LAC, PONT));
	add_peer(s, PONT, LAC);
	story_run(s, 20000);
	assert_int_equal(2, held(s, PONT, LAC));
	assert_int_equal(3, held(s, LAC, PONT));
	node_stop(s->w, LAC);
	restart(s->w, PONT);
	for_servers(s->w, node_start);
	story_run(s, LONG_MS);
	assert_int_equal(2, held(s, METZ, LAC));
	story_expect_equal(s);
	story_end(s);
}

/* Only the servers have the newest entries. The peer is the only node in the settings. */
static void a_peer_alone_ends_no_quarantine(void **state)
{
	struct story *s = begin_with_peers();
	struct disk_copy copy = { .logs = 0 };
	(void)state;
	record(s, LAC, 1);
	disk_save(&copy, &s->w->node[LAC]);
	node_stop(s->w, PONT);
	record(s, LAC, 2);
	for_servers(s->w, node_stop);
	node_start(s->w, PONT);
	s->w->node[LAC].dial[0] = PONT;
	s->w->node[LAC].dial_count = 1;
	restore(s, LAC, &copy);
	expect_quarantine(s, LAC);
	for_servers(s->w, node_start);
	expect_recovery(s, LAC, 4);
}

/* Only the peer has the newest entries. */
static void two_hubs_do_not_replace_the_peer(void **state)
{
	struct story *s = begin_with_peers();
	struct disk_copy copy = { .logs = 0 };
	(void)state;
	record(s, LAC, 1);
	disk_save(&copy, &s->w->node[LAC]);
	for_servers(s->w, node_stop);
	record(s, LAC, 2);
	node_stop(s->w, PONT);
	restore(s, LAC, &copy);
	for_servers(s->w, node_start);
	expect_quarantine(s, LAC);
	node_start(s->w, PONT);
	expect_recovery(s, LAC, 4);
}

static void a_revoked_peer_is_not_awaited(void **state)
{
	struct story *s = begin_with_peers();
	struct disk_copy copy = { .logs = 0 };
	(void)state;
	record(s, LAC, 1);
	disk_save(&copy, &s->w->node[LAC]);
	node_stop(s->w, PONT);
	node_revoke(s->w, PONT);
	node_stop(s->w, LAC);
	story_run(s, 5000);
	node_stop(s->w, AUTHORITY);
	restore(s, LAC, &copy);
	expect_recovery(s, LAC, 2);
}

/* A snapshot of the whole machine starts no quarantine. Only the hub's answer reveals it. */
static void a_slow_hub_is_heard_before_signing_for_a_peer(void **state)
{
	struct story *s = begin_with_peers();
	struct disk_copy copy = { .logs = 0 };
	(void)state;
	record(s, LAC, 1);
	disk_save(&copy, &s->w->node[LAC]);
	node_stop(s->w, PONT);
	record(s, LAC, 2);
	for_servers(s->w, node_stop);
	node_stop(s->w, LAC);
	disk_restore(&s->w->node[LAC], &copy, FENCE_COPIED);
	disk_clear(&copy);
	node_start(s->w, PONT);
	node_start(s->w, LAC);
	node_record(s->w, LAC, 1);
	story_run(s, 10000);
	for_servers(s->w, node_start);
	expect_recovery(s, LAC, 4);
}

/* Only a workshop and the authority have the hub's newest entries. */
static void a_hub_needs_the_other_hub_and_a_workshop(void **state)
{
	struct story *s = begin();
	struct disk_copy copy = { .logs = 0 };
	(void)state;
	record(s, LILLE, 1);
	disk_save(&copy, &s->w->node[LILLE]);
	node_stop(s->w, METZ);
	node_stop(s->w, PONT);
	record(s, LILLE, 2);
	node_stop(s->w, AUTHORITY);
	node_stop(s->w, LAC);
	restore(s, LILLE, &copy);
	node_start(s->w, METZ);
	expect_quarantine(s, LILLE);
	node_start(s->w, PONT);
	story_run(s, 20000);
	node_start(s->w, LAC);
	expect_recovery(s, LILLE, 4);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(peers_exchange_logs_without_servers),
		cmocka_unit_test(a_peer_alone_ends_no_quarantine),
		cmocka_unit_test(two_hubs_do_not_replace_the_peer),
		cmocka_unit_test(a_revoked_peer_is_not_awaited),
		cmocka_unit_test(a_slow_hub_is_heard_before_signing_for_a_peer),
		cmocka_unit_test(a_hub_needs_the_other_hub_and_a_workshop),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
