/* trac restore --from: restores a home from a backup. */
#ifndef TRAC_BACKUP_RESTORE_BACKUP_H
#define TRAC_BACKUP_RESTORE_BACKUP_H

#include "cli/backup/search.h"

/*
 * Restores the chosen backup. keys names a folder with keys or a keys.sealed file;
 * it is not needed if the home still has its keys or the backup contains them. The
 * store is verified before it is put in place; existing files are never
 * overwritten.
 */
int restore_backup(struct context *c, const struct backup_search *found, const char *keys,
		   const char *passphrase_file, struct fault *f);

/* --private: replaces the private database of an existing, stopped node with that of a backup, and
 * adds the attachments and other files that the home lacks. The store is not touched. */
int restore_private(struct context *c, const char *folder, struct fault *f);

/* Verifies everything in a backup and prints what a restore would give; writes nothing. */
int restore_check(struct context *c, const struct backup_search *found, const char *keys,
		  const char *passphrase_file, struct fault *f);

/* The last steps of a restore. is_complete: no further command is advised before tracd starts. */
int restore_finish(const struct context *c, bool is_complete, struct fault *f);

#endif
