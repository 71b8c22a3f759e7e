/* Converts what an earlier release has left in a home, except its private data (text_files.h). */
#ifndef TRAC_UPGRADE_HOME_H
#define TRAC_UPGRADE_HOME_H

#include "store/db/db.h"

/* tracd calls it when it starts, before the derived tables are opened. `own_log` is the number of
 * this node's log. */
int upgrade_home(const char *home, struct store *s, uint32_t own_log, struct fault *f);

#endif
