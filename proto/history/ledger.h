/*
 * The ledger of disks. doc/erasure.md states its rule:
 *
 * 1. Every arrival and every fitting opens an entry for a disk, with or without a number.
 * 2. Good news counts only if it can mean one entry. Bad news counts for all that it can mean.
 * 3. An event that fits no entry reveals a further disk, which earlier events may also have meant.
 * 4. An event may cite its entry.
 *
 * ledger.c collects the mentions of each stay, readings.c finds their entries, and ledger_apply.c
 * applies the events to those entries. The state of an entry is an item of the shelf (media.h).
 */
#ifndef TRAC_HISTORY_LEDGER_H
#define TRAC_HISTORY_LEDGER_H

#include "proto/history/media.h"
#include "proto/history/readings.h"

#define NO_RECORD UINT32_MAX

/* A fact of an event that counts. The records of all devices are in the order of their events. */
struct record {
	struct fact fact;
	struct life_line *line;
	uint32_t life;    /* IN_STOCK if the event names no device */
	uint32_t number;  /* the item that the fact's identifier denotes, or NO_ITEM */
	bool is_unusable; /* The identifier denotes no single item. */
	uint32_t next_of_device, previous_of_number;
	uint32_t mention; /* its index in the stay, or NO_MENTION */
};

/* The entries of one device in its current stay. */
struct account {
	struct stay_mentions stay;
	uint32_t capacity; /* of stay.at */
	uint32_t *item;    /* for each entry; NO_ITEM until an event has described it */
	uint32_t end; /* The stay has no record from this index on. 0 if it must be read again. */
	uint32_t last_record;
	bool has_moved_disk; /* A record that is read so far has fitted or removed one. */
};

struct ledger {
	struct record *record;
	uint32_t count, capacity;
	uint32_t next;           /* the first record that is not applied yet */
	struct account *account; /* one for each life */
};

/* Adds the facts of a line. Call it for all lines that count, in order, and then ledger_link(). */
void ledger_add(struct ledger *l, struct shelf *s, uint32_t life, struct life_line *line);
void ledger_link(struct ledger *l, struct shelf *s);
void ledger_clear(struct ledger *l, uint32_t life_count);
/* Returns the mention of a record about a device's disk, and reads the stay from there if
 * necessary. Returns NULL if the record is good news about an entry that does not exist. */
const struct mention *ledger_read(struct ledger *l, const struct shelf *s, const struct record *r);
/* Returns true if the medium cites the entry that this fact of an event has opened. */
bool ledger_is_cited(const Trac__Medium *m, const struct life_input *opened, unsigned position);

#endif
