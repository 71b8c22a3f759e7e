/* References to this node's entries, such as "alpha/12", in all tables. */
#ifndef TRAC_PRIVATE_REFERENCES_H
#define TRAC_PRIVATE_REFERENCES_H

#include "store/private/db.h"

/* Makes them all name that member, in one transaction. */
int references_rename(struct private_db *db, const char *member, struct fault *f);

#endif
