/*
 * Queries: lookups of devices, lists, searches, the event feed, and the signatures of documents.
 *
 * It owns no data. A node that keeps only some logs completes its answers with those of hubs.
 *
 * Invariants:
 * - A lookup returns entries with their proofs, so that trac need not trust tracd.
 * - The answer of a hub is verified in the same way, and a hub that omits what it must know is
 *   reported.
 * - Only identifiers are sent to hubs, never a text that could be a person's name.
 *
 * Threads: only the event loop may call these functions. A large lookup continues in the ledger's
 * thread, on a snapshot.
 */
#ifndef TRAC_QUERY_QUERY_H
#define TRAC_QUERY_QUERY_H

#include "daemon/keys/keys.h"
#include "daemon/ledger/ledger.h"
#include "daemon/privatedb/privatedb.h"
#include "daemon/replication/replication.h"
#include "daemon/runtime/runtime.h"
#include "proto/ident/ident.h"

struct queries;

struct query_dependencies {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	struct replication *replication;
	struct privatedb *privatedb;
};

struct queries *query_create(const struct query_dependencies *d);
void query_destroy(struct queries *self);

/* --- handlers of requests (daemon/server/requests.c). Each writes one packed Reply. --- */

typedef void query_handler(struct queries *self, const Trac__Request *q, struct buffer *b);
query_handler query_answer_feed;
/* Returns a part of a list of this workshop's devices. */
query_handler query_answer_stock;
/* Lists the lots of which this workshop has recorded events. */
query_handler query_answer_lots;
/* Finds devices by maker, model, donor or lot, and identifiers that resemble a text. */
query_handler query_answer_words;
query_handler query_answer_own_events;
/* These two sign a certificate and a publication with the key of this node's log. tracd writes the
 * signed texts itself, so that a client cannot have anything else signed. */
query_handler query_answer_sign_proof;
query_handler query_answer_sign_publication;
/* Computes the code of a receipt, signs its PDF, or lists the receipts that cite some events. */
query_handler query_answer_receipt;

/* --- handlers that may make their call pending --- */

/* Replies with a bundle of all events of a device, a lot, a donor or a watch. */
void query_start_lookup(struct queries *self, struct call *c);
/* Returns true for a lookup that would delay recording, and therefore runs in the worker thread. */
bool query_is_large(const Trac__LookupRequest *q);
/* Finds identifiers. Hubs are asked only on behalf of this node. */
void query_start_search(struct queries *self, struct call *c);
/* Signs, for another member, that this node has no further events of some devices. */
void query_start_attestation(struct queries *self, struct call *c);
/* Collects the attestations of hubs for trac. */
void query_collect_attestations(struct queries *self, struct call *c);

/* --- queries of other subsystems --- */

/* Writes one page of the events of some months, as trac export needs them. */
int query_list_period(struct queries *self, const Trac__ExplainRequest *q,
		      const struct figures_query *asked, struct buffer *b, struct fault *f);

/* The bundle is valid during the call. Of the member log, it has only the checkpoint. */
typedef void bundler_take(void *ctx, Trac__Bundle *bundle);
int query_make_bundle(struct queries *self, const Trac__LookupRequest *q, bundler_take *take,
		      void *ctx, struct fault *f);
/* Does the same for the lookup of a call, which must not be a watch, and makes the call pending.
 * take() runs in the worker thread. The reply of the call stays empty. */
void query_start_bundle(struct queries *self, struct call *c, bundler_take *take, void *ctx);
/* Finds the events of a lookup. The caller owns found->at, also after a failure. */
int query_find_events(struct queries *self, struct txn *t, const Trac__LookupRequest *q,
		      const char *query, struct found *found, struct fault *f);
/* Writes the reference of the event that a member has recorded with that id. Returns 1, 0 if there
 * is none, or -1. */
int query_find_reference(struct queries *self, const char *member, const uint8_t id[EVENT_ID_SIZE],
			 char out[REFERENCE_MAX], struct fault *f);

/* This is what is known and stored of one log. */
struct horizon {
	char origin[ORIGIN_MAX + 1];
	uint64_t seen, held;
};
/* Fills at most `capacity` rows, which may be NULL, and returns the number of logs. */
unsigned query_read_log_sizes(struct ledger *ledger, struct txn *t, struct horizon *row,
			      unsigned capacity);

/* --- answers that hubs complete --- */

struct hub_replies {
	Trac__Reply *local;                       /* This node has made this reply alone. */
	struct hub_answer answer[HUBS_TRIED_MAX]; /* Each has a reply of the same type. */
	unsigned count;
	unsigned refusals;         /* This counts the answers that were unusable. */
	Trac__Shortfall shortfall; /* This is the reason if too few hubs have answered. */
};

/* Describes how hubs complete the reply to one type of request. */
struct hub_merger {
	unsigned hubs;  /* This many hubs are asked. */
	bool is_urgent; /* See struct hub_question. */
	/* Writes the packed Reply, also if no hub has answered. */
	void (*merge)(void *ctx, const struct hub_replies *r, struct buffer *out);
};

/* Sends the request of a call, which has its local reply, to hubs, and makes the call pending.
 * Returns false, and changes nothing, if that reply is a refusal or no hub can be asked. */
bool query_ask_hubs(struct queries *self, struct call *c, const struct hub_merger *m, void *ctx);
/* Packs a merged reply with the names of the hubs, and the reason if there are too few. */
void query_write_merged(const struct hub_replies *r, unsigned wanted, const Trac__Reply *reply,
			struct buffer *out);
/* Adds to a packed reply that this node, which stores all logs, is connected to too few servers.
 * Does nothing if it has enough. */
void query_append_contact(const struct queries *self, struct buffer *reply);

/* --- what may be sent to hubs --- */

/* This is a list of owned strings. */
struct values {
	unsigned count, room;
	char **value; /* owned */
};

void values_add(struct values *v, const char *value);
void values_clear(struct values *v);
/* Returns true if a typed text looks like an identifier, and not like a name. */
bool query_may_send_text(const char *typed);
/* Returns true for a SIREN, a SIRET or an RNA. */
bool query_may_send_donor(const char *typed);
/* Normalises an identifier. Returns false if it is weak or belongs to a part. */
bool query_may_send_identifier(const Trac__Identifier *i, struct ident *out);

#endif
