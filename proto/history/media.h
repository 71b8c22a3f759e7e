/*
 * The shelf holds every disk, memory module and battery named in a set of events, with its place
 * and, for media, the state of its data. All devices of a fold share one shelf, so that a disk
 * keeps its state when it moves.
 *
 * A part is identified by its serial, and a medium without one by its WWN. A medium that has
 * neither, or only a junk serial, exists only within its device: it is on no list of parts, but its
 * data counts. Used only inside the fold.
 *
 * The census decides which item an event is about (census.h). A device is erased only if a disk is
 * known in it, and every disk in it has a successful erasure that is later than the arrival of the
 * device and than every failure. doc/erasure.md explains the rule.
 *
 * Behind a USB dock or a RAID controller, all disks may have the serial of the box. Readings of one
 * serial whose sizes contradict each other are therefore of different disks, and a successful
 * erasure that gives no size is then of none of them.
 */
#ifndef TRAC_HISTORY_MEDIA_H
#define TRAC_HISTORY_MEDIA_H

#include "proto/base/hashtable.h"
#include "proto/history/looks.h"
#include "proto/history/passes.h"

/* Further disks of a device count together as one that must be erased. */
#define MEDIA_MAX DEVICE_DISKS_MAX

/* Largest number of parts in one set of events. The largest lot that can be looked up has 5,000
 * devices with a few parts each. Any further part counts as a disk in its device that must be
 * erased. */
#define SHELF_MAX 131072

#define NO_ITEM UINT32_MAX
#define IN_STOCK UINT32_MAX        /* value of item.home: in no device */

/* The role of a disk in its last device. The members are those of struct disk_entry, whose
 * moved_by is the removal, or else the event that has displaced the disk. */
struct census_entry {
	const struct life_input *opened, *removal, *displaced_by;
	unsigned position;
	bool is_original, is_by_elimination, is_fitted, is_retired;
	bool may_be_duplicate, is_presumed_removed;
};

struct item {
	uint32_t number;       /* the first copy of a named item; NO_ITEM for an unnamed one */
	char *key;             /* owned; letter of the kind, and value */
	struct ident ident;    /* value "": no usable identifier */
	const char *said;      /* its identifier as first read; borrowed from the event */
	bool medium;           /* false: memory or battery */
	bool known;            /* an event that was applied names it */
	uint32_t alias;        /* for a WWN: the medium with that serial */
	uint64_t size;         /* in bytes, as any event gives it; 0: none does */
	Trac__MediumType type; /* as last recorded, or else as a later event records it */
	struct looks looks;    /* media only, as the events so far give them */
	uint32_t twin;         /* next medium with the same serial and another size */
	uint32_t copy;         /* The next copy belongs to another keeper (part_keeper.c). */
	uint32_t home;         /* number of a life, or IN_STOCK */
	uint32_t taken_from;   /* life whose list of removed media has it, or IN_STOCK */
	uint32_t next;         /* next medium in the same list */
	/* The remaining fields are for media only. */
	struct census_entry entry;
	const struct life_input *changed; /* the last event that has opened or closed it */
	bool was_installed;               /* in any device */
	enum data_state state;
	const struct life_line *by;       /* the erasure, destruction or failure behind state */
	const struct life_line *outdated; /* an erasure that an arrival has made void */
	const struct life_line *retry;    /* of a failure: see struct wipe_failure */
	const struct life_input *since;   /* the event that made it clean */
	struct wipes wipes;
	Trac__Sensitivity sensitivity; /* of the last data that it held */
	unsigned uses;             /* how often it may have received new data */
	bool foreign;              /* it was put into its device after the device arrived */
	bool unstated;             /* it was installed, and nobody stated whether it is new */
	bool obsolete;             /* it was destroyed before its device came back */
	/* census.c keeps these members for all records with the item's number. */
	uint32_t last_record, last_mention, last_life;
	const struct life_input *first_record, *last_use, *destruction;
	const struct life_input *first_move; /* its first record in a second device */
};

/* The media in one device. */
struct rack {
	uint32_t first;            /* first medium; NO_ITEM: none */
	unsigned count;
	uint32_t taken;            /* first of the media that were taken out of it */
	unsigned taken_count;
	const struct life_input *arrival; /* the last one; NULL: none is recorded */
	/* The arrival's entry, if another disk has displaced it before any event described it. */
	struct census_entry unseen;
	enum data_state former; /* of a removed disk that was closed under this device's name */
	unsigned unsure_disks;  /* The device may contain that many disks fewer than are listed. */
	unsigned free_bays;     /* removals that no fitting has followed */
	Trac__Sensitivity sensitivity; /* of the data of its present donor */
	bool is_donated;        /* Its next arrival brings those data. */
	bool is_phone;
	bool has_returned;      /* Any arrival was a return from use. */
	bool used;              /* that arrival was a return from use */
	bool none;              /* recorded as having none */
	bool missing;           /* it may contain a medium that is not listed */
	bool emptied;           /* it was recorded as having none while one had data */
	bool dismantled;
	bool away;                 /* a user has the device, or nobody knows who */
	bool overflow;
};

struct shelf {
	const struct same_parts *same;   /* borrowed */
	const struct lives *lives;       /* borrowed */
	uint32_t count, room;
	struct item *item;         /* owned */
	struct hashtable by_key;   /* of item */
	uint32_t rack_count;
	struct rack *rack;         /* owned; one for each life */
};

/* Prepares a shelf for all lives. */
void shelf_init(struct shelf *s, const struct lives *l);
void shelf_clear(struct shelf *s);
/* Records which sizes occur with a serial, and which WWN belongs to it. Call it for all events, in
 * canonical order, before any is applied, so that a WWN alone identifies its medium regardless of
 * the order of events. Sets *item to NO_ITEM for a fact without an identifier. Returns false if the
 * shelf is full. */
bool shelf_name(struct shelf *s, const struct fact *f, uint32_t *item);
/* Resolves a WWN or a shared serial, after all calls of shelf_name(). May return NO_ITEM. */
uint32_t shelf_identify(const struct shelf *s, uint32_t item, const struct fact *f);
/* Returns the item that a fact names, or NO_ITEM. It learns nothing from the fact. */
uint32_t shelf_find(struct shelf *s, const struct fact *f);
/* Returns the copy of a named disk that is in the device or was removed from it, or NO_ITEM. */
uint32_t shelf_find_copy(const struct shelf *s, uint32_t life, uint32_t number);
/* Returns a new item for a disk without identifiers, or NO_ITEM if the shelf is full. */
uint32_t shelf_add_unnamed(struct shelf *s);
/* Moves an item into a device. With IN_STOCK, the item stays where it is. */
void shelf_put(struct shelf *s, uint32_t at, uint32_t life);
/* Merges a disk without identifiers into the item that it has turned out to be. */
void shelf_adopt(struct shelf *s, uint32_t at, uint32_t unnamed);
/* Applies a fact of the line to an item, which may be NO_ITEM, and adds the doubts about an
 * erasure to the line. */
void shelf_apply(struct shelf *s, uint32_t life, const struct fact *f, uint32_t at,
		 struct life_line *line);
/* Makes a copy of a medium. In a device, the copy has the state of the medium. For IN_STOCK, no
 * fact is known of it yet. Returns NO_ITEM if the shelf is full. */
uint32_t shelf_copy(struct shelf *s, uint32_t at, uint32_t life);
/* Applies a failure to a medium without moving it. */
void shelf_fail(struct shelf *s, uint32_t at, const struct life_line *line);
/* Records that a medium has held data of this sensitivity. */
void shelf_require(struct shelf *s, uint32_t at, Trac__Sensitivity sensitivity);
/* Records an arrival, which makes earlier erasures void. used: it is a return from use. */
void shelf_arrive(struct shelf *s, uint32_t life, const struct life_input *at, bool used);

/* Returns true if the device came with a disk that no event has described. */
bool shelf_has_unseen_disk(const struct shelf *s, uint32_t life);
/* Returns the entry of that disk. */
struct census_entry shelf_arrival_entry(const struct shelf *s, uint32_t life);
/* True if the medium has no data, and nothing casts doubt on that. */
bool item_is_clean(const struct item *i);
/* True if the events establish which media the device contains, or that it has none. */
bool shelf_knows_media(const struct shelf *s, uint32_t life);
/* True if a medium that was put into the device since its return is not clean. */
bool shelf_has_foreign_data(const struct shelf *s, uint32_t life);
/* True if a medium is known to have been used, and has not been erased since. */
bool shelf_has_data(const struct shelf *s, uint32_t life);
enum data_state shelf_worst(const struct shelf *s, uint32_t life);

#endif
