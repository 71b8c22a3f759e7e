/* trac restore --keys FILE: makes a home from sealed keys alone. */
#ifndef TRAC_BACKUP_RESTORE_SEALED_H
#define TRAC_BACKUP_RESTORE_SEALED_H

#include "cli/terminal/verb.h"

/* The log comes back from the peers that the settings in the file name. Older files have no
 * settings: they need the operand and options of trac init. */
int restore_sealed(struct context *c, const struct arguments *a, const char *sealed,
		   struct fault *f);

#endif
