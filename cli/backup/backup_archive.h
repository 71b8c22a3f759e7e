/*
 * home.tar.gz in a backup: every file of the home that the backup does not save in another way,
 * such as the logo and export templates. The archive preserves their names and modes.
 */
#ifndef TRAC_BACKUP_BACKUP_ARCHIVE_H
#define TRAC_BACKUP_BACKUP_ARCHIVE_H

#include "cli/backup/backup_made.h"
#include "cli/core/home/drive_files.h"

/* Called for each file or directory that this user may not read. */
typedef void archive_left_out(void *ctx, const char *path);

/* Writes the archive to a staging directory, and verifies it. */
int archive_save(const char *home, const char *staged, archive_left_out *left_out, void *ctx,
		 struct fault *f);
/* Verifies the archive of a backup. Backups of older versions have none. FAULT_CONFIG: tar or gzip
 * is missing, so the archive may be sound. */
int archive_check(const char *folder, struct fault *f);
/* Reads the node that a backup belongs to, with the network that it had as a standalone
 * workshop. */
int archive_read_node(const char *folder, struct home *out, struct fault *f);
/* Extracts the archive of a backup, if it has one. Existing files are kept. */
int archive_restore(const char *folder, const char *home, struct fault *f);

#endif
