/*
 * Lists of contributions as bytes. Each contribution is a length, the key of its cell in
 * TABLE_COUNTERS, and the position of the event that decides, as in entry_key(). If the length has
 * the bit ADDS_MORE, number and amount follow; otherwise they are 1 and 0. The lists are sorted, so
 * that equal lists have equal bytes. The value of a cell is the sum of the numbers and, unless it
 * is 0, the sum of the amounts, 8 bytes each. Used only inside store/.
 */
#ifndef TRAC_DERIVED_TALLY_H
#define TRAC_DERIVED_TALLY_H

#include "proto/figure/figure.h"
#include "store/db/db.h"
#include "store/derived/index.h"

/* Version of the rules by which events become devices, lives and figures, and of these bytes. When
 * a change gives other results for the same events, it takes the next number: a store is then
 * folded anew. */
#define FOLD_RULES 22
/* The first version that calls a device erased only on positive evidence from its keeper, and
 * about that very device. */
#define FOLD_RULES_EVIDENCE 20
/* The same, and the version of the rows that each device has (device.h), which other nodes need not
 * share: when it changes, a store is folded anew as well. */
#define FOLD_ROWS (12 << 16 | FOLD_RULES)

/* Bytes for counter, month, département, type and detail, in this order, because figures are mostly
 * asked by month and département. Structure, people (one byte for the type of donor and the
 * public), party, origin and destination follow with a NUL between them; those at the end that are
 * empty are left out. */
#define CELL_FIXED 9
#define CELL_KEY_MAX (CELL_FIXED + MEMBER_NAME_MAX + 1 + 1 + 1 + PARTY_MAX + 1 + 3 + 1 + 3)

#define CELL_VALUE_MAX 16

/* A change of the sums of one cell. */
struct change {
	uint8_t size;
	uint8_t key[CELL_KEY_MAX];
	int sign;
	struct position at;
	uint64_t number, amount;
};

/* A growing list of changes. */
struct tally {
	unsigned count, room;
	struct change *change;   /* owned */
	bool failed;             /* no memory */
};

void tally_clear(struct tally *a);
/* at: where the event that decides is stored. */
void tally_add(struct tally *a, const struct contribution *c, struct position at, int sign);
/* Adds the changes of a list written by tally_write(). false: it is damaged. */
bool tally_read(struct tally *a, struct span row, int sign);
void tally_sort(struct tally *a);
/* Writes the positive ones of the sorted changes to an empty buffer, with a guard (guard.h). */
void tally_write(const struct tally *a, struct buffer *out);
/* Whether a list is as it was written. tally_read() does not look. */
bool tally_is_whole(struct span row);
/* Applies the sorted changes to TABLE_COUNTERS. Cells with sum 0 are removed. */
void tally_apply(const struct tally *a, struct txn *t);

/* A walk over the cells of one counter, from a month on, as tally_apply() would leave them. */
struct cell_walk {
	struct walk stored;
	const struct tally *changes;
	unsigned next; /* This is the first change that was not read. */
	bool has_stored;
	struct span key, value; /* These are of the first stored cell that was not read. */
	uint8_t first[3], room[CELL_VALUE_MAX];
};

/* The changes must be sorted, or NULL. */
void cell_walk_begin(struct cell_walk *w, struct txn *t, const struct tally *changes,
		     uint8_t counter, uint16_t from_month);
/* The value is valid until the next call. */
bool cell_walk_next(struct cell_walk *w, struct span *key, struct span *value);
void cell_walk_end(struct cell_walk *w);

/* Reads a contribution; c->at is NULL. false: it is damaged. */
bool change_read(const struct change *from, struct contribution *out);
/* Reads the sums of a cell. false: it is damaged. */
bool cell_read(struct span key, struct span value, struct contribution *out);
/* Adds the sums of another cell. */
bool cell_add_value(struct span value, struct contribution *to);

#endif
