/* The steps of answer_lookup(), for a caller that runs the long one in the worker thread. */
#ifndef TRAC_ANSWER_LOOKUP_H
#define TRAC_ANSWER_LOOKUP_H

#include "daemon/node.h"
#include "proto/wire/control.pb-c.h"

struct lookup;

/* Borrows the request. NULL: it is refused. */
struct lookup *lookup_create(struct node *n, const Trac__Request *request, struct fault *f);
/* Reads what only the event loop may read. t must stay open for lookup_write(). */
void lookup_prepare(struct lookup *l, const struct node *n, struct txn *t);
/* Writes the packed reply, which may be a refusal. n may be a snapshot. */
void lookup_write(struct lookup *l, struct node *n, struct buffer *out);
void lookup_destroy(struct lookup *l); /* NULL is allowed */

/* Packs only the entries and their proofs as a Bundle, or nothing after a failure. Does not replace
 * typed texts with their codes. n may be a snapshot. */
void lookup_write_entries(struct node *n, struct txn *t, const Trac__LookupRequest *q,
			  struct buffer *out);

#endif
