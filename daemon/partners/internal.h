/* This is the state of the subsystem, and what its files share. No other directory includes it. */
#ifndef TRAC_PARTNERS_INTERNAL_H
#define TRAC_PARTNERS_INTERNAL_H

#include "daemon/partners/partners.h"
#include "proto/wire/control.pb-c.h"
#include "proto/wire/gossip.h"

struct partners {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	struct replication *replication;
	struct privatedb *privatedb;
	struct usb *usb;
	struct queries *queries;
	const struct settings *settings;
	struct store *store;
	struct registry *registry;
	const struct own_log *own;

	struct partner_search *search;
	struct listings *listings;
	struct pruning *pruning; /* This is NULL until trac scope own needs it. */
	struct pruned *pruned;
};

/* --- search.c --- */

void search_create(struct partners *self);
void search_destroy(struct partners *self);
/* Begins to look if the settings say scope own. */
void partners_start(struct partners *self);
/* This node's log has grown: looks soon. */
void partners_soon(struct partners *self);
/* A hub says that others recorded something about devices of this node: asks who, soon. */
void partners_news(struct partners *self);
/* The figures are up to date, and with them who recorded something about whose devices: a hub tells
 * workshops that have new partners. */
void partners_counted(struct partners *self);
/* A USB drive has brought an answer. Ignores one that is for no question of this node. */
void partners_import_answer(struct partners *self, const struct gossip *answer);

/* --- pruning.c --- */

void pruning_destroy(struct partners *self);
/* Looks at what lies in store/aside/, once a day and when two hubs are linked. */
void pruned_check(struct partners *self);
void pruned_destroy(struct partners *self);

/* --- listings.c --- */

void listings_create(struct partners *self);
void listings_destroy(struct partners *self);
/* Starts an exchange soon. Call it when the settings change, and when a hub connects. */
void listings_soon(struct partners *self);
/* Stores the listings in an answer from a USB drive. Returns false for other kinds of answers. */
bool listings_take(struct partners *self, const struct gossip *answer);

#endif
