/* A Mac or iPhone with an activation lock cannot be reused until its owner removes the lock. */
#ifndef TRAC_IMPORT_ACTIVATION_LOCK_H
#define TRAC_IMPORT_ACTIVATION_LOCK_H

#include "cli/workshop/import/machine_import.h"

/* Records a `locked` event for each locked device of the import, and warns of it. */
int activation_locks_record(struct import *i, struct fault *f);

#endif
