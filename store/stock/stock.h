/*
 * The stock: the devices that this node's member holds, and those that it has sent out. A loose
 * disk is included while it holds data, because nobody records where a clean one goes. A hub also
 * has the ready devices of the other members.
 *
 * A workshop has few classes of devices. A list adds up the counters of the classes that it wants,
 * and merges the first rows of each, so its cost does not grow with the stock. store/derived keeps
 * the rows up to date.
 */
#ifndef TRAC_STORE_STOCK_H
#define TRAC_STORE_STOCK_H

#include "proto/facts/facts.h"
#include "proto/wire/control.pb-c.h"
#include "store/db/schema.h"
#include "store/log/entries.h"

/* The type of a loose disk. */
#define HELD_DISK 255
/* The disk type of a device that has no disk. */
#define HELD_NO_DISK 255
/* Texts are sorted by their beginning. The size includes the zero byte. */
#define HELD_SORT_SIZE 48

/* The values by which lists are filtered. */
struct held_class {
	enum life_state state;
	enum data_state data;
	unsigned type;    /* enum DeviceType, or HELD_DISK */
	bool in_repair;   /* it holds the files of a user who brought it for repair */
	bool is_locked;   /* life_locks() */
	bool is_broken;   /* life_is_broken() */
	bool is_declared; /* life_is_declared(), now or at its hand-over */
	bool unreceived;  /* the holder has recorded no arrival of it */
	Trac__Way way;    /* WAY_NONE: the device is here */
	Trac__Sale sale;
	bool is_open_loan;
	bool with_partner;  /* an intermediary has it, and is to pass it on */
	bool has_price;     /* the log has the price of its sale */
	bool has_code;      /* `serial` is a code; its text stays at the workshop */
	unsigned disk_type; /* enum MediumType, or HELD_NO_DISK */
	uint32_t memory_mb; /* in millions of bytes; 0: unknown */
	uint32_t holder;    /* held_hash_holder() of another member, or 0 */
};

struct held {
	struct held_class class;
	uint8_t row[DEVICE_KEY]; /* the key of its row */
	unsigned number;         /* in its row */
	uint32_t disk_mb, price_cents;
	int64_t arrived_ms;         /* for a departure, the same as since_ms */
	int64_t since_ms;           /* when it reached this state; for a departure, noon */
	struct position since;      /* that event */
	struct position named, lot; /* events that name its model, and its lot; log 0: none */
	struct position donor;      /* the event that names its donor */
	struct position back;       /* the event by which the device came back from a departure */
	/* With keep_prices, an earlier hand-over may have been the sale that I25 counts. */
	struct position hidden;
	bool follows_sale;          /* I25 has counted an earlier sale. */
	bool is_superseded;         /* The hand-over of its replacement counts instead. */
	uint64_t lot_hash;          /* held_hash() */
	uint64_t donor_hash;        /* held_hash() */
	uint64_t company_hash;      /* held_hash() */
	char model[HELD_SORT_SIZE]; /* folded */
	char serial[TEXT_MAX + 1];  /* normalised; or another identifier */
	char disk[TEXT_MAX + 1];    /* its serial as first read; "": it is a device */
	/* For each of device_facts, its number. For a text, see held_fact_event(). */
	uint64_t fact[DEVICE_FACTS_MAX];
};

/* Hashes a lot or a donor. As a company, all establishments (SIRET) have the hash of their
 * SIREN. */
void held_hash(const char *text, uint64_t *name, uint64_t *company);
/* Never returns 0. */
uint32_t held_hash_holder(const char *member);
/* Sets the way, the price and the type of sale from the event of a departure. */
void held_set_way(struct held *h, const Trac__Event *e);
/* Whether the size of its disk is known, or that it has none. */
bool held_knows_disk(const struct held *h);

/* Appends the lives and disks in the stock of `member`. where() returns the position of an event,
 * or log 0 if it is of another device, whose row has the life then; the event may be NULL. */
void held_take(const struct lives *l, const struct parts *p, const char *member, bool is_hub,
	       struct position (*where)(const void *ctx, const struct life_input *input),
	       const void *ctx, struct buffer *out);
/* Takes the history with this number off the front of a row. false: it is damaged. */
bool held_read(struct span *row, unsigned number, struct held *out);

/* Sets h->fact. where() is that of held_take(). */
void held_set_facts(struct held *h, const struct device_fact_source *source,
		    struct position (*where)(const void *ctx, const struct life_input *input),
		    const void *ctx);
/* Returns the position of the event that states a text, or log 0. */
struct position held_fact_event(const struct held *h, const struct device_fact *fact);
void held_write_facts(const struct held *h, struct buffer *out);
void held_read_facts(struct reader *r, struct held *out);

#define HELD_CLASS_SIZE 14
void held_class_write(const struct held *h, uint8_t out[HELD_CLASS_SIZE]);
/* Clears the other fields. false: the bytes are damaged. */
bool held_class_read(const uint8_t bytes[HELD_CLASS_SIZE], struct held *out);

/* --- lists --- */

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
	uint8_t section[3];            /* for lists that have sections; no index has it */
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

/* --- updating the rows --- */

/* Writes the row of a device from the bytes of held_take(), to which it appends a guard. */
void held_put(struct txn *t, struct span key, struct buffer *lives);
/* Deletes that row, if it exists. */
void held_remove(struct txn *t, struct span key);
/* Whether all rows are intact, and the counters and indexes agree with them. */
bool held_is_whole(struct txn *t);

#endif
