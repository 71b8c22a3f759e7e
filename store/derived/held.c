/* Rows of devices that somebody holds. */
#include "store/derived/held.h"

#include <limits.h>
#include <string.h>

#include "proto/device/here.h"
#include "proto/device/specs.h"
#include "proto/device/step.h"
#include "store/db/guard.h"
#include "store/db/row.h"
#include "store/derived/held_list.h"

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

static void held_write(const struct held *h, const struct held_keys *keys, struct buffer *out)
{
	const size_t size = strlen(h->holder);
	write_u8(out, (uint8_t)h->state);
	write_u8(out, (uint8_t)h->data);
	write_u8(out, (uint8_t)h->type);
	write_u8(out, (uint8_t)(h->unreceived | h->in_repair << 1 | h->is_locked << 2
				| h->is_broken << 3));
	write_u64(out, (uint64_t)h->since_ms);
	write_u8(out, keys->is_lent);
	write_u8(out, (uint8_t)keys->disk_type);
	write_u64(out, (uint64_t)keys->memory_mb << 32 | keys->disk_mb);
	write_u64(out, (uint64_t)keys->arrived_ms);
	position_write(h->since, out);
	position_write(h->named, out);
	position_write(h->lot, out);
	write_u8(out, (uint8_t)size);
	write_bytes(out, h->holder, size);
	if (h->type == HELD_DISK) {
		write_u8(out, (uint8_t)strlen(h->disk));
		write_bytes(out, h->disk, strlen(h->disk));
	}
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

static struct held_keys keys_of(const struct lives *l, const struct parts *p, unsigned i,
				const struct held *h)
{
	const struct specs specs = life_specs(l, p, i);
	const struct life_input *loan = life_loan(&l->life[i]);
	const struct life_input *from = loan ? loan : life_arrival(&l->life[i], h->holder);
	const unsigned type = (unsigned)specs.disk_type;
	return (struct held_keys){
		.is_lent = loan != NULL,
		.memory_mb = millions(specs.memory_bytes),
		.disk_mb = millions(specs.disk_bytes),
		.disk_type = specs.has_no_disk ? HELD_NO_DISK : type < HELD_NO_DISK ? type : 0,
		.arrived_ms = from ? from->event->time_ms : h->since_ms,
	};
}

void held_take(const struct lives *l, const struct parts *p,
	       struct position (*where)(const void *ctx, const struct life_input *input),
	       const void *ctx, struct buffer *out)
{
	for (unsigned i = 0; i < l->count; i++) {
		const struct life *life = &l->life[i];
		const struct life_input *failure = failure_before_arrival(life);
		const struct life_input *since = failure ? failure : life_since(life);
		const struct life_input *loan = life_loan(life);
		const char *holder = failure ? failure->author : loan ? loan->author : life->holder;
		struct held h = {
			.state = life->state, .data = life->data,
			/* foreign events may say any number */
			.type = (unsigned)life->type < HELD_DISK ? (unsigned)life->type : 0u,
			.since = where(ctx, since),
			.named = where(ctx, life_identified(life)),
			.lot = where(ctx, life_lot(life)),
			.unreceived = failure || !life_arrival(life, holder),
			.in_repair = life_holds_user_files(life),
			.is_locked = life_locks(life, life->cycle_count) != 0,
			.is_broken = life_is_broken(life),
		};
		if (!(failure || loan || life_is_here(life)) || h.since.log == 0)
			continue;
		h.since_ms = since->event->time_ms;
		memcpy(h.holder, holder, strnlen(holder, MEMBER_NAME_MAX));
		const struct held_keys keys = keys_of(l, p, i, &h);
		held_write(&h, &keys, out);
	}
	for (unsigned i = 0; i < p->count; i++) {
		const struct part_life *part = &p->part[i];
		const bool is_disk = part->component == TRAC__COMPONENT__DISK && part->stay_count;
		const struct stay *last = is_disk ? &part->stay[part->stay_count - 1] : NULL;
		struct held h = { .state = STATE_RECEIVED, .type = HELD_DISK };
		if (!last || last->device >= 0 || !data_is_left(last->data) || !*last->holder)
			continue;
		h.since = h.lot = where(ctx, last->from);
		h.data = last->data;
		h.since_ms = last->from->event->time_ms;
		memcpy(h.holder, last->holder, sizeof h.holder);
		strncpy(h.disk, part->said, TEXT_MAX);
		if (h.since.log)
			held_write(&h, &(struct held_keys){ 0 }, out);
	}
}

/* Takes the first life off a row. false: it is damaged. */
static bool held_read(struct span *row, struct held *out, struct held_keys *keys)
{
	struct reader r;
	reader_init(&r, row->data, row->size);
	*out = (struct held){ .state = read_u8(&r) };
	out->data = read_u8(&r);
	out->type = read_u8(&r);
	const unsigned flags = read_u8(&r);
	out->unreceived = flags & 1;
	out->in_repair = flags & 2;
	out->is_locked = flags & 4;
	out->is_broken = flags & 8;
	out->since_ms = (int64_t)read_u64(&r);
	keys->is_lent = read_u8(&r);
	keys->disk_type = read_u8(&r);
	const uint64_t sizes = read_u64(&r);
	keys->memory_mb = (uint32_t)(sizes >> 32);
	keys->disk_mb = (uint32_t)sizes;
	keys->arrived_ms = (int64_t)read_u64(&r);
	out->since = position_read(&r);
	out->named = position_read(&r);
	out->lot = position_read(&r);
	const size_t size = read_u8(&r);
	const uint8_t *holder = size < sizeof out->holder ? read_bytes(&r, size) : NULL;
	if (!holder || r.failed || out->state > STATE_LOST || out->data > DATA_FAILED)
		return false;
	memcpy(out->holder, holder, size);
	const size_t named = out->type == HELD_DISK ? read_u8(&r) : 0;
	const uint8_t *disk = named < sizeof out->disk ? read_bytes(&r, named) : NULL;
	if (r.failed || (named && !disk))
		return false;
	if (named)
		memcpy(out->disk, disk, named);
	*row = (struct span){ r.data, r.left };
	return true;
}

void held_put(struct txn *t, struct span key, struct buffer *lives)
{
	static const uint8_t guard[GUARD_SIZE];
	write_bytes(lives, guard, sizeof guard);
	if (lives->failed)
		return;
	txn_put(t, TABLE_DEVICES, key, guard_put(key, lives->data, lives->used - GUARD_SIZE));
}

bool held_is_whole(struct span key, struct span row)
{
	struct held h;
	struct held_keys keys;
	if (!guard_is_good(key, row))
		return false;
	for (row = guard_cut(row); row.size > 0;) {
		if (!held_read(&row, &h, &keys))
			return false;
	}
	return true;
}

/* Returns the number of lives in the row; -1: it is damaged. */
static int visit_row(struct span row, held_list_visit *visit, void *ctx)
{
	struct held h;
	struct held_keys keys;
	int count = 0;
	for (; row.size > 0; count++) {
		if (!held_read(&row, &h, &keys))
			return -1;
		visit(ctx, &h, &keys);
	}
	return count;
}

static int visit_rows(struct txn *t, unsigned most, struct counted_place *from,
		      held_list_visit *visit, void *ctx, struct fault *f)
{
	const struct counted_place start = *from;
	const struct span held = { (const uint8_t *)"s", 1 }, after = { start.key, start.size };
	struct span key, row;
	struct walk walk;
	unsigned seen = 0;
	int count = 0;
	from->size = 0;
	walk_from(&walk, t, TABLE_DEVICES, held, start.size ? after : held);
	while (count >= 0 && walk_next(&walk, &key, &row)) {
		if (seen >= most) {
			from->size = key.size < sizeof from->key ? key.size : sizeof from->key;
			memcpy(from->key, key.data, from->size);
			break;
		}
		count = visit_row(guard_cut(row), visit, ctx);
		seen += 1 + (unsigned)count;
	}
	walk_end(&walk);
	return count >= 0 && !txn_failed(t) ? 0 :
	       fault_set(f, FAULT_IO, "the list of devices is damaged: run "
			 "'trac store check --rebuild'");
}

struct stock_visitor {
	held_visit *visit;
	void *ctx;
};

static void visit_unless_lent(void *ctx, const struct held *h, const struct held_keys *keys)
{
	const struct stock_visitor *to = ctx;
	if (!keys->is_lent)
		to->visit(to->ctx, h);
}

int held_part(struct txn *t, unsigned most, struct counted_place *from, held_visit *visit,
	      void *ctx, struct fault *f)
{
	return visit_rows(t, most, from, visit_unless_lent, &(struct stock_visitor){ visit, ctx },
			  f);
}

int held_list(struct txn *t, held_list_visit *visit, void *ctx, struct fault *f)
{
	return visit_rows(t, UINT_MAX, &(struct counted_place){ 0 }, visit, ctx, f);
}
