/*
 * Windows reports the EUI of an NVMe disk in place of its serial, and wiping tools report only the
 * serial. Unless both are matched, the computer seems to have a second disk that was never wiped.
 */
#ifndef TRAC_IMPORT_EUI_H
#define TRAC_IMPORT_EUI_H

#include "cli/workshop/import/machine_import.h"

/* Adds the missing EUI or serial to the disks of the import's reports. A disk matches if it is the
 * only one of its model and size in its device. If several fit, sets is_eui_open instead. */
int eui_match_all(struct import *i, struct fault *f);
/* The same for a disk of the report that a person placed in a device, given by an identifier. */
int eui_match_disk(const struct import *i, const struct report *report, const char *device,
		   struct report_disk *disk, struct fault *f);

#endif
