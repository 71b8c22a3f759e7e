/* Reads home.tar.gz, in which backups up to version 2.0.0 have the files of home_files.h. */
#ifndef TRAC_BACKUP_OLD_ARCHIVE_H
#define TRAC_BACKUP_OLD_ARCHIVE_H

#include "cli/core/home/home.h"

/* Each function accepts the folder of a backup that has no archive. */

/* Extracts the archive to the directory HOME_FILES of a staging directory. */
int old_archive_extract(const char *folder, const char *staged, struct fault *f);
bool old_archive_is_damaged(const char *folder);
/* Reads the node that a backup belongs to, with the network that it had as a standalone
 * workshop. */
int backup_read_node(const char *folder, struct home *out, struct fault *f);

#endif
