/*
 * One page of a list of this workshop's devices. The devices that are here or lent are filtered and
 * sorted from their rows (store/derived/held.h); events are opened only for a text, such as the
 * model or the shelf. Departures are read from the end of the log.
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/answer/answers.h"
#include "daemon/record/derive.h"
#include "daemon/record/private_data.h"
#include "proto/device/specs.h"
#include "proto/device/step.h"
#include "proto/event/erases.h"
#include "proto/event/name.h"
#include "proto/wire/array.h"
#include "proto/wire/unpack.h"
#include "store/derived/catalog.h"
#include "store/derived/held_list.h"
#include "store/derived/named.h"
#include "store/derived/tail.h"
#include "store/private/placements.h"
#include "store/private/texts.h"

#define VIEWS (TRAC__DEVICE_VIEW__VIEW_REPAIR + 1)
#define SORT_TEXT 48
#define DEVICES_PAGE_MAX LOOKUP_LIST_MAX
/* Bounds the memory for sorting to about 100 MB. */
#define DEVICES_SKIP_MAX 500000

struct candidate {
	bool is_known; /* devices without the sort key come last, in both directions */
	int64_t number;
	char text[SORT_TEXT];
	int64_t arrived_ms;
	struct position since, named;
};

struct list {
	struct node *node;
	struct txn *txn;
	const Trac__DevicesRequest *asked;
	struct private_db *db;
	char shelf[NAME_FOLDED_SIZE];
	uint64_t in_view[VIEWS], found;
	unsigned keep; /* the devices up to the end of the page */
	unsigned count, room;
	struct candidate *at; /* owned */
	bool is_cut;          /* the first `keep` are sorted */
	struct fault fault;
};

/* --- texts --- */

/* The identifier as it was typed; "" if the events have none. */
static void read_device(const struct list *w, const struct candidate *c, char out[TEXT_MAX + 1])
{
	const struct position at[] = { c->named, c->since };
	*out = '\0';
	for (unsigned i = 0; i < 2 && !*out; i++) {
		Trac__Event *e = at[i].log ? event_stored(w->txn, at[i]) : NULL;
		if (e && event_device(e) && alias_is(event_device(e)))
			texts_return_event(w->node->texts, e);
		if (e && event_device(e))
			snprintf(out, TEXT_MAX + 1, "%s", event_device(e));
		unpack_free(e);
	}
}

static void read_model(const struct list *w, const struct candidate *c, char out[TEXT_MAX + 1])
{
	Trac__Event *e = c->named.log ? event_stored(w->txn, c->named) : NULL;
	*out = '\0';
	if (e)
		event_model_name(e, out);
	unpack_free(e);
}

static struct placement read_placement(struct list *w, const struct candidate *c)
{
	char device[TEXT_MAX + 1];
	struct placement p = { 0 };
	read_device(w, c, device);
	if (!w->db && !w->fault.code)
		w->db = private_data(w->node, &w->fault);
	if (!w->fault.code)
		placements_get(w->db, device, &p, &w->fault);
	return p;
}

/* --- filters --- */

static unsigned step_of(const struct held *h)
{
	return step_awaited(h->state, h->data, (Trac__DeviceType)h->type, h->in_repair,
			    h->is_locked, h->is_broken);
}

/* Bits by DeviceView. */
static unsigned views_of(const struct held *h, const struct held_keys *k)
{
	static const Trac__DeviceView of_step[STEPS] = {
		[STEP_WIPE] = TRAC__DEVICE_VIEW__VIEW_WIPE,
		[STEP_WORK] = TRAC__DEVICE_VIEW__VIEW_WORK,
		[STEP_REPAIR] = TRAC__DEVICE_VIEW__VIEW_REPAIR,
		[STEP_READY] = TRAC__DEVICE_VIEW__VIEW_READY,
	};
	if (k->is_lent)
		return 1U << TRAC__DEVICE_VIEW__VIEW_LENT;
	return 1U << TRAC__DEVICE_VIEW__VIEW_HERE | 1U << of_step[step_of(h)]
	       | (h->state == STATE_RESERVED ? 1U << TRAC__DEVICE_VIEW__VIEW_RESERVED : 0);
}

static Trac__DiskFilter disk_class(unsigned type)
{
	if (type == HELD_NO_DISK)
		return TRAC__DISK_FILTER__DISK_NONE;
	if (type == TRAC__MEDIUM_TYPE__HDD)
		return TRAC__DISK_FILTER__DISK_HARD;
	return type >= TRAC__MEDIUM_TYPE__SSD && type <= TRAC__MEDIUM_TYPE__FLASH
		       ? TRAC__DISK_FILTER__DISK_SOLID
		       : TRAC__DISK_FILTER__DISK_ANY;
}

static bool passes_filters(struct list *w, const struct held *h, const struct held_keys *k,
			   const struct candidate *c)
{
	const Trac__DevicesRequest *q = w->asked;
	char shelf[NAME_FOLDED_SIZE];
	if ((q->device_type && q->device_type != h->type) || k->memory_mb < q->memory_mb
	    || (q->disk && q->disk != disk_class(k->disk_type)))
		return false;
	if (!q->shelf)
		return true;
	const struct placement p = read_placement(w, c);
	name_fold(p.shelf, shelf);
	return *p.shelf && strcmp(shelf, w->shelf) == 0;
}

/* --- order --- */

static void set_text_key(struct list *w, struct candidate *c)
{
	const Trac__DeviceOrder order = w->asked->order;
	char text[TEXT_MAX + 1], folded[NAME_FOLDED_SIZE];
	if (order == TRAC__DEVICE_ORDER__ORDER_MODEL) {
		read_model(w, c, text);
	} else if (order == TRAC__DEVICE_ORDER__ORDER_SERIAL) {
		read_device(w, c, text);
	} else {
		const struct placement p = read_placement(w, c);
		snprintf(text, sizeof text, "%s",
			 order == TRAC__DEVICE_ORDER__ORDER_DUE ? p.due : p.shelf);
	}
	name_fold(text, folded);
	snprintf(c->text, sizeof c->text, "%.*s", SORT_TEXT - 1, folded);
	c->is_known = *text;
}

static void set_key(struct list *w, const struct held *h, const struct held_keys *k,
		    struct candidate *c)
{
	const Trac__DeviceOrder order = w->asked->order;
	c->is_known = true;
	if (order == TRAC__DEVICE_ORDER__ORDER_DATE) {
		c->number = k->arrived_ms;
	} else if (order == TRAC__DEVICE_ORDER__ORDER_STEP) {
		c->number = h->data == DATA_FAILED ? -1 : (int)(step_of(h) << 8 | h->state);
	} else if (order == TRAC__DEVICE_ORDER__ORDER_MEMORY) {
		c->number = k->memory_mb;
		c->is_known = k->memory_mb;
	} else if (order == TRAC__DEVICE_ORDER__ORDER_DISK) {
		c->number = k->disk_mb;
		c->is_known = k->disk_mb || k->disk_type == HELD_NO_DISK;
	} else {
		set_text_key(w, c);
	}
}

static int compare_candidates(const void *left, const void *right, void *list)
{
	const struct candidate *a = left, *b = right;
	const struct list *w = list;
	if (a->is_known != b->is_known)
		return a->is_known ? -1 : 1;
	int order = (a->number > b->number) - (a->number < b->number);
	if (!order && *a->text)
		order = w->asked->order == TRAC__DEVICE_ORDER__ORDER_SHELF
				? strverscmp(a->text, b->text)
				: strcmp(a->text, b->text);
	if (order)
		return (order < 0) == !w->asked->descending ? -1 : 1;
	if (a->arrived_ms != b->arrived_ms)
		return a->arrived_ms < b->arrived_ms ? -1 : 1;
	return position_compare(&a->since, &b->since);
}

static void sort_and_cut(struct list *w)
{
	if (w->count > 1)
		qsort_r(w->at, w->count, sizeof *w->at, compare_candidates, w);
	w->is_cut = w->count >= w->keep;
	w->count = w->is_cut ? w->keep : w->count;
}

static void add_candidate(struct list *w, const struct candidate *c)
{
	if (ARRAY_MORE(w->at, w->count, w->room))
		w->at[w->count++] = *c;
	else
		fault_set(&w->fault, FAULT_FULL, "no memory for the list of devices");
}

static void take_row(void *ctx, const struct held *h, const struct held_keys *k)
{
	struct list *w = ctx;
	if (h->type == HELD_DISK || strcmp(h->holder, w->node->settings.member) != 0)
		return;
	const unsigned views = views_of(h, k);
	for (unsigned i = 0; i < VIEWS; i++)
		w->in_view[i] += views >> i & 1;
	struct candidate c = { .arrived_ms = k->arrived_ms, .since = h->since, .named = h->named };
	if (!(views >> w->asked->view & 1) || !passes_filters(w, h, k, &c))
		return;
	w->found++;
	set_key(w, h, k, &c);
	if (w->is_cut && compare_candidates(&c, &w->at[w->keep - 1], w) > 0)
		return;
	add_candidate(w, &c);
	if (w->count / 2 >= w->keep)
		sort_and_cut(w);
}

/* --- departures --- */

static bool is_own_log(void *ctx, uint32_t log)
{
	const struct list *w = ctx;
	const struct member *m = log_author(w->node->registry, w->txn, log);
	return log == w->node->own || (m && strcmp(m->name, w->node->settings.member) == 0);
}

static bool choose_all(void *ctx, const struct catalog_page *page, bool chosen[CATALOG_PAGE])
{
	(void)ctx;
	(void)page;
	memset(chosen, true, CATALOG_PAGE);
	return true;
}

static bool is_departure(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE
	       || e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT
	       || e->body_case == TRAC__EVENT__BODY_WEEE_HANDED_OVER
	       || e->body_case == TRAC__EVENT__BODY_DISMANTLED
	       || e->body_case == TRAC__EVENT__BODY_INTAKE_REFUSED
	       || e->body_case == TRAC__EVENT__BODY_LOST;
}

/* Returns the position before which the next request continues; log 0: there is none. */
static struct position find_departures(struct list *w)
{
	const Trac__DevicesRequest *q = w->asked;
	struct catalog_walk walk = {
		.txn = w->txn,
		.before = { q->has_log ? q->log : UINT32_MAX, q->has_log ? q->before : UINT64_MAX },
		.wants_log = is_own_log,
		.choose = choose_all,
		.ctx = w,
	};
	struct position at;
	while (w->count < w->keep && !w->fault.code && catalog_previous(&walk, &at)) {
		Trac__Event *e = event_stored(w->txn, at);
		if (e && is_departure(e) && event_device(e))
			add_candidate(w, &(struct candidate){ .since = at });
		unpack_free(e);
	}
	return walk.before;
}

/* --- the reply --- */

static int write_reply(struct list *w, struct position next, struct buffer *b, struct fault *f)
{
	Trac__DevicesReply reply = TRAC__DEVICES_REPLY__INIT;
	char *device[DEVICES_PAGE_MAX], *reference[DEVICES_PAGE_MAX];
	struct {
		char device[TEXT_MAX + 1], reference[REFERENCE_MAX];
	} *text = calloc(w->asked->most, sizeof *text);
	if (!text)
		return fault_set(f, FAULT_FULL, "no memory for the list of devices");
	for (unsigned i = w->asked->skip, n = 0; i < w->count; i++, n++) {
		read_device(w, &w->at[i], text[n].device);
		reference_write(w->txn, w->at[i].since, text[n].reference);
		device[reply.n_device++] = text[n].device;
		reference[reply.n_reference++] = text[n].reference;
	}
	reply.device = device;
	reply.reference = reference;
	reply.in_view = w->in_view;
	reply.n_in_view = VIEWS;
	reply.has_found = true;
	reply.found = w->found;
	reply.has_next_log = reply.has_next_before = next.log > 0;
	reply.next_log = next.log;
	reply.next_before = next.index;
	reply_body(TRAC__REPLY__BODY_DEVICES, &reply, b);
	free(text);
	return 0;
}

static int answer(struct list *w, struct buffer *b, struct fault *f)
{
	struct position next = { 0 };
	if (held_list(w->txn, take_row, w, f) < 0)
		return -1;
	sort_and_cut(w);
	if (w->asked->view == TRAC__DEVICE_VIEW__VIEW_LEFT)
		next = find_departures(w);
	if (!w->fault.code)
		return write_reply(w, next, b, f);
	*f = w->fault;
	return -1;
}

void answer_devices(struct node *n, const Trac__Request *request, struct buffer *b)
{
	const Trac__DevicesRequest *q = request->devices;
	struct list w = { .node = n, .asked = q, .keep = q->skip + q->most };
	struct fault f = { 0 };
	int rc = -1;
	name_fold(q->shelf ? q->shelf : "", w.shelf);
	if ((unsigned)q->view >= VIEWS || !q->most || q->most > DEVICES_PAGE_MAX
	    || q->skip > DEVICES_SKIP_MAX) {
		fault_set(&f, FAULT_INPUT, "this list has no such page: return to its first page");
	} else if (derive_now(n, &f) == 0 && (w.txn = txn_begin(n->store, false, &f)) != NULL) {
		private_data_hold(n);
		rc = answer(&w, b, &f);
		private_data_unhold(n);
		txn_abort(w.txn);
	}
	if (rc < 0)
		reply_refusal(&f, b);
	free(w.at);
}
