/*
 * An answer from the summaries and the stored times equals the plain one, which reads every cell
 * and decodes the end of every log. The argument, if there is one, is the number of seeds.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "proto/calendar/civil.h"
#include "store/counters/counters.h"
#include "tests/unit/logs.h"
#include "tests/unit/store_help.h"

#define WORKSHOPS 4
#define FIRST_MONTH (2026 * 12)
#define MONTHS 5

static unsigned seeds = 3;
static struct test_network network;
static struct test_member workshop[WORKSHOPS];

static int64_t some_time(void)
{
	return report_due_ms(FIRST_MONTH - 1) + (int64_t)dice(MONTHS * 31ul) * DAY_MS;
}

/* --- the store --- */

static void add_cell(struct tally *a, struct contribution c, enum counter counter, uint64_t detail,
		     uint64_t number)
{
	c.counter = (uint8_t)counter;
	c.detail = (uint16_t)detail;
	c.number = number;
	if (counter == COUNT_COST)
		c.amount = UINT64_C(1) << dice(50);
	if (counter == COUNT_COLLECTED)
		snprintf(c.party, sizeof c.party, "donor %u", (unsigned)dice(1000000));
	tally_add(a, &c, (struct position){ 1, 0 }, 1);
}

/* A total of the month alone, or of it and the next one. */
static void add_total(struct tally *a, struct contribution c, uint64_t reported)
{
	const uint64_t changes = dice(3);
	add_cell(a, c, COUNT_COVERAGE, COVERAGE_CHANGED, changes + (dice(4) == 0));
	c.amount = changes;
	add_cell(a, c, COUNT_COVERAGE, dice(4) ? COVERAGE_TOTAL : COVERAGE_UNCHECKED, reported);
	c.amount = 0;
	const enum counter counter = dice(2) ? COUNT_TOTAL : COUNT_POOLED;
	if (counter == COUNT_POOLED) {
		snprintf(c.agreement, sizeof c.agreement, "%u", (unsigned)dice(1000000));
		add_cell(a, c, counter, POOLED_MONTH + c.month + 1u, reported);
		c.month++;
		add_cell(a, c, counter, POOLED_SIZE, reported + dice(5));
	}
	add_cell(a, c, counter, SUM_HAND_OVERS, reported);
	for (unsigned column = SUM_FNE; column < SUMS_SENT; column++)
		add_cell(a, c, counter, column, dice(reported + 1));
}

/* Adds activity to one month of a workshop. Its report is often exact, and otherwise missing, too
 * small or too large. Rarely, it has too many donors for a summary. */
static void add_month(struct tally *a)
{
	struct contribution c = { .month = (uint16_t)(FIRST_MONTH + dice(MONTHS)) };
	const uint64_t kept = 1 + dice(200), reported = dice(4) ? kept : dice(300);
	snprintf(c.structure, sizeof c.structure, "w%u", (unsigned)dice(WORKSHOPS));
	snprintf(c.department, sizeof c.department, "%s", dice(3) ? "31" : "974");
	for (unsigned donors = dice(40) ? 2 : 4200; donors > 0; donors--)
		add_cell(a, c, COUNT_COLLECTED, dice(FATE_COUNT), 1 + dice(200));
	add_cell(a, c, COUNT_DISTRIBUTED, 0, kept);
	add_cell(a, c, COUNT_DELAY, dice(400), kept);
	add_cell(a, c, COUNT_STOCK, 1 + dice(28), 1 + dice(20));
	add_cell(a, c, COUNT_COST, 1 + dice(4), dice(100));
	add_cell(a, c, COUNT_COVERAGE, dice(2) ? COVERAGE_KEPT : COVERAGE_KEPT_PRICE, kept);
	add_cell(a, c, COUNT_COVERAGE, COVERAGE_COUNTABLE, kept);
	add_cell(a, c, COUNT_HIDDEN, 7 | dice(UINT16_MAX), kept);
	add_total(a, c, reported);
	for (unsigned i = 0; i < 3; i++)
		add_cell(a, c, COUNT_STATED, dice(STATED_COUNT), dice(300) - 100);
	memcpy(c.destination, "82", 3);
	add_cell(a, c, COUNT_COVERAGE, COVERAGE_DESTINATION, reported / 2);
}

/* Appends an event by a person, a copy of one, or an entry by tracd. The log is not always noted
 * afterwards, so some rows are outdated. */
static void add_entry(struct txn *t)
{
	const uint32_t log = log_open(t, workshop[dice(WORKSHOPS)].member.origin);
	Trac__Event e = TRAC__EVENT__INIT;
	Trac__Graded graded = TRAC__GRADED__INIT;
	uint8_t id[EVENT_ID_SIZE] = { 1 }, packed[100];
	uint64_t index;
	e.has_id = e.has_time_ms = true;
	e.id = (ProtobufCBinaryData){ sizeof id, id };
	e.time_ms = some_time();
	e.has_erases = dice(5) == 0;
	e.body_case = dice(3) ? TRAC__EVENT__BODY_GRADED : TRAC__EVENT__BODY__NOT_SET;
	e.graded = &graded;
	log_append(t, log, &(struct span){ packed, trac__event__pack(&e, packed) }, 1, &index);
	if (dice(3))
		coverage_note_log(t, log, index + 1);
}

static void grow(struct store *s)
{
	struct txn *t = must_begin(s, true);
	struct summaries summaries = { 0 };
	struct tally a = { 0 };
	for (unsigned i = 0; i < 4; i++) {
		add_month(&a);
		add_entry(t);
	}
	tally_sort(&a);
	tally_apply(&a, t, &summaries);
	summaries_write(&summaries, t);
	tally_clear(&a);
	must_commit(t);
}

/* --- questions and answers --- */

static struct indicator_query some_query(void)
{
	static const Trac__GroupBy by[] = { TRAC__GROUP_BY__BY_MONTH, TRAC__GROUP_BY__BY_STRUCTURE,
					    TRAC__GROUP_BY__BY_DEPARTMENT };
	struct indicator_query q = { .cells.stated_by = dice(8) ? NULL : "w1" };
	unsigned known = 0;
	q.cells.from_month = (uint16_t)(dice(3) ? 0 : FIRST_MONTH + dice(MONTHS));
	q.cells.to_month = (uint16_t)(dice(3) ? 0 : FIRST_MONTH + dice(MONTHS));
	snprintf(q.cells.area, sizeof q.cells.area, "%s", dice(4) ? "" : "R76");
	snprintf(q.cells.structure, sizeof q.cells.structure, "%s", dice(4) ? "" : "w2");
	for (unsigned i = 0; i < 3; i++) {
		if (dice(3) == 0)
			q.by[q.by_count++] = by[i];
	}
	while (figures[known].id)
		known++;
	for (uint64_t count = dice(4); count > 0; count--)
		q.figure[q.figure_count++] = &figures[dice(known)];
	return q;
}

/* Returns all that a reply can contain as text, which the caller frees. */
static char *answer(struct txn *t, const struct indicator_query *q, int64_t now_ms)
{
	const struct counters_source source = { t, t, network.registry, .now_ms = now_ms };
	struct buffer out = { .max = 1 << 22 };
	struct indicator_row row;
	struct evaluation e;
	struct fault f;
	if (counters_evaluate(&source, q, &e, &f) < 0)
		fail_msg("%s", f.text);
	write_format(&out, "reporting %u, open %llu %llu %d\n", e.frame.reporting,
		     (unsigned long long)e.open.unattributed, (unsigned long long)e.open.withdrawn,
		     e.open.is_silent);
	for (unsigned i = 0; i < e.group_count; i++) {
		for (const struct figure *g = figures; g->id; g++) {
			if (evaluation_row(&e, g, i, &row))
				write_format(&out, "%s %s: %llu/%llu %s %llu %llu %llu\n", g->id,
					     e.group[i].name, (unsigned long long)row.numerator,
					     (unsigned long long)row.denominator,
					     figure_status_name(row.value.status),
					     (unsigned long long)row.value.number,
					     (unsigned long long)row.value.at_most,
					     (unsigned long long)row.value.unattributed);
		}
	}
	write_u8(&out, 0);
	assert_false(out.failed);
	evaluation_clear(&e);
	return (char *)out.data;
}

static void compare(struct store *s)
{
	struct indicator_query q = some_query();
	const int64_t now_ms = some_time();
	struct txn *t = must_begin(s, true);
	uint8_t key[4];
	char *fast = answer(t, &q, now_ms);
	/* No cell has an agreement, so this selects them all, but summaries cannot tell. */
	q.cells.has_agreement = true;
	for (uint32_t log = 1; log <= WORKSHOPS; log++)
		txn_delete(t, TABLE_DEVICES, log_key(key, ROW_LAST_EVENT, log));
	char *plain = answer(t, &q, now_ms);
	txn_abort(t);
	assert_string_equal(fast, plain);
	free(fast);
	free(plain);
}

static void shortcuts_change_no_answer(void **state)
{
	(void)state;
	test_network_init(&network, "fne.example", 1);
	for (unsigned i = 0; i < WORKSHOPS; i++)
		test_network_admit(&network, &workshop[i], (char[]){ 'w', (char)('0' + i), '\0' },
				   TRAC__ROLE__WORKSHOP, (uint8_t)(2 + i));
	for (unsigned seed = 1; seed <= seeds; seed++) {
		const char *scratch = scratch_create();
		struct store *s = must_open(scratch, STORE_WRITE);
		dice_seed(seed);
		for (unsigned question = 0; question < 100; question++) {
			if (question % 20 == 0)
				grow(s);
			compare(s);
		}
		store_close(s);
		scratch_remove(scratch);
	}
	for (unsigned i = 0; i < WORKSHOPS; i++)
		test_member_clear(&workshop[i]);
	test_network_clear(&network);
}

int main(int argc, char **argv)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(shortcuts_change_no_answer) };
	if (argc > 1)
		seeds = (unsigned)strtoul(argv[1], NULL, 10);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
