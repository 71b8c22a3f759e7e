/* Lookups by cursor: the event feed. */
#ifndef TRAC_ANSWER_FEED_H
#define TRAC_ANSWER_FEED_H

#include "daemon/answer/answers.h"

struct found;

/* Whether a lookup asks for a page of the feed (proto/wire/cursor.h). */
bool feed_is_asked(const Trac__LookupRequest *q);
/* Writes one packed Reply to b. */
void feed_answer(struct node *n, const Trac__LookupRequest *q, struct buffer *b);

/* Like bundler_make(), for given entries in the order of their positions. It may remove some from
 * the list (daemon/answer/lookup.c). */
int bundler_make_of(struct node *n, struct found *found, bundler_take *take, void *ctx,
		    struct fault *f);

#endif
