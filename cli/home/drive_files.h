/* The names of the files that trac writes to a USB drive or to another disk. */
#ifndef TRAC_HOME_DRIVE_FILES_H
#define TRAC_HOME_DRIVE_FILES_H

#include <stdbool.h>

#define ARCHIVE_FILE "home.tar.gz"
#define ATTACHMENTS "attachments"
#define SYNC_SUFFIX ".trac"

/* These are the files of a backup other than its attachments, in the order of their deletion. A
 * crash may leave some as NAME.new. The list ends with NULL. */
extern const char *const backup_file[];
bool backup_is_file_name(const char *name);

/* Returns true if the regular file at this path was written by trac backup or trac sync. Only the
 * nearest depth directories above it can be a backup. */
bool drive_is_own_file(const char *path, unsigned depth);

#endif
