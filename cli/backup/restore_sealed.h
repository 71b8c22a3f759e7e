/* trac restore --keys FILE: makes a home from sealed keys alone. */
#ifndef TRAC_BACKUP_RESTORE_SEALED_H
#define TRAC_BACKUP_RESTORE_SEALED_H

#include "cli/backup/restore_home.h"
#include "cli/terminal/verb.h"

/* The log comes back from the peers that the settings in the file name. Older files have no
 * settings: they need the operand and options of trac init. Opens `o`, and closes it. */
int restore_sealed(struct context *c, const struct arguments *a, struct opened *o, struct fault *f);
/* Does the rest of that for keys and settings that are open already. */
int restore_opened_keys(struct context *c, struct restore_home *h, struct opened *o,
			struct fault *f);

#endif
