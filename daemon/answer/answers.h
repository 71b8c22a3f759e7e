/* The answers to the requests of control.proto. Each function writes one packed Reply to b. */
#ifndef TRAC_ANSWER_ANSWERS_H
#define TRAC_ANSWER_ANSWERS_H

#include "daemon/process/dials.h"
#include "daemon/process/reply.h"
#include "proto/wire/control.pb-c.h"

/* Answers any request by the table of daemon/answer/requests.c, but an append, whose answer comes
 * after the commit (daemon/answer/control.c). */
answer_request requests_answer;

/* How this node is; the forked logs with their evidence; the state of quarantine. With consent, the
 * last first passes on the operator's consent (daemon/answer/status.c). */
answer_request answer_status;
answer_request answer_evidence;
answer_request answer_recover;

/* Members and what they recorded; links, and the addresses to dial (daemon/answer/members.c). */
answer_request answer_members;
answer_request answer_peers;
/* Fills the rows and their pointers, and returns their number. Texts are borrowed. */
unsigned fill_dials(const struct node *n, Trac__Dial row[DIALS_ROOM],
		    Trac__Dial *pointer[DIALS_ROOM]);
/* Time at which the last of so many entries of that log was recorded, by its author's clock. 0:
 * unknown. */
int64_t answer_recorded_ms(struct txn *t, uint32_t log, uint64_t held);

/* The figures, and the devices that one of them counted (daemon/answer/figures.c). */
answer_request answer_indicators;
/* The same for another member. A workshop is told of the households of others only what they add to
 * the whole country. */
void answer_indicators_to(struct node *n, const Trac__IndicatorRequest *q,
			  const struct member *asker, struct buffer *b);
answer_request answer_explain;
/* Computes a part of the figures of a horizon, or makes one of now, and says how much is left; and
 * what changed between two horizons, in parts (daemon/answer/horizon.c). */
answer_request answer_horizon;
answer_request answer_difference;

/* The lots that this workshop has recorded events of (daemon/answer/stock.c). */
answer_request answer_lots;
/* A part of a list of this workshop's devices (device_list.c). */
answer_request answer_stock;
/* Devices by their maker, model, donor or lot, and identifiers that begin with a text or look like
 * it (daemon/answer/search.c). */
answer_request answer_words;
answer_request answer_search;
/* The ids of events that are made from what they say (daemon/answer/made_ids.c). */
answer_request answer_ids;
/* Whether this node has recorded the event. Writes its position in the node's log, or 0. */
bool answer_find_event(struct node *n, struct txn *t, const uint8_t id[EVENT_ID_SIZE],
		       uint64_t *index);

/* What this node says when others erase a name: whether entries may be emptied, who may still have
 * them, what is gone from an old proof, who else says the name (daemon/answer/eraser_others.c). */
answer_request answer_confirm;
answer_request answer_holders;
answer_request answer_gaps;
answer_request answer_sayers;
/* Erases a name from the own log (daemon/answer/eraser.c). */
answer_request answer_erase;
void eraser_destroy(struct node *n);
/* Redacts the texts of a standalone log whose alias passes the test. */
typedef bool removed_test(void *ctx, const char *alias);
int eraser_repeat(struct node *n, removed_test *is_removed, void *ctx, struct fault *f);

/* What stays here of events about households (daemon/answer/recipients.c). */
answer_request answer_recipients;
/* What has left all the same (daemon/answer/exposure.c). */
answer_request answer_exposure;
/* Beneficiaries and their events (daemon/answer/commitments.c). */
answer_request answer_commit;
answer_request answer_forget;
/* Signs the proof for a donor, and a publication, by the key of the own log. tracd writes both
 * texts itself, so that clients cannot have anything else signed (daemon/answer/proofs.c). */
answer_request answer_sign_proof;
answer_request answer_sign_publication;
/* A node attests only for other members. To trac it returns no attestation of its own, and
 * daemon/ask/joined.h adds those of hubs (daemon/answer/attestations.c). */
answer_request answer_attest;
void answer_attest_to_member(struct node *n, const Trac__AttestRequest *q, struct buffer *b);
/* Sheets of a stick (daemon/answer/sync_answers.c). */
answer_request answer_sync;

/* A bundle with everything held about a device, or about all devices of a lot, a donor or a watch
 * (daemon/answer/lookup.c). */
answer_request answer_lookup;
/* The same for tracd itself: passes the bundle, which is valid during the call. */
typedef void bundler_take(void *ctx, Trac__Bundle *bundle);
int bundler_make(struct node *n, const Trac__LookupRequest *q, bundler_take *take, void *ctx,
		 struct fault *f);

/* What is known and held of each log of events: the vector of heads on which figures and bundles
 * are based. Fills at most room rows (row may be NULL) and returns the number of logs. */
struct horizon {
	char origin[ORIGIN_MAX + 1];
	uint64_t seen, held;
};
unsigned horizon_read(const struct node *n, struct txn *t, struct horizon *row, unsigned room);

#endif
