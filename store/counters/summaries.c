/*
 * Maintains and reads the summaries. The key of one has its month, its département, whether it sums
 * COUNT_STATED, and its workshop. Its value is a list of varints: the key and the count of each
 * term, ordered by key. The measures therefore come first, each with a key of one byte.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/base/keyed_hash.h"
#include "proto/wire/value.h"
#include "store/counters/internal.h"

#define KEY_FIXED 7
/* The month and the département, which follow the first byte of a summary's or a cell's key. */
#define PLACE_SIZE 5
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
		  "the counters of the indicators are damaged: run 'trac store repair'");
	txn_fail(t, &f);
}

static bool decode(struct span value, struct summary *row)
{
	struct reader r;
	reader_init(&r, value.data, value.size);
	row->has_overflowed = value.size == 0;
	for (row->count = 0; r.left > 0 && !r.failed; row->count++) {
		if (row->count == row->room)
			ARRAY_MORE(row->term, row->count, row->room);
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
	ARRAY_MORE(s->row, s->count, s->room);
	hashtable_add(&s->by_key, hash);
	if (t && txn_get(t, TABLE_DEVICES, key_of(&row), &value))
		s->failed |= !decode(value, &row);
	s->row[s->count] = row;
	return &s->row[s->count++];
}

static void add_term(struct summary *row, struct term term)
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
	} else {
		ARRAY_MORE(row->term, row->count, row->room);
		memmove(&row->term[low + 1], &row->term[low], (row->count++ - low) * sizeof term);
		row->term[low] = term;
	}
}

void summaries_add(struct summaries *s, struct txn *t, const struct contribution *change,
		   int presence)
{
	struct term term[CELL_TERMS_MAX];
	struct summary *row = find(s, t, change);
	const unsigned count = !row->has_overflowed ? cell_terms(change, presence, term) : 0;
	for (unsigned i = 0; i < count; i++)
		add_term(row, term[i]);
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

static void sum_overflowed(struct txn *t, const struct contribution *like, struct figure_sum *sum,
			   struct ranges *ranges)
{
	const unsigned stated = 1u << COUNT_STATED;
	struct figures_query q = { .from_month = like->month, .to_month = like->month };
	/* An empty area would select all départements, so the unknown one is listed twice. */
	snprintf(q.area, sizeof q.area, "%s", *like->department ? like->department : ",");
	memcpy(q.structure, like->structure, sizeof q.structure);
	cells_sum(t, &q, NULL, like->counter == COUNT_STATED ? stated : ~stated, sum, ranges);
}

/* Adds the measures with which a summary begins to a group. Returns false if they are damaged. This
 * loop is most of the work of a national sum. */
static bool add_measures(struct span value, struct figure_group *g)
{
	const uint8_t *at = value.data, *const last = at + value.size - 1;
	while (at < last && at[0] < TERM_FIRST_POINT) {
		uint64_t *to = &g->measure[at[0]], n = at[1];
		at += 2;
		/* Each further byte also subtracts the continuation bit of the one before it. */
		for (unsigned shift = 7; at[-1] > 127; shift += 7) {
			if (at > last || shift > 63)
				return false;
			n += ((uint64_t)*at++ - 1) << shift;
		}
		*to += n;
	}
	g->has_activity |= g->measure[MEASURE_NONE] > 0;
	g->measure[MEASURE_NONE] = 0;
	return at != last;
}

/* Adds one summary to a sum. Returns true unless its MEASURE_KEPT is known to be 0, which means
 * that a total covers exactly its hand-overs. */
static bool sum_one(struct txn *t, const struct contribution *like, struct span value,
		    struct summary *room, struct figure_sum *sum, struct ranges *ranges)
{
	uint64_t added[TERM_FIRST_POINT - TERM_FIRST_TRAIT];
	struct figure_group *g = value.size ? figure_group_of(sum, like) : NULL;
	if (!g) {
		if (!value.size)
			sum_overflowed(t, like, sum, ranges);
		return true;
	}
	const uint64_t kept = g->measure[MEASURE_KEPT];
	memcpy(added, g->measure + TERM_FIRST_TRAIT, sizeof added);
	if (!(figure_sum_needs_points(sum) ? decode(value, room) : add_measures(value, g)))
		fail(t);
	else if (room->count)
		figure_sum_add_terms(sum, like, room->term, room->count);
	const bool is_open = g->measure[MEASURE_KEPT] != kept;
	if (!ranges || like->counter)
		return is_open;
	for (unsigned i = 0; i < sizeof added / sizeof *added; i++)
		added[i] = g->measure[TERM_FIRST_TRAIT + i] - added[i];
	ranges_add_month(ranges, like, added);
	return is_open;
}

/* Adds the cells of COUNT_COVERAGE of one month and département, given as in the keys of cells. */
static void read_coverage(struct txn *t, const uint8_t place[PLACE_SIZE], struct backlog *to)
{
	uint8_t prefix[1 + PLACE_SIZE] = { COUNT_COVERAGE };
	struct contribution cell;
	struct span key, value;
	struct walk w;
	memcpy(prefix + 1, place, PLACE_SIZE);
	walk_begin(&w, t, TABLE_COUNTERS, (struct span){ prefix, sizeof prefix });
	while (walk_next(&w, &key, &value)) {
		if (cell_read(key, value, &cell))
			backlog_add_cell(to, &cell);
	}
	walk_end(&w);
}

void summaries_sum(struct txn *t, const struct figures_query *q, struct figure_sum *sum,
		   struct ranges *ranges, struct backlog *open)
{
	const uint8_t from[] = { ROW_SUMMARY, (uint8_t)(q->from_month >> 8),
				 (uint8_t)q->from_month };
	const bool is_filtered = *q->area || *q->structure || q->stated_by;
	const uint8_t *last_open = NULL;
	struct contribution like = { 0 };
	struct summary room = { 0 };
	struct span key, value;
	struct walk w;
	walk_from(&w, t, TABLE_DEVICES, (struct span){ from, 1 },
		  (struct span){ from, sizeof from });
	while (walk_next(&w, &key, &value)) {
		if (key.size < KEY_FIXED || key.size > sizeof room.key) {
			fail(t);
			break;
		}
		const uint8_t *place = key.data + 1;
		like.counter = key.data[KEY_FIXED - 1] ? COUNT_STATED : 0;
		like.month = (uint16_t)(place[0] << 8 | place[1]);
		memcpy(like.department, place + 2, 3);
		memcpy(like.structure, key.data + KEY_FIXED, key.size - KEY_FIXED);
		like.structure[key.size - KEY_FIXED] = '\0';
		if (q->to_month && like.month > q->to_month)
			break;
		if (is_filtered && !figures_asked(q, &like))
			continue;
		const bool is_open = sum_one(t, &like, value, &room, sum, ranges) && !like.counter;
		if (!is_open || !open || (last_open && !memcmp(last_open, place, PLACE_SIZE)))
			continue;
		read_coverage(t, place, open);
		last_open = place;
	}
	walk_end(&w);
	free(room.term);
}
