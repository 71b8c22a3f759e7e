/* Joins the private details of hand-overs with the indicators that count them. */
#include "cli/workshop/report/households.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "proto/base/array.h"
#include "proto/calendar/civil.h"
#include "proto/calendar/month.h"
#include "proto/wire/unpack.h"

enum { GIVEN, MEETS_REQUEST, LOW_INCOME, UNKNOWN_INCOME, INDICATORS };

struct counted_hand_over {
	uint8_t event[EVENT_ID_SIZE];
	char commune[COMMUNE_CODE_SIZE]; /* "": not known */
	bool counts[PERIODS][INDICATORS];
};

struct hand_overs {
	unsigned count, room;
	struct counted_hand_over *at; /* owned; sorted by event, once all are added */
};

static void add_hand_over(void *list, const uint8_t event[EVENT_ID_SIZE], const char *commune)
{
	struct hand_overs *l = list;
	ARRAY_MORE(l->at, l->count, l->room);
	struct counted_hand_over *h = &l->at[l->count++];
	*h = (struct counted_hand_over){ .commune = "" };
	memcpy(h->event, event, EVENT_ID_SIZE);
	if (strlen(commune) == COMMUNE_CODE_SIZE - 1)
		memcpy(h->commune, commune, COMMUNE_CODE_SIZE);
}

static int compare_events(const void *left, const void *right)
{
	return memcmp(left, right, EVENT_ID_SIZE);
}

static struct counted_hand_over *find_hand_over(const struct hand_overs *l, const uint8_t *event)
{
	return l->count ? bsearch(event, l->at, l->count, sizeof *l->at, compare_events) : NULL;
}

static void sort_hand_overs(struct hand_overs *l)
{
	if (l->count)
		qsort(l->at, l->count, sizeof *l->at, compare_events);
}

/* Reads the requests that were closed in these months, in any time zone, and all hand-overs that
 * have a commune. A hand-over without a commune of its own has that of its request. */
static int read_hand_overs(const char *home, unsigned from, unsigned to, struct requests *closed,
			   struct hand_overs *out, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	int rc = db ? requests_each_commune(db, add_hand_over, out, f) : -1;
	if (rc == 0)
		rc = requests_list_closed_between(db, month_start_ms(from) - DAY_MS,
						  month_start_ms(to + 1) + DAY_MS, closed, f);
	private_close(db);
	sort_hand_overs(out);
	const unsigned with_commune = out->count;
	for (const struct request *r = closed->at; r < closed->at + closed->count; r++) {
		const struct hand_overs known = { .count = with_commune, .at = out->at };
		if (r->last.state == REQUEST_MET && !find_hand_over(&known, r->last.event))
			add_hand_over(out, r->last.event, r->text[REQUEST_COMMUNE]);
	}
	sort_hand_overs(out);
	return rc;
}

/* Marks the hand-overs that the indicator of `asked` counts. */
static int ask_counted(const char *home, Trac__IndicatorRequest *asked, struct hand_overs *l,
		       unsigned period, unsigned indicator, struct fault *f)
{
	ProtobufCBinaryData event[EXPLAIN_EVENTS_MAX];
	Trac__ExplainRequest q = TRAC__EXPLAIN_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	q.asked = asked;
	q.event = event;
	request.body_case = TRAC__REQUEST__BODY_EXPLAIN;
	request.explain = &q;
	for (unsigned next = 0; next < l->count;) {
		for (q.n_event = 0; next < l->count && q.n_event < EXPLAIN_EVENTS_MAX; next++) {
			struct counted_hand_over *h = &l->at[next];
			if (indicator < LOW_INCOME || (h->counts[period][GIVEN] && *h->commune))
				event[q.n_event++] = (ProtobufCBinaryData){ EVENT_ID_SIZE,
									    h->event };
		}
		if (q.n_event == 0)
			break;
		Trac__Reply *r = client_ask_once(home, &request, TRAC__REPLY__BODY_EXPLAIN, f);
		if (!r)
			return -1;
		for (size_t i = 0; i < r->explain->n_counted; i++) {
			const ProtobufCBinaryData *id = &r->explain->counted[i]->event;
			struct counted_hand_over *h = id->len == EVENT_ID_SIZE
							      ? find_hand_over(l, id->data)
							      : NULL;
			if (h)
				h->counts[period][indicator] = true;
		}
		unpack_free(r);
	}
	return 0;
}

static int ask_period(const char *home, Trac__IndicatorRequest asked,
		      const struct report_scope *scope, unsigned period, struct hand_overs *l,
		      struct fault *f)
{
	char *id[INDICATORS] = { "I03t", "I03n", "I03", "I03xp" }, from[MONTH_SIZE], to[MONTH_SIZE];
	month_name(scope->from - 12 * period, from);
	month_name(scope->to - 12 * period, to);
	asked.from = from;
	asked.to = to;
	asked.n_figure = 1;
	for (unsigned i = GIVEN; i < (period == NOW ? INDICATORS : LOW_INCOME); i++) {
		asked.figure = &id[i];
		if (ask_counted(home, &asked, l, period, i, f) < 0)
			return -1;
	}
	return 0;
}

static int compare_communes(const void *left, const void *right)
{
	const struct counted_hand_over *a = left, *b = right;
	return strcmp(a->commune, b->commune);
}

/* This changes the order of the list. */
static void sum_communes(struct hand_overs *l, struct report_households *out)
{
	if (l->count)
		qsort(l->at, l->count, sizeof *l->at, compare_communes);
	for (const struct counted_hand_over *h = l->at; h < l->at + l->count; h++) {
		if (!*h->commune || !(h->counts[NOW][GIVEN] || h->counts[EARLIER][GIVEN]))
			continue;
		if (!out->count || strcmp(out->commune[out->count - 1].code, h->commune) != 0) {
			ARRAY_MORE(out->commune, out->count, out->room);
			out->commune[out->count] = (struct report_commune){ .code = "" };
			memcpy(out->commune[out->count++].code, h->commune, COMMUNE_CODE_SIZE);
		}
		struct report_commune *sum = &out->commune[out->count - 1];
		sum->given[NOW] += h->counts[NOW][GIVEN];
		sum->given[EARLIER] += h->counts[EARLIER][GIVEN];
		sum->low_income += h->counts[NOW][LOW_INCOME];
		sum->unknown_income += h->counts[NOW][UNKNOWN_INCOME];
	}
}

/* Keeps the requests whose hand-over counts in the report. */
static void keep_counted(struct requests *closed, const struct hand_overs *l)
{
	unsigned kept = 0;
	for (unsigned i = 0; i < closed->count; i++) {
		const struct counted_hand_over *h = find_hand_over(l, closed->at[i].last.event);
		if (h && (h->counts[NOW][MEETS_REQUEST] || h->counts[EARLIER][MEETS_REQUEST]))
			closed->at[kept++] = closed->at[i];
	}
	closed->count = kept;
}

static int compare_prescribers(const void *left, const void *right)
{
	const struct report_prescriber *a = left, *b = right;
	return a->met != b->met ? (a->met < b->met) - (a->met > b->met) : strcmp(a->name, b->name);
}

static void sum_prescribers(const struct requests *closed, const struct hand_overs *l,
			    struct report_households *out)
{
	out->prescriber = calloc(closed->count + 1, sizeof *out->prescriber);
	for (const struct request *r = closed->at; r < closed->at + closed->count; r++) {
		struct report_prescriber *p = out->prescriber, *end = p + out->prescriber_count;
		if (!find_hand_over(l, r->last.event)->counts[NOW][MEETS_REQUEST])
			continue;
		while (p < end && strcasecmp(p->name, r->text[REQUEST_PRESCRIBER]) != 0)
			p++;
		if (p == end)
			memcpy(out->prescriber[out->prescriber_count++].name,
			       r->text[REQUEST_PRESCRIBER], sizeof p->name);
		p->met++;
	}
	qsort(out->prescriber, out->prescriber_count, sizeof *out->prescriber, compare_prescribers);
}

int households_ask(struct report_households *out, const char *home,
		   const Trac__IndicatorRequest *selection, const struct report_scope *scope,
		   unsigned periods, struct fault *f)
{
	struct requests closed = { 0 };
	struct hand_overs l = { 0 };
	int rc = read_hand_overs(home, scope->from - 12 * (periods - 1), scope->to, &closed, &l, f);
	for (unsigned i = NOW; rc == 0 && i < periods; i++)
		rc = ask_period(home, *selection, scope, i, &l, f);
	if (rc == 0)
		keep_counted(&closed, &l);
	for (unsigned i = NOW; rc == 0 && i < periods; i++)
		board_count_waits(&closed, (int)(scope->from - 12 * i), (int)(scope->to - 12 * i),
				  &out->waits[i]);
	if (rc == 0)
		sum_prescribers(&closed, &l, out);
	if (rc == 0)
		sum_communes(&l, out);
	free(closed.at);
	free(l.at);
	return rc;
}
