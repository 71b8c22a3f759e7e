/*
 * The list of this workshop's devices and departures, for trac stock, the API and the web app. It
 * comes from the indexes of store/stock/stock.h, each of which is read only as far as it can
 * contribute to the reply.
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/query/internal.h"
#include "proto/base/array.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/event/keys.h"
#include "proto/redaction/name.h"
#include "proto/redaction/recipient.h"
#include "proto/wire/unpack.h"
#include "store/index/index.h"
#include "store/log/entries.h"
#include "store/private/placements.h"
#include "store/private/texts.h"
#include "store/stock/stock.h"

#define VIEW(name) TRAC__DEVICE_VIEW__VIEW_##name
#define ORDER(name) TRAC__DEVICE_ORDER__ORDER_##name
#define WAY(name) TRAC__WAY__WAY_##name
#define VIEWS (VIEW(INCOMPLETE) + 1)
#define AWAY_VIEWS \
	(1U << VIEW(LENT) | 1U << VIEW(LEFT) | 1U << VIEW(PARTNER) | 1U << VIEW(INCOMPLETE))
#define STAGES ((STATE_LOST + 1) * DATA_STATES)
#define SET(r, field, value) ((r)->has_##field = true, (r)->field = (value))

/* Devices of a group in one reply. Reading their events takes about 10 ms. */
#define PART_MAX 512
/* Bounds the memory for sorting to about 100 MB. */
#define SKIP_MAX 500000
/* Encrypted hand-overs that one request may read. Recording waits, for about a second. */
#define DECRYPTED_MAX 100000
/* A longer list has totals of sales only if it was narrowed, because it is an everyday page. */
#define TOTALLED_MAX 10000
#define DONOR_NAMES_MAX 64
/* Events that the filters of one request may read, which takes about a second. */
#define FILTERED_EVENTS_MAX 200000

struct candidate {
	struct held_key key;
	uint8_t row[DEVICE_KEY];
};

/* The first devices of the list. With by_step, failed wipes form a second group. */
struct group {
	unsigned count, room;
	struct candidate *at; /* owned */
	bool is_cut;          /* the first `keep` are sorted */
};

/* The hashes of the texts under which events may have a lot or a donor. */
struct names {
	unsigned count;
	uint64_t hash[2 * DONOR_NAMES_MAX], company[2 * DONOR_NAMES_MAX];
};

struct holder {
	uint32_t hash;
	unsigned number; /* in the request */
};

struct list {
	struct queries *queries;
	struct txn *txn;
	const Trac__StockRequest *asked;
	struct private_db *db;
	struct names lots, donors;
	struct holder holder[MEMBERS_MAX];         /* the other members, sorted by hash */
	bool has_sections;                         /* The list is by holder and type. */
	const char *wanted_fact[DEVICE_FACTS_MAX]; /* for each of device_facts; NULL: any value */
	struct held_key after;
	unsigned listed;     /* by earlier parts, of which the first has the totals */
	unsigned skip, most; /* of this part */
	unsigned keep;       /* one more than both, which shows that the list continues */
	struct group group[2];
	Trac__StockReply reply;
	Trac__Stage stage[STAGES];
	uint64_t in_view[VIEWS], at_step[STEPS], at_workshop[MEMBERS_MAX];
	uint64_t total, wanted; /* all devices, and those whose class passes the filters */
	uint64_t hidden_ways;   /* wanted hand-overs whose mode is private */
	unsigned decrypted, examined, filtered_events;
	held_visit *visit_placed;
	const char *shelf_read; /* the shelf whose devices are being read */
	struct fault fault;
};

/* --- data that the indexes lack --- */

static Trac__Event *read_event(const struct list *w, struct position at)
{
	Trac__Event *e = at.log ? event_stored(w->txn, at) : NULL;
	if (e && !w->asked->codes)
		texts_return_event(privatedb_texts(w->queries->privatedb), e);
	return e;
}

/* Writes the normalised identifier as it was typed. */
static void read_serial(const struct list *w, const struct held *h, char out[TEXT_MAX + 1])
{
	const struct position at[] = { h->named, h->since };
	memcpy(out, h->serial, sizeof h->serial);
	for (unsigned i = 0, found = 0; h->class.has_code && i < 2 && !found; i++) {
		Trac__Event *e = at[i].log ? event_stored(w->txn, at[i]) : NULL;
		found = e && event_device(e);
		if (found) {
			texts_return_event(privatedb_texts(w->queries->privatedb), e);
			ident_query(event_device(e), out);
		}
		unpack_free(e);
	}
}

static bool open_database(struct list *w)
{
	if (!w->db && !w->fault.code)
		w->db = privatedb_read(w->queries->privatedb, &w->fault);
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

/* Returns the hand-over as it was typed, for unpack_free(), or NULL. */
static Trac__Event *read_hand_over(struct list *w, const struct held *h, bool only_sale)
{
	Trac__Event *typed = NULL;
	struct recipient_flags flags = { 0 };
	if (h->class.state != STATE_DISTRIBUTED || w->asked->codes || w->fault.code)
		return NULL;
	if (++w->decrypted > DECRYPTED_MAX) {
		fault_set(
			&w->fault, FAULT_LIMIT,
			"this list needs the private details of too many hand-overs. Choose a shorter period");
		return NULL;
	}
	Trac__Event *e = event_stored(w->txn, h->since);
	if (e && e->id.len == EVENT_ID_SIZE)
		recipients_read(w->queries->privatedb, e->id.data, &typed, &flags, &w->fault);
	unpack_free(e);
	/* A forgotten household leaves its sale, which names nobody. */
	if (!flags.is_leaving || (only_sale && typed->made_available->has_price_cents))
		return typed;
	unpack_free(typed);
	return NULL;
}

/* Returns true if the log hides an earlier sale of the device that I25 has counted. */
static bool follows_hidden_sale(struct list *w, const struct held *h)
{
	struct position at = h->hidden;
	struct held earlier;
	bool is_sale = false;
	for (unsigned n = h->number; at.log && !is_sale && n-- > 0;) {
		if (!held_get(w->txn, h->row, n, &earlier) || earlier.since.log != at.log
		    || earlier.since.index != at.index)
			continue;
		Trac__Event *typed = read_hand_over(w, &earlier, true);
		is_sale = typed && typed->made_available->mode == TRAC__MODE__SOLIDARITY_SALE;
		unpack_free(typed);
		at = earlier.hidden;
	}
	return is_sale;
}

/* Adds the mode and the price that are not in the log. */
static struct held complete_way(struct list *w, const struct held *h)
{
	struct held whole = *h;
	Trac__Event *typed = h->class.way == WAY(UNKNOWN) ? read_hand_over(w, h, true) : NULL;
	if (typed) {
		whole.follows_sale |= follows_hidden_sale(w, h);
		held_set_way(&whole, typed);
	}
	unpack_free(typed);
	return whole;
}

static Trac__DeviceType type_of(const struct held *h)
{
	return h->class.type == HELD_DISK ? TRAC__DEVICE_TYPE__DEVICE_OTHER
					  : (Trac__DeviceType)h->class.type;
}

static bool is_recipient_lost(struct list *w, const Trac__Event *logged)
{
	return !w->asked->codes && !w->fault.code
	       && recipients_is_lost(w->queries->privatedb, logged, &w->fault) > 0;
}

/* A hand-over whose private details were lost has only what the log shows. One whose details were
 * deleted on purpose has no gap that an edit could fill. */
static unsigned read_fne_gaps(struct list *w, const struct held *h)
{
	Trac__Event *logged = event_stored(w->txn, h->since);
	Trac__Event *typed = logged && logged->has_kept ? read_hand_over(w, h, false) : NULL;
	const Trac__Event *e = typed;
	if (logged && !typed && (!logged->has_kept || is_recipient_lost(w, logged)))
		e = logged;
	unsigned gaps = 0;
	if (e && e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE)
		gaps = hand_over_fne_gaps(e->made_available, type_of(h));
	unpack_free(typed);
	unpack_free(logged);
	w->examined++;
	return gaps;
}

/* --- filters --- */

static bool may_be_incomplete(const struct held *h)
{
	return h->class.state == STATE_DISTRIBUTED && !h->class.with_partner
	       && (!h->class.type || is_fne_type(type_of(h)));
}

static unsigned step_of(const struct held *h)
{
	const Trac__DeviceType type = type_of(h);
	return step_awaited((struct readiness){
		.type = type,
		.data = h->class.data,
		.in_repair = h->class.in_repair,
		.is_broken = h->class.is_broken,
		.is_locked = h->class.is_locked,
		.is_declared = h->class.is_declared,
	});
}

/* Bits by DeviceView. */
static unsigned views_of(const struct held *h)
{
	static const Trac__DeviceView of_step[STEPS] = {
		[STEP_WIPE] = VIEW(WIPE),
		[STEP_WORK] = VIEW(WORK),
		[STEP_REPAIR] = VIEW(REPAIR),
		[STEP_READY] = VIEW(READY),
	};
	if (h->class.way)
		return 1U << VIEW(LEFT) | (h->class.is_open_loan ? 1U << VIEW(LENT) : 0)
		       | (h->class.with_partner ? 1U << VIEW(PARTNER) : 0)
		       | (may_be_incomplete(h) ? 1U << VIEW(INCOMPLETE) : 0);
	return 1U << VIEW(HERE) | 1U << of_step[step_of(h)]
	       | (h->class.state == STATE_RESERVED ? 1U << VIEW(RESERVED) : 0);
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

static int compare_holders(const void *left, const void *right)
{
	const struct holder *a = left, *b = right;
	return (a->hash > b->hash) - (a->hash < b->hash);
}

/* Returns NULL for this node's member, and for one that was not asked for. */
static const struct holder *find_holder(const struct list *w, const struct held *h)
{
	return bsearch(&(struct holder){ .hash = h->class.holder }, w->holder, w->asked->n_workshop,
		       sizeof *w->holder, compare_holders);
}

static bool is_in_stock(const struct list *w, const struct held *h)
{
	return h->class.holder ? find_holder(w, h) != NULL : !w->asked->omits_own;
}

/* Applies the filters that depend only on the class. */
static bool class_matches(const struct list *w, const struct held *h)
{
	const Trac__StockRequest *q = w->asked;
	return (h->class.type == HELD_DISK) == q->disks && views_of(h) >> q->view & 1
	       && is_in_stock(w, h) && (!q->has_state || q->state == h->class.state)
	       && (!q->with_data || (data_is_left(h->class.data) && !h->class.in_repair))
	       && (!q->device_type || q->device_type == h->class.type)
	       && h->class.memory_mb / 1000 >= q->memory_gb
	       && (!q->disk || q->disk == disk_class(h->class.disk_type))
	       && (!q->way || q->way == h->class.way || (h->class.way == WAY(UNKNOWN) && !q->codes))
	       && (!q->shelf || !h->class.way);
}

static bool is_in_period(const Trac__StockRequest *q, const struct held *h)
{
	return (!q->has_from_ms || h->since_ms >= q->from_ms)
	       && (!q->has_before_ms || h->since_ms < q->before_ms);
}

static bool has_name(const struct names *n, uint64_t hash)
{
	for (unsigned i = 0; i < n->count; i++) {
		if (n->hash[i] == hash)
			return true;
	}
	return !n->count;
}

static void read_fact(struct list *w, const struct held *h, const struct device_fact *fact,
		      char value[TEXT_MAX + 1])
{
	const uint64_t stored = h->fact[fact - device_facts];
	*value = '\0';
	if (fact->number) {
		device_fact_format(fact, stored, value);
	} else if (stored) {
		if (++w->filtered_events > FILTERED_EVENTS_MAX)
			fault_set(
				&w->fault, FAULT_LIMIT,
				"this filter would have to read too many devices. Add another filter");
		Trac__Event *e = read_event(w, held_fact_event(h, fact));
		if (e)
			fact->text(e, value);
		unpack_free(e);
	}
}

static bool fact_matches(struct list *w, const struct held *h, unsigned index)
{
	char value[TEXT_MAX + 1];
	read_fact(w, h, &device_facts[index], value);
	return device_fact_matches(&device_facts[index], value, w->wanted_fact[index]);
}

static bool has_word(struct list *w, const struct held *h, const char *word)
{
	char value[TEXT_MAX + 1];
	if (device_fact_matches(device_fact_named("model"), h->model, word))
		return true;
	for (const struct device_fact *fact = device_facts; fact->name; fact++) {
		if (!(fact->uses & FACT_IN_SEARCH))
			continue;
		read_fact(w, h, fact, value);
		if (device_fact_matches(fact, value, word))
			return true;
	}
	const struct placement p = read_placement(w, h);
	return shelf_is_same(p.shelf, word);
}

static bool words_match(struct list *w, const struct held *h)
{
	char words[TEXT_MAX + 1], *rest = NULL;
	snprintf(words, sizeof words, "%s", w->asked->words ? w->asked->words : "");
	for (char *word = strtok_r(words, " ", &rest); word; word = strtok_r(NULL, " ", &rest)) {
		if (!has_word(w, h, word))
			return false;
	}
	return true;
}

static bool facts_match(struct list *w, const struct held *h)
{
	for (unsigned i = 0; w->asked->n_fact && device_facts[i].name; i++) {
		if (w->wanted_fact[i] && !fact_matches(w, h, i))
			return false;
	}
	return true;
}

static bool device_matches(struct list *w, const struct held *h)
{
	if (!class_matches(w, h) || !is_in_period(w->asked, h) || !has_name(&w->lots, h->lot_hash)
	    || !(has_name(&w->donors, h->donor_hash) || has_name(&w->donors, h->company_hash))
	    || !facts_match(w, h) || !words_match(w, h))
		return false;
	if (w->asked->view == VIEW(INCOMPLETE))
		return read_fne_gaps(w, h) != 0;
	if (!w->asked->shelf)
		return true;
	const struct placement p = read_placement(w, h);
	return shelf_is_same(w->asked->shelf, p.shelf);
}

/* --- order --- */

static enum held_order index_of(Trac__DeviceOrder order)
{
	return order == ORDER(SINCE)    ? HELD_BY_SINCE
	       : order == ORDER(MODEL)  ? HELD_BY_MODEL
	       : order == ORDER(DISK)   ? HELD_BY_DISK
	       : order == ORDER(SERIAL) ? HELD_BY_SERIAL
					: HELD_BY_ARRIVAL;
}

/* Each number is preceded by its length, so that B2 comes before B10. */
static void set_text(struct held_key *k, const char *text)
{
	char folded[NAME_FOLDED_SIZE];
	size_t used = 0, digits = 0;
	name_fold(text, folded);
	k->lacks_value = !*text;
	for (const char *at = folded; *at && used + 2 < sizeof k->value; at++) {
		const size_t run = strspn(at, "0123456789");
		if (run && !digits)
			k->value[used++] = (uint8_t)('0' + (run < 40 ? run : 40));
		digits = run;
		k->value[used++] = (uint8_t)*at;
	}
}

static void set_section(const struct list *w, const struct held *h, struct held_key *k)
{
	const struct holder *holder = find_holder(w, h);
	const unsigned place = holder ? holder->number + 1 : 0;
	k->section[0] = (uint8_t)(place >> 8);
	k->section[1] = (uint8_t)place;
	k->section[2] = (uint8_t)h->class.type;
}

static struct held_key key_of(struct list *w, const struct held *h)
{
	const Trac__DeviceOrder order = w->asked->order;
	struct held_key k = held_key_of(index_of(order), h);
	if (w->has_sections)
		set_section(w, h, &k);
	if (order == ORDER(STEP) && h->class.way) {
		put_u32(k.value, h->class.way << 8 | h->class.state);
	} else if (order == ORDER(STEP)) {
		put_u32(k.value,
			h->class.data == DATA_FAILED ? 0 : (step_of(h) + 1) << 8 | h->class.state);
	} else if (order == ORDER(MEMORY)) {
		put_u32(k.value, h->class.memory_mb);
		k.lacks_value = !h->class.memory_mb;
	} else if (order == ORDER(SERIAL) && h->class.has_code && !w->asked->codes) {
		struct held typed = *h;
		read_serial(w, h, typed.serial);
		k = held_key_of(HELD_BY_SERIAL, &typed);
	} else if (order == ORDER(SHELF) && h->class.way) {
		Trac__Event *e = read_hand_over(w, h, false);
		set_text(&k, e && recipient_name(e) ? recipient_name(e) : "");
		unpack_free(e);
	} else if (order >= ORDER(SHELF)) {
		const struct placement p = read_placement(w, h);
		set_text(&k, order == ORDER(DUE) ? p.due : p.shelf);
	}
	return k;
}

/* Devices without the value come last, in both directions. */
static int compare_values(const struct list *w, const struct held_key *a, const struct held_key *b)
{
	if (a->lacks_value != b->lacks_value)
		return a->lacks_value ? 1 : -1;
	return w->asked->descending ? memcmp(b->value, a->value, sizeof a->value)
				    : memcmp(a->value, b->value, sizeof a->value);
}

static int compare_keys(const void *left, const void *right, void *list)
{
	const struct held_key *a = left, *b = right;
	const struct list *w = list;
	const int by_section = memcmp(a->section, b->section, sizeof a->section);
	const int by_value = by_section ? by_section : compare_values(w, a, b);
	if (by_value)
		return by_value;
	return w->asked->descending ? memcmp(b->place, a->place, sizeof a->place)
				    : memcmp(a->place, b->place, sizeof a->place);
}

static void sort_and_cut(struct list *w, struct group *g)
{
	if (g->count > 1)
		qsort_r(g->at, g->count, sizeof *g->at, compare_keys, w);
	g->is_cut = g->count >= w->keep;
	g->count = g->is_cut ? w->keep : g->count;
}

/* Returns false if the device comes after this part. */
static bool offer(void *ctx, const struct held *h)
{
	struct list *w = ctx;
	struct group *g = &w->group[w->asked->by_step && h->class.data == DATA_FAILED];
	struct candidate c = { .key = key_of(w, h) };
	if (w->asked->has_after && compare_keys(&c.key, &w->after, w) <= 0)
		return true;
	if (g->is_cut && compare_keys(&c.key, &g->at[w->keep - 1].key, w) > 0)
		return false;
	memcpy(c.row, h->row, sizeof c.row);
	ARRAY_MORE(g->at, g->count, g->room);
	g->at[g->count++] = c;
	if (g->count / 2 >= w->keep)
		sort_and_cut(w, g);
	return !w->fault.code;
}

/* --- totals --- */

static void add_totals(struct list *w, const struct held *class, uint64_t count, uint64_t cents)
{
	Trac__StockReply *r = &w->reply;
	if (w->listed)
		return;
	r->found += count;
	if (class->class.holder)
		w->at_workshop[find_holder(w, class)->number] += count;
	w->at_step[step_of(class)] += count;
	r->failed += class->class.data == DATA_FAILED ? count : 0;
	r->unreceived += class->class.unreceived ? count : 0;
	if (class->class.sale == TRAC__SALE__SALE_UNCOUNTED) {
		r->uncounted += count;
		return;
	}
	if (class->class.sale == TRAC__SALE__SALE_REPORTED) {
		r->reported += count;
		r->reported_cents += cents;
	}
	r->sold += class->class.way == WAY(SOLD) ? count : 0;
	r->price_cents += cents;
	if (class->class.way == WAY(UNKNOWN)
	    || (class->class.way == WAY(SOLD) && !class->class.has_price))
		r->unpriced += count;
}

static bool note_oldest(void *ctx, const struct held *h)
{
	Trac__Stage *s = ctx;
	if (!s->has_oldest_ms || h->since_ms < s->oldest_ms)
		SET(s, oldest_ms, h->since_ms);
	return false;
}

static void count_class(void *ctx, const struct held *class, uint64_t count, uint64_t cents)
{
	struct list *w = ctx;
	Trac__Stage *s = &w->stage[class->class.state * DATA_STATES + class->class.data];
	(void)cents;
	w->total += count;
	w->wanted += class_matches(w, class) ? count : 0;
	w->hidden_ways += class->class.way == WAY(UNKNOWN) && class_matches(w, class) ? count : 0;
	if (w->listed || (class->class.type == HELD_DISK) != w->asked->disks
	    || !is_in_stock(w, class))
		return;
	for (unsigned i = 0; i < VIEWS; i++)
		w->in_view[i] += views_of(class) >> i & 1 ? count : 0;
	if (class->class.way || class->class.holder)
		return;
	held_walk(w->txn, &(struct held_range){ .like = class }, note_oldest, s);
	SET(s, state, class->class.state);
	SET(s, data, class->class.data);
	SET(s, count, s->count + count);
	SET(s, in_repair, s->in_repair + (class->class.in_repair ? count : 0));
}

/* --- choosing the devices --- */

/* Filters, counts and offers a device that comes in any order. Past the limit for decryption, a
 * price counts as unknown, unless a filter depends on the mode. */
static bool take_device(void *ctx, const struct held *h)
{
	struct list *w = ctx;
	if (w->asked->has_examined_max && w->examined >= w->asked->examined_max)
		return false;
	if (!device_matches(w, h))
		return !w->fault.code;
	const bool needs_way = w->asked->way || (!w->listed && !w->reply.omits_sales);
	const struct held whole = needs_way ? complete_way(w, h) : *h;
	if (!w->asked->way || w->asked->way == whole.class.way) {
		add_totals(w, &whole, 1, whole.price_cents);
		offer(w, h);
	}
	return !w->fault.code;
}

static bool take_until_end(void *ctx, const struct held *h)
{
	const struct list *w = ctx;
	return (!w->asked->has_before_ms || h->since_ms < w->asked->before_ms)
	       && take_device(ctx, h);
}

/* Reads all devices of a range whose time is in the period. */
static void scan(struct list *w, enum held_order order, const struct held *like)
{
	const struct held_key start = held_key_of(order,
						  &(struct held){ .since_ms = w->asked->from_ms });
	const struct held_range range = { order, like,
					  .after = w->asked->has_from_ms ? &start : NULL };
	held_walk(w->txn, &range, take_until_end, w);
}

/* Visits a class in the order of the list, from the cursor on. */
static void walk_class(struct list *w, const struct held *class, held_visit *visit)
{
	const Trac__DeviceOrder order = w->asked->order;
	struct held_range range = { index_of(order), class, w->asked->descending, NULL };
	struct held_key after = w->after;
	int side = 0; /* of the cursor, if the whole class has one value */
	if (order == ORDER(MEMORY) || order == ORDER(STEP) || order == ORDER(SHELF)) {
		const struct held_key of_class = order == ORDER(SHELF)
							 ? (struct held_key){ .lacks_value = 1 }
							 : key_of(w, class);
		side = compare_values(w, &of_class, &after);
		after.lacks_value = 0;
	} else if (w->has_sections) {
		side = memcmp(key_of(w, class).section, after.section, sizeof after.section);
	}
	range.after = w->asked->has_after && side == 0 ? &after : NULL;
	if (!w->asked->has_after || side >= 0)
		held_walk(w->txn, &range, visit, w);
}

static bool has_period(const Trac__StockRequest *q)
{
	return q->has_from_ms || q->has_before_ms;
}

/* Whether the list needs an index that covers all classes: that of identifiers, or of shelves. */
static bool needs_identifier(const Trac__StockRequest *q)
{
	return q->shelf || q->order == ORDER(SERIAL) || q->order >= ORDER(SHELF);
}

/* Whether no index can filter and sort this class. An index of all classes helps only if the
 * wanted devices are frequent in it: a part then takes keep * total / wanted rows. */
static bool needs_scan(const struct list *w, const struct held *class)
{
	const Trac__StockRequest *q = w->asked;
	if (q->n_fact || q->words || q->view == VIEW(INCOMPLETE)
	    || (class->class.way == WAY(UNKNOWN) && !q->codes && !w->reply.omits_sales))
		return true;
	if (has_period(q))
		return q->order != ORDER(SINCE) || q->descending || q->has_from_ms
		       || class->class.way || q->shelf;
	return needs_identifier(q)
	       && (class->class.has_code || w->wanted * w->wanted <= w->keep * w->total
		   || (!q->shelf && q->order >= ORDER(SHELF)
		       && (class->class.way || q->order == ORDER(DUE))));
}

static bool offer_until_end(void *ctx, const struct held *h)
{
	const struct list *w = ctx;
	return is_in_period(w->asked, h) && offer(ctx, h);
}

static void take_class(void *ctx, const struct held *class, uint64_t count, uint64_t cents)
{
	struct list *w = ctx;
	const Trac__StockRequest *q = w->asked;
	if (!class_matches(w, class))
		return;
	if (needs_scan(w, class)) {
		scan(w, HELD_BY_SINCE, class);
		return;
	}
	if (q->has_before_ms && !w->listed)
		count -= held_count_from(w->txn, class, q->before_ms);
	if (!q->shelf)
		add_totals(w, class, count, cents);
	if (!needs_identifier(q))
		walk_class(w, class, offer_until_end);
}

/* Whether take_class() has left the device to an index of all classes. */
static bool is_left_over(const struct list *w, const struct held *h)
{
	return class_matches(w, h) && !needs_scan(w, h);
}

static bool take_by_serial(void *ctx, const struct held *h)
{
	return !is_left_over(ctx, h) || offer(ctx, h);
}

static bool take_if_still_there(void *ctx, const struct held *h)
{
	struct list *w = ctx;
	if (!is_left_over(w, h))
		return true;
	const struct placement p = read_placement(w, h);
	if (strcmp(p.shelf, w->shelf_read) == 0)
		w->visit_placed(w, h);
	return !w->fault.code;
}

static void take_placed(void *ctx, const char *device)
{
	struct list *w = ctx;
	held_each_named(w->txn, device, take_if_still_there, w);
}

/* Whether a device on this shelf, or on none, can be in this part of a list by shelf. */
static bool may_be_in_part(const struct list *w, const char *shelf)
{
	struct held_key k = { 0 };
	set_text(&k, shelf);
	return !w->group->is_cut || compare_values(w, &k, &w->group->at[w->keep - 1].key) <= 0;
}

static void take_shelf(void *ctx, const char *shelf)
{
	struct list *w = ctx;
	if (w->fault.code
	    || !(w->asked->shelf ? shelf_is_same(w->asked->shelf, shelf)
				 : may_be_in_part(w, shelf)))
		return;
	w->shelf_read = shelf;
	placements_each_ever_on(w->db, shelf, take_placed, w, &w->fault);
	if (w->group->count >= w->keep)
		sort_and_cut(w, w->group);
}

static bool take_if_unshelved(void *ctx, const struct held *h)
{
	const struct placement p = read_placement(ctx, h);
	return *p.shelf || offer(ctx, h);
}

static void take_unshelved(void *ctx, const struct held *class, uint64_t count, uint64_t cents)
{
	(void)count;
	(void)cents;
	if (is_left_over(ctx, class))
		walk_class(ctx, class, take_if_unshelved);
}

static void scan_names(struct list *w, enum held_order order, const uint64_t *hash, unsigned count)
{
	for (unsigned i = 0; i < count; i++) {
		unsigned first = 0;
		while (hash[first] != hash[i])
			first++;
		if (first == i)
			scan(w, order,
			     &(struct held){ .lot_hash = hash[i], .company_hash = hash[i] });
	}
}

static void choose_devices(struct list *w)
{
	const Trac__StockRequest *q = w->asked;
	const struct held_range by_serial = { HELD_BY_SERIAL, NULL, q->descending,
					      q->has_after ? &w->after : NULL };
	held_each_class(w->txn, count_class, w);
	const bool is_narrowed = has_period(q) || q->way || q->lot || q->n_donor;
	SET(&w->reply, omits_sales, !is_narrowed && !q->codes && w->hidden_ways > TOTALLED_MAX);
	if (q->lot)
		scan_names(w, HELD_BY_LOT, w->lots.hash, w->lots.count);
	else if (q->n_donor)
		scan_names(w, HELD_BY_DONOR, w->donors.company, w->donors.count);
	else
		held_each_class(w->txn, take_class, w);
	if (q->lot || q->n_donor || q->n_fact || q->words || !needs_identifier(q) || has_period(q)
	    || w->wanted * w->wanted <= w->keep * w->total)
		return;
	if (!q->shelf && q->order == ORDER(SERIAL)) {
		held_walk(w->txn, &by_serial, take_by_serial, w);
		return;
	}
	if (!q->shelf && q->order == ORDER(DUE))
		return;
	w->visit_placed = q->shelf ? take_device : offer;
	if (open_database(w))
		placements_each_shelf(w->db, q->descending, take_shelf, w, &w->fault);
	if (!q->shelf && may_be_in_part(w, ""))
		held_each_class(w->txn, take_unshelved, w);
}

/* --- the reply --- */

/* A row of the reply, and the owners of its texts. */
struct reply_row {
	Trac__Held row;
	Trac__Event *since, *named, *lot, *donor;
	char reference[REFERENCE_MAX], disk[TEXT_MAX + 1];
	struct placement placement;
	Trac__DeviceFact fact[DEVICE_FACTS_MAX], *facts[DEVICE_FACTS_MAX];
	char value[DEVICE_FACTS_MAX][TEXT_MAX + 1];
};

static bool is_same_position(struct position a, struct position b)
{
	return a.log == b.log && a.index == b.index;
}

/* Most texts are in an event that the row has already read. */
static void read_fact_text(const struct list *w, const struct held *h, const struct reply_row *o,
			   const struct device_fact *fact, char out[TEXT_MAX + 1])
{
	const struct position at = held_fact_event(h, fact);
	const Trac__Event *e = is_same_position(at, h->named) ? o->named : NULL;
	if (is_same_position(at, h->lot))
		e = o->lot;
	Trac__Event *other = e ? NULL : read_event(w, at);
	if (e || other)
		fact->text(e ? e : other, out);
	unpack_free(other);
}

static void fill_facts(const struct list *w, const struct held *h, struct reply_row *o)
{
	Trac__Held *r = &o->row;
	r->fact = o->facts;
	for (unsigned i = 0; device_facts[i].name; i++) {
		if (device_facts[i].number)
			device_fact_format(&device_facts[i], h->fact[i], o->value[i]);
		else
			read_fact_text(w, h, o, &device_facts[i], o->value[i]);
		trac__device_fact__init(&o->fact[i]);
		o->fact[i].name = (char *)device_facts[i].name;
		o->fact[i].value = o->value[i];
		if (*o->value[i])
			r->fact[r->n_fact++] = &o->fact[i];
	}
}

static void fill_departure(struct list *w, const struct held *h, struct reply_row *o)
{
	Trac__Held *r = &o->row;
	SET(r, sale, h->class.sale);
	if (h->class.has_price)
		SET(r, price_cents, h->price_cents);
	if (o->since && o->since->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE)
		SET(r, replacement, o->since->made_available->exchange);
	if (w->asked->view == VIEW(INCOMPLETE))
		SET(r, fne_gaps, read_fne_gaps(w, h));
	if (h->class.is_open_loan && (w->asked->view == VIEW(LENT) || w->asked->way == WAY(LENT))) {
		o->placement = read_placement(w, h);
		r->due = o->placement.due;
	}
	Trac__Event *back = h->back.log ? event_stored(w->txn, h->back) : NULL;
	if (back) {
		SET(r, back_ms, back->time_ms);
		SET(r, back_zone_minutes, event_zone(back));
	}
	unpack_free(back);
}

static void fill_row(struct list *w, const struct held *stored, struct reply_row *o)
{
	const struct held whole = complete_way(w, stored), *h = &whole;
	Trac__Held *r = &o->row;
	const char *brand = NULL, *model = NULL;
	trac__held__init(r);
	o->since = read_event(w, h->since);
	o->named = read_event(w, h->named);
	o->lot = read_event(w, h->lot);
	o->donor = read_event(w, h->donor);
	fill_facts(w, h, o);
	reference_write(w->txn, h->since, o->reference);
	r->reference = o->reference;
	SET(r, state, h->class.state);
	SET(r, data, h->class.data);
	if (h->class.type != HELD_DISK)
		SET(r, device_type, h->class.type);
	SET(r, time_ms, o->since ? o->since->time_ms : h->since_ms);
	SET(r, unreceived, h->class.unreceived);
	SET(r, in_repair, h->class.in_repair);
	SET(r, locked, h->class.is_locked);
	SET(r, broken, h->class.is_broken);
	SET(r, declared, h->class.is_declared);
	SET(r, way, h->class.way);
	if (h->class.holder)
		r->workshop = w->asked->workshop[find_holder(w, h)->number];
	if (h->class.way)
		fill_departure(w, h, o);
	if (o->since)
		SET(r, zone_minutes, event_zone(o->since));
	if (o->since && o->since->estimated)
		SET(r, estimated, true);
	if (o->named)
		event_model(o->named, &brand, &model);
	const Trac__Event *naming = o->named ? o->named : o->since;
	for (size_t i = 0; !brand && naming && h->class.type != HELD_DISK && i < naming->n_device;
	     i++)
		brand = naming->device[i]->maker;
	r->brand = (char *)brand;
	r->model = (char *)model;
	r->lot = o->lot ? o->lot->lot : NULL;
	r->donor = o->donor ? (char *)event_donor(o->donor) : NULL;
	r->device = o->named ? event_device(o->named) : NULL;
	if (!r->device && o->since)
		r->device = event_device(o->since);
	if (luhn_is_valid(h->serial)) /* Phones that share a serial number are named by IMEI. */
		r->device = memcpy(o->disk, h->serial, IMEI_SIZE);
	if (*h->disk) {
		const char *number = h->disk;
		if (!w->asked->codes)
			texts_return_text(privatedb_texts(w->queries->privatedb), &number);
		snprintf(o->disk, sizeof o->disk, "%.*s", TEXT_MAX, number);
		r->device = o->disk;
	}
}

/* A cursor is the key of the last device; for the default order, only its place. Between the parts
 * of one list, the number of devices listed so far follows. */
static size_t cursor_size(const Trac__StockRequest *q)
{
	return q->order == ORDER(SINCE) ? HELD_PLACE_SIZE : sizeof(struct held_key);
}

static void set_cursor(struct list *w, uint8_t cursor[sizeof(struct held_key) + 4])
{
	const size_t size = cursor_size(w->asked);
	const unsigned listed = w->listed + w->most;
	if (w->asked->by_step || !w->most || w->group->count < w->keep)
		return;
	memcpy(cursor, &w->group->at[w->keep - 2].key, size);
	put_u32(cursor + size, listed);
	if (listed < w->asked->most)
		SET(&w->reply, next, ((ProtobufCBinaryData){ size + 4, cursor }));
	else
		SET(&w->reply, rest, ((ProtobufCBinaryData){ size, cursor }));
}

static void read_group(struct list *w, struct group *g, struct reply_row *row)
{
	Trac__StockReply *r = &w->reply;
	struct held h;
	sort_and_cut(w, g);
	for (unsigned i = w->skip; i < g->count && i + 1 < w->keep; i++) {
		const uint8_t *end = g->at[i].key.place + HELD_PLACE_SIZE;
		if (!held_get(w->txn, g->at[i].row, (unsigned)end[-2] << 8 | end[-1], &h))
			return;
		fill_row(w, &h, &row[r->n_held]);
		r->held[r->n_held] = &row[r->n_held].row;
		r->n_held++;
	}
}

static void write_reply(struct list *w, struct buffer *b)
{
	Trac__StockReply *r = &w->reply;
	Trac__Stage *stage[STAGES];
	Trac__Held *held[2 * PART_MAX];
	uint8_t cursor[sizeof(struct held_key) + 4];
	struct reply_row *row = calloc(2 * w->most + 1, sizeof *row);
	r->held = held;
	r->stage = stage;
	w->decrypted = 0;
	read_group(w, &w->group[1], row);
	read_group(w, &w->group[0], row);
	set_cursor(w, cursor);
	for (unsigned i = 0; i < STAGES; i++) {
		if (w->stage[i].has_count)
			stage[r->n_stage++] = &w->stage[i];
	}
	r->at_step = w->at_step;
	r->n_at_step = STEPS;
	r->at_workshop = w->at_workshop;
	r->n_at_workshop = w->asked->n_workshop;
	r->in_view = w->in_view;
	r->n_in_view = VIEWS;
	r->has_found = r->has_failed = r->has_unreceived = true;
	r->has_sold = r->has_price_cents = r->has_unpriced = true;
	r->has_reported = r->has_reported_cents = r->has_uncounted = true;
	if (held_check_read(w->txn, &w->fault) == 0 && !w->fault.code)
		reply_body(TRAC__REPLY__BODY_STOCK, r, b);
	for (size_t i = 0; i < r->n_held; i++) {
		unpack_free(row[i].since);
		unpack_free(row[i].named);
		unpack_free(row[i].lot);
		unpack_free(row[i].donor);
	}
	*r = (Trac__StockReply)TRAC__STOCK_REPLY__INIT;
	free(row);
}

/* --- the request --- */

static void add_name(const struct list *w, struct names *n, const char *text)
{
	struct alias code;
	held_hash(text, &n->hash[n->count], &n->company[n->count]);
	n->count++;
	if (!privatedb_find_code(w->queries->privatedb, text, &code))
		return;
	held_hash(code.text, &n->hash[n->count], &n->company[n->count]);
	n->count++;
}

static int read_request(struct list *w)
{
	const Trac__StockRequest *q = w->asked;
	const size_t size = cursor_size(q);
	if ((unsigned)q->view >= VIEWS || (unsigned)q->order > ORDER(DUE) || q->skip > SKIP_MAX
	    || q->n_donor > DONOR_NAMES_MAX || q->n_workshop > MEMBERS_MAX)
		return fault_set(&w->fault, FAULT_INPUT,
				 "this page of the list does not exist. Return to the first page");
	if (q->has_after && q->after.len != size && q->after.len != size + 4)
		return fault_set(&w->fault, FAULT_INPUT,
				 "the requested position in the stock list is invalid");
	if (q->has_after)
		memcpy(&w->after, q->after.data, size);
	w->listed = q->has_after && q->after.len > size ? get_u32(q->after.data + size) : 0;
	w->skip = q->has_after ? 0 : q->skip;
	w->most = q->most > w->listed ? q->most - w->listed : 0;
	w->most = w->most < PART_MAX ? w->most : PART_MAX;
	w->keep = w->skip + w->most + 1;
	for (unsigned i = 0; i < q->n_workshop; i++)
		w->holder[i] = (struct holder){ held_hash_holder(q->workshop[i]), i };
	qsort(w->holder, q->n_workshop, sizeof *w->holder, compare_holders);
	if (q->lot)
		add_name(w, &w->lots, q->lot);
	for (size_t i = 0; i < q->n_donor; i++)
		add_name(w, &w->donors, q->donor[i]);
	for (size_t i = 0; i < q->n_fact; i++) {
		const Trac__DeviceFact *filter = q->fact[i];
		const struct device_fact *fact = device_fact_named(filter->name ? filter->name
										: "");
		if (!fact || !filter->value)
			return fault_set(
				&w->fault, FAULT_INPUT,
				"tracd does not know this filter. Use the same version of trac and tracd");
		w->wanted_fact[fact - device_facts] = filter->value;
	}
	return 0;
}

void query_answer_stock(struct queries *self, const Trac__Request *request, struct buffer *b)
{
	Trac__StockRequest asked = *request->stock;
	struct list w = { .queries = self,
			  .asked = &asked,
			  .has_sections = asked.n_workshop > 0 && !asked.has_order
					  && !(AWAY_VIEWS >> (asked.view % VIEWS) & 1),
			  .reply = TRAC__STOCK_REPLY__INIT };
	if (w.has_sections)
		asked.order = ORDER(MODEL);
	for (unsigned i = 0; i < STAGES; i++)
		trac__stage__init(&w.stage[i]);
	if (read_request(&w) == 0 && ledger_count_now(self->ledger, &w.fault) == 0
	    && (w.txn = txn_begin(self->store, false, &w.fault)) != NULL) {
		privatedb_hold(self->privatedb);
		choose_devices(&w);
		write_reply(&w, b);
		privatedb_release(self->privatedb);
		txn_abort(w.txn);
	}
	if (w.fault.code)
		reply_refusal(&w.fault, b);
	free(w.group[0].at);
	free(w.group[1].at);
}
