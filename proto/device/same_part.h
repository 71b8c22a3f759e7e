/*
 * Disks and parts whose serial was erased, and recorded again since. A hub links what stands for
 * the old serial with the new one (daemon/privacy/renamed.c): all of it is about one disk, whose
 * failed erasure still counts.
 */
#ifndef TRAC_DEVICE_SAME_PART_H
#define TRAC_DEVICE_SAME_PART_H

#include "proto/device/fold.h"

/* Links that are considered in one fold. A name is erased a few times a year. */
#define SAME_PARTS_MAX 1024

struct same_parts;

/* *out: NULL if there are no such links; free(). -1: no memory. */
int same_parts_find(const struct entry *entry, unsigned count, struct same_parts **out);
/* The normalised serial that stands for this one: itself, if nothing was linked with it. p may be
 * NULL. */
const char *part_serial(const struct same_parts *p, const char *serial);

#endif
