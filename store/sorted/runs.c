/* The list of runs. */
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "store/db/guard.h"
#include "store/db/row.h"
#include "store/sorted/run.h"

#define RUN_ROW 29

struct span run_row(uint8_t to[4 + SORTED_MAX], uint32_t id, struct span string)
{
	put_u32(to, id);
	memcpy(to + 4, string.data, string.size);
	return (struct span){ to, 4 + string.size };
}

static struct span list_row(uint8_t to[8], uint32_t id)
{
	put_u32(to, 0);
	put_u32(to + 4, id);
	return (struct span){ to, 8 };
}

/* --- numbers --- */

struct list_head {
	uint32_t next;
	uint64_t version;
};

static struct list_head head_read(struct txn *t)
{
	uint8_t key[8];
	struct span v;
	if (!txn_get(t, TABLE_SORTED, list_row(key, 0), &v) || v.size != 12)
		return (struct list_head){ 1, 0 };
	return (struct list_head){ get_u32(v.data), get_u64(v.data + 4) };
}

static void head_write(struct txn *t, struct list_head h)
{
	uint8_t key[8], value[12];
	put_u32(value, h.next);
	put_u64(value + 4, h.version);
	txn_put(t, TABLE_SORTED, list_row(key, 0), (struct span){ value, sizeof value });
}

uint32_t run_number(struct txn *t)
{
	struct list_head h = head_read(t);
	h.next++;
	head_write(t, h);
	return h.next - 1;
}

static void list_changed(struct txn *t)
{
	struct list_head h = head_read(t);
	h.version++;
	head_write(t, h);
}

/* --- rows --- */

void run_publish(struct txn *t, const struct run *r)
{
	uint8_t key[8], value[RUN_ROW + GUARD_SIZE];
	const struct span k = list_row(key, r->id);
	value[0] = r->level;
	put_u32(value + 1, r->filters);
	put_u64(value + 5, r->keys);
	put_u64(value + 13, r->low);
	put_u64(value + 21, r->high);
	txn_put(t, TABLE_SORTED, k, guard_put(k, value, RUN_ROW));
	list_changed(t);
}

void run_retire(struct txn *t, uint32_t id)
{
	uint8_t key[8];
	txn_delete(t, TABLE_SORTED, list_row(key, id));
	list_changed(t);
}

static struct run run_from(struct span key, struct span v)
{
	return (struct run){
		.id = get_u32(key.data + 4), .level = v.data[0], .filters = get_u32(v.data + 1),
		.keys = get_u64(v.data + 5), .low = get_u64(v.data + 13),
		.high = get_u64(v.data + 21),
	};
}

static void list_empty(struct runs *r)
{
	for (unsigned i = 0; i < r->count; i++)
		free(r->run[i].filter);
	r->count = 0;
}

void runs_clear(struct runs *r)
{
	list_empty(r);
	free(r->run);
	*r = (struct runs){ 0 };
}

void runs_read(struct runs *r, struct txn *t)
{
	static const uint8_t list[4];
	const uint64_t version = head_read(t).version;
	struct span key, value;
	struct walk w;
	if (r->run && r->version == version)
		return;
	list_empty(r);
	walk_begin(&w, t, TABLE_SORTED, (struct span){ list, sizeof list });
	while (walk_next(&w, &key, &value)) {
		if (key.size != 8 || value.size != RUN_ROW + GUARD_SIZE)
			continue;
		ARRAY_MORE(r->run, r->count, r->room);
		r->run[r->count++] = run_from(key, value);
	}
	walk_end(&w);
	r->version = version;
}

/* --- rows of no run --- */

static bool is_listed(struct txn *t, uint32_t id)
{
	uint8_t key[8];
	struct span v;
	return txn_get(t, TABLE_SORTED, list_row(key, id), &v);
}

/* The first run from id on that has rows; 0: none. */
static uint32_t run_above(struct txn *t, uint32_t id)
{
	uint8_t key[4];
	struct row below, above;
	put_u32(key, id);
	txn_around(t, TABLE_SORTED, (struct span){ key, sizeof key }, &below, &above);
	return above.key.size > 4 ? get_u32(above.key.data) : 0;
}

/* Deletes rows of a run. Returns how many. */
static unsigned rows_delete(struct txn *t, uint32_t id, unsigned most)
{
	uint8_t from[4], key[4 + SORTED_MAX];
	struct row below, above;
	unsigned count = 0;
	put_u32(from, id);
	for (; count < most && !txn_failed(t); count++) {
		txn_around(t, TABLE_SORTED, (struct span){ from, sizeof from }, &below, &above);
		if (above.key.size < 4 || above.key.size > sizeof key ||
		    memcmp(above.key.data, from, sizeof from))
			break;
		memcpy(key, above.key.data, above.key.size);
		txn_delete(t, TABLE_SORTED, (struct span){ key, above.key.size });
	}
	return count;
}

bool run_sweep(struct txn *t, unsigned most)
{
	for (uint32_t id = run_above(t, 1); id > 0 && !txn_failed(t); id = run_above(t, id + 1)) {
		if (is_listed(t, id))
			continue;
		rows_delete(t, id, most);
		return true;
	}
	return false;
}
