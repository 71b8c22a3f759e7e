/* Keys of the index: how they are filed and how to find the positions under one. */
#include <assert.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "proto/event/event.h"
#include "proto/event/keys.h"
#include "proto/note/secret.h"
#include "proto/wire/unpack.h"
#include "store/db/row.h"
#include "store/index/internal.h"
#include "store/log/checked.h"

/* Largest number of positions read for one key, because a hostile member could file any number
 * under another member's serial. At 2 us each this takes 32 ms. */
#define CANDIDATES_MAX 16384
/* Positions of the tail that index_find() reads beyond its room. Thousands of phones may share a
 * serial number, and each arrival would otherwise sort all the earlier ones. */
#define TAIL_SPARE 1024

uint64_t key_prefix(const struct store *s, enum event_key type, const void *key, size_t size)
{
	const uint64_t hash = hash_short(store_salt(s), key, size);
	if ((type == KEY_EVENT || type == KEY_TARGET) && size == EVENT_ID_SIZE)
		return (uint64_t)get_u32(key) << 32 | (uint32_t)hash;
	return hash;
}

static void row_advance(struct candidates *c)
{
	struct span string;
	c->has_row = sorted_next(&c->walk, &string) && string.size == INDEX_KEY_SIZE;
	if (c->has_row)
		c->row = (struct position){ get_u24(string.data + INDEX_KEY_LOG - 3),
					    get_u40(string.data + INDEX_KEY_LOG) };
}

void candidates_begin(struct candidates *c, struct index *x, struct txn *t,
		      enum event_key type, uint64_t prefix, uint32_t log)
{
	candidates_begin_some(c, x, t, type, prefix, log, UINT_MAX);
}

void candidates_begin_some(struct candidates *c, struct index *x, struct txn *t,
			   enum event_key type, uint64_t prefix, uint32_t log, unsigned tail_most)
{
	struct tail_row row = { .prefix = prefix, .type_log = tail_type_log(type, log) };
	*c = (struct candidates){ .left = CANDIDATES_MAX };
	tail_key(&row, c->prefix);
	c->tail_count = tail_find(index_tail_rows(x), type, prefix, log, tail_most, &c->tail);
	const struct span with = { c->prefix, log ? INDEX_KEY_LOG : INDEX_KEY_LOG - 3 };
	sorted_begin(&c->walk, index_runs(x), t, with, with);
	row_advance(c);
}

void candidates_skip(struct candidates *c, struct index *x, struct txn *t, struct position to)
{
	const struct span with = c->walk.prefix;
	uint8_t from[INDEX_KEY_SIZE];
	while (c->tail_at < c->tail_count && position_compare(&c->tail[c->tail_at], &to) < 0)
		c->tail_at++;
	if (!c->has_row || position_compare(&c->row, &to) >= 0)
		return;
	memcpy(from, c->prefix, sizeof from);
	put_u24(from + INDEX_KEY_LOG - 3, to.log);
	put_u40(from + INDEX_KEY_LOG, to.index);
	sorted_end(&c->walk);
	sorted_begin(&c->walk, index_runs(x), t, with, (struct span){ from, sizeof from });
	row_advance(c);
}

bool candidates_next(struct candidates *c, struct position *at)
{
	bool has_tail = c->tail_at < c->tail_count;
	if (!has_tail && !c->has_row)
		return false;
	if (c->left-- == 0) {
		c->cut = true;
		c->left = 0;
		return false;
	}
	int order = !has_tail ? 1 : !c->has_row ? -1 :
		position_compare(&c->tail[c->tail_at], &c->row);
	*at = order < 0 ? c->tail[c->tail_at] : c->row;
	if (order <= 0)
		c->tail_at++;
	if (order >= 0)
		row_advance(c);
	return true;
}

void candidates_end(struct candidates *c)
{
	sorted_end(&c->walk);
	free(c->tail);
	c->tail = NULL;
}

bool event_is_mentioned(struct index *x, struct txn *t, const uint8_t id[EVENT_ID_SIZE])
{
	const uint64_t prefix = key_prefix(index_store(x), KEY_EVENT, id, EVENT_ID_SIZE);
	const unsigned waiting = tail_count(index_tail_rows(x), KEY_EVENT, prefix, 0, 2) +
		tail_count(index_tail_rows(x), KEY_TARGET, prefix, 0, 2);
	return waiting + sorted_mentions(index_runs(x), t, prefix) > 1;
}

struct match {
	enum event_key type;
	const void *key;
	size_t size;
	bool found;
};

static void match_key(void *ctx, enum event_key type, const void *key, size_t size)
{
	struct match *m = ctx;
	if (type == m->type && size == m->size && memcmp(key, m->key, size) == 0)
		m->found = true;
}

bool event_has_key(const Trac__Event *e, enum event_key type, const void *key, size_t size)
{
	struct match m = { .type = type, .key = key, .size = size };

	/* fast path for the most common type, which avoids reading hundreds of serials */
	if (type == KEY_EVENT)
		return e->has_id && e->id.len == size && memcmp(e->id.data, key, size) == 0;
	event_keys(e, match_key, &m);
	return m.found;
}

/* --- finding --- */

static bool is_at(struct txn *t, struct position at, enum event_key type, const void *key,
		  size_t size)
{
	struct fault ignored;
	struct span bytes;
	/* Accept a damaged entry here: the id is only compared, and recording must not fail because
	 * of it. */
	Trac__Event *e = log_entry(t, at.log, at.index, &bytes) ?
		event_open(bytes, &ignored) : NULL;
	bool found = e && event_has_key(e, type, key, size);
	unpack_free(e);
	return found;
}

/* Like index_find(), but reads only the newest tail_most positions of the tail, if they suffice to
 * exceed the room. */
static unsigned find_some(struct index *x, struct txn *t, enum event_key type, const void *key,
			  size_t size, struct position *out, unsigned room, unsigned tail_most)
{
	struct candidates c;
	struct position at;
	unsigned count = 0;
	candidates_begin_some(&c, x, t, type, key_prefix(index_store(x), type, key, size), 0,
			      tail_most);
	while (count <= room && candidates_next(&c, &at)) {
		if (!is_at(t, at, type, key, size))
			continue;
		if (count < room)
			out[count] = at;
		count++;
	}
	if (c.cut && count <= room)
		count = room + 1;
	const bool may_miss = count <= room && c.tail_count == (long)tail_most;
	candidates_end(&c);
	return may_miss ? find_some(x, t, type, key, size, out, room, UINT_MAX) : count;
}

unsigned index_find(struct index *x, struct txn *t, enum event_key type,
		    const void *key, size_t size, struct position *out, unsigned room)
{
	return find_some(x, t, type, key, size, out, room, room + TAIL_SPARE);
}

bool index_event(struct index *x, struct txn *t, uint32_t log, const uint8_t *id,
		 uint64_t *index)
{
	struct candidates c;
	struct position at;
	bool found = false;
	candidates_begin(&c, x, t, KEY_EVENT,
			 key_prefix(index_store(x), KEY_EVENT, id, EVENT_ID_SIZE), log);
	while (!found && candidates_next(&c, &at)) {
		found = is_at(t, at, KEY_EVENT, id, EVENT_ID_SIZE);
		if (found)
			*index = at.index;
	}
	candidates_end(&c);
	return found;
}

/* Events with one id: an event, its copy, and the same of a log that was begun anew. */
#define ID_COPIES_MAX 8

bool event_is_copied(struct index *x, struct txn *t, struct position at)
{
	struct position same[ID_COPIES_MAX];
	Trac__Event *e = event_stored(t, at);
	bool is = false;
	const unsigned count = !e ? 0 : index_find(x, t, KEY_EVENT, e->id.data, e->id.len, same,
						   ID_COPIES_MAX);
	for (unsigned i = 0; i < count && i < ID_COPIES_MAX && !is; i++) {
		Trac__Event *copy = same[i].log == at.log ? event_stored(t, same[i]) : NULL;

		is = copy && copy->has_erases && copy->erases == at.index;
		unpack_free(copy);
	}
	unpack_free(e);
	return is;
}
