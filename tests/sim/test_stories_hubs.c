/* Stories of workshops that keep their own logs, and of the hubs that they need. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/sim/story.h"

enum { LILLE = 1, METZ, ALPHA, BETA, NODES };

static const char *const names[] = { "authority", "lille", "metz", "alpha", "beta" };

/* Two hubs; alpha has published 6 entries. beta was linked with lille alone at first, and keeps
 * only its own since it is linked with both. */
static struct story *story_of_two_hubs(void)
{
	struct story *s = story_begin(NODES, 2, names);
	struct world *w = s->w;

	story_found(s);
	node_dials(w, METZ, AUTHORITY);
	for (unsigned i = ALPHA; i < NODES; i++) {
		node_dials(w, i, AUTHORITY);
		w->node[i].dial_members = 2;
	}
	w->node[BETA].own_soon = true;
	node_start(w, ALPHA);
	story_run(s, 6000);
	node_record(w, ALPHA, 6);
	node_start(w, BETA);
	story_run(s, 1000);
	node_start(w, METZ);
	story_run(s, 5000);
	assert_true(w->node[BETA].own_scope);
	assert_int_equal(6, w->node[METZ].log[ALPHA + 1].count);
	return s;
}

/* It knew the head before, so that hubs had no reason to send it again. */
static void the_log_of_a_partner_comes_at_once(void **state)
{
	struct story *s = story_of_two_hubs();
	struct node *beta = &s->w->node[BETA];

	(void)state;
	assert_int_equal(6, beta->log[ALPHA + 1].head[HEAD_SEEN].size);
	assert_int_equal(0, beta->log[ALPHA + 1].count);
	node_set(beta, (struct gossip_event){ GOSSIP_SET_PARTNER, .member = ALPHA });
	node_step(beta, &(struct gossip_event){ .type = GOSSIP_ON_TICK, .now_ms = s->w->now });
	story_run(s, 500);
	assert_int_equal(6, beta->log[ALPHA + 1].count);
	story_expect_equal(s);
	story_end(s);
}

/* An image of the whole machine is put back, fence and all, and its node records before it has a
 * link. A hub's head contradicts what was recorded, so hubs are asked again when that is aside. */
static void quarantine_ends_with_the_answers_of_the_hubs(void **state)
{
	struct story *s = story_of_two_hubs();
	struct world *w = s->w;
	struct node *beta = &w->node[BETA];
	struct disk_copy copy = { .logs = 0 };

	(void)state;
	node_record(w, BETA, 2);
	story_run(s, 1000);
	disk_save(&copy, beta);
	node_record(w, BETA, 1);
	story_run(s, 1000);
	node_stop(w, BETA);
	story_run(s, 1000);
	disk_restore(beta, &copy, FENCE_COPIED);
	node_start(w, BETA);
	node_record(w, BETA, 1);
	story_run(s, 2000);
	assert_false(beta->in_aside);
	assert_int_equal(4, w->node[METZ].log[BETA + 1].count);
	story_expect_equal(s);
	disk_clear(&copy);
	story_end(s);
}

/* --- hubs that are gone --- */

#define HUBS 4

static const char *const four[] = { "authority", "lille", "metz", "nancy", "brest", "alpha" };

/* A set of the hubs that this node dials, or is linked with. */
static unsigned dialled(const struct node *n)
{
	const struct member *m[DIALS_MAX];
	const unsigned count = gossip_list_dials(n->core, m, DIALS_MAX);
	unsigned set = 0;

	for (unsigned i = 0; i < count; i++)
		set |= 1u << (world_log(n->world, &m[i]->log) - 1);
	return set;
}

static unsigned linked(const struct node *n)
{
	struct gossip_connection l;
	unsigned set = 0;

	for (unsigned i = 0; gossip_read_connection(n->core, i, &l); i++) {
		if (l.is_ready && l.member)
			set |= 1u << (world_log(n->world, &l.member->log) - 1);
	}
	return set;
}

static void start_or_stop(struct world *w, unsigned set, void (*what)(struct world *, unsigned))
{
	for (unsigned i = 0; i < w->count; i++) {
		if (set & 1u << i)
			what(w, i);
	}
}

/* The hubs that rank first for a workshop burn down, and later one after the other is back. */
static void others_stand_in_for_hubs_that_are_gone(void **state)
{
	struct story *s = story_begin(HUBS + 2, HUBS, four);
	struct world *w = s->w;
	const struct node *alpha = &w->node[HUBS + 1];
	unsigned first, others, one;

	(void)state;
	w->node[HUBS + 1].dial_members = 2;
	node_dials(w, HUBS + 1, AUTHORITY);
	for (unsigned i = 1; i <= HUBS; i++)
		node_dials(w, i, AUTHORITY);
	start_or_stop(w, (1u << w->count) - 1, node_start);
	story_run(s, 5000);
	first = dialled(alpha);
	others = 30u & ~first;
	one = first & ~(first - 1);
	assert_int_equal(first | 1, linked(alpha));
	/* a hub that is started again is waited for */
	start_or_stop(w, first | 1, node_stop);
	story_run(s, 20000);
	assert_int_equal(first, dialled(alpha));
	story_run(s, 20000);
	assert_int_equal(others, linked(alpha));
	/* a line that comes and goes moves nobody */
	for (unsigned i = 0; i < 10; i++) {
		start_or_stop(w, one, node_start);
		story_run(s, 20000);
		assert_int_equal(others | one, linked(alpha));
		start_or_stop(w, one, node_stop);
		story_run(s, 20000);
		assert_int_equal(others, linked(alpha));
	}
	start_or_stop(w, first, node_start);
	story_run(s, 180000);
	assert_int_equal(first, dialled(alpha));
	assert_int_equal(first, linked(alpha));
	story_end(s);
}

/* Of two hubs that stand in, one is gone, too. */
static void the_next_hub_is_tried(void **state)
{
	struct story *s = story_begin(HUBS + 2, HUBS, four);
	struct world *w = s->w;
	const struct node *alpha = &w->node[HUBS + 1];
	unsigned first, last;

	(void)state;
	w->node[HUBS + 1].dial_members = 1;
	node_dials(w, HUBS + 1, AUTHORITY);
	start_or_stop(w, 1 | 1u << (HUBS + 1), node_start);
	story_run(s, 1000);
	first = dialled(alpha);
	story_run(s, 35000);
	last = 30u & ~dialled(alpha);
	last &= ~(last - 1);
	start_or_stop(w, last, node_start);
	story_run(s, 90000);
	assert_int_equal(last | 1, linked(alpha));
	assert_int_equal(first | last, dialled(alpha));
	story_end(s);
}

/* Both hubs burn down while the authority is away, and only their keys are left. */
static void hubs_come_back_without_the_authority(void **state)
{
	struct story *s = story_of_two_hubs();
	struct world *w = s->w;
	const struct node *lille = &w->node[LILLE], *metz = &w->node[METZ];

	(void)state;
	start_or_stop(w, 1u << AUTHORITY | 1u << ALPHA, node_stop);
	node_record(w, LILLE, 3);
	node_record(w, BETA, 2);
	story_run(s, 1000);
	start_or_stop(w, 1u << LILLE | 1u << METZ, node_stop);
	disk_lose(&w->node[LILLE]);
	disk_lose(&w->node[METZ]);
	story_run(s, 1000);
	start_or_stop(w, 1u << LILLE | 1u << METZ, node_start);
	story_run(s, 10000);
	assert_int_equal(NODES, registry_count(lille->registry));
	assert_int_equal(NODES, registry_count(metz->registry));
	assert_int_equal(2, lille->log[BETA + 1].count);
	assert_int_equal(2, metz->log[BETA + 1].count);
	/* what the hub itself had recorded was at workshops */
	assert_int_equal(3, lille->log[LILLE + 1].count);
	start_or_stop(w, 1u << AUTHORITY | 1u << ALPHA, node_start);
	story_run(s, 60000);
	assert_false(lille->in_aside);
	story_expect_equal(s);
	story_end(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_log_of_a_partner_comes_at_once),
		cmocka_unit_test(quarantine_ends_with_the_answers_of_the_hubs),
		cmocka_unit_test(others_stand_in_for_hubs_that_are_gone),
		cmocka_unit_test(the_next_hub_is_tried),
		cmocka_unit_test(hubs_come_back_without_the_authority),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
