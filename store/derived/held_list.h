/* What lists of devices read from the rows of held.h: the keys for sorting and filtering, and also
 * the devices that are lent, which held_part() skips. */
#ifndef TRAC_DERIVED_HELD_LIST_H
#define TRAC_DERIVED_HELD_LIST_H

#include "store/derived/held.h"

/* The disk type of a device that has no disk. */
#define HELD_NO_DISK 255

struct held_keys {
	bool is_lent;                /* the device is not here: the row's holder has lent it */
	uint32_t memory_mb, disk_mb; /* in millions of bytes; 0: unknown */
	unsigned disk_type;          /* enum MediumType, or HELD_NO_DISK */
	int64_t arrived_ms;          /* for a device that is lent, the time of the loan */
};

typedef void held_list_visit(void *ctx, const struct held *h, const struct held_keys *keys);
/* Visits all rows, in no order. Fails if they are damaged. */
int held_list(struct txn *t, held_list_visit *visit, void *ctx, struct fault *f);

#endif
