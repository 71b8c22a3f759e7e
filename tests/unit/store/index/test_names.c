/* Tests of the search for identifiers: it equals a scan of all values, in the tail and in the
 * table. */
#include "store/index/names.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "proto/event/keys.h"
#include "proto/wire/unpack.h"
#include "store/upkeep/check.h"
#include "tests/unit/events_help.h"
#include "tests/unit/store_help.h"

#define VALUES_MAX 4096

static struct world w;

/* All values of all events, in the order of the table. */
static struct {
	unsigned count;
	uint8_t key[VALUES_MAX][NAME_KEY_MAX];
	size_t size[VALUES_MAX];
} all;

static struct index *must_index(struct store *s)
{
	struct fault f;
	struct index *x = index_create(s, &f);

	if (!x)
		fail_msg("%s", f.text);
	return x;
}

static void must_flush(struct index *x)
{
	struct fault f;

	if (index_flush(x, &f))
		fail_msg("%s", f.text);
}

static int key_compare(const uint8_t *a, size_t a_size, const uint8_t *b, size_t b_size)
{
	int order = memcmp(a, b, a_size < b_size ? a_size : b_size);

	return order ? order : (a_size > b_size) - (a_size < b_size);
}

/* Inserts a value in sorted order without duplicates; deliberately not the code under test. */
static void take(void *ctx, enum event_key type, const void *key, size_t size)
{
	uint8_t name[NAME_KEY_MAX];
	unsigned at = 0;
	(void)ctx;

	if (type != KEY_VALUE && type != KEY_ANNOUNCED)
		return;
	size_t name_size = name_key(name, key, size);
	while (at < all.count && key_compare(all.key[at], all.size[at], name, name_size) < 0)
		at++;
	if (at < all.count && key_compare(all.key[at], all.size[at], name, name_size) == 0)
		return;
	assert_true(all.count < VALUES_MAX);
	memmove(all.key[at + 1], all.key[at], (all.count - at) * sizeof *all.key);
	memmove(all.size + at + 1, all.size + at, (all.count - at) * sizeof *all.size);
	memcpy(all.key[at], name, name_size);
	all.size[at] = name_size;
	all.count++;
}

static void take_all(void)
{
	all.count = 0;
	for (unsigned i = 0; i < w.count; i++) {
		if (w.item[i].event)
			event_keys(w.item[i].event, take, NULL);
	}
}

enum search { BEGINS, LOOKS, INSIDE };

static bool is_asked(unsigned i, const char *text, enum search kind)
{
	const char *seen = (const char *)all.key[i] + 1, *value = seen + strlen(seen) + 1;
	size_t size = all.size[i] - strlen(seen) - 2;
	char other[TEXT_MAX + 1];

	ident_confusable(text, other);
	if (kind == LOOKS)
		return strcmp(seen, other) == 0;
	if (kind == INSIDE)
		return memmem(value, size, text, strlen(text)) != NULL;
	return size >= strlen(text) && memcmp(value, text, strlen(text)) == 0;
}

/* Reads all pages of one search and compares them. Returns the number of values. */
static unsigned check_search(struct index *x, struct txn *t, const char *text, enum search kind)
{
	static struct names_found got;
	struct names_query q = { .text = text, .look_alikes = kind == LOOKS,
				 .inside = kind == INSIDE };
	char after[TEXT_MAX + 1] = "";
	unsigned at = 0, told = 0;
	struct fault f;

	do {
		q.after = after;
		if (index_search(x, t, &q, &got, &f))
			fail_msg("%s", f.text);
		for (unsigned i = 0; i < got.count; i++, at++, told++) {
			while (at < all.count && !is_asked(at, text, kind))
				at++;
			assert_true(at < all.count);
			const char *value = (const char *)all.key[at];   /* "n", form, 0, value */
			value += strlen(value) + 1;
			assert_int_equal(strlen(got.value[i]),
					 all.key[at] + all.size[at] - (const uint8_t *)value);
			assert_memory_equal(got.value[i], value, strlen(got.value[i]));
		}
		if (got.more)
			strcpy(after, got.looked);
		assert_true(!got.more || got.count == SEARCH_VALUES_MAX || kind == INSIDE);
	} while (got.more);
	while (at < all.count)
		assert_false(is_asked(at++, text, kind));
	return told;
}

static void check_searches(struct index *x, struct store *s)
{
	static const char *const prefix[] = { "K", "K1", "K1Z00", "k-1z0001", "4C4C", "Z", "0" };
	char value[TEXT_MAX + 1];
	struct txn *t = must_begin(s, false);

	take_all();
	for (size_t i = 0; i < sizeof prefix / sizeof *prefix; i++) {
		ident_query(prefix[i], value);
		check_search(x, t, value, BEGINS);
	}
	for (int i = 0; i < 40; i++) {
		world_value(&w, value);
		check_search(x, t, value, LOOKS);
		value[1 + dice(strlen(value))] = '\0';
		check_search(x, t, value, BEGINS);
		check_search(x, t, value + strlen(value) / 2, INSIDE);
	}
	assert_false(txn_failed(t));
	txn_abort(t);
}

static void a_search_equals_a_look_at_all(void **state)
{
	const char *dir = scratch_create();
	struct store *s = must_open(dir, STORE_WRITE);
	(void)state;

	dice_seed(21);
	world_begin(&w, s, 300);
	struct index *x = must_index(s);
	for (int round = 0; round < 5; round++) {
		world_grow(&w, x, 200);
		check_searches(x, s);
		if (round == 1 || round == 3)
			must_flush(x);
		check_searches(x, s);
		if (round == 2) {
			/* unwritten values are restored from the logs */
			index_destroy(x);
			x = must_index(s);
			check_searches(x, s);
		}
	}
	assert_true(all.count > SEARCH_VALUES_MAX);
	index_destroy(x);
	world_end(&w);
	store_close(s);
	scratch_remove(dir);
}

static void append(struct store *s, struct index *x, const char *serial)
{
	Trac__Identifier id = TRAC__IDENTIFIER__INIT, *list[1] = { &id };
	Trac__Event e = TRAC__EVENT__INIT;
	struct buffer b;
	struct fault f;
	uint64_t index;

	id.has_kind = 1;
	id.kind = TRAC__IDENTIFIER_KIND__SERIAL;
	id.value = (char *)serial;
	id.maker = "HP";
	e.device = list;
	e.n_device = 1;
	buffer_init(&b, ENTRY_SIZE_MAX);
	pack(&e, &b);
	struct txn *t = must_begin(s, true);
	uint32_t log = log_open(t, "fne.example/a");
	struct span entry = { b.data, b.used };
	assert_int_equal(log_append(t, log, &entry, 1, &index), 0);
	must_commit(t);
	assert_int_equal(index_add(x, (struct position){ log, index }, entry, &f), 0);
	buffer_clear(&b);
}

static void look_alikes_are_neighbours(void **state)
{
	static const char *const serial[] = {
		"5CD1230XYZ", "5CD123OXYZ", "SCD1230XY2", "5CD1231XYZ",
	};
	const char *dir = scratch_create();
	struct store *s = must_open(dir, STORE_WRITE);
	struct names_query q = { .text = "5cd123 Oxyz", .after = "", .look_alikes = true };
	static struct names_found got;
	struct fault f;
	(void)state;

	struct index *x = must_index(s);
	for (size_t i = 0; i < sizeof serial / sizeof *serial; i++) {
		append(s, x, serial[i]);
		if (i == 1)
			must_flush(x);
	}
	struct txn *t = must_begin(s, false);
	assert_int_equal(index_search(x, t, &q, &got, &f), 0);
	assert_int_equal(got.count, 3);
	assert_false(got.more);
	assert_string_equal(got.value[0], "5CD1230XYZ");
	assert_string_equal(got.value[1], "5CD123OXYZ");
	assert_string_equal(got.value[2], "SCD1230XY2");
	q.after = "5CD123OXYZ";
	assert_int_equal(index_search(x, t, &q, &got, &f), 0);
	assert_int_equal(got.count, 1);
	/* look-alike characters do not match in a prefix search */
	q = (struct names_query){ .text = "5CD123O", .after = "" };
	assert_int_equal(index_search(x, t, &q, &got, &f), 0);
	assert_int_equal(got.count, 1);
	assert_string_equal(got.value[0], "5CD123OXYZ");
	q.text = " - ";
	assert_int_equal(index_search(x, t, &q, &got, &f), -1);
	assert_int_equal(f.code, FAULT_INPUT);
	txn_abort(t);
	index_destroy(x);
	store_close(s);
	scratch_remove(dir);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_search_equals_a_look_at_all),
		cmocka_unit_test(look_alikes_are_neighbours),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
