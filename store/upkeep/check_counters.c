/*
 * Checks the counters: the sum of all devices' contributions must equal the table, and a way must
 * lead to every device. Whether a device has the right contributions can only be found by folding
 * it again, which a rebuild does. All is read in one transaction, because the tables change
 * together.
 */
#include "store/upkeep/checker.h"

#include <string.h>

#include "store/db/progress.h"
#include "store/derived/authors.h"
#include "store/derived/catalog.h"
#include "store/derived/held_index.h"
#include "store/derived/paths.h"
#include "store/derived/tally.h"

struct counter_sum {
	uint64_t key_sum, number, amount, cells;
	bool bad;
};

static void bad(struct checker *c, struct counter_sum *s, const char *what)
{
	if (!s->bad)
		check_bad(c, FAULT_WORDS("%s: run 'trac store check --rebuild'"), what);
	s->bad = true;
}

/* Adds a cell to the sums of numbers and amounts, each multiplied by a hash of its key. The sums
 * are equal if the cells are. */
static void cell_add(struct counter_sum *s, const uint8_t *key, size_t size, uint64_t number,
		     uint64_t amount)
{
	uint64_t h = UINT64_C(0xcbf29ce484222325);
	for (size_t i = 0; i < size; i++)
		h = (h ^ key[i]) * UINT64_C(0x100000001b3);
	h |= 1;
	s->key_sum += h * number;
	s->number += number;
	s->amount += (h ^ UINT64_C(0x9e3779b97f4a7c14)) * amount;
}

static void device_add(struct checker *c, struct counter_sum *s, struct span list)
{
	struct tally a = { 0 };
	if (!tally_is_whole(list) || !tally_read(&a, list, 1) || a.count == 0)
		bad(c, s, FAULT_WORDS("the stored counts of a device are damaged, so its "
				      "contribution to the indicators is unknown"));
	for (unsigned i = 0; i < a.count; i++)
		cell_add(s, a.change[i].key, a.change[i].size, a.change[i].number,
			 a.change[i].amount);
	tally_clear(&a);
}

/* True if a way leads to this device. Its key is that of its first one. */
static bool is_led_to(struct txn *t, struct span device)
{
	uint8_t key[DEVICE_KEY];
	struct span v;
	memcpy(key, device.data, sizeof key);
	key[0] = 'p';
	return txn_get(t, TABLE_DEVICES, (struct span){ key, sizeof key }, &v);
}

static void check_device_row(struct checker *c, struct txn *t, struct counter_sum *s,
			     struct span key, struct span value)
{
	const char kind = key.size > 0 ? (char)key.data[0] : '\0';
	if (kind == 'h' || kind == 'o')        /* held_is_whole() checks them */
		return;
	if (kind == 'a') {
		if (!authors_are_whole(key, value))
			bad(c, s, FAULT_WORDS("the list of members that handled a device is "
					      "damaged"));
		return;
	}
	if (!kind || !strchr("dwsipckvl", kind) || (kind != 'i' && key.size != DEVICE_KEY))
		bad(c, s, FAULT_WORDS("the table of devices has an invalid row"));
	else if (strchr("dws", kind) && !is_led_to(t, key))
		bad(c, s, FAULT_WORDS("a device is missing from the database's index of devices"));
	else if (kind == 'd')
		device_add(c, s, value);
	else if (strchr("cv", kind) && !catalog_is_whole(key, value))
		bad(c, s, FAULT_WORDS("the list of devices is damaged"));
}

int check_counters(struct checker *c, struct fault *f)
{
	struct counter_sum devices = { 0 }, cells = { 0 };
	struct txn *t = txn_begin(c->store, false, f);
	struct contribution cell;
	struct span key, value;
	struct walk w;
	if (!t)
		return -1;
	if (progress_get(t, PROGRESS_CONTEST, 1) != FOLD_ROWS) {
		/* of another version: the next tracd folds all devices anew */
		txn_abort(t);
		return 0;
	}
	walk_begin(&w, t, TABLE_DEVICES, (struct span){ NULL, 0 });
	while (walk_next(&w, &key, &value))
		check_device_row(c, t, &devices, key, value);
	walk_end(&w);
	if (!held_is_whole(t))
		bad(c, &devices, FAULT_WORDS("the list of devices is damaged"));
	walk_begin(&w, t, TABLE_COUNTERS, (struct span){ NULL, 0 });
	while (walk_next(&w, &key, &value)) {
		if (!cell_read(key, value, &cell))
			bad(c, &devices, FAULT_WORDS("a counter of the indicators is damaged"));
		else
			cell_add(&cells, key.data, key.size, cell.number, cell.amount);
	}
	walk_end(&w);
	if (devices.key_sum != cells.key_sum || devices.number != cells.number ||
	    devices.amount != cells.amount)
		bad(c, &devices, FAULT_WORDS("the counters of the indicators do not match the sum "
					     "over all devices"));
	return txn_commit(t, f);
}
