/* Maintains and reads the counters and indexes of the stock. */
#include "store/stock/stock.h"

#include <stdlib.h>
#include <string.h>

#include "store/db/guard.h"
#include "store/db/row.h"

#define KEY_MAX (2 + HELD_CLASS_SIZE + 1 + HELD_SORT_SIZE + HELD_PLACE_SIZE)

struct key {
	size_t size;
	uint8_t bytes[KEY_MAX];
};

static int set_damaged(struct fault *f)
{
	return fault_set(f, FAULT_IO, "the list of devices is damaged: run 'trac store repair'");
}

static void fail(struct txn *t)
{
	struct fault f;
	set_damaged(&f);
	txn_fail(t, &f);
}

int held_check_read(struct txn *t, struct fault *f)
{
	return txn_failed(t) ? set_damaged(f) : 0;
}

/* --- keys --- */

static struct span span_of_key(const struct key *k)
{
	return (struct span){ k->bytes, k->size };
}

static uint8_t *extend(struct key *k, size_t size)
{
	k->size += size;
	return k->bytes + k->size - size;
}

static bool has_prefix(struct span key, const struct key *prefix)
{
	return key.size >= prefix->size && !memcmp(key.data, prefix->bytes, prefix->size);
}

static void put_time(uint8_t *to, int64_t ms)
{
	put_u64(to, (uint64_t)ms ^ UINT64_C(1) << 63);
}

struct held_key held_key_of(enum held_order order, const struct held *h)
{
	const char *text = order == HELD_BY_MODEL    ? h->model
			   : order == HELD_BY_SERIAL ? h->serial
						     : NULL;
	const bool is_by_arrival = order >= HELD_BY_ARRIVAL && order <= HELD_BY_SERIAL;
	struct held_key k = { .lacks_value = text ? !*text
						  : order == HELD_BY_DISK && !held_knows_disk(h) };
	if (text)
		memcpy(k.value, text, strnlen(text, HELD_SORT_SIZE - 1));
	if (order == HELD_BY_DISK)
		put_u32(k.value, h->disk_mb);
	put_time(k.place, is_by_arrival ? h->arrived_ms : h->since_ms);
	entry_key(k.place + 8, h->since.log, h->since.index);
	k.place[16] = (uint8_t)(h->number >> 8);
	k.place[17] = (uint8_t)h->number;
	return k;
}

static void add_text(struct key *k, const char *text)
{
	const size_t size = strnlen(text, HELD_SORT_SIZE - 1);
	memcpy(extend(k, size), text, size);
	*extend(k, 1) = 0;
}

static struct key counter_key(const struct held *h)
{
	struct key k = { 1, { ROW_STOCK_CLASS } };
	held_class_write(h, extend(&k, HELD_CLASS_SIZE));
	return k;
}

static struct key range_key(enum held_order order, const struct held *like, bool lacks_value)
{
	struct key k = { 2, { ROW_STOCK_ORDER, (uint8_t)order } };
	if (order < HELD_BY_SERIAL)
		held_class_write(like, extend(&k, HELD_CLASS_SIZE));
	*extend(&k, 1) = lacks_value;
	if (order >= HELD_BY_LOT)
		put_u64(extend(&k, 8), order == HELD_BY_LOT ? like->lot_hash : like->company_hash);
	return k;
}

static void add_sort_key(struct key *k, enum held_order order, const struct held_key *sort)
{
	if (order == HELD_BY_MODEL || order == HELD_BY_SERIAL)
		add_text(k, (const char *)sort->value);
	if (order == HELD_BY_DISK)
		memcpy(extend(k, 4), sort->value, 4);
	memcpy(extend(k, HELD_PLACE_SIZE), sort->place, HELD_PLACE_SIZE);
}

static struct key index_key(enum held_order order, const struct held *h)
{
	const struct held_key sort = held_key_of(order, h);
	struct key k = range_key(order, h, sort.lacks_value);
	add_sort_key(&k, order, &sort);
	return k;
}

/* --- writing --- */

static void change_count(struct txn *t, const struct held *h, bool is_added)
{
	const struct key k = counter_key(h);
	uint8_t value[16];
	struct span old;
	const bool exists = txn_get(t, TABLE_DEVICES, span_of_key(&k), &old)
			    && old.size == sizeof value;
	const uint64_t count = exists ? get_u64(old.data) : 0;
	const uint64_t cents = exists ? get_u64(old.data + 8) : 0;
	put_u64(value, is_added ? count + 1 : count - 1);
	put_u64(value + 8, is_added ? cents + h->price_cents : cents - h->price_cents);
	if (is_added || count > 1)
		txn_put(t, TABLE_DEVICES, span_of_key(&k), (struct span){ value, sizeof value });
	else if (count == 1)
		txn_delete(t, TABLE_DEVICES, span_of_key(&k));
	else
		fail(t);
}

/* `lives` must not point into the store. */
static void change_indexes(struct txn *t, struct span device, struct span lives, bool is_added)
{
	struct held h;
	for (unsigned number = 0; lives.size > 0; number++) {
		if (!held_read(&lives, number, &h)) {
			fail(t);
			return;
		}
		change_count(t, &h, is_added);
		for (enum held_order order = 0; order < HELD_ORDERS; order++) {
			const struct key k = index_key(order, &h);
			if (is_added)
				txn_put(t, TABLE_DEVICES, span_of_key(&k), device);
			else
				txn_delete(t, TABLE_DEVICES, span_of_key(&k));
		}
	}
}

void held_put(struct txn *t, struct span key, struct buffer *lives)
{
	const size_t size = lives->used;
	write_u64(lives, 0);
	if (lives->failed)
		return;
	txn_put(t, TABLE_DEVICES, key, guard_put(key, lives->data, size));
	change_indexes(t, key, (struct span){ lives->data, size }, true);
}

void held_remove(struct txn *t, struct span key)
{
	struct span row;
	if (!txn_get(t, TABLE_DEVICES, key, &row))
		return;
	uint8_t *copy = malloc(row.size + 1);
	memcpy(copy, row.data, row.size);
	change_indexes(t, key, guard_cut((struct span){ copy, row.size }), false);
	txn_delete(t, TABLE_DEVICES, key);
	free(copy);
}

/* --- reading --- */

void held_each_class(struct txn *t, held_class_visit *visit, void *ctx)
{
	struct span key, value;
	struct held class;
	struct walk w;
	walk_begin(&w, t, TABLE_DEVICES, ROW_PREFIX(ROW_STOCK_CLASS));
	while (walk_next(&w, &key, &value)) {
		if (key.size == 1 + HELD_CLASS_SIZE && value.size == 16
		    && held_class_read(key.data + 1, &class))
			visit(ctx, &class, get_u64(value.data), get_u64(value.data + 8));
		else
			fail(t);
	}
	walk_end(&w);
}

bool held_get(struct txn *t, const uint8_t row[DEVICE_KEY], unsigned number, struct held *out)
{
	struct span lives;
	bool is_read = txn_get(t, TABLE_DEVICES, (struct span){ row, DEVICE_KEY }, &lives);
	if (is_read)
		lives = guard_cut(lives);
	for (unsigned i = 0; is_read && i <= number; i++)
		is_read = held_read(&lives, i, out);
	memcpy(out->row, row, DEVICE_KEY);
	if (!is_read)
		fail(t);
	return is_read;
}

static bool read_indexed(struct txn *t, struct row entry, struct held *out)
{
	const uint8_t *end = entry.key.data + entry.key.size;
	if (entry.key.size > HELD_PLACE_SIZE && entry.key.size <= KEY_MAX
	    && entry.value.size == DEVICE_KEY)
		return held_get(t, entry.value.data, (unsigned)end[-2] << 8 | end[-1], out);
	fail(t);
	return false;
}

/* No key is a prefix of another, so no key lies between a key and its decrement. */
static void decrement(struct key *k)
{
	for (size_t i = k->size; i > 0 && k->bytes[i - 1]-- == 0; i--)
		continue;
}

/* Visits the rows with this prefix. Returns false if the walk was ended early. */
static bool walk_prefix(struct txn *t, const struct key *prefix, const struct held_range *r,
			held_visit *visit, void *ctx)
{
	struct key at = *prefix;
	struct row below, above;
	struct held h;
	if (r->after)
		add_sort_key(&at, r->order, r->after);
	else if (r->is_descending)
		memset(extend(&at, KEY_MAX - prefix->size), 0xff, KEY_MAX - prefix->size);
	if (r->after && r->is_descending)
		decrement(&at);
	for (;;) {
		txn_around(t, TABLE_DEVICES, span_of_key(&at), &below, &above);
		const struct row next = r->is_descending ? below : above;
		if (!has_prefix(next.key, prefix))
			return true;
		if (!read_indexed(t, next, &h) || !visit(ctx, &h))
			return false;
		at.size = next.key.size;
		memcpy(at.bytes, next.key.data, at.size);
		if (r->is_descending)
			decrement(&at);
	}
}

void held_walk(struct txn *t, const struct held_range *r, held_visit *visit, void *ctx)
{
	const struct key known = range_key(r->order, r->like, false);
	const struct key unknown = range_key(r->order, r->like, true);
	struct held_range rest = *r;
	if (!r->after || !r->after->lacks_value) {
		if (!walk_prefix(t, &known, r, visit, ctx))
			return;
		rest.after = NULL;
	}
	walk_prefix(t, &unknown, &rest, visit, ctx);
}

struct search {
	const char *serial;
	held_visit *visit;
	void *ctx;
};

/* The key has only the beginning of a long identifier. */
static bool visit_if_equal(void *ctx, const struct held *h)
{
	const struct search *s = ctx;
	return strcmp(h->serial, s->serial) != 0 || s->visit(s->ctx, h);
}

void held_each_named(struct txn *t, const char *serial, held_visit *visit, void *ctx)
{
	const struct held_range r = { .order = HELD_BY_SERIAL };
	struct key prefix = range_key(r.order, NULL, false);
	add_text(&prefix, serial);
	walk_prefix(t, &prefix, &r, visit_if_equal, &(struct search){ serial, visit, ctx });
}

static uint64_t count_rest(struct walk *w)
{
	struct span key, value;
	uint64_t count = 0;
	while (walk_next(w, &key, &value))
		count++;
	walk_end(w);
	return count;
}

uint64_t held_count_from(struct txn *t, const struct held *class, int64_t from_ms)
{
	const struct key prefix = range_key(HELD_BY_SINCE, class, false);
	struct key from = prefix;
	struct walk w;
	put_time(extend(&from, 8), from_ms);
	walk_from(&w, t, TABLE_DEVICES, span_of_key(&prefix), span_of_key(&from));
	return count_rest(&w);
}

/* --- checking --- */

/* Equal sets of classes have equal sums of hashes. */
struct sums {
	uint64_t devices, of_devices, of_counters;
};

static uint64_t hash_key(struct span key)
{
	return hash_number(hash_data(key.data, key.size)) | 1;
}

static bool is_indexed(struct txn *t, struct span device, const struct held *h)
{
	struct span value;
	for (enum held_order order = 0; order < HELD_ORDERS; order++) {
		const struct key k = index_key(order, h);
		if (!txn_get(t, TABLE_DEVICES, span_of_key(&k), &value)
		    || !span_equal(value, device))
			return false;
	}
	return true;
}

static bool add_row(struct txn *t, struct span key, struct span row, struct sums *s)
{
	struct span lives = guard_cut(row);
	struct held h;
	for (unsigned number = 0; lives.size > 0; number++) {
		if (!held_read(&lives, number, &h) || !is_indexed(t, key, &h))
			return false;
		const struct key counter = counter_key(&h);
		s->devices++;
		s->of_devices += hash_key(span_of_key(&counter))
				 * (1 + 2 * (uint64_t)h.price_cents);
	}
	return guard_is_good(key, row);
}

bool held_is_whole(struct txn *t)
{
	struct sums s = { 0 };
	struct span key, value;
	struct walk w;
	bool is_whole = true;
	walk_begin(&w, t, TABLE_DEVICES, ROW_PREFIX(ROW_STOCK));
	while (is_whole && walk_next(&w, &key, &value))
		is_whole = add_row(t, key, value, &s);
	walk_end(&w);
	walk_begin(&w, t, TABLE_DEVICES, ROW_PREFIX(ROW_STOCK_CLASS));
	while (is_whole && walk_next(&w, &key, &value)) {
		is_whole = value.size == 16;
		if (is_whole)
			s.of_counters += hash_key(key)
					 * (get_u64(value.data) + 2 * get_u64(value.data + 8));
	}
	walk_end(&w);
	walk_begin(&w, t, TABLE_DEVICES, ROW_PREFIX(ROW_STOCK_ORDER));
	return count_rest(&w) == s.devices * HELD_ORDERS && is_whole
	       && s.of_counters == s.of_devices;
}
