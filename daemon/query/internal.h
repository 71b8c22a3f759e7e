/* This is the state of the subsystem, and what its files share. No other directory includes it. */
#ifndef TRAC_QUERY_INTERNAL_H
#define TRAC_QUERY_INTERNAL_H

#include <stdbool.h>

#include "daemon/query/query.h"
#include "proto/base/limits.h"
#include "proto/ident/ident.h"
#include "proto/wire/control.pb-c.h"
#include "store/derived/derived.h"
#include "store/index/index.h"

struct queries {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	struct replication *replication;
	struct privatedb *privatedb;
	const struct settings *settings;
	struct store *store;
	struct registry *registry;
	const struct own_log *own;

	struct cached_node *nodes; /* This is NULL until a lookup needs it, and in a view. */
	unsigned turn;             /* It selects the hubs for the next question. */
};

/* A handler writes one packed Reply. */
typedef void request_handler(struct queries *self, const Trac__Request *q, struct buffer *b);
struct lookup_task;
struct found;

/* --- query.c --- */

/*
 * The identifiers for which hubs are asked, each once: those of the request, and the strong ones of
 * the devices in what is held here, as a hub may not know yet that they belong together. Of a lot
 * or donor only the latter. None: nothing may be asked. -1: no memory.
 */
int lookup_values(const Trac__LookupRequest *q, const Trac__Bundle *held, struct values *out);
/* The identifiers of disks and the strong ones of devices in these events, each once. They are for
 * questions to this node itself. */
void event_values(const Trac__Bundle *b, struct values *out);
/* Returns a copy of the subsystem for a read task, which sees only that snapshot of the ledger. */
struct queries query_view(const struct queries *self, struct ledger *snapshot);

/* --- joined.c --- */

/* The steps of query_ask_hubs(). joined_prepare() only keeps n, and so may run in the worker
 * thread. joined_start() takes its result, which may be NULL. */
bool joined_is_possible(const struct queries *self, const Trac__Request *q);
struct joining *joined_prepare(struct queries *self, const Trac__Request *q, struct span held);
struct joining *joined_start(struct joining *j, const Trac__Request *q, joined_done *done,
			     void *ctx);

/* --- contact.c --- */

/* Whether a node that stores all logs can rely on their being current. */
struct contact {
	bool is_short;                    /* The node is connected to too few servers. */
	char server[MEMBER_NAME_MAX + 1]; /* The only server that it then reaches, or "". */
};

struct contact query_assess_contact(const struct queries *self);

/* --- node_cache.c --- */

struct cached_tree {
	struct cached_node *cache;
	uint64_t root;
	struct tree_reader stored;
};

/* Makes the reader of that checkpoint's tree use the cache, for as long as `t` exists. */
void node_cache_wrap(struct queries *self, const struct checkpoint *c, struct cached_tree *t,
		     struct tree_reader *reader);
void node_cache_clear(struct queries *self);

/* --- lookup.c --- */

/* Packs only the entries and their proofs as a Bundle, or nothing after a failure. Does not replace
 * typed texts with their codes. n may be a snapshot. */
void lookup_write_entries(struct queries *self, struct txn *t, const Trac__LookupRequest *q,
			  struct buffer *out);
/* Like query_make_bundle(), for given entries in the order of their positions. It may remove some
 * from the list. */
int bundler_make_of(struct queries *self, struct found *found, bundler_take *take, void *ctx,
		    struct fault *f);
/* A bundle with everything held about a device, or about all devices of a lot, a donor or a watch
. */
request_handler answer_lookup;

/* --- finder.c --- */

/* Returns the number of a member's log, or 0 if it is not stored. */
uint32_t query_find_log(const struct queries *self, struct txn *t, const char *member,
			unsigned epoch);

/* --- feed.c --- */

request_handler answer_feed;

/* --- search.c --- */

request_handler answer_search;

/* --- words.c --- */

/* Devices by their maker, model, donor or lot, and identifiers that begin with a text or look like
 * it. */
request_handler answer_words;

/* --- lots.c --- */

/* The lots that this workshop has recorded events of. */
request_handler answer_lots;

/* --- device_list.c --- */

/* A part of a list of this workshop's devices. */
request_handler answer_stock;

/* --- attestations.c --- */

/* A node attests only for other members. To trac it returns no attestation of its own, and
 * daemon/query/joined.c adds those of hubs. */
request_handler answer_attest;

/* --- documents.c --- */

/* Signs the proof for a donor, and a publication, by the key of this node's log. tracd writes both
 * texts itself, so that clients cannot have anything else signed. */
request_handler answer_sign_proof;
request_handler answer_sign_publication;
/* Computes the code of a receipt, signs its PDF, or lists the receipts that cite some events. */
request_handler answer_receipt;

#endif
