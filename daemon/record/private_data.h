/*
 * The private database in tracd: opening and migrating it, its write transaction, and the search
 * for damage. tracd also runs without it, for example on a full disk. It then replicates as usual,
 * raises an alert, and refuses only the requests that need private data.
 */
#ifndef TRAC_RECORD_PRIVATE_DATA_H
#define TRAC_RECORD_PRIVATE_DATA_H

#include "daemon/node.h"
#include "store/private/db.h"

/* Needs the hash key and the store. Fails only if a newer version has written the database. */
int private_data_create(struct node *n, struct fault *f);
void private_data_destroy(struct node *n);

/* Returns the database, or NULL and the reason why it is not open. */
struct private_db *private_data(const struct node *n, struct fault *f);
/* The same, inside a write transaction that the first call starts. */
struct private_db *private_data_write(struct node *n, struct fault *f);
/* Ends that transaction, if there is one, as private_end() does. Call it before recording the
 * events that rely on its rows. Only the recorder leaves it open for more requests. */
int private_data_commit(struct node *n, int rc, struct fault *f);
/* Commits the recorder's batch if it has private rows. Any other writer needs this first. */
void private_data_settle(struct node *n);

/* Makes many lookups of texts cheaper by sharing one lock. private_data_write() releases it. */
void private_data_hold(struct node *n);
void private_data_unhold(struct node *n);
/* Returns false if that key has no text. It rarely needs a query, as only tracd adds texts. */
bool private_data_may_have_text(struct node *n, const char *key);

/* Call it periodically. Retries opening, verifies the next pages, maintains the WAL, and updates
 * the alerts. */
void private_data_look(struct node *n);
/* Notes that no recipient of a committed event is lost. Call it before deleting one on purpose. */
void private_data_confirm_recipients(struct node *n);
/* The administrator has read the alert about lost recipients. */
void private_data_accept_loss(struct node *n);
/* Begins a verification at once if another program has met damage. */
void private_data_look_if_suspect(struct node *n);

#endif
