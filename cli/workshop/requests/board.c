/* Matches requests with the device list, and measures their waits. */
#include "cli/workshop/requests/requests.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/parties/parties.h"
#include "cli/core/provenance/provenance.h"
#include "proto/calendar/civil.h"
#include "proto/calendar/month.h"
#include "proto/device/device.h"
#include "proto/redaction/name.h"
#include "proto/wire/unpack.h"

/* The ready devices that are read at a time. */
#define OFFERS_READ 100

static int compare_closures(const void *left, const void *right)
{
	const struct request *a = left, *b = right;
	if (a->last.time_ms != b->last.time_ms)
		return a->last.time_ms > b->last.time_ms ? -1 : 1;
	return strcmp(a->code, b->code);
}

int board_list_closed(const char *home, struct requests *out, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	const int rc = db ? requests_list(db, false, out, f) : -1;
	private_close(db);
	if (rc == 0 && out->count)
		qsort(out->at, out->count, sizeof *out->at, compare_closures);
	return rc;
}

bool board_matches(const struct request *r, const char *text)
{
	return !*text || !strcmp(r->code, text) || !strcmp(r->text[REQUEST_REFERENCE], text)
	       || name_has_words(r->text[REQUEST_PERSON], text)
	       || name_has_words(r->text[REQUEST_PRESCRIBER], text);
}

/* --- offers --- */

/* Returns the first request from `r` on that waits for this type, or the end of the list. */
static struct request *find_waiting(const struct requests *open, struct request *r, int type)
{
	while (r < open->at + open->count
	       && (r->last.state != REQUEST_WAITING || r->first.device_type != type))
		r++;
	return r;
}

static int offer_type(const char *home, const struct requests *open, int type, struct fault *f)
{
	Trac__StockRequest filters = TRAC__STOCK_REQUEST__INIT;
	struct stock_query q = { .filters = &filters, .most = OFFERS_READ };
	struct request *r = find_waiting(open, open->at, type), *end = open->at + open->count;
	filters.has_view = filters.has_device_type = filters.has_order = true;
	filters.order = TRAC__DEVICE_ORDER__ORDER_DATE;
	filters.view = TRAC__DEVICE_VIEW__VIEW_READY;
	filters.device_type = (uint32_t)type;
	int rc = 0;
	for (bool has_more = true; rc == 0 && has_more && r < end; has_more = q.after.size > 0) {
		struct stock s;
		rc = stock_ask(&s, home, &q, f);
		for (unsigned i = 0; rc == 0 && i < s.count && r < end; i++) {
			const struct stock_row *row = &s.row[i];
			if (row->stage == STATE_RESERVED || row->in_repair || !*row->device)
				continue;
			snprintf(r->device, sizeof r->device, "%s", row->device);
			r = find_waiting(open, r + 1, type);
		}
		q.after = s.rest;
		stock_clear(&s);
	}
	return rc;
}

int board_offer(const char *home, struct requests *open, struct fault *f)
{
	for (int type = 1; open->count && word_of(&trac__device_type__descriptor, type, false);
	     type++) {
		if (offer_type(home, open, type, f) < 0)
			return -1;
	}
	return 0;
}

/* --- waits --- */

static int64_t day_of(int64_t ms, int zone_minutes)
{
	return (ms + zone_minutes * INT64_C(60000)) / DAY_MS;
}

unsigned board_wait_days(const struct request *r)
{
	const int64_t now_ms = clock_now_ms();
	const int64_t end = r->last.state < REQUEST_MET
				    ? day_of(now_ms, r->first.zone_minutes)
				    : day_of(r->last.time_ms, r->last.zone_minutes);
	const int64_t days = end - day_of(r->first.time_ms, r->first.zone_minutes);
	return days > 0 ? (unsigned)days : 0;
}

int board_closed_month(const struct request *r)
{
	return (int)month_at(r->last.time_ms, r->last.zone_minutes);
}

static int compare_days(const void *left, const void *right)
{
	const unsigned *a = left, *b = right;
	return (*a > *b) - (*a < *b);
}

void board_count_waits(const struct requests *closed, int first_month, int last_month,
		       struct board_waits *out)
{
	unsigned *days = calloc(closed->count + 1, sizeof *days);
	*out = (struct board_waits){ 0 };
	for (unsigned i = 0; i < closed->count; i++) {
		const struct request *r = &closed->at[i];
		const int month = board_closed_month(r);
		if (month < first_month || month > last_month)
			continue;
		if (r->last.state == REQUEST_MET)
			days[out->met++] = board_wait_days(r);
		else
			out->unmet++;
	}
	if (out->met) {
		qsort(days, out->met, sizeof *days, compare_days);
		out->median_days = days[(out->met - 1) / 2];
		out->long_days = days[(out->met * 9 - 1) / 10];
	}
	free(days);
}

/* --- partners --- */

static int read_entrusted(const char *home, const struct life *life, struct entrusted *out,
			  struct fault *f)
{
	const struct life_line *line = life ? life_hand_over(life, life->cycle_count - 1) : NULL;
	Trac__Event *typed = NULL;
	if (line && parties_read_hand_over(home, line->input->event, &typed, f) < 0)
		return -1;
	if (typed && parties_recipient_name(typed))
		snprintf(out->partner, sizeof out->partner, "%s", parties_recipient_name(typed));
	unpack_free(typed);
	return request_find_for_device(home, life, &out->request, f) < 0 ? -1 : 0;
}

static int read_partners(struct partners *p, struct client *c, struct fault *f)
{
	char *device[LOOKUP_LIST_MAX];
	struct query k;
	for (unsigned i = 0; i < p->stock.count; i++)
		device[i] = p->stock.row[i].device;
	int rc = query_run(&k,
			   &(struct query_request){ .client = c,
						    .list = device,
						    .count = p->stock.count,
						    .is_local = true },
			   f);
	for (unsigned i = 0; rc == 0 && i < p->stock.count; i++)
		rc = read_entrusted(c->home, life_meant(&k.view.lives, device[i]), &p->at[i], f);
	query_clear(&k);
	return rc;
}

int partners_list(struct partners *out, const char *home, unsigned skip, unsigned most,
		  struct fault *f)
{
	Trac__StockRequest filters = TRAC__STOCK_REQUEST__INIT;
	const struct stock_query q = { .filters = &filters, .skip = skip, .most = most };
	struct client c;
	filters.has_view = filters.has_order = true;
	filters.view = TRAC__DEVICE_VIEW__VIEW_PARTNER;
	filters.order = TRAC__DEVICE_ORDER__ORDER_SHELF; /* for departures, this is the recipient */
	*out = (struct partners){ 0 };
	if (stock_ask(&out->stock, home, &q, f) < 0)
		return -1;
	if (!out->stock.count)
		return 0;
	out->at = calloc(out->stock.count, sizeof *out->at);
	if (client_open(&c, home, f) < 0)
		return -1;
	const int rc = read_partners(out, &c, f);
	client_close(&c);
	return rc;
}

void partners_clear(struct partners *p)
{
	stock_clear(&p->stock);
	free(p->at);
}
