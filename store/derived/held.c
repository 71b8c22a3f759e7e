/* Computes, writes and reads the rows of the stock. */
#include "store/derived/held.h"

#include <stdio.h>
#include <string.h>

#include "proto/device/here.h"
#include "proto/device/specs.h"
#include "proto/device/step.h"
#include "proto/event/erases.h"
#include "proto/event/name.h"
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

uint64_t held_hash_lot(const char *lot)
{
	char scope[TEXT_MAX + 1];
	struct hash hash;
	ident_scope(lot, scope);
	hash_bytes(scope, strlen(scope), &hash);
	return get_u64(hash.b);
}

bool held_knows_disk(const struct held *h)
{
	return h->disk_mb || h->disk_type == HELD_NO_DISK;
}

void held_class_write(const struct held *h, uint8_t out[HELD_CLASS_SIZE])
{
	out[0] = (uint8_t)h->state;
	out[1] = (uint8_t)h->data;
	out[2] = (uint8_t)h->type;
	out[3] = (uint8_t)(h->unreceived | h->in_repair << 1 | h->is_locked << 2
			   | h->is_broken << 3 | h->is_lent << 4 | h->has_code << 5);
	out[4] = (uint8_t)h->disk_type;
	put_u32(out + 5, h->memory_mb);
}

bool held_class_read(const uint8_t bytes[HELD_CLASS_SIZE], struct held *out)
{
	const unsigned flags = bytes[3];
	*out = (struct held){
		.state = bytes[0], .data = bytes[1], .type = bytes[2],
		.unreceived = flags & 1, .in_repair = flags & 2, .is_locked = flags & 4,
		.is_broken = flags & 8, .is_lent = flags & 16, .has_code = flags & 32,
		.disk_type = bytes[4], .memory_mb = get_u32(bytes + 5),
	};
	return out->state <= STATE_LOST && out->data <= DATA_FAILED;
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
	text_read(&r, out->model, sizeof out->model);
	text_read(&r, out->serial, sizeof out->serial);
	text_read(&r, out->disk, sizeof out->disk);
	*row = (struct span){ r.data, r.left };
	return !r.failed;
}

/* The failed wipe of a device whose arrival nobody has recorded; else NULL. Whoever tried to wipe
 * it has the device, and must not lose sight of it. */
static const struct life_input *failure_before_arrival(const struct life *l)
{
	if (l->data != DATA_FAILED || (l->state != STATE_UNKNOWN && l->state != STATE_ANNOUNCED))
		return NULL;
	for (unsigned i = l->line_count; i-- > 0 && l->line[i].state == l->state;) {
		const struct life_input *at = l->line[i].input;
		if (line_counts(&l->line[i])
		    && at->event->body_case == TRAC__EVENT__BODY_DATA_ERASED)
			return at;
	}
	return NULL;
}

static uint32_t millions(uint64_t bytes)
{
	return bytes / 1000000 < UINT32_MAX ? (uint32_t)(bytes / 1000000) : UINT32_MAX;
}

static void set_specs(struct held *h, struct specs specs)
{
	const unsigned type = (unsigned)specs.disk_type;
	h->memory_mb = millions(specs.memory_bytes);
	h->disk_mb = millions(specs.disk_bytes);
	h->disk_type = specs.has_no_disk ? HELD_NO_DISK : type < HELD_NO_DISK ? type : 0;
}

/* named: the event at h->named, or NULL. */
static void set_names(struct held *h, const Trac__Event *named, const Trac__Event *since)
{
	char model[TEXT_MAX + 1] = "", folded[NAME_FOLDED_SIZE];
	const char *device = named && event_device(named) ? event_device(named)
							  : event_device(since);
	if (named)
		event_model_name(named, model);
	name_fold(model, folded);
	snprintf(h->model, sizeof h->model, "%.*s", HELD_SORT_SIZE - 1, folded);
	ident_query(device ? device : "", h->serial);
	h->has_code = device && alias_is(device);
}

/* at: the event at h->lot. */
static void set_lot(struct held *h, const struct life_input *at)
{
	h->lot_hash = held_hash_lot(h->lot.log && at->event->lot ? at->event->lot : "");
}

void held_take(const struct lives *l, const struct parts *p, const char *member,
	       struct position (*where)(const void *ctx, const struct life_input *input),
	       const void *ctx, struct buffer *out)
{
	for (unsigned i = 0; i < l->count; i++) {
		const struct life *life = &l->life[i];
		const struct life_input *failure = failure_before_arrival(life);
		const struct life_input *since = failure ? failure : life_since(life);
		const struct life_input *loan = life_loan(life);
		const char *holder = failure ? failure->author : loan ? loan->author : life->holder;
		if (!(failure || loan || life_is_here(life)) || strcmp(holder, member))
			continue;
		const struct life_input *arrival = life_arrival(life, holder);
		struct held h = {
			.state = life->state, .data = life->data,
			/* foreign events may say any number */
			.type = (unsigned)life->type < HELD_DISK ? (unsigned)life->type : 0u,
			.since = where(ctx, since),
			.named = where(ctx, life_identified(life)),
			.lot = where(ctx, life_lot(life)),
			.unreceived = failure || !arrival,
			.is_lent = loan != NULL,
			.in_repair = life_holds_user_files(life),
			.is_locked = life_locks(life, life->cycle_count) != 0,
			.is_broken = life_is_broken(life),
		};
		if (h.since.log == 0)
			continue;
		h.since_ms = since->event->time_ms;
		h.arrived_ms = (loan ? loan : arrival ? arrival : since)->event->time_ms;
		set_specs(&h, life_specs(l, p, i));
		set_names(&h, h.named.log ? life_identified(life)->event : NULL, since->event);
		set_lot(&h, life_lot(life));
		held_write(&h, out);
	}
	for (unsigned i = 0; i < p->count; i++) {
		const struct part_life *part = &p->part[i];
		const bool is_disk = part->component == TRAC__COMPONENT__DISK && part->stay_count;
		const struct stay *last = is_disk ? &part->stay[part->stay_count - 1] : NULL;
		struct held h = { .state = STATE_RECEIVED, .type = HELD_DISK };
		if (!last || last->device >= 0 || !data_is_left(last->data)
		    || strcmp(last->holder, member))
			continue;
		h.since = h.lot = where(ctx, last->from);
		h.data = last->data;
		h.since_ms = last->from->event->time_ms;
		set_lot(&h, last->from);
		strncpy(h.disk, part->said, TEXT_MAX);
		if (h.since.log)
			held_write(&h, out);
	}
}
