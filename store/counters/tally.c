/*
 * Applies contributions as changes of counters. In a stored list, each contribution has a length,
 * the key of its cell and the position of its event. Its number and amount follow if the length has
 * the bit ADDS_MORE, and are otherwise 1 and 0. Lists are sorted, so equal ones have equal bytes.
 */
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "store/counters/internal.h"
#include "store/db/guard.h"
#include "store/db/row.h"

#define ADDS_MORE 0x80

static_assert(CELL_KEY_MAX < ADDS_MORE, "the length of a key leaves a bit");

static void put_u16(uint8_t *to, unsigned v)
{
	to[0] = (uint8_t)(v >> 8);
	to[1] = (uint8_t)v;
}

static uint16_t get_u16(const uint8_t *from)
{
	return (uint16_t)(from[0] << 8 | from[1]);
}

/* The texts of a key, in their order, with their largest sizes. */
#define CELL_TEXTS 6
struct cell_text {
	char *text;
	size_t most;
};

/* people: type of donor and public in one character, "" for neither. */
static void cell_texts(struct contribution *c, char people[2], struct cell_text out[CELL_TEXTS])
{
	out[0] = (struct cell_text){ c->structure, MEMBER_NAME_MAX };
	out[1] = (struct cell_text){ people, 1 };
	out[2] = (struct cell_text){ c->party, PARTY_MAX };
	out[3] = (struct cell_text){ c->origin, sizeof c->origin - 1 };
	out[4] = (struct cell_text){ c->destination, sizeof c->destination - 1 };
	out[5] = (struct cell_text){ c->agreement, AGREEMENT_KEY_MAX };
}

static void cell_write(const struct contribution *c, struct cell_change *to)
{
	char people[2] = { (char)(c->donor_type << 4 | (c->public & 15)), '\0' };
	struct contribution copy = *c;
	struct cell_text name[CELL_TEXTS];
	size_t used = CELL_FIXED, end = CELL_FIXED;
	to->key[0] = c->counter;
	put_u16(to->key + 1, c->month);
	memcpy(to->key + 3, c->department, 3);
	to->key[6] = c->device_type;
	put_u16(to->key + 7, c->detail);
	cell_texts(&copy, people, name);
	for (unsigned i = 0; i < CELL_TEXTS; i++) {
		size_t size = strnlen(name[i].text, name[i].most);
		if (i > 0)
			to->key[used++] = '\0';
		memcpy(to->key + used, name[i].text, size);
		used += size;
		if (size > 0)
			end = used;
	}
	to->size = (uint8_t)end;
	to->number = c->number;
	to->amount = c->amount;
}

static bool names_read(const uint8_t *at, size_t size, struct contribution *out)
{
	char people[2] = "";
	struct cell_text name[CELL_TEXTS];
	const uint8_t *const end = at + size;
	unsigned i = 0, length = 0;
	cell_texts(out, people, name);
	for (; at < end; at++) {
		if (*at == '\0') {
			i++;
			length = 0;
		} else if (length < name[i].most) {
			name[i].text[length++] = (char)*at;
		} else {
			return false;
		}
		if (i == CELL_TEXTS)
			return false;
	}
	out->donor_type = (uint8_t)people[0] >> 4;
	out->public = (uint8_t)people[0] & 15;
	return i == 0 || length > 0;
}

static bool key_read(const uint8_t *key, size_t size, struct contribution *out)
{
	memset(out, 0, sizeof *out);
	if (size < CELL_FIXED || size > CELL_KEY_MAX)
		return false;
	out->counter = key[0];
	out->month = get_u16(key + 1);
	memcpy(out->department, key + 3, 3);
	out->device_type = key[6];
	out->detail = get_u16(key + 7);
	return names_read(key + CELL_FIXED, size - CELL_FIXED, out);
}

bool change_read(const struct cell_change *from, struct contribution *out)
{
	const bool good = key_read(from->key, from->size, out);
	out->number = from->number;
	out->amount = from->amount;
	return good;
}

static bool cell_add_value(struct span value, struct contribution *to)
{
	if (value.size != 8 && value.size != 16)
		return false;
	to->number += get_u64(value.data);
	to->amount += value.size == 16 ? get_u64(value.data + 8) : 0;
	return true;
}

bool cell_read(struct span key, struct span value, struct contribution *out)
{
	return key_read(key.data, key.size, out) && cell_add_value(value, out);
}

void tally_clear(struct tally *a)
{
	free(a->change);
	*a = (struct tally){ 0 };
}

static struct cell_change *tally_more(struct tally *a, int sign)
{
	ARRAY_MORE(a->change, a->count, a->room);
	a->change[a->count].sign = sign;
	return &a->change[a->count++];
}

void tally_add(struct tally *a, const struct contribution *c, struct position at, int sign)
{
	struct cell_change *to = tally_more(a, sign);
	cell_write(c, to);
	to->at = at;
}

bool tally_read(struct tally *a, struct span row, int sign)
{
	const struct span list = guard_cut(row);
	struct reader r;
	reader_init(&r, list.data, list.size);
	while (r.left > 0 && !r.failed) {
		uint8_t size = read_u8(&r), length = size & (ADDS_MORE - 1);
		const uint8_t *key = read_bytes(&r, length), *at = read_bytes(&r, ENTRY_KEY_SIZE);
		if (!at || length < CELL_FIXED || length > CELL_KEY_MAX)
			return false;
		struct cell_change *to = tally_more(a, sign);
		to->size = length;
		memcpy(to->key, key, length);
		to->at = (struct position){ get_u24(at), get_u40(at + 3) };
		to->number = size & ADDS_MORE ? read_u64(&r) : 1;
		to->amount = size & ADDS_MORE ? read_u64(&r) : 0;
	}
	return !r.failed;
}

static int cell_compare(const struct cell_change *a, const struct cell_change *b)
{
	int order = memcmp(a->key, b->key, a->size < b->size ? a->size : b->size);
	return order ? order : (int)a->size - (int)b->size;
}

static int change_compare(const void *left, const void *right)
{
	const struct cell_change *a = left, *b = right;
	int order = cell_compare(a, b);
	if (order)
		return order;
	if (a->number != b->number)
		return a->number < b->number ? -1 : 1;
	if (a->amount != b->amount)
		return a->amount < b->amount ? -1 : 1;
	return position_compare(&a->at, &b->at);
}

void tally_sort(struct tally *a)
{
	if (a->count > 1)
		qsort(a->change, a->count, sizeof *a->change, change_compare);
}

void tally_write(const struct tally *a, struct buffer *out)
{
	static const uint8_t room[GUARD_SIZE];
	uint8_t at[ENTRY_KEY_SIZE];
	for (unsigned i = 0; i < a->count; i++) {
		const struct cell_change *c = &a->change[i];
		bool more = c->number != 1 || c->amount != 0;
		if (c->sign < 0)
			continue;
		write_u8(out, more ? c->size | ADDS_MORE : c->size);
		entry_key(at, c->at.log, c->at.index);
		write_bytes(out, c->key, c->size);
		write_bytes(out, at, sizeof at);
		if (more) {
			write_u64(out, c->number);
			write_u64(out, c->amount);
		}
	}
	if (out->used == 0)
		return;
	write_bytes(out, room, sizeof room);
	if (!out->failed)
		guard_put((struct span){ NULL, 0 }, out->data, out->used - GUARD_SIZE);
}

/* What a workshop states may be below 0; its cells wrap for good. */
static bool is_signed(const struct cell_change *c)
{
	return c->key[0] == COUNT_STATED;
}

/* Adds a change to a sum. Sums may wrap in between, because only the total of all changes matters.
 * It stays below 2^64 while the logs have fewer than 10^8 of the largest costs. */
static bool sum_add(uint64_t *sum, uint64_t up, uint64_t down, bool wraps)
{
	if (!wraps && up < down && *sum < down - up)
		return false;
	*sum += up - down;
	return true;
}

struct delta {
	uint64_t number_up, number_down, amount_up, amount_down;
};

static void delta_add(struct delta *d, const struct cell_change *c)
{
	if (c->sign > 0) {
		d->number_up += c->number;
		d->amount_up += c->amount;
	} else {
		d->number_down += c->number;
		d->amount_down += c->amount;
	}
}

/* Adds up the changes of the cell at *next, and moves past them. */
static struct delta delta_take(const struct tally *a, unsigned *next)
{
	const struct cell_change *first = &a->change[*next];
	struct delta d = { 0 };
	while (*next < a->count && cell_compare(first, &a->change[*next]) == 0)
		delta_add(&d, &a->change[(*next)++]);
	return d;
}

/* Returns the value of a cell after a change, in room. It is empty if the sums are 0, or if the
 * transaction fails. */
static struct span cell_add(struct txn *t, const struct cell_change *c, const struct delta *d,
			    struct span stored, uint8_t room[CELL_VALUE_MAX])
{
	uint64_t number = stored.size == 8 || stored.size == 16 ? get_u64(stored.data) : 0;
	uint64_t amount = stored.size == 16 ? get_u64(stored.data + 8) : 0;
	struct fault f;
	if (!sum_add(&number, d->number_up, d->number_down, is_signed(c)) ||
	    !sum_add(&amount, d->amount_up, d->amount_down, false)) {
		fault_set(&f, FAULT_BUG, "a stored counter of the indicators is wrong, and would "
					 "become negative: run 'trac store repair'");
		txn_fail(t, &f);
		return (struct span){ room, 0 };
	}
	put_u64(room, number);
	put_u64(room + 8, amount);
	return (struct span){ room, amount ? 16 : number ? 8 : 0 };
}

void tally_apply(const struct tally *a, struct txn *t, struct summaries *summaries)
{
	struct contribution change;
	uint8_t room[CELL_VALUE_MAX];
	for (unsigned next = 0; next < a->count;) {
		const struct cell_change *c = &a->change[next];
		const struct delta d = delta_take(a, &next);
		const struct span key = { c->key, c->size };
		struct span value;
		if (d.number_up == d.number_down && d.amount_up == d.amount_down)
			continue;
		if (!txn_get(t, TABLE_COUNTERS, key, &value))
			value.size = 0;
		const bool existed = value.size > 0;
		value = cell_add(t, c, &d, value, room);
		summaries->failed |= !change_read(c, &change);
		change.number = d.number_up - d.number_down;
		change.amount = d.amount_up - d.amount_down;
		summaries_add(summaries, t, &change, (value.size > 0) - existed);
		if (value.size)
			txn_put(t, TABLE_COUNTERS, key, value);
		else
			txn_delete(t, TABLE_COUNTERS, key);
	}
}

/* --- reading cells with changes that are not stored --- */

void cell_walk_begin(struct cell_walk *w, struct txn *t, const struct tally *changes,
		     uint8_t counter, uint16_t from_month)
{
	static const struct tally none;
	*w = (struct cell_walk){
		.changes = changes ? changes : &none,
		.first = { counter, (uint8_t)(from_month >> 8), (uint8_t)from_month },
	};
	while (w->next < w->changes->count
	       && memcmp(w->changes->change[w->next].key, w->first, sizeof w->first) < 0)
		w->next++;
	walk_from(&w->stored, t, TABLE_COUNTERS, (struct span){ w->first, 1 },
		  (struct span){ w->first, sizeof w->first });
	w->has_stored = walk_next(&w->stored, &w->key, &w->value);
}

bool cell_walk_next(struct cell_walk *w, struct span *key, struct span *value)
{
	for (;;) {
		const struct cell_change *c =
			w->next < w->changes->count ? &w->changes->change[w->next] : NULL;
		const bool has_change = c && c->key[0] == w->first[0];
		int order = has_change ? 1 : -1; /* Below 0, the stored cell comes first. */
		if (!has_change && !w->has_stored)
			return false;
		if (has_change && w->has_stored)
			order = span_compare(w->key, (struct span){ c->key, c->size });
		*key = order <= 0 ? w->key : (struct span){ c->key, c->size };
		*value = order <= 0 ? w->value : (struct span){ NULL, 0 };
		if (order <= 0)
			w->has_stored = walk_next(&w->stored, &w->key, &w->value);
		if (order < 0)
			return true;
		const struct delta d = delta_take(w->changes, &w->next);
		*value = cell_add(w->stored.txn, c, &d, *value, w->room);
		if (value->size)
			return true;
	}
}

void cell_walk_end(struct cell_walk *w)
{
	walk_end(&w->stored);
}
