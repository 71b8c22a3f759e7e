/* Tests of the grouping of events by device, which must not depend on the order of events. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "proto/wire/unpack.h"
#include "tests/unit/events.h"
#include "tests/unit/stories.h"

#define NEW "origin=external donor_type=state"

/* Records one event for each set of identifiers and returns the number of devices. */
static unsigned devices_of(const char *const pairs[])
{
	struct story *s = story_begin();
	for (size_t i = 0; pairs[i]; i++) {
		char all[300];
		snprintf(all, sizeof all, "%s " NEW, pairs[i]);
		story_tell(s, "envie", "received", all);
	}
	unsigned count = story_lives(s)->count;
	story_end(s);
	return count;
}

#define DEVICES(...) devices_of((const char *const[]){ __VA_ARGS__, NULL })

static void strong_identifiers_join(void **state)
{
	(void)state;
	assert_int_equal(DEVICES("serial=X1234 maker=HP",
				 "serial=x-1234 maker=Hewlett-Packard"), 1);
	assert_int_equal(DEVICES("serial=X1234 maker=HP", "serial=X1234 maker=DELL"), 2);
	assert_int_equal(DEVICES("imei=352099001761481", "imei=3520990017614823"), 1);
	assert_int_equal(DEVICES("label=A12", "label=a-12 scope=envie"), 1);
	assert_int_equal(DEVICES("label=A12", "label=A12 scope=humanis"), 2);
	assert_int_equal(DEVICES("asset_tag=7 scope=dgfip", "asset_tag=7 scope=dgfip"), 1);
	/* joined through a third event */
	assert_int_equal(DEVICES("serial=X1234 maker=HP label=A1", "imei=352099001761481 label=A2",
				 "label=A1,A2"), 1);
	/* the same value as a label and as an asset tag are two identifiers */
	assert_int_equal(DEVICES("label=A1 scope=x", "asset_tag=A1 scope=x"), 2);
}

static void weak_and_medium_ones_do_not(void **state)
{
	(void)state;
	assert_int_equal(DEVICES("mac=00:1a:2b:3c:4d:5e", "mac=00:1a:2b:3c:4d:5e"), 2);
	assert_int_equal(DEVICES("serial=X1234 uuid=00112233-4455-6677-8899-AABBCCDDEEFF",
				 "uuid=00112233-4455-6677-8899-AABBCCDDEEFF"), 2);
	assert_int_equal(DEVICES("medium_serial=S3Z9NB0K label=A1",
				 "medium_serial=S3Z9NB0K label=A2"), 2);
}

/* An assembled machine has no serial. */
static void a_board_names_what_has_no_serial(void **state)
{
#define BOARD_UUID "uuid=00112233-4455-6677-8899-AABBCCDDEEFF "
	(void)state;
	assert_int_equal(DEVICES(BOARD_UUID, "uuid=33221100-5544-7766-8899-aabbccddeeff"), 1);
	assert_int_equal(DEVICES("board_serial=MS7C02J01", "board_serial=MS7C02J01"), 1);
	assert_int_equal(DEVICES(BOARD_UUID "board_serial=MS7C02J01", BOARD_UUID,
				 "board_serial=MS7C02J01"), 1);
	/* a UUID that the maker gave to a whole series */
	assert_int_equal(DEVICES(BOARD_UUID "board_serial=MS7C02J01",
				 BOARD_UUID "board_serial=MS7C02J02"), 2);
	assert_int_equal(DEVICES(BOARD_UUID "label=A1", BOARD_UUID "label=A2", BOARD_UUID), 3);
}

static void bare_serials_join_the_only_maker(void **state)
{
	(void)state;
	assert_int_equal(DEVICES("serial=X1234", "serial=X1234"), 1);
	assert_int_equal(DEVICES("serial=X1234", "serial=X1234 maker=HP"), 1);
	assert_int_equal(DEVICES("serial=X1234", "serial=X1234 maker=HP",
				 "serial=X1234 maker=DELL"), 3);
	/* if one device has the serial with two makers, both are the same device */
	assert_int_equal(DEVICES("serial=X1234", "serial=X1234 maker=HP label=A1",
				 "serial=X1234 maker=COMPAQ label=A1"), 1);
	/* decisions are independent: BBBB2 was ambiguous before AAAA1 joined the two devices */
	assert_int_equal(DEVICES("serial=AAAA1 label=L9", "serial=BBBB2 maker=DELL label=L9",
				 "serial=AAAA1,BBBB2 maker=HP", "serial=BBBB2"), 2);
}

static void links_can_be_undone(void **state)
{
	(void)state;
	struct story *s = story_begin();
	story_tell(s, "envie", "received", "serial=X1234 maker=HP " NEW);
	story_tell(s, "envie", "identified", "label=A1 device_type=laptop");
	assert_int_equal(story_lives(s)->count, 2);
	unsigned link = story_tell(s, "envie", "identity_linked",
				   "a=serial:X1234:HP b=label:A1::envie direction=link");
	const struct life *l = story_life(s);
	assert_int_equal(l->line_count, 3);
	assert_int_equal(l->ident_count, 2);
	assert_int_equal(l->cycle_count, 1);
	/* the same pair in reverse order */
	story_tell(s, "envie", "identity_linked",
		   "b=serial:X1234:HP a=label:A1::envie direction=split");
	const struct lives *two = story_lives(s);
	assert_int_equal(two->count, 2);
	assert_int_equal(two->life[0].line_count, 3);    /* the links are shown with both devices */
	assert_int_equal(two->life[1].line_count, 3);
	assert_int_equal(two->life[1].ident_count, 1);
	story_tell(s, "envie", "identity_linked",
		   "a=serial:X1234:HP b=label:A1::envie direction=link");
	assert_int_equal(story_lives(s)->count, 1);
	story_correct(s, "envie", s->count - 1);
	assert_int_equal(story_lives(s)->count, 2);
	story_correct(s, "envie", link + 1);
	assert_int_equal(story_lives(s)->count, 1);
	story_end(s);
	/* an explicit link also joins by a UUID */
	s = story_begin();
	story_tell(s, "envie", "received", "serial=X1234 maker=HP " NEW);
	story_tell(s, "envie", "audited",
		   "uuid=00112233-4455-6677-8899-AABBCCDDEEFF decision=wait");
	story_tell(s, "envie", "identity_linked", "a=serial:X1234:HP direction=link "
		   "b=uuid:33221100-5544-7766-8899-aabbccddeeff");
	assert_int_equal(story_lives(s)->count, 1);
	story_end(s);
}

static void corrected_events_join_nothing(void **state)
{
	(void)state;
	struct story *s = story_begin();
	story_tell(s, "envie", "received", "serial=X1234 maker=HP " NEW);
	story_tell(s, "envie", "received", "serial=Y1234 maker=HP " NEW);
	unsigned wrong = story_tell(s, "envie", "identified",
				    "serial=X1234,Y1234 maker=HP device_type=laptop");
	assert_int_equal(story_lives(s)->count, 1);
	story_correct(s, "envie", wrong);
	const struct lives *two = story_lives(s);
	assert_int_equal(two->count, 2);
	/* the wrong event and its correction are shown with both devices */
	assert_int_equal(two->life[0].line_count, 3);
	assert_int_equal(two->life[0].ident_count, 1);
	assert_int_equal(two->life[1].line_count, 3);
	assert_int_equal(two->life[1].ident_count, 1);
	assert_int_equal(two->other_count, 0);
	story_end(s);
	/* also when nothing else names them, or only one of them */
	s = story_begin();
	wrong = story_tell(s, "envie", "received", "serial=X1234,Y1234 maker=HP " NEW);
	story_correct(s, "envie", wrong);
	two = story_lives(s);
	assert_int_equal(two->count, 2);
	assert_int_equal(two->life[0].ident_count, 1);
	assert_int_equal(two->life[1].ident_count, 1);
	story_tell(s, "envie", "received", "serial=X1234 maker=HP " NEW);
	two = story_lives(s);
	assert_int_equal(two->count, 2);
	assert_int_equal(two->life[0].line_count + two->life[1].line_count, 3 + 2);
	assert_int_equal(two->life[1].ident_count, 1);
	story_end(s);
}

/* Corrections are shown with at most 16 devices of a list: showing them with each would make the
 * result hundreds of times larger. */
static void few_corrections_of_a_list_are_shown(void **state)
{
	(void)state;
	struct story *s = story_begin();
	char pairs[1024];
	size_t used = (size_t)sprintf(pairs, "donor_type=state count=40 announced=");
	for (unsigned i = 0; i < 40; i++)
		used += (size_t)sprintf(pairs + used, "%sserial:AAB%u:HP", i ? "," : "", i + 100);
	story_tell(s, "cd06", "donation_announced", pairs);
	for (unsigned i = 0; i < 40; i++)
		story_correct(s, "cd06", 0);
	const struct lives *l = story_lives(s);
	assert_int_equal(l->count, 40);
	for (unsigned i = 0; i < l->count; i++)
		assert_int_equal(l->life[i].line_count, 1 + 16);
	/* the other corrections are kept without a device */
	assert_int_equal(l->other_count, 40 - 16);
	assert_int_equal(l->life[0].line[0].notes & NOTE_CORRECTED, NOTE_CORRECTED);
	story_end(s);
}

static void announced_serials_are_each_a_device(void **state)
{
	(void)state;
	struct story *s = story_begin();
	story_tell(s, "cd06", "donation_announced", "donor_type=state count=3 "
		   "announced=serial:AAAA1:HP,serial:BBBB2:HP,serial:None:HP");
	const struct lives *l = story_lives(s);
	assert_int_equal(l->count, 2);
	assert_int_equal(l->life[0].state, STATE_ANNOUNCED);
	assert_int_equal(l->life[0].ident_count, 1);
	story_tell(s, "bdn", "received", "serial=AAAA1 maker=HP " NEW);
	l = story_lives(s);
	assert_int_equal(l->count, 2);
	assert_int_equal(l->life[0].line_count, 2);
	assert_int_equal(l->life[0].state, STATE_RECEIVED);
	assert_int_equal(l->life[0].line[1].notes, 0);
	assert_int_equal(l->life[1].line_count, 1);
	assert_int_equal(l->life[1].cycle[0].collected, false);
	story_end(s);
}

static void events_without_device_are_apart(void **state)
{
	(void)state;
	struct story *s = story_begin();
	story_tell(s, "envie", "cost_recorded", "item=labour amount_cents=9600,00 tax_included=no");
	unsigned cost = story_tell(s, "envie", "collected", "donor_type=company count=80 "
				   "origin_commune=31254 waste_status=product lot=L1");
	story_correct(s, "envie", cost);
	story_tell(s, "envie", "corrected",
		   "target=ffffffffffffffffffffffffffffffff reason=did_not_occur");
	const struct lives *l = story_lives(s);
	assert_int_equal(l->count, 0);
	assert_int_equal(l->other_count, 4);
	assert_int_equal(l->other[1].notes, NOTE_CORRECTED);
	story_end(s);
	struct history none = history_of(NULL, 0);
	assert_int_equal(none.lives.count, 0);
	history_clear(&none);
}

/* --- random orders --- */

static uint32_t dice(uint32_t *seed)
{
	*seed ^= *seed << 13;
	*seed ^= *seed >> 17;
	*seed ^= *seed << 5;
	return *seed;
}

static void print_line(struct buffer *b, const struct life_line *l)
{
	write_format(b, "  %s/%llu %u %s %u\n", l->input->author,
		     (unsigned long long)l->input->index, l->notes, life_state_name(l->state),
		     l->cycle);
}

/* Writes everything that the fold found as text. */
static void print_lives(struct buffer *b, const struct lives *lives)
{
	buffer_reset(b);
	for (unsigned i = 0; i < lives->count; i++) {
		const struct life *l = &lives->life[i];
		write_format(b, "life %u %s %s holder=%s\n", l->type, life_state_name(l->state),
			     data_state_name(l->data), l->holder);
		for (unsigned k = 0; k < l->ident_count; k++)
			write_format(b, "  %u %s %s %u\n", l->ident[k].kind, l->ident[k].value,
				     l->ident[k].scope, l->ident[k].strength);
		for (unsigned k = 0; k < l->line_count; k++)
			print_line(b, &l->line[k]);
		for (unsigned k = 0; k < l->cycle_count; k++) {
			const struct cycle *c = &l->cycle[k];
			write_format(b, "  cycle %d%d%d%d %d %d %d %d %u\n", c->collected,
				     c->refurbished, c->distributed, c->counted_at, c->collected_at,
				     c->refurbished_at, c->distributed_at, c->ended_at, c->fate);
		}
	}
	for (unsigned i = 0; i < lives->other_count; i++)
		print_line(b, &lives->other[i]);
	assert_false(b->failed);
}

/* Adds a random event by one of a few workshops about one of a few devices, at one of a few
 * times, so that ties are common. */
static void tell_anything(struct story *s, uint32_t *seed)
{
	static const char *const authors[] = { "envie", "humanis", "desclicks" };
	static const char *const devices[] = {
		"serial=AAAA1 maker=HP ", "serial=AAAA1 ",
		"serial=BBBB2 maker=HP label=L1 scope=x ",
		"label=L1 scope=x ", "serial=AAAA1 maker=DELL ", "serial=CCCC3,BBBB2 ",
		"serial=CCCC3 maker=HP ", "uuid=00112233-4455-6677-8899-AABBCCDDEEFF ",
	};
	const char *author = authors[dice(seed) % 3];
	if (s->count > 0 && dice(seed) % 8 == 0) {
		story_correct(s, author, dice(seed) % s->count);
	} else if (dice(seed) % 10 == 0) {
		story_tell(s, author, "identity_linked", dice(seed) % 2
			   ? "a=serial:AAAA1:HP b=label:L1::x direction=link"
			   : "a=label:L1::x b=serial:AAAA1:HP direction=split");
	} else {
		char pairs[1024];
		const struct kind *k = kind_at(dice(seed) % KIND_COUNT);
		if (k->tag == TRAC__EVENT__BODY_CORRECTED)
			k = kind_by_name("received");
		snprintf(pairs, sizeof pairs, "%s%s",
			 k->needs_device ? devices[dice(seed) % 8] : "",
			 event_sample_pairs(k->tag - kind_at(0)->tag));
		story_tell(s, author, k->name, pairs);
	}
	Trac__Event *e = (void *)s->input[s->count - 1].event;
	e->time_ms -= e->time_ms % (7 * 3600000);
	s->input[s->count - 1].valid = dice(seed) % 12 != 0;
	if (s->count > 1 && dice(seed) % 15 == 0)
		memcpy(e->id.data, s->input[dice(seed) % (s->count - 1)].event->id.data, 16);
}

static void shuffle(struct life_input *input, unsigned count, uint32_t *seed)
{
	for (unsigned i = count; i > 1; i--) {
		unsigned k = dice(seed) % i;
		struct life_input swap = input[i - 1];
		input[i - 1] = input[k];
		input[k] = swap;
	}
}

/* Shuffled and repeated inputs must give the same result. */
static void order_and_repetition_change_nothing(void **state)
{
	(void)state;
	struct buffer first, again;
	buffer_init(&first, 1 << 20);
	buffer_init(&again, 1 << 20);
	for (uint32_t round = 1; round <= 60; round++) {
		uint32_t seed = round * 2654435761u;
		struct story *s = story_begin();
		unsigned count = 5 + dice(&seed) % 40;
		while (s->count < count)
			tell_anything(s, &seed);
		print_lives(&first, story_lives(s));
		struct life_input more[2 * 45];
		for (int i = 0; i < 6; i++) {
			unsigned total = count + dice(&seed) % count;
			for (unsigned k = 0; k < total; k++)
				more[k] = s->input[k < count ? k : dice(&seed) % count];
			shuffle(more, total, &seed);
			struct history h = history_of(more, total);
			print_lives(&again, &h.lives);
			history_clear(&h);
			if (first.used != again.used
			    || memcmp(first.data, again.data, first.used) != 0)
				fail_msg("round %u:\n%.*s\n--- is not\n%.*s", round,
					 (int)first.used, (char *)first.data, (int)again.used,
					 (char *)again.data);
		}
		story_end(s);
	}
	buffer_clear(&first);
	buffer_clear(&again);
}

/* Events stored by another node without event_check() must not cause harm. */
static void hostile_events_are_folded(void **state)
{
	(void)state;
	static Trac__Identifier many[2000];
	static Trac__Identifier *list[2000];
	static char value[2000][12];
	Trac__DonationAnnounced announced = TRAC__DONATION_ANNOUNCED__INIT;
	Trac__Event e = TRAC__EVENT__INIT, empty = TRAC__EVENT__INIT, linked = TRAC__EVENT__INIT;
	Trac__IdentityLinked half = TRAC__IDENTITY_LINKED__INIT;
	Trac__Corrected nothing = TRAC__CORRECTED__INIT;
	Trac__Event corrected = TRAC__EVENT__INIT, erased = TRAC__EVENT__INIT;
	Trac__DataErased bare = TRAC__DATA_ERASED__INIT;
	for (int i = 0; i < 2000; i++) {
		trac__identifier__init(&many[i]);
		sprintf(value[i], "SER%05d", i);
		many[i].kind = TRAC__IDENTIFIER_KIND__SERIAL;
		many[i].value = value[i];
		list[i] = &many[i];
	}
	announced.n_announced = 2000;
	announced.announced = list;
	e.n_device = 2000;
	e.device = list;
	e.body_case = TRAC__EVENT__BODY_DONATION_ANNOUNCED;
	e.donation_announced = &announced;
	half.a = &many[0];
	linked.body_case = TRAC__EVENT__BODY_IDENTITY_LINKED;
	linked.identity_linked = &half;
	corrected.body_case = TRAC__EVENT__BODY_CORRECTED;
	corrected.corrected = &nothing;
	erased.n_device = 1;
	erased.device = list;
	erased.body_case = TRAC__EVENT__BODY_DATA_ERASED;
	erased.data_erased = &bare;
	struct life_input input[] = {
		{ .event = &e, .author = "a", .index = 1, .valid = true },
		{ .event = &empty, .author = "a", .index = 2, .valid = true },
		{ .event = &linked, .author = "a", .index = 3, .valid = true },
		{ .event = &corrected, .author = "a", .index = 4, .valid = true },
		{ .event = &erased, .author = "b", .index = 0, .valid = true },
		{ .event = &erased, .author = "b", .index = 1, .valid = true },
	};
	struct history h = history_of(input, 6);
	/* the first 16 identifiers are one device; of the announced ones the first 512 are shown */
	assert_int_equal(h.lives.count, 512 - 16 + 1);
	assert_int_equal(h.lives.other_count, 2);
	history_clear(&h);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(strong_identifiers_join),
		cmocka_unit_test(weak_and_medium_ones_do_not),
		cmocka_unit_test(a_board_names_what_has_no_serial),
		cmocka_unit_test(bare_serials_join_the_only_maker),
		cmocka_unit_test(links_can_be_undone),
		cmocka_unit_test(corrected_events_join_nothing),
		cmocka_unit_test(announced_serials_are_each_a_device),
		cmocka_unit_test(few_corrections_of_a_list_are_shown),
		cmocka_unit_test(events_without_device_are_apart),
		cmocka_unit_test(order_and_repetition_change_nothing),
		cmocka_unit_test(hostile_events_are_folded),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
