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
#include "store/derived/held_index.h"
#include "store/derived/named.h"
#include "store/derived/tail.h"
#include "store/private/texts.h"

/* Devices of a group in one reply. Reading their events takes about 10 ms. */
#define PART_READ 512
/* A place, and the number of devices that earlier replies have listed. */
#define NEXT_SIZE (HELD_PLACE_SIZE + 4)
/* Without by_step, all devices are in the first group. */
#define GROUP_FAILED STEPS
#define GROUPS (STEPS + 1)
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
	unsigned lots;
	uint64_t lot_hash[2];                  /* of the name, and of its code */
	const uint8_t *after;                  /* a place, or NULL */
	unsigned listed;                       /* by earlier replies, which also have the counts */
	unsigned most;                         /* of each group in this reply */
	Trac__Stage stage[STATES][DATAS];
	uint64_t unreceived;
	struct group group[GROUPS];
	struct told *told;                     /* owned */
	bool failed;                           /* no memory */
};

static bool note_oldest(void *ctx, const struct held *h)
{
	Trac__Stage *s = ctx;
	if (!s->has_oldest_ms || h->since_ms < s->oldest_ms)
		s->oldest_ms = h->since_ms;
	s->has_oldest_ms = true;
	return false;
}

static void stage_count(struct taking *w, const struct held *class, uint64_t count)
{
	Trac__Stage *s = &w->stage[class->state][class->data];
	held_walk(w->txn, &(struct held_range){ .order = HELD_BY_SINCE, .like = class },
		  note_oldest, s);
	s->has_state = s->has_data = s->has_count = true;
	s->state = class->state;
	s->data = class->data;
	s->count += count;
	s->in_repair += class->in_repair ? count : 0;
	s->has_in_repair = s->in_repair > 0;
}

static int oldest_first(const void *left, const void *right)
{
	const struct held *a = left, *b = right;
	if (a->since_ms != b->since_ms)
		return a->since_ms < b->since_ms ? -1 : 1;
	const int order = position_compare(&a->since, &b->since);
	return order ? order : (int)a->number - (int)b->number;
}

static void group_cut(struct group *g, unsigned most)
{
	if (g->count > 1)
		qsort(g->held, g->count, sizeof *g->held, oldest_first);
	g->is_cut = g->count >= most;
	g->count = g->is_cut ? most : g->count;
}

static unsigned group_of(const struct taking *w, const struct held *h)
{
	if (!w->asked->by_step)
		return 0;
	const enum device_step step = step_awaited(h->state, h->data, (Trac__DeviceType)h->type,
						   h->in_repair, h->is_locked, h->is_broken);
	return step == STEP_WIPE && h->data == DATA_FAILED ? GROUP_FAILED : step;
}

/* Keeps one device more than the reply lists, which shows that the list continues. */
static bool take_device(void *ctx, const struct held *h)
{
	struct taking *w = ctx;
	struct group *g = &w->group[group_of(w, h)];
	if ((w->asked->has_before_ms && h->since_ms >= w->asked->before_ms)
	    || (g->is_cut && oldest_first(h, &g->held[w->most]) > 0))
		return false;
	w->failed |= !ARRAY_MORE(g->held, g->count, g->room);
	if (w->failed)
		return false;
	g->held[g->count++] = *h;
	if (g->count / 2 > w->most)
		group_cut(g, w->most + 1);
	return true;
}

/* count: of the whole class. */
static void take_range(struct taking *w, const struct held_range *r, uint64_t count)
{
	if (w->most > 0)
		held_walk(w->txn, r, take_device, w);
	if (w->listed > 0)
		return;
	if (r->order == HELD_BY_LOT)
		count = held_count_from(w->txn, r, INT64_MIN);
	if (w->asked->has_before_ms)
		count -= held_count_from(w->txn, r, w->asked->before_ms);
	w->group[group_of(w, r->like)].found += count;
	w->unreceived += r->like->unreceived ? count : 0;
}

static void take_class(void *ctx, const struct held *class, uint64_t count)
{
	struct taking *w = ctx;
	const Trac__StockRequest *q = w->asked;
	struct held like = *class;
	const struct held_range range = {
		.order = q->lot ? HELD_BY_LOT : HELD_BY_SINCE, .like = &like, .after = w->after,
	};
	if (class->is_lent || (class->type == HELD_DISK) != q->disks)
		return;
	if (w->listed == 0)
		stage_count(w, class, count);
	if ((q->has_state && q->state != class->state)
	    || (q->with_data && (!data_is_left(class->data) || class->in_repair)))
		return;
	for (unsigned i = 0; i < w->lots; i++) {
		like.lot_hash = w->lot_hash[i];
		take_range(w, &range, count);
	}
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

/* If devices remain after this reply, tells where they begin. */
static void set_next(const struct taking *w, uint8_t next[NEXT_SIZE], Trac__StockReply *s)
{
	const unsigned listed = w->listed + w->most;
	if (w->asked->by_step || w->most == 0 || w->group->count <= w->most)
		return;
	held_place(&w->group->held[w->most - 1], next);
	put_u32(next + HELD_PLACE_SIZE, listed);
	if (listed < w->asked->most)
		SET(s, next, ((ProtobufCBinaryData){ NEXT_SIZE, next }));
	else
		SET(s, rest, ((ProtobufCBinaryData){ HELD_PLACE_SIZE, next }));
}

static int answer_part(struct taking *w, struct buffer *b, struct fault *f)
{
	Trac__StockReply s = TRAC__STOCK_REPLY__INIT;
	Trac__Stage *stage[STATES * DATAS];
	Trac__Held *held[GROUPS * PART_READ];
	uint8_t next[NEXT_SIZE];
	uint64_t at_step[STEPS] = { 0 };
	unsigned told = 0;
	held_each_class(w->txn, take_class, w);
	if (held_check_read(w->txn, f) < 0)
		return -1;
	group_cut(w->group, w->most + 1);
	set_next(w, next, &s);
	for (unsigned i = 0; i < GROUPS; i++) {
		group_cut(&w->group[i], w->most);
		told += w->group[i].count;
		at_step[i == GROUP_FAILED ? STEP_WIPE : i] += w->group[i].found;
	}
	w->told = calloc(told + 1, sizeof *w->told);
	if (!w->told || w->failed)
		return fault_set(f, FAULT_FULL, "not enough memory for the list of devices");
	s.stage = stage;
	for (unsigned i = 0; i < STATES * DATAS; i++) {
		if (w->stage[i / DATAS][i % DATAS].has_count)
			stage[s.n_stage++] = &w->stage[i / DATAS][i % DATAS];
	}
	s.held = held;
	private_data_hold(w->node);
	for (const struct group *g = w->group; g < w->group + GROUPS; g++) {
		for (unsigned i = 0; i < g->count; i++, s.n_held++) {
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
	reply_body(TRAC__REPLY__BODY_STOCK, &s, b);
	taking_clear(w, (unsigned)s.n_held);
	return 0;
}

static int read_request(struct taking *w, struct fault *f)
{
	const Trac__StockRequest *q = w->asked;
	struct alias code;
	if (q->has_after && q->after.len != HELD_PLACE_SIZE && q->after.len != NEXT_SIZE)
		return fault_set(f, FAULT_INPUT, "the requested position in the stock list is "
				 "invalid");
	w->after = q->has_after ? q->after.data : NULL;
	w->listed = w->after && q->after.len == NEXT_SIZE ? get_u32(w->after + HELD_PLACE_SIZE) : 0;
	w->most = q->most > w->listed ? q->most - w->listed : 0;
	w->most = w->most < PART_READ ? w->most : PART_READ;
	w->lot_hash[w->lots++] = held_hash_lot(q->lot ? q->lot : "");
	if (q->lot && typed_code(w->node, q->lot, &code)
	    && (w->lot_hash[1] = held_hash_lot(code.text)) != w->lot_hash[0])
		w->lots++;
	return 0;
}

void answer_stock(struct node *n, const Trac__Request *request, struct buffer *b)
{
	struct taking w = { .node = n, .asked = request->stock };
	struct fault f = { 0 };
	int rc = -1;
	for (unsigned i = 0; i < STATES * DATAS; i++)
		trac__stage__init(&w.stage[i / DATAS][i % DATAS]);
	if (read_request(&w, &f) == 0 && derive_now(n, &f) == 0
	    && (w.txn = txn_begin(n->store, false, &f)))
		rc = answer_part(&w, b, &f);
	txn_abort(w.txn);
	if (rc < 0) {
		taking_clear(&w, 0);
		reply_refusal(&f, b);
	}
}

/* --- trac lot without a name: the lots that this workshop works on, and the donors who have
 * announced devices --- */

/* Lots, or donors, that one reply tells; the next one goes on behind them. */
#define LOTS_MAX 256
/* Events of a lot that are searched for an announcement. A larger lot may have one. */
#define LOT_EVENTS_MAX 1024
/* Entries before the newest lots that are searched for announcements: those of 5,000 devices. */
#define ANNOUNCEMENTS_SPAN 32768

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
	bool only_announcements;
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

static void lots_take(struct listing *w, struct position at)
{
	Trac__Event *e = event_stored(w->txn, at);
	const bool is_promise = e && e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED;
	if (w->only_announcements && !is_promise) {
		unpack_free(e);
		return;
	}
	if (e && (!w->only_donors || (event_donor(e) && alias_is(event_donor(e)))))
		texts_return_event(w->node->texts, e);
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

static bool may_be_announced(const struct listing *w, const char *lot)
{
	struct position at[LOT_EVENTS_MAX];
	char scope[TEXT_MAX + 1];
	ident_scope(lot, scope);
	const unsigned count = index_find(w->node->index, w->txn, KEY_LOT, scope, strlen(scope), at,
					  LOT_EVENTS_MAX);
	bool may = count > LOT_EVENTS_MAX;
	for (unsigned i = 0; !may && i < count; i++) {
		Trac__Event *e = event_stored(w->txn, at[i]);
		may = e && e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED;
		unpack_free(e);
	}
	return may;
}

/* Continues the walk for older announcements, which lots without one must not hide. */
static void add_announcements(struct listing *w, struct catalog_walk *walk)
{
	const struct position from = walk->before;
	struct position at;
	w->only_announcements = true;
	while (w->lots.count < LOTS_MAX && w->donors.count < LOTS_MAX &&
	       catalog_previous(walk, &at) &&
	       (at.log != from.log || at.index + ANNOUNCEMENTS_SPAN > from.index))
		lots_take(w, at);
	walk->before = (struct position){ 0 };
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
	const unsigned lots = q->lots && q->lots < LOTS_MAX ? q->lots : LOTS_MAX;
	w->only_donors = q->donors > 0;
	private_data_hold(n);
	while (w->lots.count < lots && w->donors.count < donors &&
	       catalog_previous(&walk, &at))
		lots_take(w, at);
	for (unsigned i = 0; q->find_unannounced && i < w->lots.count; i++) {
		Trac__Lot *lot = &w->lots.row[i];
		struct alias code;
		SET(lot, unannounced, !may_be_announced(w, lot->name)
		    && !(typed_code(n, lot->name, &code) && may_be_announced(w, code.text)));
	}
	if (q->find_unannounced && w->lots.count == lots)
		add_announcements(w, &walk);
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
		fault_set(&f, FAULT_FULL, "not enough memory for the list of lots");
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
