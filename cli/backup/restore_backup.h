/* The ways in which trac restore uses a backup. */
#ifndef TRAC_BACKUP_RESTORE_BACKUP_H
#define TRAC_BACKUP_RESTORE_BACKUP_H

#include "cli/backup/opened.h"
#include "cli/backup/search.h"

/* Each function opens `o`, which names the chosen backup, and closes it. */

/* Restores a home. The store is verified before it is put in place, and existing files are never
 * overwritten. */
int restore_backup(struct context *c, const struct backup_search *found, struct opened *o,
		   struct fault *f);

/* --private: replaces the private database of an existing, stopped node with that of a backup, and
 * adds the attachments and other files that the home lacks. The store is not touched. */
int restore_private(struct context *c, const struct backup_search *found, struct opened *o,
		    struct fault *f);

/* Verifies that a new machine can restore the backup, and prints what it holds. */
int restore_check(struct context *c, const struct backup_search *found, struct opened *o,
		  struct fault *f);

/* The last steps of a restore. is_complete: no further command is advised before tracd starts. */
int restore_finish(const struct context *c, bool is_complete, struct fault *f);

#endif
