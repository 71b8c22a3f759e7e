/* Tests how proto/history collects its inputs, through its header. test_life.c, test_part.c and
 * their relatives test the rules of the passes through the same header. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "proto/bundle/bundle.h"
#include "proto/history/history.h"
#include "tests/unit/events.h"
#include "tests/unit/stories.h"

#define RECEIVED LAPTOP "origin=external donor_type=company date=2025-01-06"
#define LOAN \
	LAPTOP "mode=loan recipient_type=intermediary public=association department=59 " \
	       "date=2025-02-03T14:00:00Z"
/* Only its position in the log places this return after the loan. */
#define RETURN LAPTOP "reason=loan_ended date=2025-02-03"

/* Returns an event that the history owns. */
static Trac__Event *make_event(struct history *h, const char *kind, const char *pairs)
{
	struct buffer b;
	struct fault f;
	buffer_init(&b, ENTRY_SIZE_MAX);
	event_build(&b, kind, pairs, h->count);
	Trac__Event *e = event_open((struct span){ b.data, b.used }, &f);
	buffer_clear(&b);
	assert_non_null(e);
	history_own(h, e);
	return e;
}

static void add(struct history *h, const Trac__Event *e, unsigned epoch, uint64_t index)
{
	const struct life_input input = {
		.event = e, .author = "envie", .epoch = epoch, .index = index, .valid = true
	};
	history_add(h, &input);
}

static enum life_state compute_state(struct history *h)
{
	history_compute(h);
	assert_int_equal(h->lives.count, 1);
	return h->lives.life->state;
}

static void lend(struct history *h, unsigned epoch)
{
	add(h, make_event(h, "received", RECEIVED), epoch, 40);
	add(h, make_event(h, "made_available", LOAN), epoch, 41);
	assert_int_equal(compute_state(h), STATE_DISTRIBUTED);
}

static void the_epoch_orders_events_before_the_index(void **state)
{
	struct history h = { 0 };
	(void)state;
	lend(&h, 1);
	add(&h, make_event(&h, "returned", RETURN), 2, 0);
	assert_int_equal(compute_state(&h), STATE_RETURNED);
	h.input[2].epoch = 1;
	assert_int_equal(compute_state(&h), STATE_DISTRIBUTED);
	history_clear(&h);
}

static void a_pending_event_follows_every_epoch(void **state)
{
	struct history h = { 0 };
	(void)state;
	lend(&h, 3);
	const Trac__Event *e = make_event(&h, "returned", RETURN);
	history_add_pending(&h, e, "envie", 0);
	assert_int_equal(compute_state(&h), STATE_RETURNED);
	history_clear(&h);
}

static void authors_are_copied(void **state)
{
	enum { AUTHORS = 100 };
	struct history h = { 0 };
	char name[MEMBER_NAME_MAX + 1];
	(void)state;
	const Trac__Event *e = make_event(&h, "received", RECEIVED);
	for (unsigned i = 0; i < 2 * AUTHORS; i++) {
		snprintf(name, sizeof name, "workshop-%u", i / 2);
		history_add_pending(&h, e, name, i);
	}
	assert_string_equal(h.input[1].author, "workshop-0");
	assert_string_equal(h.input[2].author, "workshop-1");
	history_clear(&h);
	history_compute(&h);
	assert_int_equal(h.lives.count + h.lives.other_count, 0);
}

static void rewinding_keeps_later_corrections(void **state)
{
	struct story *s = story_begin();
	(void)state;
	story_refurbish(s, "envie", LAPTOP);
	const unsigned declared = s->count - 1;
	const unsigned given = story_tell(s, "envie", "made_available", LAPTOP DONATED);
	story_correct(s, "envie", declared);
	struct history h = history_of(s->input, s->count);
	assert_int_equal(h.lives.life->state, STATE_DISTRIBUTED);
	history_rewind(&h, &h.input[given]);
	assert_int_equal(h.count, s->count - 1);
	assert_int_equal(h.lives.life->state, STATE_IN_WORK);
	history_clear(&h);
	story_end(s);
}

static void a_bundle_describes_its_entries(void **state)
{
	const struct member hub = { .name = "lille", .epoch = 3, .role = TRAC__ROLE__HUB };
	const struct closed_log closed = { .epoch = 2 };
	struct history h = { 0 }, chosen = { 0 };
	struct buffer event;
	(void)state;
	buffer_init(&event, ENTRY_SIZE_MAX);
	event_build(&event, "received", RECEIVED, 0);
	const struct span bytes = { event.data, event.used };
	struct proved_entry entry[] = {
		{ .author = &hub, .index = 7, .closed = &closed, .bytes = bytes },
		{ .author = &hub, .index = 0, .bytes = { (const uint8_t *)"\xff", 1 } },
		{ .author = &hub, .index = 1, .counts = true, .bytes = bytes },
	};
	const struct opened_bundle bundle = { .entry = entry, .count = 3 };
	history_add_bundle(&h, &bundle, NULL);
	assert_int_equal(h.count, 2);
	assert_true(h.input[0].epoch == 2 && h.input[0].index == 7 && !h.input[0].valid);
	assert_true(h.input[1].epoch == 3 && h.input[1].valid && h.input[1].is_by_hub);
	assert_int_equal(compute_state(&h), STATE_RECEIVED);

	Trac__Event *decoded[] = { NULL, NULL, make_event(&h, "made_available", LOAN) };
	history_add_bundle(&chosen, &bundle, decoded);
	assert_int_equal(chosen.count, 1);
	assert_int_equal(compute_state(&chosen), STATE_DISTRIBUTED);
	history_clear(&chosen);
	history_clear(&h);
	buffer_clear(&event);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_epoch_orders_events_before_the_index),
		cmocka_unit_test(a_pending_event_follows_every_epoch),
		cmocka_unit_test(authors_are_copied),
		cmocka_unit_test(rewinding_keeps_later_corrections),
		cmocka_unit_test(a_bundle_describes_its_entries),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
