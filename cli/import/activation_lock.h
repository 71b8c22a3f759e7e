/* A Mac or iPhone with an activation lock cannot be reused until its owner removes the lock. */
#ifndef TRAC_IMPORT_ACTIVATION_LOCK_H
#define TRAC_IMPORT_ACTIVATION_LOCK_H

#include "cli/import/machine_import.h"

/* Warns of each locked device of the import, and adds a note that trac show displays. */
int activation_locks_note(const struct import *i, struct fault *f);

#endif
