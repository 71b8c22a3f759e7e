/* Names that are not written yet. They are put in order when somebody asks: a list that is imported
 * asks for each of its devices, and adds a thousand at a time. */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "store/index/internal.h"

void names_init(struct names_tail *n)
{
	*n = (struct names_tail){ 0 };
	buffer_init(&n->rows, NAMES_TAIL_MAX);
}

void names_clear(struct names_tail *n)
{
	buffer_clear(&n->rows);
	free(n->order);
	names_init(n);
}

void names_cut(struct names_tail *n, size_t used)
{
	assert(used <= n->rows.used || n->rows.failed);
	n->rows.used = used;
	n->rows.failed = false;
	if (used < n->ordered)
		n->count = n->ordered = 0;
}

bool names_put(struct names_tail *n, const void *value, size_t size)
{
	uint8_t key[NAME_KEY_MAX];
	size_t key_size = name_key(key, value, size);
	if (key_size == 0)
		return true;
	write_u16(&n->rows, (uint16_t)key_size);
	write_bytes(&n->rows, key, key_size);
	return !n->rows.failed;
}

/* --- order --- */

/* The key that names_put() has written there. */
static struct span key_at(const uint8_t *rows, size_t place)
{
	const uint8_t *at = rows + place;
	return (struct span){ at + 2, (size_t)at[0] << 8 | at[1] };
}

static int place_compare(const void *left, const void *right, void *rows)
{
	return span_compare(key_at(rows, *(const uint32_t *)left),
			    key_at(rows, *(const uint32_t *)right));
}

/* Moves sorted places in among the others, from the end on. */
static void merge(struct names_tail *n, const uint32_t *more, unsigned count)
{
	unsigned old = n->count, to = old + count;
	n->count = to;
	while (count > 0) {
		const bool is_old = old > 0 &&
			place_compare(&n->order[old - 1], &more[count - 1], n->rows.data) > 0;

		n->order[--to] = is_old ? n->order[--old] : more[--count];
	}
}

/* Puts the names in order that came since the last time. */
static void put_in_order(struct names_tail *n)
{
	unsigned count = 0, room = 0;
	uint32_t *more = NULL;
	for (size_t at = n->ordered; at < n->rows.used; at += 2 + key_at(n->rows.data, at).size) {
		ARRAY_MORE(more, count, room);
		ARRAY_MORE(n->order, n->count + count, n->room);
		more[count++] = (uint32_t)at;
	}
	if (count > 0) {
		qsort_r(more, count, sizeof *more, place_compare, n->rows.data);
		merge(n, more, count);
	}
	n->ordered = n->rows.used;
	free(more);
}

/* --- finding --- */

static bool begins(struct span key, struct span with)
{
	return key.size >= with.size && memcmp(key.data, with.data, with.size) == 0;
}

static bool has_inside(struct span key, const char *text)
{
	char value[TEXT_MAX + 1];
	return !*text || (name_value(key, value) && strstr(value, text));
}

/* The first name in order that is not below from. */
static unsigned first_from(const struct names_tail *n, struct span from)
{
	unsigned lo = 0, hi = n->count;
	while (lo < hi) {
		const unsigned mid = lo + (hi - lo) / 2;

		if (span_compare(key_at(n->rows.data, n->order[mid]), from) < 0)
			lo = mid + 1;
		else
			hi = mid;
	}
	return lo;
}

void names_find(struct names_tail *n, struct span prefix, const char *inside,
		struct names_list *out)
{
	unsigned room = 0;
	*out = (struct names_list){ 0 };
	put_in_order(n);
	for (unsigned i = first_from(n, prefix); i < n->count; i++) {
		const struct span key = key_at(n->rows.data, n->order[i]);

		if (!begins(key, prefix))
			break;
		if ((out->count > 0 && span_equal(key, out->key[out->count - 1])) ||
		    !has_inside(key, inside))
			continue;
		ARRAY_MORE(out->key, out->count, room);
		out->key[out->count++] = key;
	}
}
