/* Sums what private details add to the counters, and serializes the sums by month. */
#include <string.h>

#include "proto/base/array.h"
#include "proto/counting/counting.h"
#include "proto/wire/unpack.h"
#include "store/households/households.h"
#include "store/log/emptied.h"

#define BLOCK_ENTRIES (1u << KEPT_BLOCK_SHIFT)
#define LIST_MAX ((size_t)1 << 30)

static void append(struct tally *a, const struct cell_change *c)
{
	ARRAY_MORE(a->change, a->count, a->room);
	a->change[a->count++] = *c;
}

int kept_sums_add_block(struct tally *d, struct figures *g, struct txn *t,
			const struct figures_rules *whole, uint64_t block, struct fault *f)
{
	struct position at = { (uint32_t)(block >> 32), (block & UINT32_MAX) << KEPT_BLOCK_SHIFT };
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < BLOCK_ENTRIES; i++, at.index++) {
		Trac__Event *e = event_stored(t, at);
		if (e && e->has_kept)
			rc = figures_private_difference(g, t, whole, at, d, f);
		unpack_free(e);
	}
	if (rc == 0 && txn_failed(t))
		return fault_set(f, FAULT_IO, "cannot read the counters of the indicators");
	return rc;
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

void kept_sums_add_stated(struct tally *d, struct figures *g, struct txn *t,
			  const struct figures_rules *whole, struct position at, int sign)
{
	struct conversion v = { d, sign };
	figures_compare(g, t, whole, &at, 1, state_difference, &v);
}

int kept_sums_read(struct tally *d, struct span bytes, int sign, struct fault *f)
{
	struct reader r;
	reader_init(&r, bytes.data, bytes.size);
	const struct span added = read_span(&r, LIST_MAX), removed = read_span(&r, LIST_MAX);
	if (!r.failed && tally_read(d, added, sign) && tally_read(d, removed, -sign))
		return 0;
	return fault_set(f, FAULT_IO,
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
	struct tally part = { 0 };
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
	out->failed |= list.failed;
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

void kept_sums_select(const struct tally *d, int from_month, int to_month, struct tally *out)
{
	*out = select_months(d, from_month, to_month);
}
