/*
 * Estimates how long the disk of the store will last, and decides when to warn. tracd uses it for
 * alerts, and `trac doctor` also while tracd is not running.
 */
#ifndef TRAC_FILES_ROOM_H
#define TRAC_FILES_ROOM_H

#include <stdint.h>

#include "proto/base/fault.h"

struct room_facts {
	uint64_t left_bytes, disk_bytes;      /* free for this user; size of the disk */
	uint64_t store_bytes;
	int64_t store_days;                   /* days in which it grew to that size */
	bool was_low;
};

/* Number of days until the disk is full at the average pace of the store; -1: unknown, because the
 * node is young or almost empty. */
int64_t room_days(const struct room_facts *r);

/* True if it is time to free space. After a warning, a little more free space is required to end
 * it. */
bool room_is_low(const struct room_facts *r);

/* No new event is recorded with less free space, so that its commit can be expected to fit. */
#define ROOM_RESERVE (UINT64_C(2) << 20)
/* Fails if less than that is free for the store of a data directory. The message says how much
 * space to free. */
int room_require(const char *home, uint64_t bytes, struct fault *f);

#endif
