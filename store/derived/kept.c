/* Stamps the blocks with events that lack details, and computes what these details add. */
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/counting/counting.h"
#include "proto/wire/unpack.h"
#include "store/db/guard.h"
#include "store/derived/internal.h"
#include "store/log/emptied.h"

#define BLOCK_SHIFT 8
#define BLOCK_ENTRIES (1u << BLOCK_SHIFT)
#define STAMP_SIZE 8
#define LIST_MAX ((size_t)1 << 30)

/* --- stamps --- */

uint64_t kept_block_of(struct position at)
{
	return (uint64_t)at.log << 32 | at.index >> BLOCK_SHIFT;
}

/* The new stamp is a hash of the old one and of the cause, so that a store with another history,
 * such as a restored one, has other stamps. */
static void restamp(struct txn *t, struct position at, struct span cause, bool creates)
{
	uint8_t room[DEVICE_KEY] = { ROW_KEPT }, state[STAMP_SIZE + 4 + GUARD_SIZE] = { 0 };
	const struct span key = { room, sizeof room };
	struct span old;
	entry_key(room + 1, at.log, at.index >> BLOCK_SHIFT << BLOCK_SHIFT);
	if (txn_get(t, TABLE_DEVICES, key, &old) && old.size == STAMP_SIZE)
		memcpy(state, old.data, STAMP_SIZE);
	else if (!creates)
		return;
	put_u32(state + STAMP_SIZE, FOLD_ROWS);
	guard_put(cause, state, STAMP_SIZE + 4);
	txn_put(t, TABLE_DEVICES, key, (struct span){ state + STAMP_SIZE + 4, STAMP_SIZE });
}

void kept_note_device(struct txn *t, const struct lookup_result *c, struct span row)
{
	uint8_t bytes[EVENT_ID_SIZE + 4 + GUARD_SIZE] = { 0 };
	const struct span cause = { bytes, sizeof bytes };
	put_u32(bytes + EVENT_ID_SIZE, c->count);
	if (row.size >= GUARD_SIZE)
		memcpy(bytes + EVENT_ID_SIZE + 4, row.data + row.size - GUARD_SIZE, GUARD_SIZE);
	for (unsigned i = 0; i < c->own_count; i++) {
		const struct lookup_event *d = &c->event[i];
		if (d->is_context || !d->event->has_kept)
			continue;
		memset(bytes, 0, EVENT_ID_SIZE);
		if (d->event->has_id && d->event->id.len == EVENT_ID_SIZE)
			memcpy(bytes, d->event->id.data, EVENT_ID_SIZE);
		restamp(t, d->at, cause, true);
		if (d->event->has_erases) /* a copy counts in place of an emptied entry */
			restamp(t, (struct position){ d->at.log, d->event->erases }, cause, false);
	}
}

void kept_note_removed(struct txn *t, const struct tally *removed)
{
	for (unsigned i = 0; i < removed->count; i++) {
		const struct cell_change *c = &removed->change[i];
		restamp(t, c->at, (struct span){ c->key, c->size }, false);
	}
}

void kept_blocks(struct txn *t, uint32_t log, kept_visit *visit, void *ctx)
{
	uint8_t prefix[4];
	struct span key, stamp;
	struct walk w;
	walk_begin(&w, t, TABLE_DEVICES, log_key(prefix, ROW_KEPT, log));
	while (walk_next(&w, &key, &stamp)) {
		if (key.size != DEVICE_KEY || stamp.size != STAMP_SIZE)
			continue;
		const struct position first = { log, get_u40(key.data + sizeof prefix) };
		visit(ctx, kept_block_of(first), get_u64(stamp.data) | 1);
	}
	walk_end(&w);
}

/* --- sums --- */

static int no_memory(struct fault *f)
{
	return fault_set(f, FAULT_FULL, "not enough memory to count hand-overs");
}

static void append(struct tally *a, const struct cell_change *c)
{
	if (ARRAY_MORE(a->change, a->count, a->room))
		a->change[a->count++] = *c;
	else
		a->failed = true;
}

/* Details change only what their own event counts for, as in the sums that hubs receive. */
static int add_event(struct tally *d, struct figures *g, struct txn *t,
		     const struct figures_rules *whole, struct position at, struct fault *f)
{
	struct tally device = { 0 };
	int rc = count_device_of(g, t, whole, at, &device, f);
	if (rc > 0)
		rc = device_subtract_stored(&g->closure, g->index, t, &device, f);
	for (unsigned i = 0; rc == 0 && i < device.count; i++) {
		if (device.change[i].at.log == at.log && device.change[i].at.index == at.index)
			append(d, &device.change[i]);
	}
	d->failed |= device.failed;
	tally_clear(&device);
	return rc;
}

int kept_sums_add_block(struct tally *d, struct figures *g, struct txn *t,
			const struct figures_rules *whole, uint64_t block, struct fault *f)
{
	struct position at = { (uint32_t)(block >> 32), (block & UINT32_MAX) << BLOCK_SHIFT };
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < BLOCK_ENTRIES; i++, at.index++) {
		Trac__Event *e = event_stored(t, at);
		if (e && e->has_kept)
			rc = add_event(d, g, t, whole, at, f);
		unpack_free(e);
	}
	if (rc == 0 && txn_failed(t))
		return fault_set(f, FAULT_IO, "cannot read the counters of the indicators");
	return rc == 0 && d->failed ? no_memory(f) : rc;
}

struct conversion {
	struct tally *to;
	int sign;
};

static void add_stated(void *ctx, const struct contribution *c)
{
	const struct conversion *v = ctx;
	tally_add(v->to, c, (struct position){ 0, 0 }, v->sign);
}

static void state_difference(void *ctx, const struct contribution *c, int sign)
{
	stated_convert(c, sign, &(struct contribution_sink){ .add = add_stated, .ctx = ctx });
}

int kept_sums_add_stated(struct tally *d, struct figures *g, struct txn *t,
			 const struct figures_rules *whole, struct position at, int sign,
			 struct fault *f)
{
	struct conversion v = { d, sign };
	const int rc = figures_compare(g, t, whole, &at, 1, state_difference, &v, f);
	return rc == 0 && d->failed ? no_memory(f) : rc;
}

int kept_sums_read(struct tally *d, struct span bytes, int sign, struct fault *f)
{
	struct reader r;
	reader_init(&r, bytes.data, bytes.size);
	const struct span added = read_span(&r, LIST_MAX), removed = read_span(&r, LIST_MAX);
	if (!r.failed && tally_read(d, added, sign) && tally_read(d, removed, -sign))
		return 0;
	return d->failed ? no_memory(f)
			 : fault_set(f, FAULT_IO,
				     "cannot read the counters of the "
				     "indicators");
}

static int month_of(const struct cell_change *c)
{
	return c->key[1] << 8 | c->key[2];
}

/* Copies the changes of some months, sorted by cell. */
static struct tally select_months(const struct tally *d, int from, int to)
{
	struct tally part = { .failed = d->failed };
	for (unsigned i = 0; i < d->count; i++) {
		const struct cell_change *c = &d->change[i];
		if (month_of(c) >= from && month_of(c) <= to)
			append(&part, c);
	}
	tally_sort(&part);
	return part;
}

static bool is_same_cell(const struct cell_change *a, const struct cell_change *b)
{
	return a->size == b->size && !memcmp(a->key, b->key, a->size);
}

/* Writes by how much each cell rises (sign 1) or falls (-1). The sums name no event. */
static void write_sums(const struct tally *sorted, int sign, struct buffer *out)
{
	struct tally sums = { 0 };
	struct buffer list = { .max = LIST_MAX };
	for (unsigned i = 0; i < sorted->count;) {
		struct cell_change sum = sorted->change[i];
		int64_t number = 0, amount = 0;
		for (; i < sorted->count && is_same_cell(&sum, &sorted->change[i]); i++) {
			const struct cell_change *c = &sorted->change[i];
			number += c->sign == sign ? (int64_t)c->number : -(int64_t)c->number;
			amount += c->sign == sign ? (int64_t)c->amount : -(int64_t)c->amount;
		}
		sum.sign = 1;
		sum.at = (struct position){ 0, 0 };
		sum.number = number > 0 ? (uint64_t)number : 0;
		sum.amount = amount > 0 ? (uint64_t)amount : 0;
		if (sum.number || sum.amount)
			append(&sums, &sum);
	}
	tally_write(&sums, &list);
	write_span(out, (struct span){ list.data, list.used });
	out->failed |= sorted->failed || sums.failed || list.failed;
	buffer_clear(&list);
	tally_clear(&sums);
}

void kept_sums_write(const struct tally *d, int month, struct buffer *out)
{
	struct tally part = select_months(d, month, month < 0 ? UINT16_MAX : month);
	write_sums(&part, 1, out);
	write_sums(&part, -1, out);
	tally_clear(&part);
}

int kept_sums_next_month(const struct tally *d, int after)
{
	int next = -1;
	for (unsigned i = 0; i < d->count; i++) {
		const int month = month_of(&d->change[i]);
		if (month > after && (next < 0 || month < next))
			next = month;
	}
	return next;
}

int kept_sums_select(const struct tally *d, int from_month, int to_month, struct tally *out,
		     struct fault *f)
{
	*out = select_months(d, from_month, to_month);
	return out->failed ? no_memory(f) : 0;
}
