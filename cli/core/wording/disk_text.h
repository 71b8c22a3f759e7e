/* Names the entries of a device's census of disks, for people and in commands. */
#ifndef TRAC_WORDING_DISK_TEXT_H
#define TRAC_WORDING_DISK_TEXT_H

#include "proto/base/bytes.h"
#include "proto/device/device.h"

#define DISK_WORD_SIZE 24

/* Writes the value of disk= for an entry, such as "original" or "fitted-2", and returns it. */
const char *disk_word(const struct life *l, const struct disk_entry *d, char out[DISK_WORD_SIZE]);
/* Appends a name such as "the disk that it came with". */
void disk_write_name(const struct life *l, const struct disk_entry *d, bool french,
		     struct buffer *out);
/* Return the name of a place in JSON, and its translated label. */
const char *disk_place_name(enum disk_place place);
const char *disk_place_label(enum disk_place place);

#endif
