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
#include "proto/bundle/attestation.h"
#include "proto/ident/ident.h"

struct queries;

struct query_dependencies {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	struct replication *replication;
	struct privatedb *privatedb;
};

struct queries *query_create(const struct query_dependencies *d, struct fault *f);
void query_destroy(struct queries *self);
/* Writes the reply to a request of trac. Returns false if the request is for another subsystem. */
bool query_answer(struct queries *self, const Trac__Request *q, struct buffer *b);

/* An attestation to another member that this node has no further events on some devices. */
struct attesting {
	struct attestation attestation;
	bool can_attest, is_catching_up;
	struct fault fault;
	bool is_unable; /* Asking again would not help. */
};
/* These are the three steps of a read task. The last writes the reply. The caller then calls
 * attestation_clear(), also if the task was cancelled. */
void query_prepare_attestation(const struct queries *self, struct attesting *a);
void query_list_attestation(const struct queries *self, struct ledger *snapshot, struct txn *t,
			    const Trac__AttestRequest *q, struct attesting *a);
void query_sign_attestation(const struct queries *self, struct attesting *a, struct buffer *b);

/* Writes one page of the events of some months, as trac export needs them. */
int query_list_period(struct queries *self, const Trac__ExplainRequest *q,
		      const struct figures_query *asked, struct buffer *b, struct fault *f);

/* The bundle is valid during the call. */
typedef void bundler_take(void *ctx, Trac__Bundle *bundle);
int query_make_bundle(struct queries *self, const Trac__LookupRequest *q, bundler_take *take,
		      void *ctx, struct fault *f);
/* The same in a read task, for any lookup but a watch. query_prepare_bundle() returns NULL if
 * memory is short. query_end_bundle() frees its result. */
struct bundling;
struct bundling *query_prepare_bundle(const struct queries *self, struct txn *t);
int query_fill_bundle(const struct queries *self, struct ledger *snapshot, struct bundling *b,
		      const Trac__LookupRequest *q, bundler_take *take, void *ctx, struct fault *f);
void query_end_bundle(struct bundling *b);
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

struct joining;
/* The callee may take over the memory of the packed reply. */
typedef void joined_done(void *ctx, struct buffer *reply);

/* Completes this node's own reply, and calls done() later. Returns NULL if that reply is already
 * the answer. */
struct joining *query_ask_hubs(struct queries *self, const Trac__Request *q, struct span held,
			       joined_done *done, void *ctx);
/* The argument may be NULL. */
void query_cancel_hubs(struct joining *j);
/* Returns true for indicators of others, whose logs this node lacks. */
bool query_needs_hubs(const struct queries *self, const Trac__Request *q);
void query_refuse_without_hubs(const struct queries *self, Trac__Shortfall reason,
			       struct buffer *b);
/* Completes the packed reply to a search or a request for indicators, for which no hub was asked,
 * if this node is connected to too few servers. */
void query_append_contact(const struct queries *self, const Trac__Request *q, struct buffer *reply);
/* Adds the bytes of the hubs' answers. The argument `j` may be NULL. */
void query_read_progress(const struct joining *j, Trac__Progress *out);

/* --- lookups that would delay recording --- */

struct large_lookup;
bool query_is_large(const Trac__Request *q);
/* Takes over the request, unless it fails. done() is called later, and must end the lookup. */
struct large_lookup *query_begin_large(struct queries *self, Trac__Request *q, joined_done *done,
				       void *ctx, struct fault *f);
/* Returns NULL unless hubs are being asked. The argument may be NULL. */
const struct joining *query_joining_of(const struct large_lookup *l);
/* This also cancels it. The argument may be NULL. */
void query_end_large(struct large_lookup *l);

/* --- what may be sent to hubs --- */

/* This is a list of owned strings. */
struct values {
	unsigned count, room;
	char **value; /* owned */
	bool failed;  /* no memory: some are missing */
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
