/* Tests proto/grouping through its header. test_group.c and test_conflict.c test the individual
 * rules, on whole histories. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "proto/grouping/grouping.h"
#include "proto/wire/unpack.h"
#include "tests/unit/events.h"

#define SAMPLE_MAX 8
#define FIRST "serial=PF0S0001 maker=LENOVO "
#define SECOND "serial=PF0S0002 maker=LENOVO "
#define LINK \
	"a.kind=serial a.value=PF0S0001 a.maker=LENOVO b.kind=serial b.value=PF0S0002 " \
	"b.maker=LENOVO direction=link"

struct sample {
	struct group_entry entry[SAMPLE_MAX];
	unsigned count;
	struct groups groups;
};

static struct group_entry *add(struct sample *s, const char *kind, const char *pairs)
{
	struct buffer b;
	struct fault f;
	assert_true(s->count < SAMPLE_MAX);
	buffer_init(&b, ENTRY_SIZE_MAX);
	event_build(&b, kind, pairs, s->count);
	s->entry[s->count] = (struct group_entry){
		.event = event_open((struct span){ b.data, b.used }, &f),
		.author = "envie",
		.target = NO_ENTRY,
		.counted = true,
	};
	buffer_clear(&b);
	assert_non_null(s->entry[s->count].event);
	return &s->entry[s->count++];
}

/* Expects the entries of each device, as digits, with a '|' after each device. */
static void expect_groups(struct sample *s, const char *expected)
{
	char text[4 * SAMPLE_MAX] = "", *at = text;
	const struct groups *g = &s->groups;
	unsigned devices = 0;
	groups_clear(&s->groups);
	groups_find(s->entry, s->count, &s->groups);
	for (size_t i = 0; i < g->member_count; devices++) {
		for (const size_t end = group_end(g, i); i < end; i++) {
			assert_int_equal(g->member[i].group, devices);
			*at++ = (char)('0' + g->member[i].entry);
		}
		*at++ = '|';
	}
	assert_string_equal(text, expected);
	assert_int_equal(g->count, devices);
}

static void clear(struct sample *s)
{
	groups_clear(&s->groups);
	for (unsigned i = 0; i < s->count; i++)
		unpack_free((Trac__Event *)s->entry[i].event);
}

static void devices_are_numbered_by_their_first_entry(void **state)
{
	struct sample s = { 0 };
	(void)state;
	add(&s, "stocked", SECOND "place=shop");
	add(&s, "stocked", FIRST "place=shop");
	add(&s, "cost_recorded", "item=labour amount_cents=35 tax_included=no");
	add(&s, "graded", "serial=PF0S0002 grade=b");
	expect_groups(&s, "03|1|");
	assert_string_equal(s.groups.named[0].ident.value, "PF0S0002");
	assert_int_equal(s.groups.reason_count, 1);
	assert_int_equal(s.groups.reason->how, BY_BARE_SERIAL);
	clear(&s);
}

static void a_link_joins_devices_only_while_it_counts(void **state)
{
	struct sample s = { 0 };
	(void)state;
	add(&s, "stocked", FIRST "place=shop");
	add(&s, "stocked", SECOND "place=shop");
	struct group_entry *link = add(&s, "identity_linked", LINK);
	expect_groups(&s, "012|");
	assert_int_equal(s.groups.named_count, 2);
	assert_int_equal(s.groups.reason_count, 1);
	assert_int_equal(s.groups.reason->how, BY_LINK);
	assert_int_equal(s.groups.reason->entry, 2);

	link->counted = false;
	expect_groups(&s, "02|12|");
	assert_int_equal(s.groups.reason_count, 0);
	clear(&s);
}

static void a_correction_belongs_to_the_device_of_its_target(void **state)
{
	struct sample s = { 0 };
	(void)state;
	add(&s, "stocked", FIRST "place=shop");
	struct group_entry *wrong = add(&s, "stocked", SECOND "place=shop");
	wrong->counted = false;
	wrong->is_corrected = true;
	add(&s, "corrected", "target=ffffffffffffffffffffffffffffffff reason=did_not_occur");
	expect_groups(&s, "0|1|");
	s.entry[2].target = 1;
	expect_groups(&s, "0|12|");
	clear(&s);
}

static void a_label_belongs_to_its_author_and_can_be_contested(void **state)
{
	struct sample s = { 0 };
	(void)state;
	add(&s, "stocked", FIRST "label=A-17 place=shop");
	struct group_entry *graded = add(&s, "graded", "label=A-17 grade=b");
	expect_groups(&s, "01|");
	graded->author = "sicoval";
	expect_groups(&s, "0|1|");
	graded->author = "envie";
	add(&s, "stocked", SECOND "label=A-17 place=shop");
	expect_groups(&s, "0|1|2|");
	clear(&s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(devices_are_numbered_by_their_first_entry),
		cmocka_unit_test(a_link_joins_devices_only_while_it_counts),
		cmocka_unit_test(a_correction_belongs_to_the_device_of_its_target),
		cmocka_unit_test(a_label_belongs_to_its_author_and_can_be_contested),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
