/* Tests that a compact answer expands to the bundle from which it was made. */
#include "proto/bundle/compact.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "proto/wire/unpack.h"
#include "tests/unit/logs.h"

#define LOG_SIZE 45

struct fixture {
	struct test_network network;
	struct test_member author;
	uint64_t held; /* The asker stores this much of the log. */
	struct tree_reader tree;
	Trac__Bundle *original, *sent;
	struct buffer compact;
	bool is_outline;
};

static int setup(void **state)
{
	struct fixture *t = calloc(1, sizeof *t);
	assert_non_null(t);
	test_network_init(&t->network, "fne.example", 1);
	test_network_admit(&t->network, &t->author, "alpha", TRAC__ROLE__WORKSHOP, 2);
	for (uint64_t i = 0; i < LOG_SIZE; i++)
		ram_log_append(&t->author.log, &i, sizeof i);
	t->tree = ram_log_reader(&t->author.log);
	buffer_init(&t->compact, BUNDLE_BYTES_MAX);
	*state = t;
	return 0;
}

static int teardown(void **state)
{
	struct fixture *t = *state;
	unpack_free(t->original);
	unpack_free(t->sent);
	buffer_clear(&t->compact);
	test_member_clear(&t->author);
	test_network_clear(&t->network);
	free(t);
	return 0;
}

static int read_node(void *ctx, unsigned level, uint64_t index, struct hash *out)
{
	const struct fixture *t = ctx;
	return (index + 1) << level <= t->held ? t->tree.node(t->tree.ctx, level, index, out) : -1;
}

static bool select_log(void *ctx, const char *origin, struct tree_reader *tree)
{
	const struct fixture *t = ctx;
	*tree = (struct tree_reader){ read_node, ctx };
	return strcmp(origin, t->author.member.origin) == 0;
}

static bool read_entry(void *ctx, uint64_t index, struct span *entry)
{
	const struct fixture *t = ctx;
	if (index < t->held)
		*entry = t->author.log.entry[index];
	return index < t->held;
}

/* Makes a bundle with the entries whose bits are set. */
static Trac__Bundle *make_bundle(struct fixture *t, uint64_t selection)
{
	struct buffer packed;
	struct fault f;
	buffer_init(&packed, BUNDLE_BYTES_MAX);
	test_bundle(&t->network, (struct test_member *[]){ &t->author }, 1, &packed);
	Trac__Bundle *b = unpack(&trac__bundle__descriptor, SPAN(packed), UNPACK_STRICT, &f);
	buffer_clear(&packed);
	assert_non_null(b);
	Trac__ProvedLog *log = b->log[0];
	log->n_entry = 0;
	for (unsigned i = 0; i < LOG_SIZE; i++) {
		if (selection >> i & 1)
			log->entry[log->n_entry++] = log->entry[i];
	}
	return b;
}

static void make_answer(struct fixture *t, uint64_t selection)
{
	Trac__KnownHead held = TRAC__KNOWN_HEAD__INIT, *list = &held;
	held.origin = t->author.member.origin;
	held.held = t->held;
	unpack_free(t->original);
	unpack_free(t->sent);
	t->original = make_bundle(t, selection);
	t->sent = make_bundle(t, selection);
	buffer_reset(&t->compact);
	compact_write(t->sent, (struct held_logs){ &list, 1 }, t->is_outline, &t->compact);
}

/* Returns FAULT_NONE if the result equals the original, and FAULT_UNPROVED if it differs. */
static enum fault_code expand(struct fixture *t, size_t size, const Trac__Bundle *other)
{
	const struct compact_answer answer = { t->sent, { t->compact.data, size }, t->is_outline };
	const struct compact_source source = { select_log, read_entry, t, other };
	struct expanded_bundle expanded;
	struct buffer got = { .max = BUNDLE_BYTES_MAX }, wanted = got;
	struct fault f = { 0 };
	if (compact_expand(&expanded, &answer, &source, &f) == 0) {
		pack(&expanded.bundle, &got);
		pack(t->original, &wanted);
		f.code = span_equal(SPAN(got), SPAN(wanted)) ? FAULT_NONE : FAULT_UNPROVED;
	}
	compact_clear(&expanded);
	buffer_clear(&got);
	buffer_clear(&wanted);
	return f.code;
}

static void every_answer_expands_to_its_bundle(void **state)
{
	struct fixture *t = *state;
	uint64_t random = 1;
	for (unsigned round = 0; round < 600; round++) {
		random = random * UINT64_C(6364136223846793005) + 1;
		t->author.signed_size = (random >> 32) % (LOG_SIZE + 1);
		t->held = (random >> 48) % (LOG_SIZE + 1);
		t->is_outline = round % 2;
		make_answer(t,
			    round % 3 ? random >> 19 : random >> 19 & random >> 7 & random >> 11);
		assert_int_equal(FAULT_NONE, expand(t, t->compact.used, t->original));
	}
}

static void a_stored_entry_takes_one_byte(void **state)
{
	struct fixture *t = *state;
	t->author.signed_size = t->held = LOG_SIZE;
	make_answer(t, 0x111111111);
	assert_int_equal(2 + 9, t->compact.used);
}

static void an_outline_needs_the_entries_of_another_answer(void **state)
{
	struct fixture *t = *state;
	t->author.signed_size = LOG_SIZE;
	t->is_outline = true;
	make_answer(t, 0xf0);
	Trac__Bundle *fewer = make_bundle(t, 0x70);
	assert_int_equal(FAULT_ABSENT, expand(t, t->compact.used, NULL));
	assert_int_equal(FAULT_ABSENT, expand(t, t->compact.used, fewer));
	unpack_free(fewer);
}

static void damage_never_yields_the_bundle(void **state)
{
	struct fixture *t = *state;
	t->author.signed_size = LOG_SIZE - 2;
	t->held = 10;
	make_answer(t, UINT64_C(0x100100300600));
	for (size_t at = 0; at < t->compact.used; at++) {
		assert_int_equal(FAULT_INPUT, expand(t, at, NULL));
		for (unsigned bit = 0; bit < 8; bit++) {
			t->compact.data[at] ^= 1U << bit;
			assert_int_not_equal(FAULT_NONE, expand(t, t->compact.used, NULL));
			t->compact.data[at] ^= 1U << bit;
		}
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(every_answer_expands_to_its_bundle, setup,
						teardown),
		cmocka_unit_test_setup_teardown(a_stored_entry_takes_one_byte, setup, teardown),
		cmocka_unit_test_setup_teardown(an_outline_needs_the_entries_of_another_answer,
						setup, teardown),
		cmocka_unit_test_setup_teardown(damage_never_yields_the_bundle, setup, teardown),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
