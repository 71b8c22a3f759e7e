/* The rows of the queue: ROW_STALE, step, log, first index -> the end of the range (u40). */
#include "store/db/stale.h"

#include "store/db/schema.h"

#define KEY_SIZE (2 + ENTRY_KEY_SIZE)
#define VALUE_SIZE 5
/* stale_count() reads at most this many rows. */
#define COUNTED_ROWS_MAX 4096

static struct span write_key(uint8_t key[KEY_SIZE], struct stale_range range)
{
	key[0] = ROW_STALE;
	key[1] = (uint8_t)range.step;
	entry_key(key + 2, range.log, range.from);
	return (struct span){ key, KEY_SIZE };
}

bool stale_is_whole(struct span key, struct span value)
{
	return key.size == KEY_SIZE && value.size == VALUE_SIZE && key.data[1] >= STALE_REMOVE
	       && key.data[1] <= STALE_COUNT && get_u40(key.data + 5) < get_u40(value.data);
}

/* A damaged row is skipped. The store check reports it. */
static bool read_next(struct walk *w, struct stale_range *out)
{
	struct span key, value;
	do {
		if (!walk_next(w, &key, &value))
			return false;
	} while (!stale_is_whole(key, value));
	out->step = (enum stale_step)key.data[1];
	out->log = get_u24(key.data + 2);
	out->from = get_u40(key.data + 5);
	out->to = get_u40(value.data);
	return true;
}

void stale_add(struct txn *t, struct stale_range range)
{
	uint8_t room[KEY_SIZE], value[VALUE_SIZE];
	const struct span key = write_key(room, range);
	struct span old;
	if (range.from >= range.to)
		return;
	if (txn_get(t, TABLE_DEVICES, key, &old) && old.size == VALUE_SIZE
	    && get_u40(old.data) >= range.to)
		return;
	put_u40(value, range.to);
	txn_put(t, TABLE_DEVICES, key, (struct span){ value, sizeof value });
}

bool stale_peek(struct txn *t, struct stale_range *out)
{
	struct walk w;
	walk_begin(&w, t, TABLE_DEVICES, ROW_PREFIX(ROW_STALE));
	const bool is_found = read_next(&w, out);
	walk_end(&w);
	return is_found;
}

void stale_pop(struct txn *t, struct stale_range range)
{
	uint8_t key[KEY_SIZE];
	txn_delete(t, TABLE_DEVICES, write_key(key, range));
	range.from++;
	stale_add(t, range);
}

uint64_t stale_count(struct txn *t)
{
	struct stale_range range;
	struct walk w;
	uint64_t count = 0;
	walk_begin(&w, t, TABLE_DEVICES, ROW_PREFIX(ROW_STALE));
	for (unsigned i = 0; i < COUNTED_ROWS_MAX && read_next(&w, &range); i++)
		count += range.to - range.from;
	walk_end(&w);
	return count;
}
