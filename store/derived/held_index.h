/*
 * Derived: counters and sorted indexes of the stock (held.h), in TABLE_DEVICES:
 *	'h' class -> the number of its devices, and the sum of their prices
 *	'o' order, class, sort key, place -> the key of the device
 *
 * A class is the set of devices that agree in every value by which lists are filtered. A workshop
 * has few classes, so a list adds up their counters, and merges the first rows of each.
 */
#ifndef TRAC_DERIVED_HELD_INDEX_H
#define TRAC_DERIVED_HELD_INDEX_H

#include "store/derived/held.h"

enum held_order {
	HELD_BY_SINCE,
	HELD_BY_ARRIVAL,
	/* Ties are ordered by arrival. Devices without the value always come last. */
	HELD_BY_MODEL,
	HELD_BY_DISK,
	/* The following indexes cover all classes together. */
	HELD_BY_SERIAL,
	HELD_BY_LOT,   /* one lot, by the time of the stage */
	HELD_BY_DONOR, /* one company, by the time of the stage */
	HELD_ORDERS,
};

/* The sort key of a device. Its parts compare as bytes. */
#define HELD_PLACE_SIZE 18
struct held_key {
	uint8_t place[HELD_PLACE_SIZE]; /* a time, an event and a number; decides ties */
	uint8_t lacks_value;
	uint8_t value[HELD_SORT_SIZE]; /* a text or a number, padded with zeros */
};
struct held_key held_key_of(enum held_order order, const struct held *h);

struct held_range {
	enum held_order order;
	const struct held *like; /* has the class, or the hash of the lot or of the company */
	bool is_descending;
	const struct held_key *after; /* or NULL */
};

/* If a row is damaged, the following functions make the transaction fail. */

/* Only the fields of the class are set in `class`. `cents` is the sum of the prices. */
typedef void held_class_visit(void *ctx, const struct held *class, uint64_t count, uint64_t cents);
void held_each_class(struct txn *t, held_class_visit *visit, void *ctx);

/* Returns false to end the walk. */
typedef bool held_visit(void *ctx, const struct held *h);
void held_walk(struct txn *t, const struct held_range *r, held_visit *visit, void *ctx);
/* Visits the devices with this normalised identifier in `serial`. */
void held_each_named(struct txn *t, const char *serial, held_visit *visit, void *ctx);
/* Reads a device again, by its `row` and `number`. */
bool held_get(struct txn *t, const uint8_t row[DEVICE_KEY], unsigned number, struct held *out);
/* Counts the devices of a class whose time is not before from_ms. */
uint64_t held_count_from(struct txn *t, const struct held *class, int64_t from_ms);

/* Returns -1 with a fault if the transaction has failed. */
int held_check_read(struct txn *t, struct fault *f);

/* --- used inside store/ only --- */

/* Writes the row of a device from the bytes of held_take(), to which it appends a guard. */
void held_put(struct txn *t, struct span key, struct buffer *lives);
/* Deletes that row, if it exists. */
void held_remove(struct txn *t, struct span key);
/* Whether all rows are intact, and the counters and indexes agree with them. */
bool held_is_whole(struct txn *t);

#endif
