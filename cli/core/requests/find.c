/* Reads requests, and verifies that their devices are still promised to them. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/inventory/inventory.h"
#include "cli/core/output/text.h"
#include "cli/core/requests/requests.h"
#include "proto/event/check.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"

/* Further promised devices are looked up. */
#define LISTED_MAX 5000

int request_find_for_device(const char *home, const struct life *life, struct request *out,
			    struct fault *f)
{
	const struct life_input *promise = request_find_promise(life);
	*out = (struct request){ 0 };
	if (!promise)
		return 0;
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	const int found = db ? requests_of_event(db, promise->event->id.data, out, f) : -1;
	private_close(db);
	if (found > 0 && request_is_promised(out, life))
		return 1;
	*out = (struct request){ 0 };
	return found < 0 ? -1 : 0;
}

/* The lists of reserved devices and of those with partners. They are much cheaper than lookups. */
struct promised {
	struct stock reserved, entrusted;
	const struct request *all;
	unsigned count;
};

static int list_promised(const char *home, Trac__DeviceView view, struct stock *out,
			 struct fault *f)
{
	Trac__StockRequest filters = TRAC__STOCK_REQUEST__INIT;
	filters.has_view = true;
	filters.view = view;
	return stock_ask(out, home,
			 &(struct stock_query){ .filters = &filters, .most = LISTED_MAX }, f);
}

static bool shares_device(const struct promised *p, const struct request *r)
{
	for (const struct request *other = p->all; other < p->all + p->count; other++) {
		if (other != r && other->last.time_ms == r->last.time_ms
		    && !strcmp(other->device, r->device))
			return true;
	}
	return false;
}

/* True unless the device is listed with the time of the last step of this request alone. */
static bool needs_lookup(const struct promised *p, const struct request *r)
{
	const struct stock *s = r->last.state == REQUEST_RESERVED ? &p->reserved : &p->entrusted;
	for (unsigned i = 0; request_has_device(r) && i < s->count; i++) {
		if (s->row[i].since_ms == r->last.time_ms && !strcmp(s->row[i].device, r->device))
			return shares_device(p, r);
	}
	return request_has_device(r);
}

/* Verifies at most LOOKUP_LIST_MAX requests. */
static int verify_some(const char *home, const struct promised *p, struct request *at,
		       unsigned count, struct fault *f)
{
	char *device[LOOKUP_LIST_MAX];
	struct request *unsure[LOOKUP_LIST_MAX];
	unsigned asked = 0;
	struct client c;
	struct query k;
	for (unsigned i = 0; i < count; i++) {
		if (!needs_lookup(p, &at[i]))
			continue;
		unsure[asked] = &at[i];
		device[asked++] = at[i].device;
	}
	if (!asked)
		return 0;
	if (client_open(&c, home, f) < 0)
		return -1;
	const int rc =
		query_run(&k,
			  &(struct query_request){
				  .client = &c, .list = device, .count = asked, .is_local = true },
			  f);
	for (unsigned i = 0; rc == 0 && i < asked; i++) {
		struct request *r = unsure[i];
		if (!request_is_promised(r, life_meant(&k.view.lives, r->device))) {
			r->last = r->first;
			r->device[0] = '\0';
		}
	}
	query_clear(&k);
	client_close(&c);
	return rc;
}

int request_verify_devices(const char *home, struct request *at, unsigned count, struct fault *f)
{
	struct promised p = { .all = at, .count = count };
	int rc = 0;
	if (count > 1
	    && (list_promised(home, TRAC__DEVICE_VIEW__VIEW_RESERVED, &p.reserved, f) < 0
		|| list_promised(home, TRAC__DEVICE_VIEW__VIEW_PARTNER, &p.entrusted, f) < 0))
		rc = -1;
	for (unsigned done = 0; rc == 0 && done < count; done += LOOKUP_LIST_MAX) {
		const unsigned left = count - done;
		rc = verify_some(home, &p, at + done,
				 left < LOOKUP_LIST_MAX ? left : LOOKUP_LIST_MAX, f);
	}
	stock_clear(&p.reserved);
	stock_clear(&p.entrusted);
	return rc;
}

int request_load(const char *home, const char *code, struct request *out, struct fault *f)
{
	char key[REQUEST_CODE_SIZE];
	request_code(code, key);
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	const int found = db ? requests_get(db, key, out, f) : -1;
	private_close(db);
	if (found == 0)
		return fault_set(f, FAULT_ABSENT,
				 "there is no request \"%s\". Choose one from the list of requests",
				 quote_text(code).text);
	return found < 0 ? -1 : request_verify_devices(home, out, 1, f);
}

static int compare_urgency(const void *left, const void *right)
{
	const struct request *a = left, *b = right;
	if (a->first.is_urgent != b->first.is_urgent)
		return a->first.is_urgent ? -1 : 1;
	if (a->first.time_ms != b->first.time_ms)
		return a->first.time_ms < b->first.time_ms ? -1 : 1;
	return strcmp(a->code, b->code);
}

int request_load_open(const char *home, struct requests *out, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	const int rc = db ? requests_list(db, true, out, f) : -1;
	private_close(db);
	if (rc < 0 || !out->count)
		return rc;
	qsort(out->at, out->count, sizeof *out->at, compare_urgency);
	return request_verify_devices(home, out->at, out->count, f);
}
