/*
 * What events say about disks and parts, and which disk is meant when nobody read its serial.
 *
 * A disk without identifiers is one that was named before or is named later only if nothing that
 * both events say contradicts it: type, size, model. A guess never removes data:
 *
 * - A failed erasure is made good by an erasure that names the disk in the same way. Another name
 *   will do only if an inventory found this disk alone in the device.
 * - An inventory that lists several disks which can be the one that was erased shows none of them
 *   to be erased.
 * - A disk that is put in was not there before.
 */
#ifndef TRAC_DEVICE_LOOKS_H
#define TRAC_DEVICE_LOOKS_H

#include "proto/device/life.h"

/* What an event says about one part. */
enum fact_kind {
	FACT_SEEN,                 /* an inventory found it in the device */
	FACT_USED,                 /* it was installed, and is not stated to be new */
	FACT_NEW,                  /* it was installed and never used before */
	FACT_ERASED,
	FACT_FAILED,               /* an erasure or destruction failed */
	FACT_DESTROYED,
	FACT_TAKEN,                /* it was removed from the device */
	FACT_CAME,                 /* it was given by itself, with data on it */
	FACT_EMPTY,                /* the device has no medium */
};

struct fact {
	enum fact_kind kind;
	const Trac__Medium *medium;   /* one of both, borrowed; both NULL: an unnamed medium */
	const Trac__Part *part;
	const Trac__Event *event;     /* borrowed */
};

/* Lists the facts of an event in the order in which they apply. */
#define FACTS_MAX (2 * EVENT_LIST_MAX)
unsigned event_facts(const Trac__Event *e, struct fact out[FACTS_MAX]);

/* Whether the part that an upgrade or a repair installs is new or used; 0: not stated. */
Trac__PartOrigin event_part_origin(const Trac__Event *e);

/* Normalises the identifiers of a medium; "": none, or junk. same: life_input.same, or NULL. */
void medium_name(const struct same_parts *same, const Trac__Medium *m,
		 char serial[TEXT_MAX + 1], char wwn[TEXT_MAX + 1]);
bool medium_is_flash(Trac__MediumType t);

/* The size in bytes that a fact gives; 0: none that a disk can have. */
uint64_t fact_size(const struct fact *f);
/* Whether two sizes may be of one disk: people take GB for GiB and round. */
bool size_agrees(uint64_t a, uint64_t b);

/* What is known of a medium besides its identifiers. */
struct looks {
	Trac__MediumType type;
	uint64_t size;                /* in bytes; 0: unknown */
	const char *model;            /* borrowed; NULL: unknown */
	const char *junk;             /* borrowed; a serial that many disks have; NULL: none */
	bool named;                   /* it has an identifier of its own */
	bool listed;                  /* an inventory found it in the device */
	const Trac__Event *last;      /* the last event about it */
};

/* Adds what a fact says of this medium. named: by an identifier of its own. */
void looks_learn(struct looks *l, const struct fact *f, bool named);

/* How well a fact fits a medium that is in the device, when the fact or what was said of the medium
 * so far lacks an identifier; 0: it is about another one. data: of that medium. named: the fact has
 * an identifier. alone: the device has no other medium. */
unsigned looks_fit(const struct looks *l, enum data_state data, const struct fact *f, bool named,
		   bool alone);
/* Whether the fact that fits best is enough to say that the medium is clean under its new name. */
bool looks_settle(const struct looks *l, enum data_state data, const struct fact *f, bool named);
/* Whether two media, not both with an identifier, may be one: nothing that is said of them
 * contradicts it. */
bool looks_confusable(const struct looks *a, const struct looks *b);

#endif
