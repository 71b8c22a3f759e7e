/* The filters: 14 bits for each key of a run, seven of them set (a Bloom filter). All seven lie
 * within 64 bytes, and so do those of all keys with the same id: looking costs one read of memory.
 * One key in 500 is taken for another. In a large hub that costs a read of the disk, so ten bits,
 * with which it is one in 100, would save memory in the wrong place.
 */
#include <stdlib.h>

#include "proto/base/hashtable.h"
#include "store/db/row.h"
#include "store/sorted/run.h"

#define KEY_BITS 14
#define LINE 64                        /* bytes that a processor reads at once */
#define LINES (FILTER_PAGE / LINE)
#define BITS 7

uint32_t filter_pages(uint64_t keys)
{
	return (uint32_t)(keys * KEY_BITS / (LINES * LINE * 8) + 1);
}

/* Of these there are few. They have twice as many bits, so that hardly any id is taken for one. */
static bool is_rare(uint8_t type)
{
	return type == SORTED_TWICE || type == SORTED_TARGET;
}

static bool is_id(uint8_t type)
{
	return type == SORTED_TIMED || is_rare(type);
}

struct filter_key filter_key(uint8_t type, uint64_t value)
{
	const uint64_t kind = is_id(type) ? 0 : (uint64_t)type << 48;
	return (struct filter_key){ type, value, hash_number(value ^ kind) };
}

uint32_t filter_page(const struct filter_key *k, uint32_t pages)
{
	return (uint32_t)((k->line >> 32) * pages >> 32);
}

static size_t line_at(const struct filter_key *k)
{
	return (size_t)((k->line & UINT32_MAX) * LINES >> 32) * LINE;
}

/* places: nine bits for each. */
static void places_set(uint8_t *line, uint64_t places)
{
	for (unsigned i = 0; i < BITS; i++, places >>= 9)
		line[places % 512 / 8] |= (uint8_t)(1 << places % 8);
}

/* An early exit would be mispredicted, and the lines of several runs could not load together. */
static bool places_are_set(const uint8_t *line, uint64_t places)
{
	unsigned all = 1;
#pragma GCC unroll 7
	for (unsigned i = 0; i < BITS; i++, places >>= 9)
		all &= (unsigned)line[places % 512 / 8] >> places % 8;
	return all;
}

void filter_set(uint8_t page[FILTER_PAGE], const struct filter_key *k)
{
	const uint64_t places = hash_number(k->line ^ k->type);
	places_set(page + line_at(k), places);
	if (is_rare(k->type))
		places_set(page + line_at(k), hash_number(places));
}

static bool line_has(const uint8_t *line, const struct filter_key *k, uint8_t type)
{
	const uint64_t places = hash_number(k->line ^ type);
	return places_are_set(line, places) &&
	       (!is_rare(type) || places_are_set(line, hash_number(places)));
}

/* The page is looked up once: descending to it takes longer than all else. */
static const uint8_t *page_find(struct txn *t, struct run *r, uint32_t number)
{
	uint8_t row[4 + SORTED_MAX], name[5] = { RUN_FILTER };
	struct span v;
	if (!r->filter || r->map != txn_map(t)) {
		free(r->filter);
		r->filter = calloc(r->filters, sizeof *r->filter);
		r->map = txn_map(t);
	}
	if (r->filter && r->filter[number])
		return r->filter[number];
	put_u32(name + 1, number);
	if (!txn_get(t, TABLE_SORTED, run_row(row, r->id, (struct span){ name, sizeof name }),
		     &v) ||
	    v.size != RUN_PAGE)
		return NULL;
	if (r->filter)
		r->filter[number] = v.data;
	return v.data;
}

/* NULL: the run has nothing of that time. */
static const uint8_t *line_find(struct txn *t, struct run *r, const struct filter_key *k)
{
	static const uint8_t all[LINE] = { [0 ... LINE - 1] = 0xff };
	const uint8_t *page;
	if (is_id(k->type) && (k->value < r->low || k->value > r->high))
		return NULL;
	page = page_find(t, r, filter_page(k, r->filters));
	return page ? page + line_at(k) : all;       /* a damaged one says nothing */
}

void filters_prefetch(struct txn *t, struct run *run, unsigned count, const struct filter_key *k)
{
	for (unsigned i = 0; i < count; i++)
		__builtin_prefetch(line_find(t, &run[i], k));
}

bool filter_may_have(struct txn *t, struct run *r, const struct filter_key *k)
{
	const uint8_t *line = line_find(t, r, k);
	return line && line_has(line, k, k->type);
}

unsigned filter_mentions(struct txn *t, struct run *r, const struct filter_key *event)
{
	const uint8_t *line = line_find(t, r, event);
	unsigned found;
	if (!line)
		return 0;
	found = line_has(line, event, SORTED_TIMED);
	if (found > 0)
		found += line_has(line, event, SORTED_TWICE);
	return found + line_has(line, event, SORTED_TARGET);
}
