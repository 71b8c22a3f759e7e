/*
 * What a drafted transaction (txn_draft()) has put and deleted, in memory: rows by table and key.
 * Used only inside store/.
 */
#ifndef TRAC_DB_CHANGES_H
#define TRAC_DB_CHANGES_H

#include "store/db/db.h"

struct changes;

struct changes *changes_create(void);
void changes_destroy(struct changes *d);     /* NULL is allowed */

/* Returns whether it says anything about that row: its value, borrowed until the next call of
 * changes_put(), or that it is gone (value->data is NULL). */
bool changes_get(const struct changes *d, enum table table, struct span key, struct span *value);
/* value NULL: the row is gone. -1: the changes are too large. */
int changes_put(struct changes *d, enum table table, struct span key, const struct span *value);
/* Puts and deletes the same rows in t, in their order. This is right as long as nobody has changed
 * them since the draft began. */
void changes_write(struct changes *d, struct txn *t);

#endif
