/* Computes, writes and reads the rows of the stock. */
#include "store/stock/stock.h"

#include <stdio.h>
#include <string.h>

#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/event/event.h"
#include "proto/event/keys.h"
#include "proto/history/history.h"
#include "proto/redaction/erases.h"
#include "proto/redaction/name.h"
#include "store/db/row.h"

static void position_write(struct position at, struct buffer *out)
{
	uint8_t key[ENTRY_KEY_SIZE];
	entry_key(key, at.log, at.index);
	write_bytes(out, key, sizeof key);
}

static struct position position_read(struct reader *r)
{
	const uint8_t *key = read_bytes(r, ENTRY_KEY_SIZE);
	return key ? (struct position){ get_u24(key), get_u40(key + 3) } : (struct position){ 0 };
}

static uint64_t held_hash_name(const char *name)
{
	char scope[TEXT_MAX + 1];
	struct hash hash;
	ident_scope(name, scope);
	hash_bytes(scope, strlen(scope), &hash);
	return get_u64(hash.b);
}

static uint64_t held_hash_company(const char *donor)
{
	char siren[SIREN_SIZE + 1] = "";
	if (strlen(donor) != SIRET_SIZE || strspn(donor, "0123456789") != SIRET_SIZE)
		return held_hash_name(donor);
	memcpy(siren, donor, SIREN_SIZE);
	return held_hash_name(siren);
}

void held_hash(const char *text, uint64_t *name, uint64_t *company)
{
	*name = held_hash_name(text);
	*company = held_hash_company(text);
}

uint32_t held_hash_holder(const char *member)
{
	struct hash hash;
	hash_bytes(member, strlen(member), &hash);
	return get_u32(hash.b) | 1;
}

static Trac__Way way_of(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_WEEE_HANDED_OVER)
		return TRAC__WAY__WAY_RECYCLED;
	if (e->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE)
		return TRAC__WAY__WAY_OTHER;
	const Trac__Mode mode = e->made_available->mode;
	if (mode == TRAC__MODE__LOAN || mode == TRAC__MODE__RENTAL)
		return TRAC__WAY__WAY_LENT;
	if (e->made_available->to_owner || e->made_available->exchange)
		return TRAC__WAY__WAY_OTHER;
	if (mode_is_sale(mode))
		return TRAC__WAY__WAY_SOLD;
	return mode == TRAC__MODE__DONATION ? TRAC__WAY__WAY_GIVEN : TRAC__WAY__WAY_UNKNOWN;
}

static Trac__Sale sale_of(const struct held *h, const Trac__MadeAvailable *b)
{
	if (h->is_superseded)
		return TRAC__SALE__SALE_UNCOUNTED;
	if (b->mode != TRAC__MODE__SOLIDARITY_SALE
	    || b->recipient_type != TRAC__RECIPIENT_TYPE__FINAL_USER)
		return TRAC__SALE__SALE_OTHER;
	return h->follows_sale ? TRAC__SALE__SALE_UNCOUNTED : TRAC__SALE__SALE_REPORTED;
}

void held_set_way(struct held *h, const Trac__Event *e)
{
	h->class.way = way_of(e);
	h->class.sale = h->class.way == TRAC__WAY__WAY_SOLD ? sale_of(h, e->made_available)
							    : TRAC__SALE__SALE_NONE;
	h->class.has_price = h->class.way == TRAC__WAY__WAY_SOLD
			     && e->made_available->has_price_cents;
	h->price_cents = h->class.has_price ? e->made_available->price_cents : 0;
}

bool held_knows_disk(const struct held *h)
{
	return h->disk_mb || h->class.disk_type == HELD_NO_DISK;
}

void held_class_write(const struct held *h, uint8_t out[HELD_CLASS_SIZE])
{
	out[0] = (uint8_t)h->class.state;
	out[1] = (uint8_t)h->class.data;
	out[2] = (uint8_t)h->class.type;
	out[3] = (uint8_t)(h->class.unreceived | h->class.in_repair << 1 | h->class.is_locked << 2
			   | h->class.is_broken << 3 | h->class.has_price << 4
			   | h->class.has_code << 5 | h->class.with_partner << 6
			   | h->class.is_declared << 7);
	out[4] = (uint8_t)h->class.disk_type;
	put_u32(out + 5, h->class.memory_mb);
	out[9] = (uint8_t)(h->class.way | h->class.sale << 4 | h->class.is_open_loan << 6);
	put_u32(out + 10, h->class.holder);
}

bool held_class_read(const uint8_t bytes[HELD_CLASS_SIZE], struct held *out)
{
	const unsigned flags = bytes[3];
	*out = (struct held){
		.class.state = bytes[0],
		.class.data = bytes[1],
		.class.type = bytes[2],
		.class.unreceived = flags & 1,
		.class.in_repair = flags & 2,
		.class.is_locked = flags & 4,
		.class.is_broken = flags & 8,
		.class.has_price = flags & 16,
		.class.has_code = flags & 32,
		.class.with_partner = flags & 64,
		.class.is_declared = flags & 128,
		.class.disk_type = bytes[4],
		.class.memory_mb = get_u32(bytes + 5),
		.class.way = bytes[9] & 15,
		.class.sale = bytes[9] >> 4 & 3,
		.class.is_open_loan = bytes[9] & 64,
		.class.holder = get_u32(bytes + 10),
	};
	return out->class.state <= STATE_LOST && out->class.data < DATA_STATES
	       && out->class.way <= TRAC__WAY__WAY_UNKNOWN;
}

static void text_write(const char *text, struct buffer *out)
{
	write_u8(out, (uint8_t)strlen(text));
	write_bytes(out, text, strlen(text));
}

/* `out` is zeroed. */
static void text_read(struct reader *r, char *out, size_t room)
{
	const size_t size = read_u8(r);
	const uint8_t *text = read_bytes(r, size);
	r->failed |= size >= room;
	if (size > 0 && !r->failed)
		memcpy(out, text, size);
}

static void held_write(const struct held *h, struct buffer *out)
{
	uint8_t class[HELD_CLASS_SIZE];
	held_class_write(h, class);
	write_bytes(out, class, sizeof class);
	write_u32(out, h->disk_mb);
	write_u64(out, (uint64_t)h->arrived_ms);
	write_u64(out, (uint64_t)h->since_ms);
	position_write(h->since, out);
	position_write(h->named, out);
	position_write(h->lot, out);
	write_u64(out, h->lot_hash);
	position_write(h->donor, out);
	write_u64(out, h->donor_hash);
	write_u64(out, h->company_hash);
	write_u32(out, h->price_cents);
	if (h->class.way) {
		position_write(h->back, out);
		position_write(h->hidden, out);
		write_u8(out, (uint8_t)(h->follows_sale | h->is_superseded << 1));
	}
	held_write_facts(h, out);
	text_write(h->model, out);
	text_write(h->serial, out);
	text_write(h->disk, out);
}

bool held_read(struct span *row, unsigned number, struct held *out)
{
	struct reader r;
	reader_init(&r, row->data, row->size);
	const uint8_t *class = read_bytes(&r, HELD_CLASS_SIZE);
	if (!class || !held_class_read(class, out))
		return false;
	out->number = number;
	out->disk_mb = read_u32(&r);
	out->arrived_ms = (int64_t)read_u64(&r);
	out->since_ms = (int64_t)read_u64(&r);
	out->since = position_read(&r);
	out->named = position_read(&r);
	out->lot = position_read(&r);
	out->lot_hash = read_u64(&r);
	out->donor = position_read(&r);
	out->donor_hash = read_u64(&r);
	out->company_hash = read_u64(&r);
	out->price_cents = read_u32(&r);
	if (out->class.way) {
		out->back = position_read(&r);
		out->hidden = position_read(&r);
		const unsigned flags = read_u8(&r);
		out->follows_sale = flags & 1;
		out->is_superseded = flags & 2;
	}
	held_read_facts(&r, out);
	text_read(&r, out->model, sizeof out->model);
	text_read(&r, out->serial, sizeof out->serial);
	text_read(&r, out->disk, sizeof out->disk);
	*row = (struct span){ r.data, r.left };
	return !r.failed;
}

static uint32_t millions(uint64_t bytes)
{
	return bytes / 1000000 < UINT32_MAX ? (uint32_t)(bytes / 1000000) : UINT32_MAX;
}

static void set_specs(struct held *h, struct specs specs)
{
	const unsigned type = (unsigned)specs.disk_type;
	h->class.memory_mb = millions(specs.memory_bytes);
	h->disk_mb = millions(specs.disk_bytes);
	h->class.disk_type = specs.has_no_disk ? HELD_NO_DISK : type < HELD_NO_DISK ? type : 0;
}

/* named: the event at h->named, or NULL. */
static void set_names(struct held *h, const struct life *l, const Trac__Event *named,
		      const Trac__Event *since)
{
	char model[TEXT_MAX + 1] = "", folded[NAME_FOLDED_SIZE];
	const char *device = named && event_device(named) ? event_device(named)
							  : event_device(since);
	if (life_shared_serial(l) && life_imei(l))
		device = life_imei(l)->value;
	if (named)
		event_model_name(named, model);
	name_fold(model, folded);
	snprintf(h->model, sizeof h->model, "%.*s", HELD_SORT_SIZE - 1, folded);
	ident_query(device ? device : "", h->serial);
	h->class.has_code = device && alias_is(device);
}

/* at: the event at h->lot. */
static void set_lot(struct held *h, const struct life_input *at)
{
	h->lot_hash = held_hash_name(h->lot.log && at->event->lot ? at->event->lot : "");
}

/* at: the event at h->donor. */
static void set_donor(struct held *h, const struct life_input *at)
{
	const char *donor = h->donor.log ? event_donor(at->event) : NULL;
	h->donor_hash = donor ? held_hash_name(donor) : 0;
	h->company_hash = donor ? held_hash_company(donor) : 0;
}

/* A hand-over to a household may have only a day. Departures are therefore sorted by day, and then
 * in the order in which they were recorded. */
static int64_t noon_of(const Trac__Event *e)
{
	struct civil c;
	civil_from_ms(e->time_ms, event_zone(e), &c);
	c.hour = 12;
	c.minute = c.second = c.ms = 0;
	return civil_to_ms(&c);
}

struct source {
	const struct lives *lives;
	const struct parts *parts;
	const char *member;
	bool is_hub;
	struct position (*where)(const void *ctx, const struct life_input *input);
	const void *ctx;
	struct buffer *out;
};

/* Completes and appends a record. `life` may be the beginning of the history with that number. */
static void write_life(const struct source *s, unsigned number, const struct life *life,
		       const struct life_input *since, struct held *h)
{
	const struct life_input *named = life_identified(&s->lives->life[number]);
	const unsigned cycle = life->line[life->line_count - 1].cycle;
	const struct device_origin origin = life_origin(life, cycle);
	const struct life_input *donation = origin.donor ? origin.donor_line->input : NULL;
	const struct life_input *lot = cycle_lot(life, cycle);
	h->since = s->where(s->ctx, since);
	if (h->since.log == 0)
		return;
	h->since_ms = h->class.way ? noon_of(since->event) : since->event->time_ms;
	h->arrived_ms = h->arrived_ms ? h->arrived_ms : h->since_ms;
	h->class.data = life->data;
	/* foreign events may say any number */
	h->class.type = (unsigned)life->type < HELD_DISK ? (unsigned)life->type : 0u;
	h->named = s->where(s->ctx, named);
	h->lot = s->where(s->ctx, lot);
	h->donor = s->where(s->ctx, donation);
	struct device_fact_source facts = device_fact_source(s->lives, s->parts,
							     &s->lives->life[number], s->member);
	facts.stay = life;
	held_set_facts(h, &facts, s->where, s->ctx);
	set_specs(h, facts.specs);
	set_names(h, life, h->named.log ? named->event : NULL, since->event);
	set_lot(h, lot);
	set_donor(h, donation);
	held_write(h, s->out);
}

static void write_if_here(const struct source *s, unsigned number)
{
	const struct life *life = &s->lives->life[number];
	const struct life_input *failure = life_failure_before_arrival(life);
	const char *holder = failure ? failure->author : life->holder;
	if (!failure && !life_is_here(life))
		return;
	const bool is_own = strcmp(holder, s->member) == 0;
	if (!is_own && (!s->is_hub || failure || !life_is_ready(life)))
		return;
	struct source of_holder = *s;
	of_holder.member = holder;
	const struct life_input *arrival = life_arrival(life, holder);
	struct held h = {
		.class.state = life->state,
		.arrived_ms = arrival ? arrival->event->time_ms : 0,
		.class.unreceived = failure || !arrival,
		.class.in_repair = life_holds_user_files(life),
		.class.is_locked = life_locks(life, life->cycle_count) != 0,
		.class.is_broken = life_defects(life) != 0,
		.class.is_declared = life_is_declared(life),
		.class.holder = is_own ? 0 : held_hash_holder(holder),
	};
	write_life(&of_holder, number, life, failure ? failure : life_since(life), &h);
}

/* Whether the line is a hand-over to an intermediary, and the last one of a device that is away. */
static bool is_with_partner(const struct life *life, const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	if (life->state != STATE_DISTRIBUTED || e->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE)
		return false;
	return line == life_find_last(life, ANY_CYCLE, EVENT_KIND(MADE_AVAILABLE))
	       && e->made_available->recipient_type == TRAC__RECIPIENT_TYPE__INTERMEDIARY;
}

/* Sets the facts that decide whether the indicators count a hand-over. */
static void set_counting(const struct source *s, const struct life *life,
			 const struct hand_over *at, struct held *h)
{
	h->class.is_declared = at->declared_at >= 0;
	h->is_superseded = at->status == HAND_OVER_SUPERSEDED;
	while (!h->follows_sale && (at = hand_over_counted_before(life, at))) {
		const struct life_input *input = life->line[at->line].input;
		const Trac__MadeAvailable *b = input->event->made_available;
		h->follows_sale = b->mode == TRAC__MODE__SOLIDARITY_SALE;
		if (!b->has_mode && !h->hidden.log && strcmp(input->author, s->member) == 0)
			h->hidden = s->where(s->ctx, input);
	}
}

static void write_departures(const struct source *s, unsigned number)
{
	const struct life *life = &s->lives->life[number];
	for (struct departure d = { 0 }; life_next_departure(life, s->member, &d);) {
		struct held h = { .class.state = d.hand_over ? STATE_DISTRIBUTED : d.line->state,
				  .class.is_open_loan = d.is_open_loan,
				  .class.with_partner = is_with_partner(life, d.line),
				  .back = s->where(s->ctx, d.back ? d.back->input : NULL) };
		struct life until = *life;
		until.line_count = (unsigned)(d.line - life->line) + 1;
		until.data = d.data;
		if (d.hand_over)
			set_counting(s, life, d.hand_over, &h);
		held_set_way(&h, d.line->input->event);
		write_life(s, number, &until, d.line->input, &h);
	}
}

/* Lists each disk that must be dealt with, unless it is a loose part with a number. The row names
 * the device that the disk was in. */
static void write_disk_tasks(const struct source *s, const struct life *life)
{
	for (const struct disk_entry *d = life->disk; d < life->disk + life->disk_count; d++) {
		if (!disk_is_task(life, d) || (d->serial && d->place == DISK_REMOVED)
		    || strcmp(d->moved_by->author, s->member))
			continue;
		struct held h = { .class.state = STATE_RECEIVED, .class.type = HELD_DISK };
		h.since = h.lot = h.donor = s->where(s->ctx, d->moved_by);
		h.class.data = data_is_left(d->data) ? d->data : DATA_TO_ERASE;
		h.since_ms = d->moved_by->event->time_ms;
		set_lot(&h, d->moved_by);
		set_donor(&h, d->moved_by);
		if (h.since.log)
			held_write(&h, s->out);
	}
}

void held_take(const struct lives *l, const struct parts *p, const char *member, bool is_hub,
	       struct position (*where)(const void *ctx, const struct life_input *input),
	       const void *ctx, struct buffer *out)
{
	const struct source source = { l, p, member, is_hub, where, ctx, out };
	for (unsigned i = 0; i < l->count; i++) {
		write_if_here(&source, i);
		write_departures(&source, i);
		write_disk_tasks(&source, &l->life[i]);
	}
	for (unsigned i = 0; i < p->count; i++) {
		const struct part_life *part = &p->part[i];
		const bool is_disk = part->component == TRAC__COMPONENT__DISK && part->stay_count;
		const struct stay *last = is_disk ? &part->stay[part->stay_count - 1] : NULL;
		struct held h = { .class.state = STATE_RECEIVED, .class.type = HELD_DISK };
		if (!last || last->device >= 0 || !data_is_left(last->data)
		    || strcmp(last->holder, member))
			continue;
		h.since = h.lot = h.donor = where(ctx, last->from);
		h.class.data = last->data;
		h.since_ms = last->from->event->time_ms;
		set_lot(&h, last->from);
		set_donor(&h, last->from);
		strncpy(h.disk, part->said, TEXT_MAX);
		if (h.since.log)
			held_write(&h, out);
	}
}
