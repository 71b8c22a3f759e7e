/* ShredOS, the bootable USB drive that runs nwipe and stores its logs next to its own files. */
#ifndef TRAC_FILES_SHREDOS_H
#define TRAC_FILES_SHREDOS_H

/* True if the path is that of a boot file, setting or diagnostic log of ShredOS. None of them
 * describes a wipe. Only the path is examined, because the kernel is too large to be read. */
bool shredos_is_own_file(const char *path);

/* Returns true for a kernel log that reports an NVMe disk which the BIOS hides in RAID mode.
 * ShredOS names that file after the UUID of the machine. */
bool shredos_reports_hidden_disk(const char *path);

#endif
