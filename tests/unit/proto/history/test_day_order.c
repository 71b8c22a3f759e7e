/*
 * Noon decides nothing: moving the timed events of a day from the morning to the afternoon changes
 * no result.
 *
 * The test tries every possible day of one laptop, of up to four steps, or three with --short.
 * Arrivals and departures have only the date, or the time that trac gives them. Work has only the
 * date, or a time. The timed events are recorded either in their true place, or last, as imported
 * reports are.
 */
/* cost: heavy short unsanitized */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "proto/calendar/civil.h"
#include "proto/verdict/verdict.h"
#include "tests/short.h"
#include "tests/unit/events.h"

#define STEPS_MAX 4
#define PAST_MAX 4
#define PRINTED_MAX 8
#define HOUR_MS INT64_C(3600000)
#define FIRST_MS INT64_C(1767567600000) /* 2026-01-05 00:00, one hour east of UTC */
#define NOON_MS (FIRST_MS + 10 * DAY_MS + 12 * HOUR_MS)
#define DISK "medium=S3Z9NB0K:ssd "
#define WIPE "level=purge technique=block_erase tool=nwipe verification=full result="
#define LOAN "mode=loan recipient_type=final_user public=low_income department=31"

/* The log hides the time of the event, and dates it just after the latest earlier one. */
#define HIDDEN 1

enum place { NEW, HERE, AWAY, SHIPPED, GONE };

static const struct step_type {
	const char *word, *kind, *fields;
	enum place from, to;
	int offset_ms; /* from noon, for an event that trac dates next to another */
} types[] = {
	{ "received", "received", "origin=external donor_type=company", NEW, HERE, 0 },
	{ "wiped", "data_erased", DISK WIPE "success", HERE, HERE, 0 },
	{ "ready", "refurbished_declared", "warranty_months=12", HERE, HERE, 0 },
	{ "lent", "made_available", LOAN, HERE, AWAY, 0 },
	{ "wipe-failed", "data_erased", DISK WIPE "failure", HERE, HERE, 0 },
	{ "wiped-unnamed", "data_erased", "medium.type=other " WIPE "success", HERE, HERE, 0 },
	{ "listed", "identified", DISK "device_type=laptop", HERE, HERE, 0 },
	{ "removed", "medium_removed", "medium.type=other destination=to_stock", HERE, HERE, 0 },
	{ "fitted", "upgraded", "component=disk before_bytes=1GB after_bytes=2GB part=used", HERE,
	  HERE, 0 },
	{ "returned", "returned", "reason=loan_ended", AWAY, HERE, 0 },
	{ "lent-hidden", "made_available", LOAN, HERE, AWAY, HIDDEN },
	{ "returned-hidden", "returned", "reason=loan_ended", AWAY, HERE, HIDDEN },
	{ "recycled", "weee_handed_over",
	  "recipient=ecologic waste_code=20.01.36 weight_grams=2000", HERE, GONE, 0 },
	{ "sent", "transfer_sent", "nature=possession recipient=pont", HERE, SHIPPED, 0 },
	{ "confirmed", "transfer_sent", "nature=possession recipient=pont", HERE, SHIPPED, -1000 },
	{ "arrived", "received", "origin=network", SHIPPED, HERE, 0 },
};
#define TYPES (sizeof types / sizeof *types)

struct day {
	unsigned past_count; /* The first types precede this day, on a day each. */
	unsigned count, step[STEPS_MAX];
	unsigned timed; /* a bit for each step */
	bool are_timed_last;
};

static unsigned days, violations;

/* The event of each type and slot is built once, and then only dated. */
static void add_event(struct history *h, unsigned type, int64_t time_ms, const char *author)
{
	static Trac__Event *built[PAST_MAX + STEPS_MAX][TYPES];
	Trac__Event **e = &built[h->count][type];
	if (!*e) {
		struct buffer bytes = { .max = ENTRY_SIZE_MAX };
		char fields[400];
		snprintf(fields, sizeof fields, "serial=PF0S0001 maker=LENOVO %s",
			 types[type].fields);
		event_build(&bytes, types[type].kind, fields, h->count);
		*e = event_open((struct span){ bytes.data, bytes.used }, &(struct fault){ 0 });
		buffer_clear(&bytes);
	}
	(*e)->time_ms = types[type].offset_ms == HIDDEN ? NOON_MS - 12 * HOUR_MS + 1 : time_ms;
	for (unsigned i = 0; types[type].offset_ms == HIDDEN && i < h->count; i++) {
		if (h->input[i].event->time_ms >= (*e)->time_ms)
			(*e)->time_ms = h->input[i].event->time_ms + 1;
	}
	(*e)->recorded_ms = FIRST_MS + 30 * DAY_MS + h->count * HOUR_MS;
	history_add(h, &(struct life_input){ *e, author, 1, h->count, .valid = true });
}

static void add_day(struct history *h, const struct day *d, unsigned hour, bool are_last)
{
	const char *author = "lac";
	for (unsigned i = 0; i < d->count; i++) {
		const struct step_type *t = &types[d->step[i]];
		const bool is_timed = d->timed >> i & 1;
		const int64_t from_noon_ms = is_timed ? ((int)(hour + i) - 12) * HOUR_MS
						      : t->offset_ms;
		if (t->from == SHIPPED)
			author = "pont";
		if (are_last == (is_timed && d->are_timed_last))
			add_event(h, d->step[i], NOON_MS + from_noon_ms, author);
	}
}

/* Describes the result of a day whose first step is at that hour. */
static void describe(const struct day *d, unsigned hour, char out[64])
{
	struct history h = { 0 };
	for (unsigned i = 0; i < d->past_count; i++)
		add_event(&h, i, FIRST_MS + i * DAY_MS + 12 * HOUR_MS, "lac");
	add_day(&h, d, hour, false);
	add_day(&h, d, hour, true);
	history_compute(&h);
	const struct life *l = h.lives.life;
	snprintf(out, 64, "%s %s %s, %u alarms", life_state_name(l->state),
		 data_state_name(l->data), data_state_name(donor_data(&h.parts, l, 0)),
		 h.parts.alarm_count);
	history_clear(&h);
}

static void compare(const struct day *d)
{
	char morning[64], afternoon[64];
	describe(d, 7, morning);
	describe(d, 14, afternoon);
	days++;
	if (!strcmp(morning, afternoon) || violations++ >= PRINTED_MAX)
		return;
	printf("after %u earlier steps:", d->past_count);
	for (unsigned i = 0; i < d->count; i++)
		printf(" %s%s", types[d->step[i]].word, d->timed >> i & 1 ? " (timed)" : "");
	printf("%s: %s, or %s\n", d->are_timed_last ? "; timed steps recorded last" : "", morning,
	       afternoon);
}

/* `work` has a bit for each step that can have a time. */
static void extend(struct day d, enum place place, unsigned work, bool was_shipped)
{
	for (d.timed = work; d.timed; d.timed = (d.timed - 1) & work) {
		d.are_timed_last = false;
		compare(&d);
		d.are_timed_last = true;
		compare(&d);
	}
	if (d.count + is_short_run == STEPS_MAX)
		return;
	const unsigned at = d.count++;
	for (unsigned type = 0; type < TYPES; type++) {
		const enum place to = types[type].to;
		d.step[at] = type;
		if (types[type].from == place && !(was_shipped && to == SHIPPED))
			extend(d, to, work | (unsigned)(to == place) << at,
			       was_shipped || to == SHIPPED);
	}
}

static void test_noon_decides_nothing(void **state)
{
	(void)state;
	extend((struct day){ .past_count = 0 }, NEW, 0, false);
	extend((struct day){ .past_count = 1 }, HERE, 0, false);
	extend((struct day){ .past_count = 3 }, HERE, 0, false);
	extend((struct day){ .past_count = 4 }, AWAY, 0, false);
	printf("%u of %u days depend on noon\n", violations, days);
	assert_int_equal(violations, 0);
}

/* In neither order of their records is a success known to follow the failure of its day. */
static void test_unproved_order_ends_no_failure(void **state)
{
	enum { WIPED = 1, FAILED = 4 };
	char result[64];
	(void)state;
	for (unsigned i = 0; i < 8; i++) {
		const struct day d = { 1, 2, { FAILED, WIPED }, 1 + i % 2, i / 2 % 2 };
		describe(&d, i < 4 ? 7 : 14, result);
		assert_non_null(strstr(result, " failed failed,"));
	}
	describe(&(struct day){ 1, 2, { FAILED, WIPED }, 3, false }, 11, result);
	assert_non_null(strstr(result, " failed failed,")); /* The success is at noon: a date. */
	describe(&(struct day){ 1, 2, { FAILED, WIPED }, 3, false }, 7, result);
	assert_non_null(strstr(result, " erased erased,"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_noon_decides_nothing),
		cmocka_unit_test(test_unproved_order_ends_no_failure),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
