/*
 * Finds devices that may have been reported as erased, and no longer count as erased. That happens
 * when bad news is recorded after a successful erasure, and when events are judged by a stricter
 * rule than that of the version which recorded them.
 */
#ifndef TRAC_VERDICT_LOST_ERASURE_H
#define TRAC_VERDICT_LOST_ERASURE_H

#include "proto/device/part.h"

/* The causes, from the mildest to the gravest. */
enum lost_erasure {
	LOST_NOTHING,        /* it counts as erased, or it never did */
	LOST_SEEN_AGAIN,     /* it was seen after it left; the data of the donor remain erased */
	LOST_DISK_MOVED,     /* its disk was found elsewhere, or was never recorded */
	LOST_ORIGIN_UNKNOWN, /* a disk was installed that is not stated to be new */
	LOST_NOT_KEEPER,     /* the good news came from a member that did not have the device */
	LOST_BEFORE_ARRIVAL, /* the erasure is older than the arrival of the device */
	LOST_OTHER_DISK,     /* a disk that was not erased became known later */
	LOST_FAILED,         /* a failure became known later, or has the time of the success */
};

/* Evaluates one cycle of the device l->life[life]. */
enum lost_erasure cycle_lost_erasure(const struct lives *l, const struct parts *p, unsigned life,
				     unsigned cycle);

#endif
