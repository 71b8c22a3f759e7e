/*
 * Decides which storage is a part of a machine. Readers pass on all storage that has a size, a
 * kernel name or a serial number, with the facts that the tool gives. Only storage_exclusion()
 * leaves any of it out.
 */
#ifndef TRAC_FILES_STORAGE_H
#define TRAC_FILES_STORAGE_H

#include "cli/workshop/files/report.h"

enum exclusion {
	EXCLUDED_NOT,
	EXCLUDED_VIRTUAL,
	EXCLUDED_DRIVE, /* an optical, tape or floppy drive */
	EXCLUDED_BOOT,
	EXCLUDED_USB,
	EXCLUDED_CARD,
	EXCLUDED_EMPTY,
	EXCLUDED_VOLUME,
	EXCLUDED_RAID_MODE, /* seen only by the kernel */
	EXCLUDED_BENCH, /* The import decides this one, because it depends on recorded events. */
};

/* Returns the reason why the storage is certainly not a part of the machine that lists it. */
enum exclusion storage_exclusion(const struct report_disk *m);
bool storage_is_part(const struct report_disk *m);
/* True if the model is that of a volume which a RAID controller makes of disks. */
bool storage_is_volume(const char *model);
/* True for a name that an operating system gives to a drive: "sda", "\\.\PHYSICALDRIVE0". */
bool storage_is_kernel_name(const char *name);

/* For readers: adds the storage, unless it has no size, name or identifier. -1: too many. */
int storage_add(struct report *r, const struct report_disk *m, struct fault *f);
/* Completes what a reader has reported. In a report without wipes, moves the excluded storage to
 * r->left_out, except for USB disks that may be built in, about which the import asks. */
void storage_settle(struct report *r);

#endif
