/*
 * Partners: decides which logs of others a workshop needs, and exchanges the members' listings.
 *
 * It owns the search for members that handled this workshop's devices, the pruning of other logs,
 * and the listings, which are signed entries of the directory that are in no log.
 *
 * Invariants:
 * - A hub that names a partner must also prove the shared device.
 * - A log is pruned only after two hubs have shown that they hold its bytes. The old file stays
 *   until they have shown it again, days later.
 * - Only the newest listing of a member is kept, so a member can withdraw its details.
 *
 * Threads: only the event loop may call these functions.
 */
#ifndef TRAC_PARTNERS_PARTNERS_H
#define TRAC_PARTNERS_PARTNERS_H

#include "daemon/keys/keys.h"
#include "daemon/ledger/ledger.h"
#include "daemon/privatedb/privatedb.h"
#include "daemon/query/query.h"
#include "daemon/replication/replication.h"
#include "daemon/runtime/runtime.h"
#include "daemon/usb/usb.h"

struct partners;

struct partners_dependencies {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	struct replication *replication;
	struct privatedb *privatedb;
	struct usb *usb;
	struct queries *queries;
};

struct partners *partners_create(const struct partners_dependencies *d);
void partners_destroy(struct partners *self);
/* Applies new settings. */
void partners_reload(struct partners *self);

/* Returns NULL if there is none. The next exchange frees the result. */
const Trac__Listing *partners_find_listing(const struct partners *self, const struct member *m);
/* These two return what the member's listing states, or else its admission. The next exchange may
 * free the result. */
const char *partners_member_title(const struct partners *self, const struct member *m);
const char *partners_member_commune(const struct partners *self, const struct member *m);
/* Returns the time of the member's listing or of its last saved connection, or 0. Both are at most
 * a day behind, and need no read from the database. */
int64_t partners_noted_contact_ms(const struct partners *self, const struct member *m);
/* Stores the listing of the member that asks, and replies with those that it lacks. */
void partners_exchange_listings(struct partners *self, const Trac__ListingsRequest *q,
				const struct member *asker, struct buffer *b);

/* --- handlers of requests (daemon/server/requests.c). Each writes one packed Reply. --- */

typedef void partners_handler(struct partners *self, const Trac__Request *q, struct buffer *b);
/* Begins to ask hubs whether they store the logs to be dropped, or reports the progress. */
partners_handler partners_answer_pruning;
/* At a hub: names the members that have recorded events about the asker's devices. */
partners_handler partners_answer_names;
/* At a hub: returns the requested entries. */
partners_handler partners_answer_show;

/* --- by USB drive --- */

/* Appends the listings of this node and of the hubs. */
void partners_put_listings(struct partners *self, struct buffer *messages);
/* Appends this node's question about its partners, if it has one. */
void partners_put_question(struct partners *self, struct buffer *messages);
/* At a hub, answers the question in a summary. It also appends to `wants` the logs that the
 * answer names. */
void partners_put_answer(struct partners *self, struct span lacks, struct buffer *messages,
			 struct buffer *wants);

#endif
