/* The tail of the index in memory. */
#include "store/index/tail.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/event/keys.h"
#include "store/db/row.h"
#include "store/index/internal.h"

void tail_clear(struct tail *q)
{
	free(q->row);
	hashtable_clear(&q->by_key);
	*q = (struct tail){ 0 };
}

/* Prefixes are hashes, or ids that their authors choose. */
static uint64_t key_hash(uint32_t type_log, uint64_t prefix)
{
	return hash_number(prefix ^ (uint64_t)(type_log >> 24) << 56);
}

bool tail_put(struct tail *q, enum event_key type, uint64_t prefix, struct position at)
{
	const uint32_t type_log = tail_type_log(type, at.log);
	assert(at.log > 0 && at.log <= LOG_NUMBER_MAX && at.index <= ENTRY_INDEX_MAX);
	if (q->used == TAIL_ROWS_MAX)
		return false;
	ARRAY_MORE(q->row, q->used, q->room);
	hashtable_add(&q->by_key, key_hash(type_log, prefix));
	q->row[q->used++] = (struct tail_row){
		.prefix = prefix,
		.index = at.index,
		.type_log = type_log,
	};
	return true;
}

void tail_copy(struct tail *to, const struct tail *from)
{
	for (const struct tail_row *r = from->row; to->used < from->used; r++) {
		ARRAY_MORE(to->row, to->used, to->room);
		hashtable_add(&to->by_key, key_hash(r->type_log, r->prefix));
		to->row[to->used++] = *r;
	}
}

void tail_cut(struct tail *q, unsigned used)
{
	assert(used <= q->used);
	hashtable_cut(&q->by_key, used);
	q->used = used;
}

static inline int row_compare(const void *left, const void *right)
{
	const struct tail_row *a = left, *b = right;
	uint32_t a_type = a->type_log >> 24, b_type = b->type_log >> 24;
	if (a_type != b_type)
		return a_type < b_type ? -1 : 1;
	if (a->prefix != b->prefix)
		return a->prefix < b->prefix ? -1 : 1;
	if (a->type_log != b->type_log)
		return a->type_log < b->type_log ? -1 : 1;
	return (a->index > b->index) - (a->index < b->index);
}

/* The type and the eight bytes of the prefix. */
#define RADIX_DIGITS 9
#define INSERTION_MAX 24

static unsigned digit_of(const struct tail_row *r, unsigned digit)
{
	return digit == 0 ? r->type_log >> 24 : (uint8_t)(r->prefix >> (64 - 8 * digit));
}

static void insertion_sort(struct tail_row *row, unsigned count)
{
	for (unsigned i = 1; i < count; i++) {
		const struct tail_row moved = row[i];
		unsigned at = i;

		for (; at > 0 && row_compare(&row[at - 1], &moved) > 0; at--)
			row[at] = row[at - 1];
		row[at] = moved;
	}
}

static bool is_sorted(const struct tail_row *row, unsigned count)
{
	unsigned i = 1;
	while (i < count && row_compare(&row[i - 1], &row[i]) <= 0)
		i++;
	return i >= count;
}

/* Sorts rows that agree in all digits before this one. The distribution is stable, so the rows of
 * one key and log keep their order and need no further pass. */
static void radix_sort(struct tail_row *row, struct tail_row *scratch, unsigned count,
		       unsigned digit)
{
	if (count <= INSERTION_MAX) {
		insertion_sort(row, count);
		return;
	}
	if (is_sorted(row, count))
		return;
	if (digit == RADIX_DIGITS || !scratch) {
		qsort(row, count, sizeof *row, row_compare);
		return;
	}
	unsigned next[257] = { 0 };
	for (unsigned i = 0; i < count; i++)
		next[digit_of(&row[i], digit) + 1]++;
	if (next[digit_of(row, digit) + 1] == count) {
		radix_sort(row, scratch, count, digit + 1);
		return;
	}
	for (unsigned value = 1; value < 256; value++)
		next[value] += next[value - 1];
	for (unsigned i = 0; i < count; i++)
		scratch[next[digit_of(&row[i], digit)]++] = row[i];
	memcpy(row, scratch, count * sizeof *row);
	for (unsigned value = 0, start = 0; value < 256; start = next[value++]) {
		if (next[value] - start > 1)
			radix_sort(row + start, scratch, next[value] - start, digit + 1);
	}
}

void tail_sort(struct tail *q)
{
	struct tail_row *scratch = q->used ? malloc(q->used * sizeof *scratch) : NULL;
	radix_sort(q->row, scratch, q->used, 0);
	free(scratch);
}

void tail_link(struct tail *q)
{
	hashtable_cut(&q->by_key, 0);
	/* it has room for them: it held as many */
	for (unsigned i = 0; i < q->used; i++)
		hashtable_add(&q->by_key, key_hash(q->row[i].type_log, q->row[i].prefix));
}

/* wanted has a type and a log; log 0 matches all logs. */
static bool row_matches(const struct tail_row *r, uint32_t wanted, uint64_t prefix)
{
	if (r->prefix != prefix || r->type_log >> 24 != wanted >> 24)
		return false;
	return (wanted & LOG_NUMBER_MAX) == 0 || r->type_log == wanted;
}

/* Visits the newest positions of a key, and copies them unless out is NULL. An entry may have a key
 * several times; those rows follow each other in the chain. */
static unsigned collect(const struct tail *q, uint32_t wanted, uint64_t prefix, unsigned most,
			struct position *out)
{
	const struct tail_row *last = NULL;
	unsigned count = 0;
	for (uint32_t i = hashtable_find(&q->by_key, key_hash(wanted, prefix));
	     i != HASHTABLE_END && count < most; i = hashtable_next(&q->by_key, i)) {
		const struct tail_row *r = &q->row[i];
		if (!row_matches(r, wanted, prefix) ||
		    (last && last->type_log == r->type_log && last->index == r->index))
			continue;
		if (out)
			out[count] = (struct position){ r->type_log & LOG_NUMBER_MAX, r->index };
		last = r;
		count++;
	}
	return count;
}

unsigned tail_count(const struct tail *q, enum event_key type, uint64_t prefix, uint32_t log,
		    unsigned most)
{
	return collect(q, tail_type_log(type, log), prefix, most, NULL);
}

long tail_find(const struct tail *q, enum event_key type, uint64_t prefix, uint32_t log,
	       unsigned most, struct position **out)
{
	const unsigned count = tail_count(q, type, prefix, log, most);
	*out = count > 0 ? malloc(count * sizeof **out) : NULL;
	if (!count)
		return 0;
	collect(q, tail_type_log(type, log), prefix, count, *out);
	qsort(*out, count, sizeof **out, position_compare);
	return count;
}

void tail_key(const struct tail_row *r, uint8_t to[INDEX_KEY_SIZE])
{
	to[0] = (uint8_t)(r->type_log >> 24);
	put_u64(to + 1, r->prefix);
	put_u24(to + 9, r->type_log & LOG_NUMBER_MAX);
	put_u40(to + 12, r->index);
}
