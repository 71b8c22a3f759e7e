/*
 * Derived: the stock, which is the devices that this node's member holds, and its departures.
 * device.c writes it together with the counters:
 *	TABLE_DEVICES	's' key of a device -> a struct held for each such history, guard
 * Loose disks are included while they hold data, because nobody records where a clean one goes.
 * The rows are read through held_index.h.
 */
#ifndef TRAC_DERIVED_HELD_H
#define TRAC_DERIVED_HELD_H

#include "proto/history/history.h"
#include "proto/wire/control.pb-c.h"
#include "store/derived/index.h"
#include "store/derived/paths.h"

/* A disk by itself. */
#define HELD_DISK 255
/* The disk type of a device that has no disk. */
#define HELD_NO_DISK 255
/* Texts are sorted by their beginning. The size includes the zero byte. */
#define HELD_SORT_SIZE 48

struct held {
	/* The class: */
	enum life_state state;
	enum data_state data;
	unsigned type;                 /* enum DeviceType, or HELD_DISK */
	bool in_repair;                /* it holds the files of a user who brought it for repair */
	bool is_locked;                /* life_locks() */
	bool is_broken;                /* life_is_broken() */
	bool is_below_level;           /* device_erasure() */
	bool is_declared;              /* life_is_declared() */
	bool unreceived;               /* the holder has recorded no arrival of it */
	Trac__Way way;                 /* WAY_NONE: the device is here */
	bool with_partner;             /* an intermediary has it, and is to pass it on */
	bool has_price;                /* the log has the price of its sale */
	bool has_code;                 /* `serial` is a code; its text stays at the workshop */
	unsigned disk_type;            /* enum MediumType, or HELD_NO_DISK */
	uint32_t memory_mb;            /* in millions of bytes; 0: unknown */
	/* The device: */
	uint8_t row[DEVICE_KEY];       /* the key of its row; set by held_index.h */
	unsigned number;               /* in its row */
	uint32_t disk_mb, price_cents;
	int64_t arrived_ms;            /* for a departure, the same as since_ms */
	int64_t since_ms;              /* when it reached this state; for a departure, noon */
	struct position since;         /* that event */
	struct position named, lot;    /* events that name its model, and its lot; log 0: none */
	struct position donor;         /* the event that names its donor */
	uint64_t lot_hash;             /* held_hash_name() */
	uint64_t donor_hash;           /* held_hash_name() */
	uint64_t company_hash;         /* held_hash_company() */
	char model[HELD_SORT_SIZE];    /* folded */
	char serial[TEXT_MAX + 1];     /* normalised; or another identifier */
	char disk[TEXT_MAX + 1];       /* its serial as first read; "": it is a device */
};

uint64_t held_hash_name(const char *name);
/* Hashes a donor. All establishments (SIRET) of a company have the hash of its SIREN. */
uint64_t held_hash_company(const char *donor);
/* Sets the way and the price from the event of a departure. */
void held_set_way(struct held *h, const Trac__Event *e);
/* Whether the size of its disk is known, or that it has none. */
bool held_knows_disk(const struct held *h);

/* --- used inside store/ only --- */

/* Appends the lives and disks that `member` holds. where() returns the position of an event, or log
 * 0 if it is of another device, whose row has the life then; the event may be NULL. */
void held_take(const struct lives *l, const struct parts *p, const char *member,
	       struct position (*where)(const void *ctx, const struct life_input *input),
	       const void *ctx, struct buffer *out);
/* Takes the history with this number off the front of a row. false: it is damaged. */
bool held_read(struct span *row, unsigned number, struct held *out);

#define HELD_CLASS_SIZE 10
void held_class_write(const struct held *h, uint8_t out[HELD_CLASS_SIZE]);
/* Clears the other fields. false: the bytes are damaged. */
bool held_class_read(const uint8_t bytes[HELD_CLASS_SIZE], struct held *out);

#endif
