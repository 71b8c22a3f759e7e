/*
 * The files of a home that a backup does not save in another way, such as the logo and export
 * templates. In backup.sealed, each message about one has the name "files/PATH", a NUL, the mode
 * (u32, as in stat(2)), and then the next part of the file or the target of the link.
 */
#ifndef TRAC_BACKUP_HOME_FILES_H
#define TRAC_BACKUP_HOME_FILES_H

#include "cli/backup/backup_made.h"
#include "store/files/sealed.h"

#define HOME_FILES "files"

/* Called for each file or directory that this user may not read. */
typedef void home_file_left_out(void *ctx, const char *path);

int home_files_pack(struct sealed *stream, const char *home, home_file_left_out *left_out,
		    void *ctx, struct fault *f);
/* Writes the part of one message to the directory HOME_FILES of a staging directory. */
int home_files_unpack(const char *name, struct span content, const char *staged, struct fault *f);
/* Copies those files from a staging directory to a home. Existing files are kept. */
int home_files_restore(const char *staged, const char *home, struct fault *f);

#endif
