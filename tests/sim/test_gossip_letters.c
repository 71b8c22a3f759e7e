/* Tests of the state machine alone: which letters a node accepts, and which a hub forwards to
 * whom. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "tests/sim/lone.h"

/* Member 1 is this node, member 2 the first other hub. */
static const char *name_of(const struct lone *b, unsigned member)
{
	return registry_member(b->registry, member)->name;
}

static struct gossip letter(const struct lone *b, unsigned from, unsigned to)
{
	struct gossip g = { .type = GOSSIP_LETTER };

	g.letter.kind = LETTER_REQUEST;
	snprintf(g.letter.from, sizeof g.letter.from, "%s", name_of(b, from));
	snprintf(g.letter.to, sizeof g.letter.to, "%s", name_of(b, to));
	g.letter.nonce = 5;
	return g;
}

/* A core of a hub or of a workshop. */
static struct lone *begin(bool hub)
{
	struct lone *b = lone_begin(6, 0);

	if (hub)
		((struct member *)(uintptr_t)registry_member(b->registry, 1))->role =
			TRAC__ROLE__HUB;
	greet(b, 1, 3);
	greet(b, 2, 4);
	return b;
}

static void a_letter_to_us_is_taken(void **state)
{
	struct lone *b = begin(false);
	struct gossip g = letter(b, 3, 1);

	(void)state;
	hear(b, 1, &g);
	assert_int_equal(1, count(b, GOSSIP_DO_DELIVER_RELAYED));
	assert_ptr_equal(&g, effect(b, GOSSIP_DO_DELIVER_RELAYED)->message);
	/* forwarded by another member; the signature, not the link, shows the author */
	hear(b, 2, &g);
	assert_int_equal(1, count(b, GOSSIP_DO_DELIVER_RELAYED));
	lone_end(b);
}

static void a_hub_passes_on_once(void **state)
{
	struct lone *b = begin(true);
	struct gossip g = letter(b, 3, 4);

	(void)state;
	hear(b, 1, &g);
	assert_int_equal(1, count(b, GOSSIP_DO_SEND));
	assert_int_equal(2, effect(b, GOSSIP_DO_SEND)->connection);
	assert_ptr_equal(&g, sent(b, GOSSIP_LETTER));
	assert_int_equal(0, count(b, GOSSIP_DO_DELIVER_RELAYED));
	/* it did not come from its sender's link, so it was forwarded once already */
	hear(b, 2, &g);
	assert_int_equal(0, count(b, GOSSIP_DO_SEND));
	g = letter(b, 5, 4);
	hear(b, 1, &g);
	assert_int_equal(0, count(b, GOSSIP_DO_SEND));
	/* it would go back to its sender */
	g = letter(b, 3, 3);
	hear(b, 1, &g);
	assert_int_equal(LETTER_REFUSAL, sent(b, GOSSIP_LETTER)->letter.kind);
	lone_end(b);
}

static void who_is_no_hub_passes_nothing_on(void **state)
{
	struct lone *b = begin(false);
	struct gossip g = letter(b, 3, 4);

	(void)state;
	hear(b, 1, &g);
	assert_int_equal(0, count(b, GOSSIP_DO_SEND) + count(b, GOSSIP_DO_DELIVER_RELAYED));
	lone_end(b);
}

static void the_absent_are_told_of_at_once(void **state)
{
	struct lone *b = begin(true);
	struct gossip g = letter(b, 3, 5);
	const struct gossip *no;

	(void)state;
	hear(b, 1, &g);
	assert_int_equal(1, effect(b, GOSSIP_DO_SEND)->connection);
	no = sent(b, GOSSIP_LETTER);
	assert_int_equal(LETTER_REFUSAL, no->letter.kind);
	assert_int_equal(LETTER_NO_ROUTE, no->letter.code);
	assert_string_equal(name_of(b, 1), no->letter.from);
	assert_string_equal(name_of(b, 3), no->letter.to);
	assert_int_equal(5, no->letter.nonce);
	/* a part without a route is dropped; the recipient asks for it again */
	g.letter.kind = LETTER_PART;
	hear(b, 1, &g);
	assert_int_equal(0, count(b, GOSSIP_DO_SEND));
	lone_end(b);
}

static void routes_are_direct_then_hubs(void **state)
{
	struct lone *b = lone_begin(6, 2);
	uint32_t link[4];

	(void)state;
	assert_int_equal(0, gossip_list_routes(b->core, name_of(b, 5), link, 4));
	greet(b, 1, 2);
	greet(b, 2, 3);
	greet(b, 3, 4);
	assert_int_equal(2, gossip_list_routes(b->core, name_of(b, 5), link, 4));
	greet(b, 4, 5);
	assert_int_equal(3, gossip_list_routes(b->core, name_of(b, 5), link, 4));
	assert_int_equal(4, link[0]);
	assert_int_equal(1, gossip_list_routes(b->core, name_of(b, 5), link, 1));
	lone_end(b);
}

static void a_flood_is_dropped(void **state)
{
	struct lone *b = begin(false);
	struct gossip g = letter(b, 3, 1);
	unsigned taken = 0;

	(void)state;
	for (unsigned i = 0; i < 2 * LETTERS_RATE; i++) {
		hear(b, 1, &g);
		taken += count(b, GOSSIP_DO_DELIVER_RELAYED);
	}
	assert_in_range(taken, LETTERS_RATE, LETTERS_RATE + 50);
	/* other senders are not affected by the limit */
	g = letter(b, 4, 1);
	hear(b, 2, &g);
	assert_int_equal(1, count(b, GOSSIP_DO_DELIVER_RELAYED));
	lone_end(b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_letter_to_us_is_taken),
		cmocka_unit_test(a_hub_passes_on_once),
		cmocka_unit_test(who_is_no_hub_passes_nothing_on),
		cmocka_unit_test(the_absent_are_told_of_at_once),
		cmocka_unit_test(routes_are_direct_then_hubs),
		cmocka_unit_test(a_flood_is_dropped),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
