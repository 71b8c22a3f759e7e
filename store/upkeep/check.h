/*
 * Recomputes everything from the entries: leaf hashes, tree rows, sizes, frontiers, roots of heads,
 * index, names, counters and watches. It names the first bad entry of each log. It only reads and
 * can run beside a daemon.
 */
#ifndef TRAC_UPKEEP_CHECK_H
#define TRAC_UPKEEP_CHECK_H

#include "store/db/db.h"
#include "store/db/findings.h"

/* Returns 0 when the check is complete (bad is the number of differences), or -1 when it could not
 * continue. */
int store_check(struct store *s, struct check_report *r, struct fault *f);

/* Drops all derived tables and rebuilds the index. tracd must be stopped, and counts the devices at
 * its next start. */
int store_rebuild(struct store *s, struct fault *f);

#endif
