/* Stores the contributions of devices with the checksums of their blocks, and checks all levels. */
#include "store/counters/counters.h"

#include <string.h>

#include "store/counters/internal.h"
#include "store/db/guard.h"
#include "store/db/progress.h"
#include "store/db/stale.h"

/* A block has the devices whose keys differ only in the last byte. */
#define BLOCK_SHIFT 8

/* What a device adds to the checksum of its block. The guard of a list is a hash of it. */
static uint64_t device_checksum(struct span key, struct span list)
{
	return list.size < GUARD_SIZE ? 0
				      : hash_number(get_u64(key.data + 1)
						    ^ get_u64(list.data + list.size - GUARD_SIZE));
}

void counters_put_device(struct txn *t, struct span key, struct span list)
{
	uint8_t room[DEVICE_KEY] = { ROW_BLOCK }, value[8];
	const struct span block = { room, sizeof room };
	uint64_t sum = device_checksum(key, list);
	struct span old;
	memcpy(room + 1, key.data + 1, DEVICE_KEY - 2);
	if (txn_get(t, TABLE_DEVICES, key, &old))
		sum -= device_checksum(key, old);
	if (txn_get(t, TABLE_DEVICES, block, &old) && old.size == sizeof value)
		sum += get_u64(old.data);
	put_u64(value, sum);
	if (sum)
		txn_put(t, TABLE_DEVICES, block, (struct span){ value, sizeof value });
	else
		txn_delete(t, TABLE_DEVICES, block);
	if (list.size)
		txn_put(t, TABLE_DEVICES, key, list);
	else
		txn_delete(t, TABLE_DEVICES, key);
}

int blocks_visit(struct txn *t, const struct store *s,
		 void (*visit)(void *ctx, const struct device_block *b), void *ctx)
{
	/* The same bytes mean something else in another store or version. */
	const uint64_t salt = get_u64(store_uuid(s)) ^ hash_number(FOLD_ROWS);
	bool is_whole = true;
	struct span key, sum;
	struct walk w;
	walk_begin(&w, t, TABLE_DEVICES, ROW_PREFIX(ROW_BLOCK));
	while (is_whole && walk_next(&w, &key, &sum)) {
		is_whole = key.size == DEVICE_KEY && sum.size == 8;
		if (is_whole)
			visit(ctx, &(struct device_block){ get_u24(key.data + 1),
							   get_u40(key.data + 4) >> BLOCK_SHIFT,
							   get_u64(sum.data) ^ salt });
	}
	walk_end(&w);
	return is_whole && !txn_failed(t) ? 0 : -1;
}

int block_read(struct txn *t, const struct device_block *b,
	       void (*tell)(void *ctx, struct position device, struct position at,
			    const struct contribution *c),
	       void *ctx)
{
	uint8_t from[DEVICE_KEY] = { ROW_CONTRIBUTIONS };
	struct tally list = { 0 };
	struct contribution c;
	struct span key, row;
	struct walk w;
	bool good = true;
	entry_key(from + 1, b->log, b->number << BLOCK_SHIFT);
	walk_from(&w, t, TABLE_DEVICES, (struct span){ from, 1 + 3 },
		  (struct span){ from, sizeof from });
	while (good && walk_next(&w, &key, &row)) {
		const struct position device = { b->log, get_u40(key.data + 4) };
		if (device.index >> BLOCK_SHIFT != b->number)
			break;
		list.count = 0;
		good = tally_read(&list, row, 1);
		for (unsigned i = 0; good && i < list.count; i++) {
			good = change_read(&list.change[i], &c);
			if (good)
				tell(ctx, device, list.change[i].at, &c);
		}
	}
	walk_end(&w);
	tally_clear(&list);
	return good && !txn_failed(t) ? 0 : -1;
}

static bool is_complete(struct txn *t)
{
	return txn_get(t, TABLE_DEVICES, ROW_PREFIX(ROW_COUNTED), &(struct span){ 0 });
}

void counters_mark_complete(struct txn *t)
{
	if (!is_complete(t))
		txn_put(t, TABLE_DEVICES, ROW_PREFIX(ROW_COUNTED),
			(struct span){ (const uint8_t *)"", 0 });
}

/* A larger backlog is not the traffic of the last seconds, but an import or a first replication. */
#define NEW_ENTRIES_MAX 4096

enum counting_state counters_state(struct txn *t, uint64_t *mark)
{
	char origin[ORIGIN_MAX + 1];
	uint64_t uncounted = 0;
	*mark = hash_number(progress_get(t, PROGRESS_CONTEST, 0));
	*mark = hash_number(*mark ^ progress_get(t, PROGRESS_RECOUNTS, 0));
	for (uint32_t log = 1, last = log_last(t); log <= last; log++) {
		const uint64_t size = log_size(t, log),
			       counted = progress_get(t, PROGRESS_FOLDED, log);
		*mark = hash_number(hash_number(*mark ^ size) ^ counted);
		if (counted != size && log_origin(t, log, origin) && !origin_is_members(origin))
			uncounted += counted < size ? size - counted : 1;
	}
	if (progress_get(t, PROGRESS_CONTEST, 1) != FOLD_ROWS || uncounted > NEW_ENTRIES_MAX
	    || (uncounted && !is_complete(t)) || stale_count(t) > 0)
		return COUNTING_AGAIN;
	return uncounted ? COUNTING_NEW_ENTRIES : COUNTING_DONE;
}

/* --- the check --- */

/* Weights two numbers by a key, so that sums over rows are equal only if they are for each key. */
static uint64_t weigh(const uint8_t *key, size_t size, uint64_t number, uint64_t amount)
{
	const uint64_t hash = hash_data(key, size);
	return (hash | 1) * number + (hash_number(hash) | 1) * amount;
}

/* Adds what the devices contribute to cells and blocks. Returns false if a row is damaged. */
static bool weigh_devices(struct txn *t, uint64_t *balance)
{
	struct tally a = { 0 };
	struct span key, list;
	struct walk w;
	bool is_whole = true;
	walk_begin(&w, t, TABLE_DEVICES, ROW_PREFIX(ROW_CONTRIBUTIONS));
	while (walk_next(&w, &key, &list)) {
		uint8_t block[DEVICE_KEY] = { ROW_BLOCK };
		a.count = 0;
		is_whole = key.size == DEVICE_KEY && guard_is_good((struct span){ NULL, 0 }, list)
			   && tally_read(&a, list, 1) && a.count > 0;
		if (!is_whole)
			break;
		for (const struct cell_change *c = a.change; c < a.change + a.count; c++)
			*balance += weigh(c->key, c->size, c->number, c->amount);
		memcpy(block + 1, key.data + 1, DEVICE_KEY - 2);
		*balance += weigh(block, sizeof block, device_checksum(key, list), 0);
	}
	walk_end(&w);
	tally_clear(&a);
	return is_whole;
}

const char *counters_check(struct txn *t)
{
	struct summaries expected = { 0 };
	struct contribution cell;
	struct span key, value;
	struct walk w;
	uint64_t balance = 0;
	bool is_whole = true;
	if (!weigh_devices(t, &balance))
		return FAULT_WORDS(
			"the stored counts of a device are damaged, so its contribution to the indicators is unknown");
	walk_begin(&w, t, TABLE_DEVICES, ROW_PREFIX(ROW_BLOCK));
	while (walk_next(&w, &key, &value))
		balance -= weigh(key.data, key.size, value.size == 8 ? get_u64(value.data) : 1, 0);
	walk_end(&w);
	walk_begin(&w, t, TABLE_DEVICES, ROW_PREFIX(ROW_LAST_EVENT));
	while (is_whole && walk_next(&w, &key, &value))
		is_whole = guard_is_good(key, value);
	walk_end(&w);
	walk_begin(&w, t, TABLE_COUNTERS, (struct span){ NULL, 0 });
	while (is_whole && walk_next(&w, &key, &value)) {
		is_whole = cell_read(key, value, &cell);
		balance -= weigh(key.data, key.size, cell.number, cell.amount);
		summaries_add(&expected, NULL, &cell, 1);
	}
	walk_end(&w);
	if (summaries_match(&expected, t) && is_whole && balance == 0)
		return NULL;
	return is_whole
		       ? FAULT_WORDS(
				 "the counters of the indicators do not match the sum over all devices")
		       : FAULT_WORDS("a counter of the indicators is damaged");
}
