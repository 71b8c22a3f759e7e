/*
 * Answers a lookup of many devices in the worker thread, so that certificates and exports do not
 * delay recording. The reply is the same as that of answer_lookup() and joined_ask().
 */
#ifndef TRAC_ANSWER_LARGE_LOOKUP_H
#define TRAC_ANSWER_LARGE_LOOKUP_H

#include "daemon/ask/joined.h"

struct large_lookup;

/* Whether the request is for a lot, a donor, a watchlist or a long list. */
bool large_lookup_is_needed(const Trac__Request *q);
/* Takes the request, unless it fails. done is called later, and must destroy the lookup. */
struct large_lookup *large_lookup_create(struct node *n, Trac__Request *q, joined_done *done,
					 void *ctx, struct fault *f);
/* Also cancels it. NULL is allowed. */
void large_lookup_destroy(struct large_lookup *l);

#endif
