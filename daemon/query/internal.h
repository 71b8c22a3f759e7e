/* This is the state of the subsystem, and what its files share. No other directory includes it. */
#ifndef TRAC_QUERY_INTERNAL_H
#define TRAC_QUERY_INTERNAL_H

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
	/* These select the hubs for the next lookup, and for the next other request. With one
	 * counter, the lookups of successive certificates would always begin with the same hub. */
	unsigned lookup_turn, request_turn;
};

struct found;

/* --- query.c --- */

/*
 * The identifiers for which hubs are asked, each once: those of the request, and the strong ones of
 * the devices in what is held here, as a hub may not know yet that they belong together. Of a lot
 * or donor only the latter. None: nothing may be asked.
 */
void lookup_values(struct queries *self, const Trac__LookupRequest *q, const Trac__Bundle *held,
		   struct values *out);
/* The identifiers of disks and the strong ones of devices in these events, each once. They are for
 * questions to this node itself. */
void event_values(const Trac__Bundle *b, struct values *out);
/* Returns a copy of the subsystem for a read task, which sees only that snapshot of the ledger. */
struct queries query_view(const struct queries *self, struct ledger *snapshot);

/* --- hubs.c --- */

/* Returns true if this node is connected to a hub or to the authority. */
bool query_has_server(const struct queries *self);
/* Replaces the answers in `r` by the usable ones of a question. Returns false if other hubs are
 * being asked instead of some, so that the callback of the question will run again. */
bool hub_replies_collect(struct hub_replies *r, struct queries *self, const void *question,
			 const struct hub_answer *answer, unsigned count);

/* --- hub_lookup.c --- */

bool hub_lookup_is_possible(const struct queries *self);
/* Parses the local reply of the call, and may run in the worker thread. Returns NULL if that reply
 * is a refusal. */
struct hub_lookup *hub_lookup_create(struct queries *self, struct call *c);
/* Takes over the lookup, which may be NULL. Returns true if it has become the pending work of its
 * call, and false if the local reply is the answer. */
bool hub_lookup_start(struct hub_lookup *l);
/* The argument is a struct hub_lookup, or NULL. */
void hub_lookup_destroy(void *work);

/* --- contact.c --- */

/* Whether a node that stores all logs can rely on their being current. */
struct contact {
	bool is_short;                    /* The node is connected to too few servers. */
	char server[MEMBER_NAME_MAX + 1]; /* The only server that it then reaches, or "". */
};

struct contact query_assess_contact(const struct queries *self);
/* Adds the contact to a packed reply for which no hub was asked, if it is short. */
void contact_append(const struct queries *self, struct contact contact, struct buffer *reply);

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

/* --- finder.c --- */

/* Returns the number of a member's log, or 0 if it is not stored. */
uint32_t query_find_log(const struct queries *self, struct txn *t, const char *member,
			unsigned epoch);

#endif
