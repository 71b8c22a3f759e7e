/* Finds and writes the ways to a device. */
#include "store/derived/internal.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"

/* --- lists --- */

static void paths_add(struct paths *p, const uint8_t key[DEVICE_KEY])
{
	ARRAY_MORE(p->key, p->count, p->room);
	memcpy(p->key[p->count++], key, DEVICE_KEY);
}

static int key_compare(const void *a, const void *b)
{
	return memcmp(a, b, DEVICE_KEY);
}

static void paths_sort(struct paths *p)
{
	p->count = array_sort_unique(p->key, p->count, sizeof *p->key, key_compare);
}

bool paths_equal(const struct paths *a, const struct paths *b)
{
	return a->count == b->count &&
	       (a->count == 0 || !memcmp(a->key, b->key, a->count * sizeof *a->key));
}

void paths_clear(struct paths *p)
{
	free(p->key);
	*p = (struct paths){ 0 };
}

/* --- ways of a device --- */

static int tied_compare(const void *left, const void *right)
{
	const struct lookup_event *const *a = left, *const *b = right;
	return position_compare(&(*a)->at, &(*b)->at);
}

void paths_of(struct paths *p, const struct lookup_result *c)
{
	const unsigned own = c->own_count;
	const struct lookup_event **order = calloc((size_t)own + 1, sizeof *order);
	uint64_t left = c->identifiers.joining;
	uint8_t key[DEVICE_KEY];
	unsigned count = 0;
	for (unsigned i = 0; i < own; i++) {
		if (!c->event[i].is_context)
			order[count++] = &c->event[i];
	}
	if (count > 1)
		qsort(order, count, sizeof *order, tied_compare);
	for (unsigned i = 0; i < count; i++) {
		if (!order[i]->is_unjoined && !(order[i]->identifiers & left))
			continue;
		left &= ~order[i]->identifiers;
		way_key(key, order[i]->at);
		paths_add(p, key);
	}
	free(order);
}

/* --- ways in the store --- */

struct stored {
	struct txn *txn;
	struct paths *ways, *parts;
};

static void look(struct stored *w, struct position at)
{
	uint8_t key[DEVICE_KEY];
	struct span v;
	if (!txn_get(w->txn, TABLE_DEVICES, way_key(key, at), &v) || v.size != DEVICE_KEY)
		return;
	paths_add(w->ways, key);
	paths_add(w->parts, v.data);
}

/* Looks at all events that have an identifier with this value. */
static void look_everywhere(struct stored *w, struct index *x, const char *value)
{
	struct candidates found;
	struct position at;
	candidates_begin(&found, x, w->txn, KEY_VALUE,
			 key_prefix(index_store(x), KEY_VALUE, value, strlen(value)), 0);
	found.left = UINT_MAX;
	while (candidates_next(&found, &at))
		look(w, at);
	candidates_end(&found);
}

/* Phones that share a serial number were one device until it was divided. A way that is left from
 * that time leads to a key that may now be another phone's. A device's key is one of its ways. */
static void drop_foreign(struct paths *parts, const struct paths *ways)
{
	unsigned kept = 0;
	for (unsigned i = 0; i < parts->count; i++) {
		uint8_t way[DEVICE_KEY];
		memcpy(way, parts->key[i], DEVICE_KEY);
		way[0] = ROW_PATH;
		if (bsearch(way, ways->key, ways->count, DEVICE_KEY, key_compare))
			memmove(parts->key[kept++], parts->key[i], DEVICE_KEY);
	}
	parts->count = kept;
}

void paths_stored(struct paths *ways, struct paths *parts, const struct lookup_result *c,
		  struct index *x, struct txn *t)
{
	struct stored w = { .txn = t, .ways = ways, .parts = parts };
	for (unsigned i = 0, own = c->own_count; i < own; i++) {
		if (!c->event[i].is_context)
			look(&w, c->event[i].at);
	}
	/* This is done once, because the identifiers are marked then. */
	for (unsigned i = 0; c->limit && i < c->identifiers.count; i++) {
		if (!device_is_large(t, c->identifiers.at[i], (struct position){ 0 }))
			look_everywhere(&w, x, c->identifiers.at[i]->value);
	}
	paths_sort(ways);
	paths_sort(parts);
	if (c->identifiers.shared_serial)
		drop_foreign(parts, ways);
}

void paths_of_value(struct paths *ways, struct paths *parts, struct index *x, struct txn *t,
		    const char *value)
{
	struct stored w = { .txn = t, .ways = ways, .parts = parts };
	look_everywhere(&w, x, value);
	paths_sort(parts);
}

void paths_at(struct paths *ways, struct paths *parts, struct txn *t, struct position at)
{
	struct stored w = { .txn = t, .ways = ways, .parts = parts };
	look(&w, at);
}

void paths_behind(struct paths *ways, struct paths *parts, struct txn *t, struct position from)
{
	uint8_t first[DEVICE_KEY];
	const struct span start = way_key(first, from);
	struct span key, value;
	struct walk w;
	int rc = 0;
	walk_from(&w, t, TABLE_DEVICES, (struct span){ first, 1 + 3 }, start);
	while (rc == 0 && walk_next(&w, &key, &value)) {
		if (key.size != DEVICE_KEY)
			continue;
		paths_add(ways, key.data);
		if (value.size == DEVICE_KEY)
			paths_add(parts, value.data);
	}
	walk_end(&w);
	paths_sort(parts);
}
