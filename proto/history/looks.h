/* The description of a disk, which tells disks apart when their numbers are missing. */
#ifndef TRAC_HISTORY_LOOKS_H
#define TRAC_HISTORY_LOOKS_H

#include "proto/event/fact.h"
#include "proto/history/history.h"

/* The size in bytes that a fact gives; 0: none that a disk can have. */
uint64_t fact_size(const struct fact *f);

/* What is known of a medium besides its identifiers. */
struct looks {
	Trac__MediumType type;
	uint64_t size;           /* in bytes; 0: unknown */
	const char *model;       /* borrowed; NULL: unknown */
	const char *junk;        /* borrowed; a serial that many disks have; NULL: none */
	bool listed;             /* an inventory found it in the device */
	const Trac__Event *last; /* the last event about it */
};

/* Returns the description in a fact. `named` is true if the fact has a usable identifier. */
struct looks looks_of(const struct fact *f, bool named);
/* Completes a description with a later one of the same disk. */
void looks_merge(struct looks *l, const struct looks *later);
/* Returns true if the descriptions do not contradict each other. */
bool looks_agree(const struct looks *a, const struct looks *b);

#endif
