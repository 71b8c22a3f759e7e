/* Events that share an id or an identifier's value cost no more to count than others. */
#include "store/derived/derived.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/events.h"
#include "tests/unit/store_help.h"

static bool author(void *ctx, const char *origin, uint64_t index, char *name)
{
	(void)ctx;
	(void)origin;
	(void)index;
	memcpy(name, "w0", sizeof "w0");
	return true;
}

static const struct figures_rules rules = { .author = author };

/* Appends CROWD receptions of different devices. They share one event id, or else these fields,
 * in which %u is the device's number. Returns how many slices of fixed work it takes to count
 * them. */
#define CROWD 6000
static unsigned slices_for_crowd(bool one_id, const char *fields)
{
	const char *dir = scratch_create();
	struct store *s = must_open(dir, STORE_WRITE);
	struct position at = { 0 };
	struct buffer b;
	struct fault f;
	unsigned slices = 1;
	struct txn *t = must_begin(s, true);
	at.log = log_open(t, "fne.example/w0");
	buffer_init(&b, ENTRY_SIZE_MAX);
	for (unsigned i = 0; i < CROWD; i++) {
		char own[100], pairs[300];
		snprintf(own, sizeof own, fields, i);
		snprintf(pairs, sizeof pairs,
			 "serial=5CG8%06u maker=HP origin=external "
			 "donor_type=company %s",
			 i, own);
		buffer_reset(&b);
		event_build(&b, "received", pairs, one_id ? 1 : i + 1);
		log_append(t, at.log, &(struct span){ b.data, b.used }, 1, &at.index);
	}
	must_commit(t);
	struct index *x = index_create(s, &f);
	struct figures *g = figures_create(s, x, rules);
	while (slices < CROWD && figures_catch_up(g, 100, &f) != 0)
		slices++;
	figures_destroy(g);
	index_destroy(x);
	buffer_clear(&b);
	store_close(s);
	scratch_remove(dir);
	return slices;
}

static void shared_values_cost_linear_work(void **state)
{
	(void)state;
	const unsigned most = 2 * slices_for_crowd(false, "lot=%u");
	assert_in_range(slices_for_crowd(true, "lot=%u"), 1, most);
	assert_in_range(slices_for_crowd(false, "uuid=4c4c4544-0042-3510-8052-b4c04f4e3732 lot=%u"),
			1, most);
	assert_in_range(slices_for_crowd(false, "asset_tag=INV-00417 scope=donor-%u"), 1, most);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(shared_values_cost_linear_work),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
