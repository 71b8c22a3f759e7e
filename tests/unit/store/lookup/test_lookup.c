/* Tests of lookups: the device histories equal those of a fold of all events. */
#include "store/index/index.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <cmocka.h>

#include "proto/event/event.h"
#include "proto/event/keys.h"
#include "proto/wire/unpack.h"
#include "store/index/tail.h"
#include "store/lookup/lookup.h"
#include "tests/unit/events_help.h"
#include "tests/unit/store_help.h"
#include "tests/unit/stories.h"

static struct world w;

struct folded {
	struct life_input input[WORLD_EVENTS];
	unsigned item[WORLD_EVENTS];      /* index in w.item */
	unsigned count;
	struct history history;
};

static void fold_begin(struct folded *o)
{
	o->count = 0;
}

static void fold_item(struct folded *o, unsigned i)
{
	if (!w.item[i].event)
		return;
	o->item[o->count] = i;
	o->input[o->count++] = (struct life_input){
		.event = w.item[i].event,
		.author = w.item[i].author,
		.index = w.item[i].at.index,
		.valid = true,
	};
}

static void fold_end(struct folded *o)
{
	o->history = history_of(o->input, o->count);
}

static const char *wanted;
static bool has_value;

static void match(void *ctx, enum event_key type, const void *data, size_t size)
{
	(void)ctx;
	has_value |= type == KEY_VALUE && size == strlen(wanted) &&
		     memcmp(data, wanted, size) == 0;
}

static bool life_has(const struct life *l, const char *value)
{
	wanted = value;
	has_value = false;
	for (unsigned i = 0; i < l->line_count; i++) {
		const Trac__Event *e = l->line[i].input->event;
		/* a donation names other devices, too, and a correction has the identifiers of
		 * its target */
		if (e->body_case != TRAC__EVENT__BODY_DONATION_ANNOUNCED &&
		    e->body_case != TRAC__EVENT__BODY_CORRECTED)
			event_keys(e, match, NULL);
	}
	return has_value;
}

static unsigned item_of(const struct folded *o, const struct life_line *l)
{
	return o->item[l->input - o->history.input];
}

/* Whether both have the same events, notes and final state. */
static bool same_life(const struct folded *a, const struct life *x, const struct folded *b,
		      const struct life *y)
{
	if (x->line_count != y->line_count || x->cycle_count != y->cycle_count ||
	    x->state != y->state || x->data != y->data || strcmp(x->holder, y->holder) != 0)
		return false;
	for (unsigned i = 0; i < x->line_count; i++) {
		if (item_of(a, &x->line[i]) != item_of(b, &y->line[i]) ||
		    x->line[i].notes != y->line[i].notes)
			return false;
	}
	return true;
}

/* Whether the history has only events that merely mention the device (announcements, links,
 * corrections); it is complete only in a lookup of its own identifier. */
static bool is_hearsay(const struct life *l)
{
	for (unsigned i = 0; i < l->line_count; i++) {
		switch ((int)l->line[i].input->event->body_case) {
		case TRAC__EVENT__BODY_DONATION_ANNOUNCED:
		case TRAC__EVENT__BODY_IDENTITY_LINKED:
		case TRAC__EVENT__BODY_CORRECTED:
			continue;
		default:
			return false;
		}
	}
	return true;
}

static struct folded all, some;

static unsigned find_item(struct position at)
{
	for (unsigned i = 0; i < w.count; i++) {
		if (w.item[i].at.log == at.log && w.item[i].at.index == at.index)
			return i;
	}
	fail_msg("a lookup found what was never appended");
	return 0;
}

static unsigned check_value(struct index *x, struct txn *t, const char *value)
{
	struct found found;
	unsigned lives = 0;
	struct fault f;

	if (lookup_text(x, t, value, &found, &f))
		fail_msg("%s", f.text);
	/* the lookup reached its limit of 64 identifiers; rare if there are many values */
	if (found.cut) {
		free(found.at);
		return 0;
	}
	fold_begin(&some);
	for (unsigned i = 0; i < found.count; i++) {
		if (i > 0)
			assert_true(found.at[i - 1].log < found.at[i].log ||
				    (found.at[i - 1].log == found.at[i].log &&
				     found.at[i - 1].index < found.at[i].index));
		fold_item(&some, find_item(found.at[i]));
	}
	free(found.at);
	fold_end(&some);
	for (unsigned i = 0; i < all.history.lives.count; i++) {
		const struct life *l = &all.history.lives.life[i];
		bool same = false;
		if (!life_has(l, value) || is_hearsay(l))
			continue;
		lives++;
		for (unsigned k = 0; k < some.history.lives.count && !same; k++)
			same = same_life(&all, l, &some, &some.history.lives.life[k]);
		if (!same)
			fail_msg("%s: a life of %u lines is not found whole", value,
				 l->line_count);
	}
	history_clear(&some.history);
	return lives;
}

static void lookups_find_whole_lives(void **state)
{
	const char *dir = scratch_create();
	struct fault f;
	unsigned lives = 0;
	(void)state;

	for (uint64_t seed = 0; seed < 6; seed++) {
		char path[4200], value[TEXT_MAX + 1];
		snprintf(path, sizeof path, "%s/%d", dir, (int)seed);
		assert_int_equal(mkdir(path, 0700), 0);
		struct store *s = must_open(path, STORE_WRITE);
		dice_seed(100 + seed);
		world_begin(&w, s, 150 * (1 + (unsigned)seed));
		struct index *x = index_create(s, &f);
		world_grow(&w, x, 300);
		assert_int_equal(index_flush(x, &f), 0);
		world_grow(&w, x, 200);
		fold_begin(&all);
		for (unsigned i = 0; i < w.count; i++)
			fold_item(&all, i);
		fold_end(&all);
		struct txn *t = must_begin(s, false);
		for (int n = 0; n < 60; n++) {
			world_value(&w, value);
			lives += check_value(x, t, value);
		}
		txn_abort(t);
		history_clear(&all.history);
		index_destroy(x);
		world_end(&w);
		store_close(s);
	}
	printf("%u lives compared\n", lives);
	assert_true(lives > 100);
	scratch_remove(dir);
}

static void expect(struct index *x, struct txn *t, const char *query, unsigned count,
		   struct position at)
{
	struct found found;
	struct fault f;

	assert_int_equal(lookup_text(x, t, query, &found, &f), 0);
	assert_int_equal(found.count, count);
	assert_false(found.cut);
	if (count == 1) {
		assert_int_equal(found.at[0].log, at.log);
		assert_int_equal(found.at[0].index, at.index);
	}
	free(found.at);
}

static bool is_in(const struct found *found, struct position at)
{
	for (unsigned i = 0; i < found->count; i++) {
		if (!position_compare(&found->at[i], &at))
			return true;
	}
	return false;
}

static void references_lead_to_one_event(void **state)
{
	const char *dir = scratch_create();
	struct store *s = must_open(dir, STORE_WRITE);
	struct found found;
	struct fault f;
	(void)state;

	dice_seed(5);
	world_begin(&w, s, 50);
	struct index *x = index_create(s, &f);
	world_grow(&w, x, 100);
	struct txn *t = must_begin(s, false);
	assert_int_equal(lookup_text(x, t, "w1/3", &found, &f), 0);
	assert_true(is_in(&found, (struct position){ w.log[1], 3 }));
	free(found.at);
	expect(x, t, "fne.example/w1/3", 0, (struct position){ 0 });
	expect(x, t, "w1/99999", 0, (struct position){ 0 });
	expect(x, t, "w9/1", 0, (struct position){ 0 });
	expect(x, t, "1/1", 0, (struct position){ 0 });
	expect(x, t, "members/0", 0, (struct position){ 0 });
	expect(x, t, "w1/999999999999999999999", 0, (struct position){ 0 });
	assert_int_equal(lookup_text(x, t, "", &found, &f), -1);
	assert_int_equal(f.code, FAULT_INPUT);
	assert_int_equal(lookup_text(x, t, " - ", &found, &f), -1);
	txn_abort(t);
	index_destroy(x);
	world_end(&w);
	store_close(s);
	scratch_remove(dir);
}

static void append(struct txn *t, uint32_t log, const Trac__Event *e)
{
	struct buffer b;

	buffer_init(&b, ENTRY_SIZE_MAX);
	pack(e, &b);
	log_append(t, log, &(struct span){ b.data, b.used }, 1, NULL);
	buffer_clear(&b);
}

/* A wipe that was taken back is not found without the correction that says so. */
static void an_event_comes_with_its_corrections(void **state)
{
	const char *dir = scratch_create();
	struct store *s = must_open(dir, STORE_WRITE);
	uint8_t wipe[EVENT_ID_SIZE] = "wipe", other[EVENT_ID_SIZE] = "other";
	uint8_t back[EVENT_ID_SIZE] = "back";
	Trac__DataErased erased = TRAC__DATA_ERASED__INIT;
	Trac__Corrected corrected = TRAC__CORRECTED__INIT;
	Trac__Event e = TRAC__EVENT__INIT;
	struct fault f;
	(void)state;

	struct txn *t = must_begin(s, true);
	const uint32_t log = log_open(t, "fne.example/a");
	e.has_id = corrected.has_target = true;
	e.body_case = TRAC__EVENT__BODY_DATA_ERASED;
	e.data_erased = &erased;
	e.id = corrected.target = (ProtobufCBinaryData){ EVENT_ID_SIZE, wipe };
	append(t, log, &e);
	e.id.data = other;
	append(t, log, &e);
	e.id.data = back;
	e.body_case = TRAC__EVENT__BODY_CORRECTED;
	e.corrected = &corrected;
	append(t, log, &e);
	must_commit(t);
	struct index *x = index_create(s, &f);
	t = must_begin(s, false);
	expect(x, t, "a/0", 2, (struct position){ 0 });
	expect(x, t, "a/1", 1, (struct position){ log, 1 });
	txn_abort(t);
	index_destroy(x);
	store_close(s);
	scratch_remove(dir);
}

/* A serial with more events than a lookup returns: the result is marked as cut. */
static void limits_are_said(void **state)
{
	const char *dir = scratch_create();
	struct store *s = must_open(dir, STORE_WRITE);
	Trac__Identifier serial = TRAC__IDENTIFIER__INIT, *list[1] = { &serial };
	Trac__Event e = TRAC__EVENT__INIT;
	struct buffer b;
	struct found found;
	struct fault f;
	(void)state;

	serial.has_kind = 1;
	serial.kind = TRAC__IDENTIFIER_KIND__SERIAL;
	serial.value = "5CG1234XYZ";
	serial.maker = "HP";
	e.device = list;
	e.n_device = 1;
	buffer_init(&b, ENTRY_SIZE_MAX);
	pack(&e, &b);
	struct txn *t = must_begin(s, true);
	uint32_t log = log_open(t, "fne.example/a");
	struct span entry = { b.data, b.used };
	for (int i = 0; i < LOOKUP_EVENTS_MAX + 10; i++)
		log_append(t, log, &entry, 1, NULL);
	must_commit(t);
	struct index *x = index_create(s, &f);
	t = must_begin(s, false);
	assert_int_equal(lookup_text(x, t, "5cg1234xyz", &found, &f), 0);
	assert_int_equal(found.count, LOOKUP_EVENTS_MAX);
	assert_true(found.cut);
	free(found.at);
	txn_abort(t);
	buffer_clear(&b);
	index_destroy(x);
	store_close(s);
	scratch_remove(dir);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(lookups_find_whole_lives),
		cmocka_unit_test(references_lead_to_one_event),
		cmocka_unit_test(an_event_comes_with_its_corrections),
		cmocka_unit_test(limits_are_said),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
