/* Recognises and drops an index in the format of an earlier release. */
#ifndef TRAC_UPGRADE_OLD_INDEX_H
#define TRAC_UPGRADE_OLD_INDEX_H

#include "store/db/db.h"

/* A backup keeps such an index until it is restored, so the check of a store must ignore it. */
bool old_index_exists(struct txn *t);
/* The index is rebuilt when it is opened. */
void old_index_drop(struct txn *t);

#endif
