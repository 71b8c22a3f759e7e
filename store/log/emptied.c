/* Empties entries, and remembers which ones the file may still have. */
#include "store/log/emptied.h"

#include <string.h>

#include "proto/event/event.h"
#include "proto/wire/unpack.h"
#include "store/db/guard.h"
#include "store/db/identity.h"
#include "store/db/progress.h"
#include "store/db/row.h"
#include "store/log/run.h"
#include "store/log/tree_row.h"

static struct span row_key(uint8_t to[EMPTIED_KEY_SIZE], uint32_t log, uint64_t index)
{
	to[0] = EMPTIED_ROW;
	entry_key(to + 1, log, index);
	return (struct span){ to, EMPTIED_KEY_SIZE };
}

static void remember(struct txn *t, uint32_t log, uint64_t index, bool bytes)
{
	uint8_t key[EMPTIED_KEY_SIZE], value[1 + GUARD_SIZE] = { bytes };
	const struct span k = row_key(key, log, index);
	identity_has_gaps(t);
	txn_put(t, TABLE_META, k, guard_put(k, value, 1));
}

int entry_empty(struct txn *t, uint32_t log, const Trac__Gap *gap)
{
	uint8_t key[ARRIVAL_KEY_SIZE];
	uint64_t arrival;
	struct buffer b;
	buffer_init(&b, ENTRY_SIZE_MAX);
	gap_write(gap, &b);
	if (!b.failed && run_arrival(t, log, gap->index, &arrival)) {
		txn_put(t, TABLE_ENTRIES, arrival_key(key, arrival),
			(struct span){ b.data, b.used });
		remember(t, log, gap->index, true);
	}
	const bool failed = b.failed || txn_failed(t);
	buffer_clear(&b);
	return failed ? -1 : 0;
}

void emptied_came(struct txn *t, uint32_t log, uint64_t index)
{
	struct hash own, leaf;
	struct span entry;
	if (!log_entry(t, log, index, &entry) || !tree_leaf(t, log, index, &leaf))
		return;
	hash_leaf(entry.data, entry.size, &own);
	if (!hash_equal(&own, &leaf))
		remember(t, log, index, false);
}

void emptied_leaf(struct txn *t, uint32_t log, uint64_t index, struct span entry,
		  struct hash *leaf)
{
	struct hash stored;
	if (gap_is_like(entry))
		gap_leaf(entry, tree_leaf(t, log, index, &stored) ? stored.b : NULL, leaf);
	else
		hash_leaf(entry.data, entry.size, leaf);
}

uint64_t emptied_copy(struct txn *t, uint32_t log, uint64_t index)
{
	struct span entry;
	struct hash leaf;
	for (;;) {
		Trac__Event *e = log_entry(t, log, index, &entry) ? gap_read(entry) : NULL;
		const bool emptied = e && tree_leaf(t, log, index, &leaf) &&
			!memcmp(leaf.b, e->gap[0]->hash.data, HASH_SIZE);

		/* a copy comes later, so this ends */
		index = emptied ? e->gap[0]->copy : index;
		unpack_free(e);
		if (!emptied)
			return index;
	}
}

uint64_t emptied_place(struct txn *t, uint32_t log, uint64_t index)
{
	struct fault ignored;
	struct span entry;
	if (!identity_may_have_gaps(t) || !log_entry(t, log, index, &entry))
		return index;
	Trac__Event *e = event_open(entry, &ignored);
	const uint64_t place = e && e->has_erases && e->erases < index ? e->erases : index;
	unpack_free(e);
	return place != index && emptied_copy(t, log, place) == index ? place : index;
}

bool emptied_among(struct txn *t, uint32_t log, uint64_t from, uint64_t end)
{
	for (; identity_may_have_gaps(t) && from < end; from++) {
		if (emptied_copy(t, log, from) != from)
			return true;
	}
	return false;
}

bool emptied_next(struct txn *t, uint32_t log, uint64_t index, struct emptied *out)
{
	static const uint8_t letter = EMPTIED_ROW;
	uint8_t from[EMPTIED_KEY_SIZE];
	struct span key, value;
	struct walk w;
	walk_from(&w, t, TABLE_META, (struct span){ &letter, 1 }, row_key(from, log, index));
	const bool found = walk_next(&w, &key, &value) && key.size == EMPTIED_KEY_SIZE &&
		value.size == 1 + GUARD_SIZE;
	if (found)
		*out = (struct emptied){ get_u24(key.data + 1), get_u40(key.data + 4),
					 value.data[0] };
	walk_end(&w);
	return found;
}

void emptied_forget(struct txn *t, const struct emptied *e)
{
	uint8_t key[EMPTIED_KEY_SIZE];
	txn_delete(t, TABLE_META, row_key(key, e->log, e->index));
}

int64_t emptied_clean_ms(struct txn *t)
{
	return (int64_t)progress_get(t, CLEAN_ROW, 0);
}

bool emptied_is_soiled(struct txn *t)
{
	return identity_may_have_gaps(t) && !progress_get(t, CLEAN_ROW, 1);
}

void emptied_soil(struct txn *t)
{
	identity_has_gaps(t);
	progress_put(t, CLEAN_ROW, 1, 0);
}

void emptied_clean(struct txn *t, int64_t now_ms)
{
	struct emptied e = { 0 };
	progress_put(t, CLEAN_ROW, 0, (uint64_t)now_ms);
	progress_put(t, CLEAN_ROW, 1, 1);
	while (emptied_next(t, e.log, e.index, &e) && !txn_failed(t)) {
		if (e.bytes)
			remember(t, e.log, e.index, false);
		e.index++;
	}
}
