/*
 * The census of disks has an entry for each disk of a device, with or without a number.
 * doc/spec/devices.md states its rule.
 *
 * census.c collects the mentions of each stay, match.c finds their entries, and census_apply.c
 * applies the events to those entries. The state of an entry is an item of the shelf (media.h).
 */
#ifndef TRAC_HISTORY_CENSUS_H
#define TRAC_HISTORY_CENSUS_H

#include "proto/history/match.h"
#include "proto/history/media.h"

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
};

struct census {
	struct record *record;
	uint32_t count, capacity;
	uint32_t next;           /* the first record that is not applied yet */
	struct account *account; /* one for each life */
};

/* Adds the facts of a line. Call it for all lines that count, in order, and then census_link(). */
void census_add(struct census *l, struct shelf *s, uint32_t life, struct life_line *line);
void census_link(struct census *l, struct shelf *s);
void census_clear(struct census *l, uint32_t life_count);
/* Returns the mention of a record about a device's disk, and reads the stay from there if
 * necessary. Returns NULL if the record is good news about an entry that does not exist. */
const struct mention *census_read(struct census *l, struct shelf *s, const struct record *r);
/* Returns true if the medium cites the entry that this fact of an event has opened. */
bool census_is_cited(const Trac__Medium *m, const struct life_input *opened, unsigned position);

#endif
