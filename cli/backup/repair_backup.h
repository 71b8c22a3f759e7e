/* Finds and opens the backup from which trac store repair takes damaged entries. */
#ifndef TRAC_BACKUP_REPAIR_BACKUP_H
#define TRAC_BACKUP_REPAIR_BACKUP_H

#include "cli/backup/opened.h"
#include "cli/core/home/home.h"
#include "store/db/db.h"

struct repair_backup {
	struct opened opened;
	struct store *store;  /* NULL if no backup could be opened. */
	struct fault missing; /* Its code is set if the last backup could not be opened. */
};

/* `named` is a directory, "none", or NULL for the last backup. Fails only if a named backup cannot
 * be opened. Call repair_backup_close() in every case. */
int repair_backup_open(struct repair_backup *b, const char *home, const struct home *node,
		       const char *named, struct fault *f);
void repair_backup_close(struct repair_backup *b);

#endif
