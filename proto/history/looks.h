/*
 * Which disk is meant when nobody read its serial.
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
#ifndef TRAC_HISTORY_LOOKS_H
#define TRAC_HISTORY_LOOKS_H

#include "proto/event/fact.h"
#include "proto/history/history.h"

/* The size in bytes that a fact gives; 0: none that a disk can have. */
uint64_t fact_size(const struct fact *f);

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
