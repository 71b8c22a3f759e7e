/* Stamps the blocks with events that lack details, and computes what these details add. */
#include <string.h>

#include "proto/base/array.h"
#include "store/db/guard.h"
#include "store/derived/internal.h"

#define STAMP_SIZE 8

/* --- stamps --- */

uint64_t kept_block_of(struct position at)
{
	return (uint64_t)at.log << 32 | at.index >> KEPT_BLOCK_SHIFT;
}

/* The new stamp is a hash of the old one and of the cause, so that a store with another history,
 * such as a restored one, has other stamps. */
static void restamp(struct txn *t, struct position at, struct span cause, bool creates)
{
	uint8_t room[DEVICE_KEY] = { ROW_KEPT }, state[STAMP_SIZE + 4 + GUARD_SIZE] = { 0 };
	const struct span key = { room, sizeof room };
	struct span old;
	entry_key(room + 1, at.log, at.index >> KEPT_BLOCK_SHIFT << KEPT_BLOCK_SHIFT);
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

/* --- differences --- */

bool count_device_of(struct figures *g, struct txn *t, const struct figures_rules *rules,
		     struct position at, struct tally *out)
{
	if (!pass_find_device(&g->pass, t, at))
		return false;
	device_contribute(&g->pass.closure, t, rules, out);
	return true;
}

/* Visits what one event of the closure counts for by these rules. */
static void tell_event(const struct lookup_result *closure, struct txn *t,
		       const struct figures_rules *rules, struct position at,
		       figures_differ *differ, void *ctx, int sign)
{
	struct tally tally = { 0 };
	struct contribution c;
	device_contribute(closure, t, rules, &tally);
	for (unsigned i = 0; i < tally.count; i++) {
		if (position_compare(&tally.change[i].at, &at) == 0
		    && change_read(&tally.change[i], &c))
			differ(ctx, &c, sign);
	}
	tally_clear(&tally);
}

void figures_compare(struct figures *g, struct txn *t, const struct figures_rules *whole,
		     const struct position *at, unsigned count, figures_differ *differ, void *ctx)
{
	const struct lookup_result *closure = &g->pass.closure;
	for (unsigned i = 0; i < count; i++) {
		if (!pass_find_device(&g->pass, t, at[i]))
			continue;
		tell_event(closure, t, whole, at[i], differ, ctx, 1);
		tell_event(closure, t, &g->rules, at[i], differ, ctx, -1);
	}
}

unsigned kept_siblings(struct figures *g, struct txn *t, struct position at, struct position *out,
		       unsigned max)
{
	unsigned count = 0;
	if (!pass_find_device(&g->pass, t, at))
		return 0;
	for (unsigned i = 0; i < g->pass.closure.own_count && count < max; i++) {
		const struct lookup_event *e = &g->pass.closure.event[i];
		if (!e->is_context && e->event->has_kept && position_compare(&e->at, &at) != 0)
			out[count++] = e->at;
	}
	return count;
}

/* Details change only what their own event counts for, as in the sums that hubs receive. */
int figures_private_difference(struct figures *g, struct txn *t, const struct figures_rules *whole,
			       struct position at, struct tally *out, struct fault *f)
{
	struct tally device = { 0 };
	if (!count_device_of(g, t, whole, at, &device))
		return 0;
	const int rc = device_subtract_stored(&g->pass.closure, g->index, t, &device, f);
	for (unsigned i = 0; rc == 0 && i < device.count; i++) {
		if (position_compare(&device.change[i].at, &at) != 0)
			continue;
		ARRAY_MORE(out->change, out->count, out->room);
		out->change[out->count++] = device.change[i];
	}
	tally_clear(&device);
	return rc;
}
