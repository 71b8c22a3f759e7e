/*
 * What peers report about this node: the size of its log, and whether it is connected twice.
 *
 * A *claim* is a reported size. A claim above the signed size may be a lie, so it only delays the
 * next signature until the peer *proves* it with a checkpoint. The administrator chose the
 * configured peers, so their reports outlive their connections, and their claims do not expire.
 */
#ifndef TRAC_GOSSIP_CLAIMS_H
#define TRAC_GOSSIP_CLAIMS_H

#include "daemon/gossip/connection.h"

struct claim {
	uint64_t size;   /* the last size that the peer reported */
	uint64_t proved; /* the largest checkpoint that the peer has sent in this quarantine */
};

struct configured_peer {
	uint8_t key[LINK_KEY_SIZE];
	bool has_reported; /* The peer's hello message has arrived since the start. */
	bool is_uncertain; /* as stated in its last hello message */
	struct claim claim;
	int64_t claimed_ms;    /* when the peer made its unproved claim */
	uint64_t members_size; /* of its copy of the member log */
};

/* The facts on which signing.h bases its decision. A time is NEVER until the event has occurred. */
struct claims_facts {
	unsigned peer_count;
	struct configured_peer peer[DIALS_MAX];
	int64_t first_report_ms;   /* the first hello message of a member or configured peer */
	int64_t first_receiver_ms; /* the first hello message for which claims_tracks_own_log() */
	int64_t enough_reports_ms; /* see claims_mark_enough() */
	int64_t proof_deadline_ms; /* the end of the wait for other members' proofs, or 0 */
	/* The size of each member's copy of the member log, by index in the registry. It is 0 until
	 * the member has reported. */
	uint64_t members_size[MEMBERS_MAX];
};

struct claims *claims_create(struct context *ctx);
void claims_attach(struct connection *c);

const struct claims_facts *claims_facts(const struct claims *cl);
const struct claim *claims_of(const struct connection *c);
bool claims_is_configured(const struct claims *cl, const uint8_t key[LINK_KEY_SIZE]);
/* Returns true if the peer always receives the checkpoints of the own log. Only such a peer can
 * reliably report that this node has lost entries. */
bool claims_tracks_own_log(const struct context *ctx, const struct connection *c);

/* Returns true if the peer is connected to an earlier instance of this node, and is a configured
 * peer or a server. */
bool claims_reports_earlier_instance(const struct claims *cl, const struct connection *c);

/* Replaces the configured peers. This node, revoked members and repeated keys are skipped. */
void claims_configure(struct claims *cl, struct gossip_keys peers);

/* Records the reports of a hello message, which the connection has stored. */
void claims_receive_hello(struct claims *cl, struct connection *c, uint64_t size,
			  bool is_quarantined);
/* Counts the stored hello message as a report, if the peer is a member. */
void claims_count_report(struct claims *cl, const struct connection *c);
/* Implements GOSSIP_SET_CONFIRMED. */
void claims_set_confirmed(struct claims *cl, unsigned member);
/* Returns true if the member has reported a copy of the member log that is no longer than ours. */
bool claims_has_confirmed(const struct claims *cl, unsigned member);
void claims_receive(struct claims *cl, struct connection *c, uint64_t size, bool is_quarantined);

/* Records that the peer's checkpoint of this size is being verified. The size 0 cancels the
 * record. */
void claims_expect_proof(struct connection *c, uint64_t size);
/* Accepts all checkpoints that were being verified, because the own log has been stored. */
void claims_accept_proofs(struct claims *cl);
/* Discards the report of a peer whose checkpoint had an invalid signature. */
void claims_refute(struct claims *cl, struct connection *c);
/* Makes all peers prove their claims again. */
void claims_forget_proofs(struct claims *cl);
/* Ends the wait for proofs, and discards the claims of configured peers above the given size. */
void claims_dismiss(struct claims *cl, uint64_t above);
/* Records whether enough peers have reported to end the quarantine, and since when. */
void claims_mark_enough(struct claims *cl, bool is_enough);

/* Raises and clears the alerts about reports. Returns the time of the next call. */
int64_t claims_update_alerts(struct claims *cl, bool is_quarantined);

#endif
