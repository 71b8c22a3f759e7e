/* What this workshop holds: its devices, part by part, and its lots. */
#include <stdlib.h>
#include <string.h>

#include "daemon/answer/answers.h"
#include "daemon/record/derive.h"
#include "daemon/record/private_data.h"
#include "daemon/record/typed.h"
#include "proto/device/here.h"
#include "proto/device/media.h"
#include "proto/device/step.h"
#include "proto/event/commune.h"
#include "proto/ident/ident.h"
#include "proto/wire/array.h"
#include "proto/wire/unpack.h"
#include "store/derived/catalog.h"
#include "store/derived/held.h"
#include "store/derived/named.h"
#include "store/derived/tail.h"
#include "store/private/texts.h"

/* Rows that one reply looks at, and devices whose events it reads. Each takes about 10 ms. */
#define PART_ROWS 131072
#define PART_READ 512
/* The most devices in a reply, which exceeds PART_READ by the last rows and by groups. */
#define PART_MAX 4096
/* Without by_step, all devices are in the first group. */
#define GROUP_FAILED STEPS
#define GROUPS (STEPS + 1)
/* Events of one lot that are taken from the index. In a larger lot, events are read instead. */
#define LOT_EVENTS_MAX 4096
#define STATES (STATE_LOST + 1)
#define DATAS (DATA_FAILED + 1)

/* What is told of one device. Its texts are those of its events. */
struct told {
	Trac__Held row;
	Trac__Event *since, *named, *lot;      /* owned; lot may be since */
	char reference[REFERENCE_MAX];
};

/* The oldest devices that fit the request, and some more. */
struct group {
	uint64_t found;
	unsigned count, room;
	struct held *held;                     /* owned */
	bool is_cut;                           /* the first `most` are sorted */
};

struct taking {
	struct node *node;
	const Trac__StockRequest *asked;
	struct txn *txn;
	char lot[TEXT_MAX + 1], code[TEXT_MAX + 1];   /* as ident_scope() writes them */
	Trac__Stage stage[STATES][DATAS];
	unsigned lot_count;                    /* above LOT_EVENTS_MAX: not all are known */
	struct position *lot_event;            /* owned; sorted */
	unsigned read;                         /* events that were read for their lot */
	uint64_t unreceived;
	struct group group[GROUPS];
	struct told *told;                     /* owned */
	bool failed;                           /* no memory */
};

static void stage_count(Trac__Stage *s, const struct held *h)
{
	if (!s->has_count || h->since_ms < s->oldest_ms)
		s->oldest_ms = h->since_ms;
	s->has_state = s->has_data = s->has_count = s->has_oldest_ms = true;
	s->state = h->state;
	s->data = h->data;
	s->count++;
	s->in_repair += h->in_repair;
	s->has_in_repair = s->in_repair > 0;
}

static int find_lot_events(struct taking *w, struct fault *f)
{
	const char *const name[] = { w->lot, w->code };
	if (!(w->lot_event = calloc(LOT_EVENTS_MAX, sizeof *w->lot_event)))
		return fault_set(f, FAULT_FULL, "no memory for the list of devices");
	if (!*w->lot)                          /* devices without a lot are in no index */
		w->lot_count = LOT_EVENTS_MAX + 1;
	for (unsigned i = 0; i < 2 && *name[i] && w->lot_count <= LOT_EVENTS_MAX; i++)
		w->lot_count += index_find(w->node->index, w->txn, KEY_LOT, name[i],
					   strlen(name[i]), w->lot_event + w->lot_count,
					   LOT_EVENTS_MAX - w->lot_count);
	if (w->lot_count <= LOT_EVENTS_MAX)
		qsort(w->lot_event, w->lot_count, sizeof *w->lot_event, position_compare);
	return 0;
}

static bool is_of_lot(struct taking *w, const struct held *h)
{
	char lot[TEXT_MAX + 1] = "";
	if (w->lot_count <= LOT_EVENTS_MAX)
		return bsearch(&h->lot, w->lot_event, w->lot_count, sizeof h->lot,
			       position_compare) != NULL;
	w->read++;
	Trac__Event *e = h->lot.log ? event_stored(w->txn, h->lot) : NULL;
	ident_scope(e && e->lot ? e->lot : "", lot);
	unpack_free(e);
	return !strcmp(lot, w->lot) || (*w->code && !strcmp(lot, w->code));
}

static bool is_asked(struct taking *w, const struct held *h)
{
	const Trac__StockRequest *q = w->asked;
	return (!q->has_state || q->state == h->state)
	       && (!q->with_data || (data_is_left(h->data) && !h->in_repair))
	       && (!q->has_before_ms || h->since_ms < q->before_ms) && (!q->lot || is_of_lot(w, h));
}

static int oldest_first(const void *left, const void *right)
{
	const struct held *a = left, *b = right;
	if (a->since_ms != b->since_ms)
		return a->since_ms < b->since_ms ? -1 : 1;
	return position_compare(&a->since, &b->since);
}

static void group_cut(struct group *g, unsigned most)
{
	if (g->count > 1)
		qsort(g->held, g->count, sizeof *g->held, oldest_first);
	g->is_cut = g->count >= most;
	g->count = g->is_cut ? most : g->count;
}

/* Returns false if there is no memory. */
static bool group_add(struct group *g, const struct held *h, unsigned most)
{
	g->found++;
	if (most == 0 || (g->is_cut && oldest_first(h, &g->held[most - 1]) > 0))
		return true;
	if (!ARRAY_MORE(g->held, g->count, g->room))
		return false;
	g->held[g->count++] = *h;
	if (g->count / 2 >= most)
		group_cut(g, most);
	return true;
}

static unsigned group_of(const struct taking *w, const struct held *h)
{
	if (!w->asked->by_step)
		return 0;
	const enum device_step step = step_awaited(h->state, h->data, (Trac__DeviceType)h->type,
						   h->in_repair, h->is_locked, h->is_broken);
	return step == STEP_WIPE && h->data == DATA_FAILED ? GROUP_FAILED : step;
}

static void stock_take(void *ctx, const struct held *h)
{
	struct taking *w = ctx;
	if (strcmp(h->holder, w->node->settings.member)
	    || (h->type == HELD_DISK) != w->asked->disks)
		return;
	stage_count(&w->stage[h->state][h->data], h);
	if (!is_asked(w, h))
		return;
	w->unreceived += h->unreceived;
	w->failed |= !group_add(&w->group[group_of(w, h)], h, w->asked->most);
}

/* The event that is stored there, as it was typed. */
static Trac__Event *event_typed(const struct node *n, struct txn *t, struct position at)
{
	Trac__Event *e = event_stored(t, at);
	if (e)
		texts_return_event(n->texts, e);
	return e;
}

#define SET(r, field, value) ((r)->has_##field = true, (r)->field = (value))

static Trac__Event *event_told(const struct taking *w, struct position at)
{
	return w->asked->codes ? event_stored(w->txn, at) : event_typed(w->node, w->txn, at);
}

static void stock_tell(const struct taking *w, const struct held *h, struct told *o)
{
	Trac__Held *r = &o->row;
	const char *brand = NULL, *model = NULL;
	trac__held__init(r);
	o->since = event_told(w, h->since);
	o->named = h->named.log ? event_told(w, h->named) : NULL;
	if (h->lot.log == h->since.log && h->lot.index == h->since.index)
		o->lot = o->since;
	else
		o->lot = h->lot.log ? event_told(w, h->lot) : NULL;
	reference_write(w->txn, h->since, o->reference);
	r->reference = o->reference;
	SET(r, state, h->state);
	SET(r, data, h->data);
	if (h->type != HELD_DISK)
		SET(r, device_type, h->type);
	SET(r, time_ms, h->since_ms);
	SET(r, unreceived, h->unreceived);
	if (h->in_repair)
		SET(r, in_repair, true);
	if (h->is_locked)
		SET(r, locked, true);
	if (h->is_broken)
		SET(r, broken, true);
	if (o->since)
		SET(r, zone_minutes, event_zone(o->since));
	if (o->named)
		event_model(o->named, &brand, &model);
	r->brand = (char *)brand;
	r->model = (char *)model;
	r->lot = o->lot ? o->lot->lot : NULL;
	r->device = o->named ? event_device(o->named) : NULL;
	if (!r->device && o->since)
		r->device = event_device(o->since);
	if (*h->disk)
		r->device = (char *)h->disk;
}

static void taking_clear(struct taking *w, unsigned told)
{
	for (unsigned i = 0; i < told; i++) {
		if (w->told[i].lot != w->told[i].since)
			unpack_free(w->told[i].lot);
		unpack_free(w->told[i].since);
		unpack_free(w->told[i].named);
	}
	free(w->told);
	free(w->lot_event);
	for (unsigned i = 0; i < GROUPS; i++)
		free(w->group[i].held);
}

static uint64_t count_found(const struct taking *w)
{
	uint64_t found = 0;
	for (unsigned i = 0; i < GROUPS; i++)
		found += w->group[i].found;
	return found;
}

/* A short list usually takes one reply, and a long one a reply for every PART_READ devices. */
static int take_part(struct taking *w, struct counted_place *place, struct fault *f)
{
	const bool is_long = w->asked->most > PART_READ;
	unsigned rows = 0;
	if (w->asked->lot && find_lot_events(w, f) < 0)
		return -1;
	do {
		if (held_part(w->txn, PART_READ, place, stock_take, w, f) < 0)
			return -1;
		rows += PART_READ;
	} while (place->size > 0 && rows < PART_ROWS && w->read < 4 * PART_READ &&
		 !(is_long && count_found(w) >= PART_READ));
	for (unsigned i = 0; i < GROUPS; i++)
		group_cut(&w->group[i], w->asked->most);
	return 0;
}

static int answer_part(struct taking *w, struct counted_place *place, struct buffer *b,
		       struct fault *f)
{
	Trac__StockReply s = TRAC__STOCK_REPLY__INIT;
	Trac__Stage *stage[STATES * DATAS];
	Trac__Held *held[PART_MAX];
	uint64_t at_step[STEPS] = { 0 };
	unsigned told = 0;
	if (take_part(w, place, f) < 0)
		return -1;
	for (unsigned i = 0; i < GROUPS; i++) {
		told += w->group[i].count;
		at_step[i == GROUP_FAILED ? STEP_WIPE : i] += w->group[i].found;
	}
	w->told = calloc(told + 1, sizeof *w->told);
	if (!w->told || w->failed)
		return fault_set(f, FAULT_FULL, "no memory for the list of devices");
	s.stage = stage;
	for (unsigned i = 0; i < STATES * DATAS; i++) {
		if (w->stage[i / DATAS][i % DATAS].has_count)
			stage[s.n_stage++] = &w->stage[i / DATAS][i % DATAS];
	}
	s.held = held;
	private_data_hold(w->node);
	for (const struct group *g = w->group; g < w->group + GROUPS; g++) {
		for (unsigned i = 0; i < g->count && s.n_held < PART_MAX; i++, s.n_held++) {
			stock_tell(w, &g->held[i], &w->told[s.n_held]);
			held[s.n_held] = &w->told[s.n_held].row;
		}
	}
	private_data_unhold(w->node);
	SET(&s, found, count_found(w));
	if (w->asked->by_step) {
		s.at_step = at_step;
		s.n_at_step = STEPS;
		SET(&s, failed, w->group[GROUP_FAILED].found);
		SET(&s, unreceived, w->unreceived);
	}
	s.has_next = place->size > 0;
	s.next = (ProtobufCBinaryData){ place->size, place->key };
	reply_body(TRAC__REPLY__BODY_STOCK, &s, b);
	taking_clear(w, (unsigned)s.n_held);
	return 0;
}

void answer_stock(struct node *n, const Trac__Request *request, struct buffer *b)
{
	const Trac__StockRequest *q = request->stock;
	struct taking w = { .node = n, .asked = q };
	struct counted_place place = { 0 };
	struct alias code;
	struct fault f = { 0 };
	int rc = -1;
	for (unsigned i = 0; i < STATES * DATAS; i++)
		trac__stage__init(&w.stage[i / DATAS][i % DATAS]);
	if (q->has_after && q->after.len > sizeof place.key) {
		fault_set(&f, FAULT_INPUT, "stock: this is no place in a list of devices");
		goto out;
	}
	if (q->has_after) {
		place.size = q->after.len;
		memcpy(place.key, q->after.data, q->after.len);
	}
	ident_scope(q->lot ? q->lot : "", w.lot);
	ident_scope(q->lot && typed_code(n, q->lot, &code) ? code.text : "", w.code);
	if (derive_now(n, &f) == 0 && (w.txn = txn_begin(n->store, false, &f)))
		rc = answer_part(&w, &place, b, &f);
	txn_abort(w.txn);
out:
	if (rc < 0) {
		taking_clear(&w, 0);
		reply_refusal(&f, b);
	}
}

/* --- trac lot without a name: the lots that this workshop works on, and the donors who have
 * announced devices --- */

/* Lots, or donors, that one reply tells; the next one goes on behind them. */
#define LOTS_MAX 256

/* Names, each once. */
struct names {
	unsigned count;
	Trac__Lot row[LOTS_MAX], *pointer[LOTS_MAX];
	char scope[LOTS_MAX][TEXT_MAX + 1];      /* as they are compared */
};

struct listing {
	const struct node *node;
	struct txn *txn;
	struct names lots, donors;
	bool only_donors;                  /* and also those that announced nothing */
	unsigned count;
	Trac__Event *event[2 * LOTS_MAX];  /* owned; has the texts */
};

/* Whether this node wrote the log, in any epoch. */
static bool is_own(void *ctx, uint32_t log)
{
	const struct listing *w = ctx;
	const struct member *m = log_author(w->node->registry, w->txn, log);
	return log == w->node->own || (m && !strcmp(m->name, w->node->settings.member));
}

/* Takes the name, which lives in the event, if it is the first here. */
static bool names_take(struct names *n, char *name, const Trac__Event *e)
{
	char scope[TEXT_MAX + 1];
	Trac__Lot *r = &n->row[n->count];
	ident_scope(name ? name : "", scope);
	for (unsigned i = 0; *scope && i < n->count; i++) {
		if (!strcmp(n->scope[i], scope))
			*scope = '\0';
	}
	if (!*scope)
		return false;
	trac__lot__init(r);
	r->name = name;
	r->has_time_ms = r->has_zone_minutes = true;
	r->time_ms = e->time_ms;
	r->zone_minutes = event_zone(e);
	SET(r, donor_type, event_donor_type(e));
	memcpy(n->scope[n->count], scope, sizeof scope);
	n->pointer[n->count++] = r;
	return true;
}

static void lots_take(struct listing *w, Trac__Event *e)
{
	const bool is_promise = e && e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED;
	bool is_kept = e && !w->only_donors && names_take(&w->lots, e->lot, e);
	if (is_promise || (e && w->only_donors))
		is_kept |= names_take(&w->donors, (char *)event_donor(e), e);
	if (is_kept)
		w->event[w->count++] = e;
	else
		unpack_free(e);
}

static bool choose_names(void *ctx, const struct catalog_page *page, bool chosen[CATALOG_PAGE])
{
	(void)ctx;
	for (size_t i = 0; i < page->name_entries.size; i++)
		chosen[page->name_entries.data[i]] = true;
	return page->name_entries.size > 0;
}

/* Returns the position before which the next reply continues; log 0: there is none. */
static struct position list_names(struct node *n, struct listing *w, const Trac__LotsRequest *q)
{
	struct catalog_walk walk = {
		.txn = w->txn, .wants_log = is_own, .choose = choose_names, .ctx = w,
		.before = { q->has_log ? q->log : UINT32_MAX,
			    q->has_before ? q->before : UINT64_MAX },
	};
	struct position at;
	const unsigned donors = q->donors && q->donors < LOTS_MAX ? q->donors : LOTS_MAX;
	w->only_donors = q->donors > 0;
	private_data_hold(n);
	while (w->lots.count < LOTS_MAX && w->donors.count < donors &&
	       catalog_previous(&walk, &at))
		lots_take(w, event_typed(n, w->txn, at));
	private_data_unhold(n);
	return walk.before;
}

void answer_lots(struct node *n, const Trac__Request *request, struct buffer *b)
{
	Trac__LotsReply reply = TRAC__LOTS_REPLY__INIT;
	const Trac__LotsRequest *q = request->lots;
	struct fault f;
	if (q->lot && q->called) {
		if (typed_call_lot(n, q->lot, q->called, &f) < 0)
			reply_refusal(&f, b);
		else
			reply_body(TRAC__REPLY__BODY_LOTS, &reply, b);
		return;
	}
	struct listing *w = calloc(1, sizeof *w);
	if (w)
		*w = (struct listing){ .node = n, .txn = txn_begin(n->store, false, &f) };
	else
		fault_set(&f, FAULT_FULL, "no memory for the list of lots");
	if (!w || !w->txn) {
		reply_refusal(&f, b);
		free(w);
		return;
	}
	const struct position next = list_names(n, w, q);
	reply.has_next_log = reply.has_next_before = next.log > 0;
	reply.next_log = next.log;
	reply.next_before = next.index;
	reply.lot = w->lots.pointer;
	reply.n_lot = w->lots.count;
	reply.donor = w->donors.pointer;
	reply.n_donor = w->donors.count;
	reply_body(TRAC__REPLY__BODY_LOTS, &reply, b);
	txn_abort(w->txn);
	while (w->count > 0)
		unpack_free(w->event[--w->count]);
	free(w);
}
