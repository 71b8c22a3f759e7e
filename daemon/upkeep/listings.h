/*
 * A listing holds the details that a member publishes about itself and can withdraw: a hub's public
 * address, or a workshop's entry in the directory. Listings are signed but are in no log. Members
 * exchange them with hubs, and keep the newest one of each member in the private database. A hub
 * keeps all listings, and a workshop only its own and those of the hubs.
 */
#ifndef TRAC_UPKEEP_LISTINGS_H
#define TRAC_UPKEEP_LISTINGS_H

#include "daemon/node.h"
#include "proto/wire/control.pb-c.h"
#include "proto/wire/gossip.h"

int listings_create(struct node *n, struct fault *f);
void listings_destroy(struct node *n);
/* Starts an exchange soon. Call it when the settings change, and when a hub connects. */
void listings_soon(struct node *n);

/* Returns NULL if this node has no listing of the member. The next exchange frees the result. */
const Trac__Listing *listing_of(const struct node *n, const struct member *m);

/* Stores the listing of the member that asks, and replies with those that it lacks. */
void listings_answer(struct node *n, const Trac__ListingsRequest *q, const struct member *asker,
		     struct buffer *b);

/* Appends the listings of this node and of the hubs to the messages for a USB drive. */
void listings_put(struct node *n, struct buffer *messages);
/* Stores the listings in an answer from a USB drive. Returns false for other kinds of answers. */
bool listings_take(struct node *n, const struct gossip *answer);

#endif
