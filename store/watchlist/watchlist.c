/* Rows of watches. */
#include "store/watchlist/watchlist.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/tree/tree.h"
#include "store/db/row.h"

/* Inverts the sign bit, so that times before 1970 come first. */
#define TIME_SIGN (UINT64_C(1) << 63)

static void key_write(uint8_t to[WATCH_KEY_SIZE], enum watch_kind kind, int64_t time_ms,
		      struct position at)
{
	to[0] = (uint8_t)kind;
	put_u64(to + 1, (uint64_t)time_ms ^ TIME_SIGN);
	entry_key(to + 9, at.log, at.index);
}

static void member_key_write(uint8_t to[WATCH_KEY_SIZE], enum watch_kind kind, const char *member,
			     struct position at)
{
	struct hash name;
	hash_bytes(member, strlen(member), &name);
	name.b[0] ^= (uint8_t)kind;
	to[0] = WATCH_MEMBER;
	memcpy(to + 1, name.b, 8);
	entry_key(to + 9, at.log, at.index);
}

bool watch_read(struct span key, enum watch_kind *kind, struct watch_seed *out)
{
	if (key.size != WATCH_KEY_SIZE || key.data[0] == 0 || key.data[0] >= WATCH_KINDS)
		return false;
	*kind = (enum watch_kind)key.data[0];
	out->time_ms = (int64_t)(get_u64(key.data + 1) ^ TIME_SIGN);
	out->at = (struct position){ get_u24(key.data + 9), get_u40(key.data + 12) };
	return true;
}

/* --- watches of one device --- */

void watches_clear(struct watches *w)
{
	free(w->key);
	*w = (struct watches){ 0 };
}

static uint8_t *watches_more(struct watches *w)
{
	ARRAY_MORE(w->key, w->count, w->room);
	return w->key[w->count++];
}

void watches_add(struct watches *w, enum watch_kind kind, int64_t time_ms, struct position at)
{
	uint8_t *key = watches_more(w);
	key_write(key, kind, time_ms, at);
}

void watches_add_member(struct watches *w, enum watch_kind kind, const char *member,
			struct position at)
{
	uint8_t *key = watches_more(w);
	member_key_write(key, kind, member, at);
}

/* The key of a member's row has no kind, but has the same event as its watch. */
static bool is_of_kind(const struct watches *w, const uint8_t *key, enum watch_kind kind)
{
	for (unsigned i = 0; key[0] == WATCH_MEMBER && i < w->count; i++) {
		if (w->key[i][0] == kind && !memcmp(w->key[i] + 9, key + 9, WATCH_KEY_SIZE - 9))
			return true;
	}
	return key[0] == kind;
}

int watches_copy(struct watches *w, const struct watches *from, enum watch_kind kind)
{
	for (unsigned i = 0; i < from->count; i++) {
		if (is_of_kind(from, from->key[i], kind)
		    && !watches_read(w, (struct span){ from->key[i], WATCH_KEY_SIZE }))
			return -1;
	}
	return 0;
}

bool watches_have(const struct watches *w, enum watch_kind kind)
{
	unsigned i = 0;
	while (i < w->count && w->key[i][0] != kind)
		i++;
	return i < w->count;
}

static int key_compare(const void *a, const void *b)
{
	return memcmp(a, b, WATCH_KEY_SIZE);
}

void watches_sort(struct watches *w)
{
	w->count = array_sort_unique(w->key, w->count, sizeof *w->key, key_compare);
}

bool watches_read(struct watches *w, struct span row)
{
	if (row.size % WATCH_KEY_SIZE != 0)
		return false;
	for (size_t at = 0; at < row.size; at += WATCH_KEY_SIZE) {
		uint8_t *key = watches_more(w);
		memcpy(key, row.data + at, WATCH_KEY_SIZE);
	}
	return true;
}

struct span watches_span(const struct watches *w)
{
	return (struct span){ w->count > 0 ? w->key[0] : (const uint8_t *)"",
			      w->count * sizeof *w->key };
}

/* --- watches of all devices --- */

/* The key of the counter that includes this row. */
static struct span count_key(uint8_t to[WATCH_MEMBER_COUNT_SIZE], const uint8_t *row)
{
	const size_t size = row[0] == WATCH_MEMBER ? WATCH_MEMBER_COUNT_SIZE : 2;
	to[0] = 0;
	memcpy(to + 1, row, size - 1);
	return (struct span){ to, size };
}

static uint64_t count_get(struct txn *t, const uint8_t *row)
{
	uint8_t key[WATCH_MEMBER_COUNT_SIZE];
	struct span v;
	return txn_get(t, TABLE_WATCH, count_key(key, row), &v) && v.size == 8 ?
		get_u64(v.data) : 0;
}

uint64_t watch_count(struct txn *t, enum watch_kind kind, const char *member)
{
	uint8_t row[WATCH_KEY_SIZE] = { (uint8_t)kind };
	if (*member)
		member_key_write(row, kind, member, (struct position){ 0, 0 });
	return count_get(t, row);
}

bool watch_concerns(struct txn *t, enum watch_kind kind, const char *member, struct position at)
{
	uint8_t row[WATCH_KEY_SIZE];
	struct span unused;
	member_key_write(row, kind, member, at);
	return txn_get(t, TABLE_WATCH, (struct span){ row, sizeof row }, &unused);
}

static void count_add(struct txn *t, const uint8_t *row, bool more)
{
	uint64_t was = count_get(t, row);
	uint8_t key[WATCH_MEMBER_COUNT_SIZE], value[8];
	struct fault f;
	if (!more && was == 0) {
		fault_set(&f, FAULT_BUG, "the database has a wrong count of the devices that need "
					 "attention (the count would become negative): run 'trac "
					 "store repair'");
		txn_fail(t, &f);
		return;
	}
	put_u64(value, more ? was + 1 : was - 1);
	if (!more && was == 1)
		txn_delete(t, TABLE_WATCH, count_key(key, row));
	else
		txn_put(t, TABLE_WATCH, count_key(key, row), (struct span){ value, sizeof value });
}

void watches_replace(struct txn *t, const struct watches *old, const struct watches *now)
{
	for (unsigned i = 0; i < old->count; i++) {
		struct span key = { old->key[i], WATCH_KEY_SIZE };
		if (txn_delete(t, TABLE_WATCH, key))
			count_add(t, key.data, false);
	}
	for (unsigned i = 0; i < now->count; i++) {
		struct span key = { now->key[i], WATCH_KEY_SIZE }, v;
		if (txn_get(t, TABLE_WATCH, key, &v))
			continue;
		txn_put(t, TABLE_WATCH, key, (struct span){ (const uint8_t *)"", 0 });
		count_add(t, key.data, true);
	}
}

void watches_discard(struct txn *t, const struct watches *old)
{
	for (unsigned i = 0; i < old->count; i++) {
		const struct span key = { old->key[i], WATCH_KEY_SIZE };
		if (txn_delete(t, TABLE_WATCH, key) && count_get(t, key.data) > 0)
			count_add(t, key.data, false);
	}
}

unsigned watch_seeds(struct txn *t, enum watch_kind kind, unsigned room, struct watch_seed **out,
		     bool *cut)
{
	uint64_t all = watch_count(t, kind, ""), skip = all > room ? all - room : 0;
	const uint8_t prefix = (uint8_t)kind;
	enum watch_kind is;
	unsigned count = 0, most = (unsigned)(all - skip);
	struct span key, v;
	struct walk w;
	*cut = skip > 0;
	*out = calloc((size_t)most + 1, sizeof **out);
	walk_begin(&w, t, TABLE_WATCH, (struct span){ &prefix, 1 });
	while (count < most && walk_next(&w, &key, &v)) {
		if (skip > 0)
			skip--;
		else if (watch_read(key, &is, &(*out)[count]))
			count++;
	}
	walk_end(&w);
	return count;
}

unsigned watch_seeds_from(struct txn *t, enum watch_kind kind, int64_t from_ms,
			  struct watch_seed *out, unsigned room)
{
	uint8_t first[WATCH_KEY_SIZE];
	enum watch_kind is;
	unsigned count = 0;
	struct span key, v;
	struct walk w;
	key_write(first, kind, from_ms, (struct position){ 0, 0 });
	walk_from(&w, t, TABLE_WATCH, (struct span){ first, 1 },
		  (struct span){ first, sizeof first });
	while (count < room && walk_next(&w, &key, &v))
		count += watch_read(key, &is, &out[count]);
	walk_end(&w);
	return count;
}
