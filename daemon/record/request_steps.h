/* Keeps the requests in the private database (store/private/requests.h) in step with the events. */
#ifndef TRAC_RECORD_REQUEST_STEPS_H
#define TRAC_RECORD_REQUEST_STEPS_H

#include "daemon/node.h"
#include "store/private/db.h"

/* Adds the step of a new event, as it was typed, if it opens a request or names a known one. */
int requests_follow(struct private_db *db, const Trac__Event *typed, struct fault *f);
/* After a delivery error, the request that the hand-over has met waits again. */
int requests_follow_return(struct node *n, struct txn *t, const Trac__Event *e, struct fault *f);
/* Applies a new correction. */
int requests_follow_correction(struct node *n, const Trac__Event *correction, struct fault *f);
/* Deletes the texts about the household of a request or of a hand-over. */
int requests_forget_household(struct private_db *db, const Trac__Event *typed, struct fault *f);

#endif
