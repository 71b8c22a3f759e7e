/* Turns the records of disk_world.h into events, and returns what the product concludes. */
#ifndef TRAC_TESTS_UNIT_DISK_CLAIMS_H
#define TRAC_TESTS_UNIT_DISK_CLAIMS_H

#include "tests/unit/disk_world.h"

#define CHOICES_MAX 24

struct disk_claims {
	bool holds_no_data[WORLD_DEVICES];
	bool is_donor_data_gone[WORLD_DEVICES]; /* in a lookup */
	bool is_certified[WORLD_DEVICES];
	bool is_listed[WORLD_DEVICES]; /* by trac reassess, if no certificate is stored */
	bool needs_inventory;
	uint8_t unsure_device;
	/* The answers to "which disk?", as steps without an operation. Open entries are tasks. */
	unsigned count;
	struct world_step choice[CHOICES_MAX];
	bool is_open[CHOICES_MAX];
	bool is_number_enough[CHOICES_MAX]; /* The holder of the disk omits the citation. */
};

struct disk_claims disk_claims_of(const struct world_step *log, unsigned count, unsigned devices);

/* An edit that states which disk a record was about. */
struct disk_edit {
	unsigned index;
	struct world_step step; /* the record after the edit */
};
#define EDITS_MAX 64

/* Lists the edits that the product offers for a device of the log that disk_claims_of() has
 * received last. Returns their number. */
unsigned disk_edits_of(const struct world_step *log, unsigned device, struct disk_edit *out);

#endif
