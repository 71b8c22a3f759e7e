/*
 * One page of a list of this workshop's devices. Those that are here or lent come from the indexes
 * of the stock (store/derived/held_index.h), each of which is read only as far as it can contribute
 * to the page. Departures are read from the end of the log.
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/answer/answers.h"
#include "daemon/record/derive.h"
#include "daemon/record/private_data.h"
#include "daemon/record/typed.h"
#include "proto/device/specs.h"
#include "proto/device/step.h"
#include "proto/event/erases.h"
#include "proto/event/name.h"
#include "proto/wire/array.h"
#include "proto/wire/unpack.h"
#include "store/derived/catalog.h"
#include "store/derived/held_index.h"
#include "store/derived/named.h"
#include "store/derived/tail.h"
#include "store/private/placements.h"
#include "store/private/texts.h"

#define VIEWS (TRAC__DEVICE_VIEW__VIEW_REPAIR + 1)
#define DEVICES_PAGE_MAX LOOKUP_LIST_MAX
/* Bounds the memory for sorting to about 100 MB. */
#define DEVICES_SKIP_MAX 500000

struct candidate {
	bool is_known; /* devices without the sort key come last, in both directions */
	int64_t number;
	char text[HELD_SORT_SIZE];
	int64_t arrived_ms;
	struct position since, named;
};

struct list {
	struct node *node;
	struct txn *txn;
	const Trac__DevicesRequest *asked;
	struct private_db *db;
	char shelf[NAME_FOLDED_SIZE];
	uint64_t in_view[VIEWS], total;
	uint64_t wanted;        /* the devices that pass all filters but the shelf and lot */
	uint64_t on_shelf;      /* those that also pass these two */
	const char *shelf_read; /* the shelf whose devices are being taken */
	unsigned keep;          /* the devices up to the end of the page */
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

static struct candidate candidate_of(const struct held *h)
{
	return (struct candidate){ .arrived_ms = h->arrived_ms,
				   .since = h->since,
				   .named = h->named };
}

static void read_serial(const struct list *w, const struct held *h, char out[TEXT_MAX + 1])
{
	const struct candidate c = candidate_of(h);
	char typed[TEXT_MAX + 1];
	if (!h->has_code) {
		memcpy(out, h->serial, sizeof h->serial);
		return;
	}
	read_device(w, &c, typed);
	ident_query(typed, out);
}

static bool open_database(struct list *w)
{
	if (!w->db && !w->fault.code)
		w->db = private_data(w->node, &w->fault);
	return !w->fault.code;
}

static struct placement read_placement(struct list *w, const struct held *h)
{
	char serial[TEXT_MAX + 1];
	struct placement p = { 0 };
	read_serial(w, h, serial);
	if (open_database(w))
		placements_get(w->db, serial, &p, &w->fault);
	return p;
}

/* --- filters --- */

static unsigned step_of(const struct held *h)
{
	return step_awaited(h->state, h->data, (Trac__DeviceType)h->type, h->in_repair,
			    h->is_locked, h->is_broken);
}

/* Bits by DeviceView. */
static unsigned views_of(const struct held *h)
{
	static const Trac__DeviceView of_step[STEPS] = {
		[STEP_WIPE] = TRAC__DEVICE_VIEW__VIEW_WIPE,
		[STEP_WORK] = TRAC__DEVICE_VIEW__VIEW_WORK,
		[STEP_REPAIR] = TRAC__DEVICE_VIEW__VIEW_REPAIR,
		[STEP_READY] = TRAC__DEVICE_VIEW__VIEW_READY,
	};
	if (h->is_lent)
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

/* Applies the filters that depend only on the class. */
static bool is_wanted(const struct list *w, const struct held *h)
{
	const Trac__DevicesRequest *q = w->asked;
	return h->type != HELD_DISK && views_of(h) >> q->view & 1
	       && (!q->device_type || q->device_type == h->type) && h->memory_mb >= q->memory_mb
	       && (!q->disk || q->disk == disk_class(h->disk_type))
	       && (!q->has_state || q->state == h->state);
}

static bool is_asked_shelf(const struct list *w, const char *shelf)
{
	char folded[NAME_FOLDED_SIZE];
	name_fold(shelf, folded);
	return *shelf && strcmp(folded, w->shelf) == 0;
}

/* --- order --- */

static void set_text(struct candidate *c, const char *text)
{
	snprintf(c->text, sizeof c->text, "%.*s", HELD_SORT_SIZE - 1, text);
	c->is_known = *text;
}

static void set_folded(struct candidate *c, const char *text)
{
	char folded[NAME_FOLDED_SIZE];
	name_fold(text, folded);
	set_text(c, folded);
	c->is_known = *text;
}

static void set_key(struct list *w, const struct held *h, struct candidate *c)
{
	const Trac__DeviceOrder order = w->asked->order;
	char serial[TEXT_MAX + 1];
	c->is_known = true;
	if (order == TRAC__DEVICE_ORDER__ORDER_DATE) {
		c->number = h->arrived_ms;
	} else if (order == TRAC__DEVICE_ORDER__ORDER_STEP) {
		c->number = h->data == DATA_FAILED ? -1 : (int)(step_of(h) << 8 | h->state);
	} else if (order == TRAC__DEVICE_ORDER__ORDER_MEMORY) {
		c->number = h->memory_mb;
		c->is_known = h->memory_mb;
	} else if (order == TRAC__DEVICE_ORDER__ORDER_DISK) {
		c->number = h->disk_mb;
		c->is_known = held_knows_disk(h);
	} else if (order == TRAC__DEVICE_ORDER__ORDER_MODEL) {
		set_text(c, h->model);
	} else if (order == TRAC__DEVICE_ORDER__ORDER_SERIAL) {
		read_serial(w, h, serial);
		set_text(c, serial);
	} else {
		const struct placement p = read_placement(w, h);
		set_folded(c, order == TRAC__DEVICE_ORDER__ORDER_DUE ? p.due : p.shelf);
	}
}

static int compare_keys(const struct list *w, const struct candidate *a, const struct candidate *b)
{
	if (a->is_known != b->is_known)
		return a->is_known ? -1 : 1;
	int order = (a->number > b->number) - (a->number < b->number);
	if (!order)
		order = w->asked->order == TRAC__DEVICE_ORDER__ORDER_SHELF
				? strverscmp(a->text, b->text)
				: strcmp(a->text, b->text);
	return w->asked->descending ? (order < 0) - (order > 0) : order;
}

/* Within a class, this is the order of its index. */
static int compare_candidates(const void *left, const void *right, void *list)
{
	const struct candidate *a = left, *b = right;
	const struct list *w = list;
	const int by_key = compare_keys(w, a, b);
	if (by_key)
		return by_key;
	const int order = a->arrived_ms != b->arrived_ms ? (a->arrived_ms < b->arrived_ms ? -1 : 1)
							 : position_compare(&a->since, &b->since);
	return w->asked->descending ? -order : order;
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
		fault_set(&w->fault, FAULT_FULL, "not enough memory for the list of devices");
}

/* Returns false if the device comes after the page. */
static bool offer(void *ctx, const struct held *h)
{
	struct list *w = ctx;
	struct candidate c = candidate_of(h);
	set_key(w, h, &c);
	if (w->is_cut && compare_candidates(&c, &w->at[w->keep - 1], w) > 0)
		return false;
	add_candidate(w, &c);
	if (w->count / 2 >= w->keep)
		sort_and_cut(w);
	return !w->fault.code;
}

/* --- choosing the devices --- */

/* Whether the indexes of the classes cannot filter or sort the list. */
static bool needs_identifier(const Trac__DevicesRequest *q)
{
	return q->shelf || q->order == TRAC__DEVICE_ORDER__ORDER_SERIAL
	       || q->order >= TRAC__DEVICE_ORDER__ORDER_SHELF;
}

/* Whether to read all wanted devices, rather than to pick them from an index of the whole stock,
 * where a page has keep * total / wanted rows. Due dates have no index. */
static bool reads_all(const struct list *w)
{
	return w->wanted * w->wanted <= w->keep * w->total
	       || (w->asked->order > TRAC__DEVICE_ORDER__ORDER_SHELF && !w->asked->shelf);
}

static void count_class(void *ctx, const struct held *class, uint64_t count)
{
	struct list *w = ctx;
	const unsigned views = class->type == HELD_DISK ? 0 : views_of(class);
	for (unsigned i = 0; i < VIEWS; i++)
		w->in_view[i] += views >> i & 1 ? count : 0;
	w->total += count;
	w->wanted += is_wanted(w, class) ? count : 0;
}

static bool take_unsorted(void *ctx, const struct held *h)
{
	struct list *w = ctx;
	const struct placement p = w->asked->shelf ? read_placement(w, h) : (struct placement){ 0 };
	if (!w->asked->shelf || is_asked_shelf(w, p.shelf)) {
		w->on_shelf++;
		offer(w, h);
	}
	return !w->fault.code;
}

static void walk_class(struct list *w, const struct held *class, held_visit *visit)
{
	const Trac__DeviceOrder order = w->asked->order;
	const struct held_range range = {
		.order = order == TRAC__DEVICE_ORDER__ORDER_MODEL  ? HELD_BY_MODEL
			 : order == TRAC__DEVICE_ORDER__ORDER_DISK ? HELD_BY_DISK
								   : HELD_BY_ARRIVAL,
		.like = class,
		.is_descending = w->asked->descending,
	};
	if (is_wanted(w, class))
		held_walk(w->txn, &range, visit, w);
}

/* No index has the identifiers that stay at the workshop, so their classes are read whole. */
static void take_class(void *ctx, const struct held *class, uint64_t count)
{
	struct list *w = ctx;
	(void)count;
	if (!needs_identifier(w->asked))
		walk_class(w, class, offer);
	else if (class->has_code || reads_all(w))
		walk_class(w, class, take_unsorted);
}

static bool take_by_serial(void *ctx, const struct held *h)
{
	return h->has_code || !is_wanted(ctx, h) || offer(ctx, h);
}

static bool take_if_still_there(void *ctx, const struct held *h)
{
	struct list *w = ctx;
	if (h->has_code || !is_wanted(w, h))
		return true;
	const struct placement p = read_placement(w, h);
	if (strcmp(p.shelf, w->shelf_read) == 0) {
		w->on_shelf++;
		offer(w, h);
	}
	return !w->fault.code;
}

static void take_placed(void *ctx, const char *device)
{
	struct list *w = ctx;
	held_each_named(w->txn, device, take_if_still_there, w);
}

/* Whether a device on this shelf, or on none, can be on the page of a list by shelf. */
static bool may_be_on_page(struct list *w, const char *shelf)
{
	struct candidate c = { 0 };
	set_folded(&c, shelf);
	return !w->is_cut || compare_keys(w, &c, &w->at[w->keep - 1]) <= 0;
}

static void take_shelf(void *ctx, const char *shelf)
{
	struct list *w = ctx;
	if (w->fault.code
	    || !(w->asked->shelf ? is_asked_shelf(w, shelf) : may_be_on_page(w, shelf)))
		return;
	w->shelf_read = shelf;
	placements_each_ever_on(w->db, shelf, take_placed, w, &w->fault);
	if (w->count >= w->keep)
		sort_and_cut(w);
}

static bool take_if_unshelved(void *ctx, const struct held *h)
{
	const struct placement p = read_placement(ctx, h);
	return *p.shelf || offer(ctx, h);
}

static void take_unshelved(void *ctx, const struct held *class, uint64_t count)
{
	(void)count;
	if (!class->has_code)
		walk_class(ctx, class, take_if_unshelved);
}

struct lot_search {
	struct list *list;
	uint64_t hash;
};

static void take_class_of_lot(void *ctx, const struct held *class, uint64_t count)
{
	const struct lot_search *s = ctx;
	struct held like = *class;
	const struct held_range range = { .order = HELD_BY_LOT, .like = &like };
	(void)count;
	like.lot_hash = s->hash;
	if (is_wanted(s->list, class))
		held_walk(s->list->txn, &range, take_unsorted, s->list);
}

/* Reads the whole lot. Its events contain either its name or a code for that name. */
static void take_lot(struct list *w, const char *lot)
{
	const uint64_t of_name = held_hash_lot(lot);
	struct alias code;
	const uint64_t of_code = typed_code(w->node, lot, &code) ? held_hash_lot(code.text)
								 : of_name;
	held_each_class(w->txn, take_class_of_lot, &(struct lot_search){ w, of_name });
	if (of_code != of_name)
		held_each_class(w->txn, take_class_of_lot, &(struct lot_search){ w, of_code });
}

static void choose_devices(struct list *w)
{
	const Trac__DevicesRequest *q = w->asked;
	const struct held_range by_serial = { HELD_BY_SERIAL, .is_descending = q->descending };
	held_each_class(w->txn, count_class, w);
	if (q->lot) {
		take_lot(w, q->lot);
		return;
	}
	held_each_class(w->txn, take_class, w);
	if (!needs_identifier(q) || reads_all(w))
		return;
	if (!q->shelf && q->order == TRAC__DEVICE_ORDER__ORDER_SERIAL) {
		held_walk(w->txn, &by_serial, take_by_serial, w);
		return;
	}
	if (open_database(w))
		placements_each_shelf(w->db, q->descending, take_shelf, w, &w->fault);
	if (!q->shelf && may_be_on_page(w, ""))
		held_each_class(w->txn, take_unshelved, w);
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
		return fault_set(f, FAULT_FULL, "not enough memory for the list of devices");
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
	reply.found = w->asked->shelf || w->asked->lot ? w->on_shelf : w->wanted;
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
	choose_devices(w);
	if (held_check_read(w->txn, f) < 0)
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
		fault_set(&f, FAULT_INPUT,
			  "this page of the list does not exist. Return to the "
			  "first page");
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
