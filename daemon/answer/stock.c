/* What this workshop holds: its devices, part by part, and its lots. */
#include <stdlib.h>
#include <string.h>

#include "daemon/answer/answers.h"
#include "daemon/record/derive.h"
#include "daemon/record/typed.h"
#include "proto/device/here.h"
#include "proto/device/media.h"
#include "proto/event/commune.h"
#include "proto/ident/ident.h"
#include "proto/wire/array.h"
#include "proto/wire/unpack.h"
#include "store/derived/held.h"
#include "store/derived/named.h"
#include "store/private/texts.h"

/* Devices that one reply looks at; fewer if the events of most of them have to be read, which takes
 * some ten times as long. Both are about 10 ms. */
#define PART_MAX 4096
#define PART_READ 512
#define STATES (STATE_LOST + 1)
#define DATAS (DATA_FAILED + 1)

/* What is told of one device. Its texts are those of its events. */
struct told {
	Trac__Held row;
	Trac__Event *since, *named, *lot;      /* owned; lot may be since */
	char reference[REFERENCE_MAX];
};

struct taking {
	const struct node *node;
	const Trac__StockRequest *asked;
	struct txn *txn;
	char lot[TEXT_MAX + 1], code[TEXT_MAX + 1];   /* as ident_scope() writes them */
	Trac__Stage stage[STATES][DATAS];
	unsigned count, room;
	struct held *held;                     /* owned; those that fit the request */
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

static bool is_of_lot(const struct taking *w, const struct held *h)
{
	char lot[TEXT_MAX + 1] = "";
	Trac__Event *e = h->lot.log ? event_stored(w->txn, h->lot) : NULL;
	ident_scope(e && e->lot ? e->lot : "", lot);
	unpack_free(e);
	return !strcmp(lot, w->lot) || (*w->code && !strcmp(lot, w->code));
}

static bool is_asked(const struct taking *w, const struct held *h)
{
	const Trac__StockRequest *q = w->asked;
	return (!q->has_state || q->state == h->state)
	       && (!q->with_data || (data_is_left(h->data) && !h->in_repair))
	       && (!q->has_before_ms || h->since_ms < q->before_ms) && (!q->lot || is_of_lot(w, h));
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
	if (ARRAY_MORE(w->held, w->count, w->room))
		w->held[w->count++] = *h;
	else
		w->failed = true;
}

static int oldest_first(const void *left, const void *right)
{
	const struct held *a = left, *b = right;
	return (a->since_ms > b->since_ms) - (a->since_ms < b->since_ms);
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

static void stock_tell(const struct taking *w, const struct held *h, struct told *o)
{
	Trac__Held *r = &o->row;
	const char *brand = NULL, *model = NULL;
	trac__held__init(r);
	o->since = event_typed(w->node, w->txn, h->since);
	o->named = h->named.log ? event_typed(w->node, w->txn, h->named) : NULL;
	if (h->lot.log == h->since.log && h->lot.index == h->since.index)
		o->lot = o->since;
	else
		o->lot = h->lot.log ? event_typed(w->node, w->txn, h->lot) : NULL;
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
	free(w->held);
}

static int answer_part(struct taking *w, struct counted_place *place, struct buffer *b,
		       struct fault *f)
{
	Trac__StockReply s = TRAC__STOCK_REPLY__INIT;
	Trac__Stage *stage[STATES * DATAS];
	Trac__Held *held[PART_MAX];
	const bool reads = w->asked->lot || w->asked->most > PART_READ;
	if (held_part(w->txn, reads ? PART_READ : PART_MAX, place, stock_take, w, f) < 0)
		return -1;
	unsigned told = w->count < w->asked->most ? w->count : w->asked->most;
	told = told < PART_MAX ? told : PART_MAX;
	w->told = calloc(told + 1, sizeof *w->told);
	if (!w->told || w->failed)
		return fault_set(f, FAULT_FULL, "no memory for the list of devices");
	if (w->count)
		qsort(w->held, w->count, sizeof *w->held, oldest_first);
	s.stage = stage;
	for (unsigned i = 0; i < STATES * DATAS; i++) {
		if (w->stage[i / DATAS][i % DATAS].has_count)
			stage[s.n_stage++] = &w->stage[i / DATAS][i % DATAS];
	}
	s.held = held;
	for (; s.n_held < told; s.n_held++) {
		stock_tell(w, &w->held[s.n_held], &w->told[s.n_held]);
		held[s.n_held] = &w->told[s.n_held].row;
	}
	SET(&s, found, w->count);
	s.has_next = place->size > 0;
	s.next = (ProtobufCBinaryData){ place->size, place->key };
	reply_body(TRAC__REPLY__BODY_STOCK, &s, b);
	taking_clear(w, told);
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

/* Events that one reply reads: about 10 ms. */
#define EVENTS_MAX 512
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
	unsigned left;                 /* events that may still be read */
	struct names lots, donors;
	unsigned count;
	Trac__Event *event[EVENTS_MAX];  /* owned; has the texts */
};

/* Whether this node wrote the log, in any epoch. */
static bool is_own(const struct listing *w, uint32_t log)
{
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
	memcpy(n->scope[n->count], scope, sizeof scope);
	n->pointer[n->count++] = r;
	return true;
}

static void lots_take(struct listing *w, Trac__Event *e)
{
	const bool is_promise = e && e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED;
	bool is_kept = e && names_take(&w->lots, e->lot, e);
	is_kept |= is_promise && names_take(&w->donors, e->donation_announced->donor, e);
	if (is_kept)
		w->event[w->count++] = e;
	else
		unpack_free(e);
}

/* Reads a log from its end. Returns the index before which it goes on; 0: it is done. */
static uint64_t read_log(struct listing *w, uint32_t log, uint64_t before)
{
	const uint64_t size = log_size(w->txn, log);
	for (before = before < size ? before : size; before > 0; before--) {
		if (w->left == 0 || w->lots.count == LOTS_MAX || w->donors.count == LOTS_MAX)
			break;
		w->left--;
		lots_take(w, event_typed(w->node, w->txn, (struct position){ log, before - 1 }));
	}
	return before;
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
		*w = (struct listing){ .node = n, .left = EVENTS_MAX,
				       .txn = txn_begin(n->store, false, &f) };
	else
		fault_set(&f, FAULT_FULL, "no memory for the list of lots");
	if (!w || !w->txn) {
		reply_refusal(&f, b);
		free(w);
		return;
	}
	const uint32_t last = log_last(w->txn);
	uint32_t log = q->has_log && q->log < last ? q->log : last;
	uint64_t before = q->has_before ? q->before : UINT64_MAX;
	for (; log > 0; log--) {
		before = is_own(w, log) ? read_log(w, log, before) : 0;
		if (before > 0)
			break;
		before = UINT64_MAX;
	}
	reply.has_next_log = reply.has_next_before = log > 0;
	reply.next_log = log;
	reply.next_before = before;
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
