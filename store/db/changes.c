/* Rows that a drafted transaction has put or deleted. */
#include "store/db/changes.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/base/hashtable.h"
#include "proto/base/keyed_hash.h"

/* The rows of 8,192 devices take some ten MiB. */
#define BYTES_MAX ((size_t)256 << 20)

struct row_change {
	enum table table;
	bool gone;
	size_t key, key_size;          /* where they lie in bytes */
	size_t value, value_size, value_room;
};

struct changes {
	struct buffer bytes;
	unsigned count, room;
	struct row_change *change;     /* owned; one a row */
	struct hashtable by_key;       /* of change */
};

struct changes *changes_create(void)
{
	struct changes *d = calloc(1, sizeof *d);
	buffer_init(&d->bytes, BYTES_MAX);
	return d;
}

void changes_destroy(struct changes *d)
{
	if (!d)
		return;
	buffer_clear(&d->bytes);
	hashtable_clear(&d->by_key);
	free(d->change);
	free(d);
}

static struct span key_of(const struct changes *d, const struct row_change *c)
{
	return (struct span){ d->bytes.data + c->key, c->key_size };
}

static uint64_t key_hash(enum table table, struct span key)
{
	return keyed_hash(key.data, key.size) ^ table;
}

static struct row_change *find(const struct changes *d, enum table table, struct span key)
{
	uint32_t i = hashtable_find(&d->by_key, key_hash(table, key));
	while (i != HASHTABLE_END && (d->change[i].table != table ||
				      !span_equal(key_of(d, &d->change[i]), key)))
		i = hashtable_next(&d->by_key, i);
	return i != HASHTABLE_END ? &d->change[i] : NULL;
}

static struct span value_of(const struct changes *d, const struct row_change *c)
{
	return c->gone ? (struct span){ NULL, 0 } :
		(struct span){ d->bytes.data + c->value, c->value_size };
}

bool changes_get(const struct changes *d, enum table table, struct span key, struct span *value)
{
	const struct row_change *c = find(d, table, key);
	if (c)
		*value = value_of(d, c);
	return c != NULL;
}

static struct row_change *add(struct changes *d, enum table table, struct span key)
{
	struct row_change *c;
	ARRAY_MORE(d->change, d->count, d->room);
	hashtable_add(&d->by_key, key_hash(table, key));
	c = &d->change[d->count++];
	*c = (struct row_change){ .table = table, .key = d->bytes.used, .key_size = key.size };
	write_bytes(&d->bytes, key.data, key.size);
	return c;
}

static void set_value(struct changes *d, struct row_change *c, struct span value)
{
	if (value.size > c->value_room) {
		c->value = d->bytes.used;
		c->value_room = value.size;
		write_bytes(&d->bytes, value.data, value.size);
	} else if (value.size > 0) {
		memcpy(d->bytes.data + c->value, value.data, value.size);
	}
	c->value_size = value.size;
}

int changes_put(struct changes *d, enum table table, struct span key, const struct span *value)
{
	struct row_change *c = find(d, table, key);
	if (!c)
		c = add(d, table, key);
	if (!c)
		return -1;
	c->gone = !value;
	if (value)
		set_value(d, c, *value);
	return d->bytes.failed ? -1 : 0;
}

static int in_order(const void *left, const void *right, void *ctx)
{
	const struct row_change *a = left, *b = right;
	return a->table != b->table ? (a->table > b->table) - (a->table < b->table) :
		span_compare(key_of(ctx, a), key_of(ctx, b));
}

void changes_write(struct changes *d, struct txn *t)
{
	if (d->count > 0)
		qsort_r(d->change, d->count, sizeof *d->change, in_order, d);
	for (unsigned i = 0; i < d->count && !txn_failed(t); i++) {
		const struct row_change *c = &d->change[i];

		if (c->gone)
			txn_delete(t, c->table, key_of(d, c));
		else
			txn_put(t, c->table, key_of(d, c), value_of(d, c));
	}
}
