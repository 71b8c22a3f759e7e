/* Tests of joining what several nodes answer: nobody hides an entry by leaving it out. */
#include "proto/bundle/bundle_join.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "proto/redaction/erases.h"
#include "proto/wire/unpack.h"
#include "tests/unit/events.h"
#include "tests/unit/logs.h"

#define SERIAL "5CG8123ABC"

struct net {
	struct test_network n;
	struct test_member us, other;
	struct opened_bundle opened[3];
	unsigned count;
	uint64_t stated[3];            /* what hub-a states that it holds, by member */
};

static void say(struct test_member *m, const char *pairs, unsigned number)
{
	struct buffer b;

	buffer_init(&b, ENTRY_SIZE_MAX);
	event_build(&b, "graded", pairs, number);
	ram_log_append(&m->log, b.data, b.used);
	buffer_clear(&b);
}

static int setup(void **state)
{
	struct net *t = calloc(1, sizeof *t);

	test_network_init(&t->n, "fne.example", 1);
	test_network_admit(&t->n, &t->us, "us", TRAC__ROLE__WORKSHOP, 2);
	test_network_admit(&t->n, &t->other, "other", TRAC__ROLE__WORKSHOP, 3);
	say(&t->us, "serial=" SERIAL " maker=HP grade=a", 1);
	say(&t->us, "serial=" SERIAL " maker=HP grade=b", 2);
	for (unsigned i = 0; i < 4; i++)
		say(&t->other, i == 2 ? "serial=CZC0000001 maker=HP grade=a"
		    : i == 1 ? "serial=" SERIAL " maker=HP grade=c lot=Kowalczyk"
			     : "serial=" SERIAL " maker=HP grade=c", 10 + i);
	*state = t;
	return 0;
}

static int teardown(void **state)
{
	struct net *t = *state;

	for (unsigned i = 0; i < t->count; i++)
		bundle_clear(&t->opened[i]);
	test_member_clear(&t->us);
	test_member_clear(&t->other);
	test_network_clear(&t->n);
	free(t);
	return 0;
}

/* Opens an answer that has the first entries of both logs, signed so far, but not the one of
 * `other` with index without. */
static void answer(struct net *t, uint64_t us, uint64_t other, uint64_t without)
{
	struct test_member *const both[] = { &t->us, &t->other };
	struct buffer b, less;
	struct fault f;

	t->us.signed_size = us;
	t->other.signed_size = other;
	buffer_init(&b, BUNDLE_BYTES_MAX);
	buffer_init(&less, BUNDLE_BYTES_MAX);
	test_bundle(&t->n, both, 2, &b);
	Trac__Bundle *m = unpack(&trac__bundle__descriptor, SPAN(b), UNPACK_STRICT, &f);
	assert_non_null(m);
	Trac__ProvedLog *l = m->log[1];
	size_t kept = 0;
	for (size_t i = 0; i < l->n_entry; i++) {
		if (l->entry[i]->index != without)
			l->entry[kept++] = l->entry[i];
	}
	l->n_entry = kept;
	pack(m, &less);
	if (bundle_open(&t->opened[t->count++], SPAN(less), t->n.authority.member.key.key, &f))
		fail_msg("%s", f.text);
	unpack_free(m);
	buffer_clear(&b);
	buffer_clear(&less);
}

/* Joins all answers, the first of which is our own, and opens the result. */
static void join(struct net *t, struct joined_bundle *j, struct opened_bundle *out)
{
	static char *const value[] = { SERIAL };
	const struct join_part part[] = {
		{ .bundle = &t->opened[0] },
		{ &t->opened[1], "hub-a", t->stated, 3 },
		{ .bundle = &t->opened[2], .hub = "hub-b" },
	};
	const struct join_question q = { part, t->count, value, 1, t->us.member.origin, 2 };
	struct buffer b;
	struct fault f;

	bundle_join(j, &q);
	buffer_init(&b, BUNDLE_BYTES_MAX);
	pack(&j->bundle, &b);
	if (bundle_open(out, SPAN(b), t->n.authority.member.key.key, &f))
		fail_msg("%s", f.text);
	buffer_clear(&b);
}

/* How many entries of that log are proved, and how many are not signed. */
static void expect(const struct opened_bundle *b, unsigned log, unsigned proved, unsigned pending)
{
	const struct proved_log *l = &b->log[log];
	unsigned is = 0;

	for (unsigned i = l->first; i < l->first + l->count; i++)
		is += b->entry[i].proof == LINE_PROVED;
	assert_int_equal(proved, is);
	assert_int_equal(pending, l->count - is);
}

static void newer_answers_add_what_they_know(void **state)
{
	struct net *t = *state;
	struct joined_bundle j;
	struct opened_bundle b;

	answer(t, 1, 2, UINT64_MAX);   /* here: one own entry is not signed yet */
	answer(t, 1, 3, UINT64_MAX);   /* a hub knows more of the other */
	join(t, &j, &b);
	expect(&b, 1, 1, 1);
	expect(&b, 2, 3, 1);
	assert_null(j.left_out[1]);
	bundle_clear(&b);
	joined_clear(&j);
}

static void what_is_left_out_comes_from_another(void **state)
{
	struct net *t = *state;
	struct joined_bundle j;
	struct opened_bundle b;

	answer(t, 2, 1, UINT64_MAX);
	answer(t, 2, 4, 1);            /* the newest answer hides what happened to the device */
	answer(t, 2, 3, UINT64_MAX);
	join(t, &j, &b);
	expect(&b, 2, 4, 0);           /* one head proves what both show */
	assert_non_null(j.left_out[1]);
	assert_int_equal(1, j.left_out[1]->index);
	assert_null(j.left_out[2]);
	bundle_clear(&b);
	joined_clear(&j);
}

/* The newest answer hides the last entry that the other one has. */
static void an_entry_at_the_end_is_not_hidden(void **state)
{
	struct net *t = *state;
	struct joined_bundle j;
	struct opened_bundle b;

	answer(t, 2, 0, UINT64_MAX);
	answer(t, 2, 4, 1);
	answer(t, 2, 2, UINT64_MAX);
	join(t, &j, &b);
	assert_non_null(j.left_out[1]);
	assert_int_equal(4, b.log[2].count);
	bundle_clear(&b);
	joined_clear(&j);
}

static void another_device_may_be_left_out(void **state)
{
	struct net *t = *state;
	struct joined_bundle j;
	struct opened_bundle b;

	answer(t, 2, 3, UINT64_MAX);
	answer(t, 2, 4, 2);            /* of another device, which nobody asked for */
	join(t, &j, &b);
	expect(&b, 2, 4, 0);
	assert_null(j.left_out[1]);
	bundle_clear(&b);
	joined_clear(&j);
}

static bool accuses_first_hub(struct net *t)
{
	struct joined_bundle j;
	struct opened_bundle b;

	join(t, &j, &b);
	const bool accuses = j.left_out[1] != NULL;
	bundle_clear(&b);
	joined_clear(&j);
	return accuses;
}

/* The hub has stored entry 3, but is still fetching the checkpoint's other entries. */
static void a_hub_that_is_fetching_is_not_accused(void **state)
{
	struct net *t = *state;
	Trac__KnownHead known = TRAC__KNOWN_HEAD__INIT, *list[] = { &known };

	known.origin = t->other.member.origin;
	known.has_size = known.has_held = true;
	known.size = 9;
	known.held = 4;
	answer(t, 2, 4, UINT64_MAX);
	answer(t, 2, 2, UINT64_MAX);
	t->opened[1].message->known = list;
	t->opened[1].message->n_known = 1;
	assert_false(accuses_first_hub(t));
}

/* The hub may have cosigned entry 3 after its answer, or before it was restored from a backup. */
static void a_cosignature_counts_only_if_the_hub_states_that_it_holds_the_entry(void **state)
{
	static const struct member hub = { .name = "hub-a" };
	struct net *t = *state;

	answer(t, 2, 0, UINT64_MAX);
	answer(t, 2, 2, 3);
	answer(t, 2, 4, UINT64_MAX);
	t->stated[2] = 4;
	assert_false(accuses_first_hub(t));   /* It may hold another history. */
	t->opened[2].log[2].vouches.count = 1;
	t->opened[2].log[2].vouches.vouch[0].hub = &hub;
	assert_true(accuses_first_hub(t));
	t->stated[2] = 3;
	assert_false(accuses_first_hub(t));
}

/* The author has signed two histories, and nobody has noticed yet. */
static void a_hub_with_the_other_history_is_not_accused(void **state)
{
	struct net *t = *state;

	answer(t, 2, 4, UINT64_MAX);
	ram_log_clear(&t->other.log);
	for (unsigned i = 0; i < 4; i++)
		say(&t->other, "serial=" SERIAL " maker=HP grade=b", 20 + i);
	answer(t, 2, 4, UINT64_MAX);
	struct joined_bundle j;
	const struct join_part part[] = {
		{ .bundle = &t->opened[0] }, { .bundle = &t->opened[1], .hub = "hub-a" },
	};
	const struct join_question q = { part, 2, (char *const[]){ SERIAL }, 1, NULL, 0 };
	bundle_join(&j, &q);
	assert_null(j.left_out[1]);
	joined_clear(&j);
}

/* Only one of two hubs has heard of entries that are still to come. */
static void what_one_hub_lacks_may_be_missing(void **state)
{
	struct net *t = *state;
	struct joined_bundle j;
	struct opened_bundle b;
	Trac__KnownHead known = TRAC__KNOWN_HEAD__INIT, *list[] = { &known };

	known.origin = t->other.member.origin;
	known.has_size = known.has_held = true;
	known.size = 9;
	known.held = 4;
	for (unsigned hub = 1; hub < 3; hub++) {
		for (unsigned i = 0; i < 3; i++)
			answer(t, 2, 4, UINT64_MAX);
		t->opened[hub].message->known = list;
		t->opened[hub].message->n_known = 1;
		join(t, &j, &b);
		assert_int_equal(1, b.message->n_known);
		assert_int_equal(9, b.message->known[0]->size);
		bundle_clear(&b);
		joined_clear(&j);
		while (t->count > 0)
			bundle_clear(&t->opened[--t->count]);
	}
}

/* This node holds two entries of its own log. It lacks a third only after a restore. */
static void own_entries_are_not_missing(void **state)
{
	struct net *t = *state;
	struct joined_bundle j;
	struct opened_bundle b;
	Trac__KnownHead known = TRAC__KNOWN_HEAD__INIT, *list[] = { &known };

	known.origin = t->us.member.origin;
	known.has_size = known.has_held = true;
	known.held = 1;
	answer(t, 2, 4, UINT64_MAX);
	answer(t, 2, 4, UINT64_MAX);
	t->opened[1].message->known = list;
	t->opened[1].message->n_known = 1;
	for (known.size = 2; known.size <= 3; known.size++) {
		join(t, &j, &b);
		assert_int_equal(known.size == 3, b.message->n_known);
		bundle_clear(&b);
		joined_clear(&j);
	}
}

static const char *alias(void *ctx, const char *text)
{
	(void)text;
	return ctx;
}

/* Records entry 1 of `other` again, without the name of its lot: as a copy of entry `of`, which may
 * be a copy itself. */
static void erase(struct net *t, uint64_t of, bool falsely)
{
	const struct span *old = &t->other.log.entry[1];
	struct buffer b;
	struct fault f;
	Trac__Event *e = event_open(*old, &f);
	assert_int_equal(erases_name(e, of, "kowalczyk", alias, "x-bcdfghjkmnpq"), 1);
	if (falsely)
		e->graded->grade = TRAC__GRADE__GRADE_A;
	buffer_init(&b, ENTRY_SIZE_MAX);
	pack(e, &b);
	ram_log_append(&t->other.log, b.data, b.used);
	buffer_clear(&b);
	unpack_free(e);
}

/* One hub has erased an entry, another not yet: what is shown has no name, and nobody is blamed. */
static void what_was_erased_is_not_left_out(void **state)
{
	struct net *t = *state;
	struct joined_bundle j;
	struct opened_bundle b;

	erase(t, 1, false);
	answer(t, 1, 0, UINT64_MAX);
	answer(t, 1, 5, UINT64_MAX);
	answer(t, 1, 5, 1);
	join(t, &j, &b);
	assert_null(j.left_out[2]);
	expect(&b, 2, 4, 0);
	for (unsigned i = 0; i < b.count; i++)
		assert_null(memmem(b.entry[i].bytes.data, b.entry[i].bytes.size, "Kowalczyk", 9));
	bundle_clear(&b);
	joined_clear(&j);
}

/* Another name went from the copy since. */
static void what_was_erased_twice_is_not_left_out(void **state)
{
	struct net *t = *state;

	erase(t, 3, false);
	answer(t, 1, 5, UINT64_MAX);
	answer(t, 1, 5, 1);
	const struct opened_bundle *was = &t->opened[0], *is = &t->opened[1];
	assert_true(bundle_has_copy(is, &is->log[2], &was->entry[was->log[2].first + 1]));
}

static void a_false_copy_excuses_nothing(void **state)
{
	struct net *t = *state;
	struct joined_bundle j;
	struct opened_bundle b;

	erase(t, 1, true);
	answer(t, 1, 0, UINT64_MAX);
	answer(t, 1, 5, UINT64_MAX);
	answer(t, 1, 5, 1);
	join(t, &j, &b);
	assert_non_null(j.left_out[2]);
	expect(&b, 2, 5, 0);
	bundle_clear(&b);
	joined_clear(&j);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(newer_answers_add_what_they_know, setup, teardown),
		cmocka_unit_test_setup_teardown(what_is_left_out_comes_from_another, setup,
						teardown),
		cmocka_unit_test_setup_teardown(an_entry_at_the_end_is_not_hidden, setup, teardown),
		cmocka_unit_test_setup_teardown(another_device_may_be_left_out, setup, teardown),
		cmocka_unit_test_setup_teardown(a_hub_that_is_fetching_is_not_accused, setup,
						teardown),
		cmocka_unit_test_setup_teardown(
			a_cosignature_counts_only_if_the_hub_states_that_it_holds_the_entry, setup,
			teardown),
		cmocka_unit_test_setup_teardown(a_hub_with_the_other_history_is_not_accused, setup,
						teardown),
		cmocka_unit_test_setup_teardown(what_one_hub_lacks_may_be_missing, setup, teardown),
		cmocka_unit_test_setup_teardown(own_entries_are_not_missing, setup, teardown),
		cmocka_unit_test_setup_teardown(what_was_erased_is_not_left_out, setup, teardown),
		cmocka_unit_test_setup_teardown(what_was_erased_twice_is_not_left_out, setup,
						teardown),
		cmocka_unit_test_setup_teardown(a_false_copy_excuses_nothing, setup, teardown),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
