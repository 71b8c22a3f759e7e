/*
 * Maintains and reads the summaries. The key of one has its month, its département, whether it sums
 * monthly reports, and its workshop. Its value is a list of varints: the key and the count of each
 * term, ordered by key.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/base/keyed_hash.h"
#include "proto/wire/value.h"
#include "store/counters/internal.h"

#define KEY_FIXED 7
/* A workshop chooses the number of its donors. A summary that would exceed this has an empty value
 * until the next recount, and its cells are read instead. */
#define TERMS_MAX 4096
#define TERM_BYTES_MAX ((size_t)2 * VARINT_SIZE_MAX)

struct summary {
	uint8_t size, key[KEY_FIXED + MEMBER_NAME_MAX];
	bool has_overflowed;
	unsigned count, room;
	struct term *term;
};

static struct span key_of(const struct summary *row)
{
	return (struct span){ row->key, row->size };
}

static void fail(struct txn *t)
{
	struct fault f;
	fault_set(&f, FAULT_IO,
		  "the counters of the indicators are damaged: run 'trac store check --rebuild'");
	txn_fail(t, &f);
}

static bool decode(struct span value, struct summary *row)
{
	struct reader r;
	reader_init(&r, value.data, value.size);
	row->has_overflowed = value.size == 0;
	for (row->count = 0; r.left > 0 && !r.failed; row->count++) {
		if (row->count == row->room && !ARRAY_MORE(row->term, row->count, row->room))
			return false;
		row->term[row->count].key = value_varint(&r, VARINT_SIZE_MAX);
		row->term[row->count].count = value_varint(&r, VARINT_SIZE_MAX);
	}
	return !r.failed && row->count <= TERMS_MAX;
}

static uint8_t *put_varint(uint8_t *to, uint64_t n)
{
	for (; n > 127; n >>= 7)
		*to++ = (uint8_t)(n | 128);
	*to = (uint8_t)n;
	return to + 1;
}

static struct span encode(const struct summary *row, uint8_t room[TERMS_MAX * TERM_BYTES_MAX])
{
	uint8_t *to = room;
	for (unsigned i = 0; i < row->count && !row->has_overflowed; i++) {
		if (row->term[i].count)
			to = put_varint(put_varint(to, row->term[i].key), row->term[i].count);
	}
	return (struct span){ room, (size_t)(to - room) };
}

/* --- updating --- */

/* Finds or loads the summary of a cell. Returns NULL on failure. */
static struct summary *find(struct summaries *s, struct txn *t, const struct contribution *c)
{
	struct summary row = {
		.size = (uint8_t)(KEY_FIXED + strlen(c->structure)),
		.key = { ROW_SUMMARY, (uint8_t)(c->month >> 8), (uint8_t)c->month,
			 [KEY_FIXED - 1] = c->counter == COUNT_STATED },
	};
	struct span value;
	memcpy(row.key + 3, c->department, 3);
	memcpy(row.key + KEY_FIXED, c->structure, row.size - KEY_FIXED);
	const uint64_t hash = keyed_hash(row.key, row.size);
	for (uint32_t i = hashtable_find(&s->by_key, hash); i != HASHTABLE_END;
	     i = hashtable_next(&s->by_key, i)) {
		if (span_equal(key_of(&s->row[i]), key_of(&row)))
			return &s->row[i];
	}
	if (!ARRAY_MORE(s->row, s->count, s->room) || hashtable_add(&s->by_key, hash) < 0)
		return NULL;
	if (t && txn_get(t, TABLE_DEVICES, key_of(&row), &value))
		s->failed |= !decode(value, &row);
	s->row[s->count] = row;
	return &s->row[s->count++];
}

static bool add_term(struct summary *row, struct term term)
{
	unsigned low = 0, high = row->count;
	while (low < high) {
		const unsigned middle = (low + high) / 2;
		if (row->term[middle].key < term.key)
			low = middle + 1;
		else
			high = middle;
	}
	if (low < row->count && row->term[low].key == term.key) {
		row->term[low].count += term.count;
	} else if (row->count >= TERMS_MAX) {
		row->has_overflowed = true;
	} else if (ARRAY_MORE(row->term, row->count, row->room)) {
		memmove(&row->term[low + 1], &row->term[low], (row->count++ - low) * sizeof term);
		row->term[low] = term;
	} else {
		return false;
	}
	return true;
}

void summaries_add(struct summaries *s, struct txn *t, const struct contribution *change,
		   int presence)
{
	struct term term[CELL_TERMS_MAX];
	struct summary *row = find(s, t, change);
	const unsigned count = row && !row->has_overflowed ? cell_terms(change, presence, term) : 0;
	s->failed |= !row;
	for (unsigned i = 0; i < count; i++)
		s->failed |= !add_term(row, term[i]);
}

static void clear(struct summaries *s)
{
	for (unsigned i = 0; i < s->count; i++)
		free(s->row[i].term);
	free(s->row);
	hashtable_clear(&s->by_key);
	*s = (struct summaries){ 0 };
}

void summaries_write(struct summaries *s, struct txn *t)
{
	uint8_t room[TERMS_MAX * TERM_BYTES_MAX];
	if (s->failed)
		fail(t);
	for (unsigned i = 0; i < s->count && !s->failed; i++) {
		const struct span value = encode(&s->row[i], room);
		if (value.size || s->row[i].has_overflowed)
			txn_put(t, TABLE_DEVICES, key_of(&s->row[i]), value);
		else
			txn_delete(t, TABLE_DEVICES, key_of(&s->row[i]));
	}
	clear(s);
}

/* --- reading --- */

bool summaries_match(struct summaries *s, struct txn *t)
{
	uint8_t room[TERMS_MAX * TERM_BYTES_MAX];
	bool matches = !s->failed;
	unsigned unmatched = 0;
	struct span key, stored;
	struct walk w;
	walk_begin(&w, t, TABLE_DEVICES, ROW_PREFIX(ROW_SUMMARY));
	while (walk_next(&w, &key, &stored))
		unmatched += stored.size > 0;
	walk_end(&w);
	for (unsigned i = 0; matches && i < s->count; i++) {
		const struct span value = encode(&s->row[i], room);
		if (!txn_get(t, TABLE_DEVICES, key_of(&s->row[i]), &stored)) {
			matches = value.size == 0 && !s->row[i].has_overflowed;
		} else if (stored.size > 0) {
			matches = span_equal(stored, value);
			unmatched--;
		}
	}
	clear(s);
	return matches && unmatched == 0;
}

static void sum_overflowed(struct txn *t, const struct contribution *like, struct figure_sum *sum)
{
	const unsigned stated = 1u << COUNT_STATED;
	struct figures_query q = { .from_month = like->month, .to_month = like->month };
	/* An empty area would select all départements, so the unknown one is listed twice. */
	snprintf(q.area, sizeof q.area, "%s", *like->department ? like->department : ",");
	memcpy(q.structure, like->structure, sizeof q.structure);
	cells_sum(t, &q, NULL, like->counter == COUNT_STATED ? stated : ~stated, sum);
}

void summaries_sum(struct txn *t, const struct figures_query *q, struct figure_sum *sum)
{
	const uint8_t from[] = { ROW_SUMMARY, (uint8_t)(q->from_month >> 8),
				 (uint8_t)q->from_month };
	struct summary row = { 0 };
	struct span key, value;
	struct walk w;
	walk_from(&w, t, TABLE_DEVICES, (struct span){ from, 1 },
		  (struct span){ from, sizeof from });
	while (walk_next(&w, &key, &value)) {
		if (key.size < KEY_FIXED || key.size > sizeof row.key) {
			fail(t);
			break;
		}
		struct contribution like = { .counter = key.data[KEY_FIXED - 1] ? COUNT_STATED : 0,
					     .month = (uint16_t)(key.data[1] << 8 | key.data[2]) };
		memcpy(like.department, key.data + 3, 3);
		memcpy(like.structure, key.data + KEY_FIXED, key.size - KEY_FIXED);
		if (q->to_month && like.month > q->to_month)
			break;
		if (!figures_asked(q, &like))
			continue;
		if (!decode(value, &row))
			fail(t);
		else if (row.has_overflowed)
			sum_overflowed(t, &like, sum);
		else
			figure_sum_add_terms(sum, &like, row.term, row.count);
	}
	walk_end(&w);
	free(row.term);
}
