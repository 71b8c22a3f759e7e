/*
 * The state machine of this node's own log (doc/spec/protocol.md, "The states of the own log").
 *
 * A node must never sign two histories. If a peer has a checkpoint that this node does not remember
 * signing, the node enters *quarantine*, which is every state except ACTIVE. It moves its unsigned
 * entries to the holding log, fetches its own log from peers, and appends those entries again.
 *
 * This part emits the effects; signing.h decides when to sign and when a quarantine may end.
 */
#ifndef TRAC_GOSSIP_OWN_LOG_H
#define TRAC_GOSSIP_OWN_LOG_H

#include "daemon/gossip/context.h"

enum own_log_state {
	OWN_LOG_ACTIVE,        /* the only state in which checkpoints are signed */
	OWN_LOG_MOVING,        /* The unsigned entries are being moved to the holding log. */
	OWN_LOG_RESTORING,     /* The signed entries are being fetched. */
	OWN_LOG_FORKED_MOVING, /* FORKED, with unsigned entries still to move */
	OWN_LOG_FORKED,        /* Two histories are signed. Only a new epoch continues the log. */
};

/* The facts on which signing.h bases its decision. */
struct own_log_facts {
	enum own_log_state state;
	bool is_suspended; /* see GOSSIP_SET_SUSPENDED */
	bool has_consent;  /* The administrator has consented since the last quarantine began. */
	/* The authority's member log may be incomplete, from a quarantine until all members have
	 * confirmed it, or until its next statement. */
	bool doubts_member_log;
	unsigned verifying;          /* checkpoints of the own log whose result is outstanding */
	uint64_t known_size;         /* the largest size that is known to have been signed */
	uint64_t known_members_size; /* the same for the member log, at the authority */
	bool has_signed;             /* since the start */
	int64_t next_signature_ms;   /* the end of the pause after a signature */
	int64_t retry_ms;            /* the end of the pause after a failed signature */
};

struct own_log_machine *own_log_create(struct context *ctx, const struct gossip_config *config);
const struct own_log_facts *own_log_facts(const struct own_log_machine *o);
bool own_log_is_quarantined(const struct own_log_machine *o);
bool own_log_is_forked(const struct own_log_machine *o);

void own_log_start(struct own_log_machine *o);
void own_log_suspend(struct own_log_machine *o, bool is_suspended);
void own_log_consent(struct own_log_machine *o);
void own_log_trust_member_log(struct own_log_machine *o);

/* A restored server is *uncertain* while another node may hold more of a workshop's log than it
 * does. Its report then ends no workshop's quarantine. */
bool own_log_is_uncertain(const struct own_log_machine *o);
/* Continues an uncertainty after a restart. The quarantine ended at `since_ms`. */
void own_log_resume_uncertainty(struct own_log_machine *o, int64_t since_ms);
/* Ends the uncertainty when that is due. `has_reports` is true if all those nodes have connected.
 * Returns the time of the next call. */
int64_t own_log_update_certainty(struct own_log_machine *o, bool has_reports);

/* Returns true if a checkpoint of the own log with this size must be verified. */
bool own_log_needs_checkpoint(const struct own_log_machine *o, uint64_t size);
/* Stops all signing until one of the next three functions reports the result. */
void own_log_begin_verification(struct own_log_machine *o, uint64_t size);
/* Handles GOSSIP_ON_LOG. Returns true if the state has become RESTORING or FORKED. The caller then
 * asks all peers again, because an earlier checkpoint may have conflicted with unsigned entries. */
bool own_log_handle_change(struct own_log_machine *o);
/* These handle GOSSIP_ON_UNUSED and GOSSIP_ON_INVALID. */
void own_log_handle_unused(struct own_log_machine *o, uint32_t connection,
			   const struct gossip_event *event);
void own_log_handle_invalid(struct own_log_machine *o);
/* Handles stored evidence that the own log is forked. */
void own_log_handle_fork(struct own_log_machine *o);
void own_log_handle_failure(struct own_log_machine *o, enum gossip_effect_type effect);

/* Each of these returns when the caller must decide again, or NEVER. */
int64_t own_log_sign(struct own_log_machine *o);
int64_t own_log_resume(struct own_log_machine *o);
/* Repeats a failed move to the holding log if the retry is due. */
int64_t own_log_retry_move(struct own_log_machine *o);

#endif
