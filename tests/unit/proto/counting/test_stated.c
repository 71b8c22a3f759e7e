/* Tests of what is stated of hand-overs: others count the same with it as if events said it all. */
#include "proto/counting/counting.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "proto/history/history.h"
#include "proto/indicators/indicators.h"
#include "proto/redaction/recipient.h"
#include "proto/wire/unpack.h"
#include "tests/unit/events.h"
#include "tests/unit/stories.h"

/* --- lives --- */

static unsigned seed = 5;

/* One of the words between '|'. */
static const char *choose(const char *words)
{
	static char chosen[8][80];
	static unsigned next;
	char *to = chosen[next++ % 8], copy[400], *rest = copy;
	unsigned count = 1;
	for (const char *at = words; *at; at++)
		count += *at == '|';
	seed = seed * 1103515245 + 12345;
	snprintf(copy, sizeof copy, "%s", words);
	for (unsigned i = (seed >> 16) % count; i > 0; i--)
		strsep(&rest, "|");
	snprintf(to, sizeof chosen[0], "%s", strsep(&rest, "|"));
	return to;
}

static void give(struct story *s)
{
	char pairs[500];
	const char *mode = choose("donation|donation|donation|solidarity_sale|solidarity_sale|"
				  "market_sale|loan");
	snprintf(pairs, sizeof pairs, LAPTOP "mode=%s recipient_type=%s public=%s department=%s%s%s%s%s",
		 mode, choose("final_user|final_user|final_user|final_user|intermediary"),
		 choose("low_income|low_income|precarious|everyone|association|not_known"),
		 choose("31|31|46|82|48"), strstr(mode, "sale") ? choose(" price=40| price=250") : "",
		 choose("| prescriber_type=ccas| prescriber_type=ccas prescriber=ccas-muret|"
			" prescriber_type=local_mission prescriber=ml-31"),
		 choose("| priority_district=yes| priority_district=no"), choose("| need=n-7f3a9c21||"));
	story_tell(s, "envie", "made_available", pairs);
}

static struct story *live(void)
{
	struct story *s = story_begin();
	char pairs[300];
	snprintf(pairs, sizeof pairs, LAPTOP "origin=external donor_type=%s origin_commune=%s",
		 choose("company|school|individual"), choose("31555|46042|82121"));
	story_tell(s, "envie", "received", pairs);
	snprintf(pairs, sizeof pairs, LAPTOP "medium=S3Z9NB0K:ssd device_type=%s",
		 choose("laptop|laptop|laptop|desktop|screen"));
	story_tell(s, "envie", "identified", pairs);
	snprintf(pairs, sizeof pairs, LAPTOP "medium=S3Z9NB0K:ssd level=purge tool=nwipe "
		 "technique=ata_secure_erase verification=full result=%s",
		 choose("success|success|success|failure"));
	story_tell(s, "envie", "data_erased", pairs);
	if (*choose("yes|yes|yes|") == 'y')
		story_tell(s, "envie", "refurbished_declared", LAPTOP "warranty_months=6");
	const unsigned given = s->count;
	give(s);
	if (*choose("||yes") == 'y') {
		story_tell(s, "envie", "returned", LAPTOP "reason=after_sales");
		give(s);
	} else if (*choose("|||yes") == 'y') {
		story_correct(s, "envie", given);
	}
	snprintf(pairs, sizeof pairs, "need=n-7f3a9c21 device_type=laptop public=%s",
		 choose("low_income|precarious"));
	story_tell(s, "envie", "need_requested", pairs);
	return s;
}

/* --- figures --- */

#define WAYS 7
static const Trac__GroupBy way[WAYS][2] = {
	{ 0 }, { TRAC__GROUP_BY__BY_MONTH }, { TRAC__GROUP_BY__BY_DEPARTMENT },
	{ TRAC__GROUP_BY__BY_DESTINATION },
	{ TRAC__GROUP_BY__BY_TYPE }, { TRAC__GROUP_BY__BY_DONOR_TYPE },
	{ TRAC__GROUP_BY__BY_ORIGIN },
};

struct figuring {
	struct figure_sum *sum[WAYS];
	struct stated *month, *year;   /* they get all contributions, too; or NULL */
	int sign;
};

static void figuring_begin(struct figuring *w)
{
	for (unsigned i = 0; i < WAYS; i++) {
		w->sum[i] = figure_sum_create(way[i], !!way[i][0] + !!way[i][1]);
		assert_non_null(w->sum[i]);
	}
}

static void add(void *ctx, const struct contribution *c)
{
	struct figuring *w = ctx;
	for (unsigned i = 0; i < WAYS; i++)
		figure_sum_add(w->sum[i], c);
	if (w->month)
		stated_add(w->month, c, w->sign);
	if (w->year)
		stated_add(w->year, c, w->sign);
}

static void figure(struct figuring *w, struct life_input *input, unsigned count)
{
	const struct contribution_sink sink = { .add = add, .ctx = w };
	struct history h = history_of(input, count);
	lives_contribute(&h.lives, &h.parts, &sink);
	history_clear(&h);
}

/* Counts what a workshop states, as hubs do. */
static void hear(struct figuring *w, struct stated *s, uint8_t number)
{
	Trac__HandOvers said = TRAC__HAND_OVERS__INIT;
	uint8_t id[EVENT_ID_SIZE] = { number };
	struct buffer b;
	struct fault f;
	said.has_month = true;
	said.month = 2024 * 12;
	buffer_init(&b, ENTRY_SIZE_MAX);
	stated_write(s, &said, &b);
	assert_false(b.failed);
	Trac__Event *e = event_open((struct span){ b.data, b.used }, &f);
	assert_non_null(e);
	e->has_id = e->has_time_ms = true;
	e->id = (ProtobufCBinaryData){ sizeof id, id };
	e->time_ms = SAMPLE_NOW_MS;
	e->commune = (char *)"31555";
	figure(w, &(struct life_input){ .event = e, .author = "envie", .valid = true }, 1);
	unpack_free(e);
	buffer_clear(&b);
	stated_clear(s);
}

/* Medians by household are not stated. A prescriber is told by month alone. */
static bool may_differ(enum measure m, unsigned by)
{
	const bool delay = m >= MEASURE_DELAY_MEDIAN && m <= MEASURE_DELAY_BASE;
	return m == MEASURE_KEPT || (by > 2 && (delay || m == MEASURE_PRESCRIBERS));
}

static void compare(struct figuring *a, struct figuring *b, unsigned *compared)
{
	for (unsigned i = 0; i < WAYS; i++) {
		unsigned count[2];
		struct fault f;
		const struct figure_group *one = figure_sum_finish(a->sum[i], &count[0], &f);
		const struct figure_group *other = figure_sum_finish(b->sum[i], &count[1], &f);
		for (unsigned k = 0, l = 0; k < count[0]; k++) {
			while (l < count[1] && strcmp(other[l].name, one[k].name) < 0)
				l++;
			assert_true(l < count[1]);
			assert_string_equal(one[k].name, other[l].name);
			for (unsigned m = 0; m < MEASURE_COUNT; m++) {
				if (may_differ((enum measure)m, i))
					continue;
				if (one[k].measure[m] != other[l].measure[m])
					fail_msg("way %u, group \"%s\", measure %u: %llu in clear, %llu stated", i,
						 one[k].name, m,
						 (unsigned long long)one[k].measure[m],
						 (unsigned long long)other[l].measure[m]);
				*compared += one[k].measure[m] > 0;
			}
		}
		figure_sum_destroy(a->sum[i]);
		figure_sum_destroy(b->sum[i]);
	}
}

static void compare_hidden(enum stays what)
{
	struct stated month = { .count = 0 }, year = { .whole_year = true };
	struct figuring clear = { .month = &month, .year = &year, .sign = 1 };
	struct figuring hidden = { .month = &month, .year = &year, .sign = -1 };
	unsigned hides = 0, compared = 0;
	figuring_begin(&clear);
	figuring_begin(&hidden);
	for (unsigned i = 0; i < 400; i++) {
		struct story *s = live();
		figure(&clear, s->input, s->count);
		for (unsigned k = 0; k < s->count; k++) {
			Trac__Event *e = (Trac__Event *)s->input[k].event;
			hides += e->has_kept = recipient_is_told(e);
			recipient_hide(e, what);
		}
		figure(&hidden, s->input, s->count);
		story_end(s);
	}
	assert_in_range(hides, 600, 1200);
	hidden.month = hidden.year = NULL;
	stated_add_breakdown(&month, &year, 0);
	stated_clear(&year);
	hear(&hidden, &month, 1);
	compare(&clear, &hidden, &compared);
	assert_in_range(compared, 500, 5000);
}

static void sums_are_those_of_events_in_clear(void **state)
{
	(void)state;
	compare_hidden(STAYS_HOUSEHOLD);
}

static void and_so_without_prices(void **state)
{
	(void)state;
	compare_hidden(STAYS_PRICE);
}

/* What a workshop states of others adds no device, and nothing of the future. */
static void a_statement_invents_no_device(void **state)
{
	static const struct contribution invented = {
		.counter = COUNT_DISTRIBUTED, .month = 2024 * 12, .number = 9, .detail = DIST_FNE,
	};
	struct stated s = { .count = 0 };
	struct figuring w = { .month = NULL };
	unsigned count;
	struct fault f;
	(void)state;
	figuring_begin(&w);
	stated_add(&s, &invented, 1);
	hear(&w, &s, 1);
	for (unsigned i = 0; i < WAYS; i++) {
		const struct figure_group *all = figure_sum_finish(w.sum[i], &count, &f);
		assert_int_equal(all->measure[MEASURE_DISTRIBUTED] + all->measure[MEASURE_FNE], 0);
		figure_sum_destroy(w.sum[i]);
	}
}

static void add_devices(struct stated *s, Trac__DeviceType type, unsigned count)
{
	struct contribution c = { COUNT_COVERAGE, .month = 2024 * 12, .number = count };
	stated_add(s, &c, -1);
	c.counter = COUNT_DISTRIBUTED;
	c.device_type = (uint8_t)type;
	stated_add(s, &c, -1);
	c.detail = DIST_FNE;
	stated_add(s, &c, 1);
}

/* What the rows omit follows from the total, so it must have ten devices too. */
static void no_row_of_a_breakdown_has_fewer_than_ten_devices(void **state)
{
	(void)state;
	for (unsigned i = 0; i < 14 * 14 * 14; i++) {
		const unsigned count[] = { [TRAC__DEVICE_TYPE__DESKTOP] = i % 14,
					   [TRAC__DEVICE_TYPE__LAPTOP] = i / 14 % 14,
					   [TRAC__DEVICE_TYPE__TABLET] = i / 14 / 14 };
		struct stated year = { .whole_year = true }, sent = { .count = 0 };
		unsigned omitted = 0, rows = 0, large = 0, types = 0;
		for (unsigned type = 1; type < sizeof count / sizeof *count; type++) {
			add_devices(&year, (Trac__DeviceType)type, count[type]);
			omitted += count[type];
			large += count[type] >= 10;
			types += count[type] > 0;
		}
		stated_add_breakdown(&sent, &year, 10);
		for (const struct stated_row *r = sent.row; r < sent.row + sent.count; r++) {
			assert_true(!r->device_type || count[r->device_type] >= 10);
			omitted -= count[r->device_type];
			rows += r->device_type != 0;
		}
		assert_true(rows == 0 || omitted == 0 || omitted >= 10);
		assert_true(large < types || rows == types);
		stated_clear(&year);
		stated_clear(&sent);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(sums_are_those_of_events_in_clear),
		cmocka_unit_test(and_so_without_prices),
		cmocka_unit_test(no_row_of_a_breakdown_has_fewer_than_ten_devices),
		cmocka_unit_test(a_statement_invents_no_device),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
