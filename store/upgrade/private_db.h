/*
 * Converts a private database of format 1, which releases up to 2.0.0 wrote. It packed requests,
 * certificates and other rows into the tables `facts` and `saved_answers`.
 */
#ifndef TRAC_UPGRADE_PRIVATE_DB_H
#define TRAC_UPGRADE_PRIVATE_DB_H

#include "store/private/rewrite.h"

/* Converts the database of a home, if that is due. After a crash, it is either unchanged or
 * converted. No other tracd may be running. */
int upgrade_private_db(const char *home, struct fault *f);
/* Writes a copy in the current format to a new file, like private_snapshot(). */
int upgrade_private_copy(struct private_db *from, const char *path, struct fault *f);

private_conversion upgrade_private_rows;

#endif
