/* The event feed: what this node has stored since a cursor. */
#ifndef TRAC_ANSWER_FEED_H
#define TRAC_ANSWER_FEED_H

#include "daemon/answer/answers.h"

struct found;

answer_request answer_feed;

/* Like bundler_make(), for given entries in the order of their positions. It may remove some from
 * the list (daemon/answer/lookup.c). */
int bundler_make_of(struct node *n, struct found *found, bundler_take *take, void *ctx,
		    struct fault *f);

#endif
