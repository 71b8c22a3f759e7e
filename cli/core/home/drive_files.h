/* The names of the files that trac writes to a USB drive or to another disk. */
#ifndef TRAC_HOME_DRIVE_FILES_H
#define TRAC_HOME_DRIVE_FILES_H

#include <limits.h>

#include "cli/core/home/home.h"

#define SEALED_BACKUP "backup.sealed"
/* The keys alone, encrypted with a passphrase. */
#define SEALED_KEYS "keys.sealed"
#define ARCHIVE_FILE "home.tar.gz"
#define ATTACHMENTS "attachments"
#define MANIFEST_FILE "manifest"
#define SYNC_SUFFIX ".trac"

/* A node's backups on a drive are DRIVE/tracd-NAME/DATE, with the first name that the node had. */
#define BACKUP_FOLDER "tracd-"
void drive_name_folder(const struct home *node, char out[NAME_MAX + 1]);
/* A drive keeps few backups, because on FAT each has its own copy of the photos. */
#define DRIVE_KEEP 3
#define DRIVE_KEEP_DAYS 30

/* These are the files of a backup other than its attachments, in the order of their deletion. A
 * crash may leave some as NAME.new. The list ends with NULL. */
extern const char *const backup_file[];
bool backup_is_file_name(const char *name);
/* Finds the file that holds the events: SEALED_BACKUP, or data.mdb up to version 1.6.0. */
bool backup_find_data(const char *folder, char out[PATH_MAX]);

/* Returns true if the regular file at this path was written by trac backup or trac sync. Only the
 * nearest depth directories above it can be a backup. */
bool drive_is_own_file(const char *path, unsigned depth);

#endif
