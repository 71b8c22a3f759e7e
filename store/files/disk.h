/* Finds the physical disk of a block device, in the kernel's directory /sys. */
#ifndef TRAC_FILES_DISK_H
#define TRAC_FILES_DISK_H

#include <limits.h>

/* `device` is a directory such as /sys/class/block/dm-0. Sets `out` to the directory of the disk
 * that holds this partition or volume. Returns false if there is no such device. */
bool disk_find(const char *device, char out[PATH_MAX]);

#endif
